#include "src/simulator/tracer/process_table.hpp"

#include <sched.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <filesystem>

#include "src/simulator/tracer/calls/futex.hpp"
#include "src/simulator/tracer/invariant.hpp"
#include "src/simulator/tracer/kernel.hpp"
#include "src/simulator/tracer/stop_targets.hpp"

namespace clio::tracer {
namespace {

/// Above the largest real id, so that one that reaches the real kernel names nobody. Each host counts for itself.
int new_id(Host& host) {
  constexpr int kFirst = 5'000'000, kOfHost = 100'000;
  constexpr HostId kHostsApart = 10'000;  // ids must fit the 30 bits that a futex has for its owner
  return kFirst + static_cast<int>(host.id % kHostsApart) * kOfHost + ++host.ids_given;
}

/// Kills the real process, unless its leader has been reaped, and waits for its threads. Returns the leader's status.
int end_really(const Process& process, const Thread* reaped) {
  const bool leader_reaped = reaped != nullptr && reaped->tracee.id() == process.real_id;
  if (leader_reaped) return 0;
  if (reaped == nullptr) ::kill(process.real_id, SIGKILL);
  for (const std::unique_ptr<Thread>& thread : process.threads) {
    if (thread.get() != reaped && thread->tracee.id() != process.real_id) reap(thread->tracee.id());
  }
  return reap(process.real_id);
}

const Description* input_of(const Process& process) {
  const auto input = process.descriptors->find(0);
  return input == process.descriptors->end() ? nullptr : input->second.description.get();
}

ProcessTree tree_of(const Process& process, const std::vector<Process*>& running) {
  std::error_code gone;
  const std::filesystem::path file = std::filesystem::read_symlink("/proc/" + std::to_string(process.real_id) + "/exe", gone);
  const Description* const input = input_of(process);
  const int signal = process.program->command.in_container.stop_signal;
  const bool blocks = (process.threads.front()->tracee.signal_mask() & bit_of_signal(signal)) != 0;
  ProcessTree tree{
      .id = process.id,
      .is_shell = is_shell(file.filename().string()),
      .handles_sigterm = blocks || process.actions[signal].handler > Process::Action::kIgnore,
      .is_filter = input != nullptr && input->type() == S_IFIFO && process.parent != nullptr && input != input_of(*process.parent)};
  for (const Process* child : running) {
    if (child->parent == &process) tree.children.push_back(tree_of(*child, running));
  }
  return tree;
}

}  // namespace

Process& ProcessTable::add_process(const std::shared_ptr<Program>& program, const Tracee& tracee) {
  Process& process = *processes_.emplace_back(std::make_shared<Process>(program, kernel_.host(program->command.host)));
  process.real_id = tracee.id();
  process.started = process.host.reading(CLOCK_MONOTONIC, kernel_.now());
  process.id = process.group = process.session = new_id(process.host);
  add_thread(process, tracee, process.id);
  return process;
}

Thread& ProcessTable::add_thread(Process& process, const Tracee& tracee, int id) {
  Thread& thread = *process.threads.emplace_back(std::make_unique<Thread>(process, tracee, id, kernel_.agenda()));
  kernel_.scheduler().wake(thread);
  return thread;
}

Process& ProcessTable::add_first(const std::shared_ptr<Program>& program, const Tracee& tracee) {
  Process& process = add_process(program, tracee);
  executed(*process.threads.front());
  return process;
}

Thread& ProcessTable::add_clone(Thread& parent, pid_t real_id, std::uint64_t flags) {
  Process& old = parent.process;
  const bool is_thread = (flags & CLONE_THREAD) != 0;
  Tracee tracee(kernel_.watchdog(), real_id, is_thread ? old.real_id : real_id, old.program->group);
  tracee.await_birth();
  tracee.set_arguments(parent.tracee.arguments());  // the tracer has changed the call
  tracee.set_result(0);
  if (is_thread) {
    parent.tracee.has_siblings = true;
    return add_thread(old, tracee, new_id(old.host));
  }
  Process& process = add_process(old.program, tracee);
  process.parent = &old, process.group = old.group, process.session = old.session, process.actions = old.actions;
  process.descriptors = (flags & CLONE_FILES) != 0 ? old.descriptors : std::make_shared<Descriptors>(*old.descriptors);
  process.breakpoints = (flags & CLONE_VM) != 0 ? old.breakpoints : std::make_shared<Breakpoints>(*old.breakpoints);
  process.credentials = old.credentials;
  process.exit_signal = static_cast<int>(flags & CSIGNAL);
  process.borrows_memory = (flags & CLONE_VFORK) != 0;
  return *process.threads.front();
}

void ProcessTable::executed(Thread& thread) {
  Process& process = thread.process;
  while (process.threads.size() > 1) retire(*process.threads[process.threads.front().get() == &thread ? 1 : 0]);
  thread.id = process.id, thread.cleared_at_exit = thread.robust_list = 0, thread.tracee.has_siblings = false;
  thread.tracee.load_registers();
  ClockPage::prepare(thread.tracee, process.host);
  process.fresh = true, process.blocks_in_io = false;
  process.aio_contexts.clear();
  if (process.credentials) process.credentials->keeps_capabilities = false;
  process.breakpoints = std::make_shared<Breakpoints>();
  process.planted_until.reset();
  process.deadly_signals.clear();
  process.descriptors = std::make_shared<Descriptors>(*process.descriptors);
  std::erase_if(*process.descriptors, [](const auto& entry) { return entry.second.close_on_exec; });
  std::erase_if(process.timers, [](const auto& entry) { return entry.first != Process::kAlarm; });
  for (Process::Action& action : process.actions) {
    if (action.handler != Process::Action::kIgnore) action = {};
  }
  if (std::exchange(process.borrows_memory, false) && process.parent != nullptr) process.parent->children.wake();
}

void ProcessTable::retire(Thread& thread) {
  Process& process = thread.process;
  if (thread.state == Thread::State::held) kernel_.traps().dies(thread);
  thread.state = Thread::State::ended;
  kernel_.scheduler().reconsider(thread);
  thread.timer.cancel();
  std::erase_if(process.pending, [&](const PendingSignal& signal) { return signal.for_thread && signal.thread == thread.id; });
  for (PendingSignal& signal : process.pending) signal.thread = signal.thread == thread.id ? 0 : signal.thread;
  const auto place = std::ranges::find_if(process.threads, [&](const auto& one) { return one.get() == &thread; });
  invariant(place != process.threads.end(), "a thread exits only once");
  retired_.push_back(std::move(*place));
  process.threads.erase(place);
}

void ProcessTable::exit(Thread& thread, int code) {
  Process& process = thread.process;
  release_robust_locks(kernel_, thread);
  const auto runs = [&](const std::unique_ptr<Thread>& other) { return other.get() != &thread && other->state != Thread::State::parked; };
  if (std::ranges::none_of(process.threads, runs)) thread.tracee.execute(SYS_exit_group, {static_cast<std::uint64_t>(code)});
  if (const std::uint32_t zero = 0; thread.cleared_at_exit != 0 && thread.tracee.write(thread.cleared_at_exit, &zero, sizeof zero))
    wake_futex(kernel_, process, {.address = thread.cleared_at_exit}, 1);
  if (thread.tracee.id() == process.real_id) {  // the kernel would report its end only with the last thread's
    thread.state = Thread::State::parked;
    return kernel_.scheduler().reconsider(thread);
  }
  try {
    thread.tracee.execute(SYS_exit, {0});
  } catch (const Tracee::Died&) {
    retire(thread);
  }
}

void ProcessTable::died(Thread& thread, int status) {
  Process& process = thread.process;
  const int of_leader = end_really(process, &thread);
  bury(process, thread.tracee.id() == process.real_id ? status : of_leader);
  tell_relatives(process);
}

void ProcessTable::kill(Process& process) {
  release_robust_locks(kernel_, process);
  bury(process, end_really(process, nullptr));
  tell_relatives(process);
}

void ProcessTable::ask_to_end(Program& program) {
  const std::vector<Process*> all = running();
  for (const Process* process : all) {
    if (process->program.get() == &program && process->parent == nullptr) add_stop_targets(tree_of(*process, all), program.asked_to_end);
  }
  for (const int id : program.asked_to_end) {
    if (Process* const process = with_id(id))
      kernel_.signals().send(*process, signal_from(0, program.command.in_container.stop_signal, SI_USER));
  }
}

void ProcessTable::kill_all(const Program& program) {
  for (Process* process : of(kernel_.host(program.command.host))) {
    if (process->program.get() != &program) continue;
    release_robust_locks(kernel_, *process);
    if (!process->status) bury(*process, end_really(*process, nullptr));
    remove(*process);
  }
  while (waitpid(-program.group, nullptr, __WALL | WNOHANG) > 0) {  // those that their parents had not waited for
  }
}

void ProcessTable::bury(Process& process, int status) {
  while (!process.threads.empty()) retire(*process.threads.back());
  process.status = status;
  process.borrows_memory = false;
  process.timers.clear();
  process.descriptors = std::make_shared<Descriptors>();
}

bool ProcessTable::ends_program(const Process& process) {
  Program& program = *process.program;
  const bool is_stopping = !program.asked_to_end.empty();
  const bool was_asked = std::ranges::count(program.asked_to_end, process.id) > 0;
  if (was_asked && is_usual_after_sigterm(program.stop_status, program.command.in_container.stop_signal))
    program.stop_status = *process.status;
  const bool is_over =
      is_stopping ? std::ranges::count(running(), process.program, &Process::program) == 0 : process.real_id == program.group;
  if (is_over) kernel_.program_ended(program, is_stopping ? program.stop_status : *process.status);
  if (!is_over && was_asked) kernel_.part_ended(program, *process.status);
  return is_over;
}

void ProcessTable::tell_relatives(Process& process) {
  if (ends_program(process)) return;
  Process* adopter = process.parent;
  while (adopter != nullptr && !adopter->adopts_orphans) adopter = adopter->parent;
  for (Process* child : of(process.host)) {
    if (child->parent != &process) continue;
    child->parent = adopter;
    if (child->status)
      tell_parent(*child);
    else
      kernel_.signals().send(*child, signal_from(process.id, child->parent_death_signal, SI_USER));
  }
  tell_parent(process);
}

void ProcessTable::tell_parent(Process& process) {
  invariant(process.status && process.threads.empty(), "a parent is notified only after all the child's threads have exited");
  Process* const parent = process.parent;
  if (parent == nullptr) return remove(process);
  const Process::Action& action = parent->actions[SIGCHLD];
  if (action.handler == Process::Action::kIgnore || (action.flags & SA_NOCLDWAIT) != 0) remove(process);
  parent->children.wake();
  siginfo_t signal = news_of_child(process, *process.status);
  signal.si_signo = process.exit_signal;
  kernel_.signals().send(*parent, signal);
}

void ProcessTable::remove(Process& process) {
  process.parent = nullptr;
  removed_.push_back(process.shared_from_this());
  std::erase(processes_, removed_.back());
}

void ProcessTable::sweep() {
  retired_.clear();
  removed_.clear();
}

std::vector<Process*> ProcessTable::of(const Host& host) const {
  std::vector<Process*> found;
  for (const std::shared_ptr<Process>& process : processes_) {
    if (&process->host == &host) found.push_back(process.get());
  }
  return found;
}

std::vector<Process*> ProcessTable::running() const {
  std::vector<Process*> found;
  for (const std::shared_ptr<Process>& process : processes_) {
    if (!process->status) found.push_back(process.get());
  }
  return found;
}

Process* ProcessTable::with_id(int id) const {
  const auto found = std::ranges::find_if(processes_, [id](const auto& process) { return process->id == id; });
  return found == processes_.end() ? nullptr : found->get();
}

siginfo_t news_of_child(const Process& child, int status) {
  const auto news = [&](int code, int detail) {
    siginfo_t signal = signal_from(child.id, SIGCHLD, code);
    signal.si_status = detail;
    return signal;
  };
  if (WIFCONTINUED(status)) return news(CLD_CONTINUED, SIGCONT);
  if (WIFSTOPPED(status)) return news(CLD_STOPPED, WSTOPSIG(status));
  return WIFEXITED(status) ? news(CLD_EXITED, WEXITSTATUS(status)) : news(CLD_KILLED, WTERMSIG(status));
}

}  // namespace clio::tracer
