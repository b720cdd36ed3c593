// Servers catch SIGSEGV, write a report, and then abort or exit. The crash is where the first signal came. But the JVM and Go survive such
// signals as a matter of course, and unwinding takes milliseconds. So a signal only leaves its address, and the stack is unwound when the
// process ends: if the address is still on it, the thread has never got past that signal.
//
// Tested by tests/testing/gate/crashes_test.cpp.
#include "src/simulator/tracer/crashes.hpp"

#include <algorithm>

#include "src/simulator/tracer/crash_stack.hpp"
#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {

void note_deadly_signal(Kernel& kernel, Thread& thread, int signal) {
  Program& program = *thread.process.program;
  if (!program.command.signalled) return;
  std::vector<TakenSignal>& taken = thread.process.deadly_signals;
  if (taken.size() == DeadlySignal::kKeptMax) taken.erase(taken.begin());
  taken.push_back({{.id = ++program.deadly_signals, .number = signal}, thread.id, thread.tracee.program_counter()});
  if (taken.back().address == 0) {
    Address on_stack = 0;
    (void)thread.tracee.read(thread.tracee.stack_pointer(), &on_stack, sizeof on_stack);
    taken.back().caller = thread.tracee.registers().link().value_or(on_stack);
  }
  kernel.add_output(program, {.signal = taken.back().signal});
}

void tell_cause_of_death(Kernel& kernel, Process& process, int signal) {
  for (TakenSignal& taken : process.deadly_signals) {
    const auto thread = std::ranges::find(process.threads, taken.thread, &Thread::id);
    auto frames = thread == process.threads.end() ? std::nullopt : frames_below((*thread)->tracee.id(), taken.address, taken.caller);
    const bool kills_now = is_signal_of_crash(signal) && &taken == &process.deadly_signals.back();
    if (!frames && !kills_now) continue;
    if (frames) taken.signal.frames = *std::move(frames);
    taken.signal.has_killed = true;
    return kernel.add_output(*process.program, {.signal = taken.signal});
  }
}

}  // namespace clio::tracer
