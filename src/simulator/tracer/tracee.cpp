// The stops of a thread are those of ptrace(2). The filter stops it before a system call (PTRACE_EVENT_SECCOMP). There the tracer may
// skip the call, by setting its number to -1, or change it. To make a second call, it moves the thread back to the `syscall` instruction.
#include "src/simulator/tracer/tracee.hpp"

#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "src/simulator/tracer/simulator.hpp"

namespace clio::tracer {
namespace {

constexpr int kCallStop = SIGTRAP | 0x80;                  // with PTRACE_O_TRACESYSGOOD
constexpr long kRestartFirst = -516, kRestartLast = -512;  // the kernel's own ERESTART* codes

void put_arguments(processor::Registers& registers, const Tracee::Arguments& arguments) {
  for (std::size_t i = 0; i < arguments.size(); ++i) registers.argument(i) = arguments[i];
}

/// Moves a thread back, so that it makes this call.
void rewind_to_call(processor::Registers& registers, long number) {
  registers.call = processor::kNoCall;
  registers.number() = static_cast<std::uint64_t>(number);
  registers.program_counter() -= processor::kSystemCallBytes;
}

iovec remote_piece(std::uint64_t address, std::size_t count) {
  return {reinterpret_cast<void*>(address), count};  // NOLINT(performance-no-int-to-ptr): another process's address
}

}  // namespace

Tracee::Arguments Tracee::arguments() const {
  processor::Registers all = registers_;
  return {all.argument(0), all.argument(1), all.argument(2), all.argument(3), all.argument(4), all.argument(5)};
}

processor::Code Tracee::instruction() const {
  processor::Code code{};
  read_what_is_there(program_counter(), code.data(), code.size());
  return code;
}

void Tracee::set_arguments(const Arguments& arguments) { put_arguments(changed_registers(), arguments); }

std::uint64_t Tracee::signal_mask() const {
  std::uint64_t mask = 0;
  ptrace(PTRACE_GETSIGMASK, id_, sizeof mask, &mask);
  return mask;
}

void Tracee::set_signal_mask(std::uint64_t mask) const { ptrace(PTRACE_SETSIGMASK, id_, sizeof mask, &mask); }

bool Tracee::read(std::uint64_t address, void* into, std::size_t count) const {
  const iovec here{into, count}, there = remote_piece(address, count);
  return count == 0 || process_vm_readv(id_, &here, 1, &there, 1, 0) == static_cast<ssize_t>(count);
}

void Tracee::read_what_is_there(std::uint64_t address, void* into, std::size_t count) const {
  constexpr std::uint64_t kPageBytesMin = 4096;
  if (!read(address, into, count)) (void)read(address, into, std::min(count, kPageBytesMin - address % kPageBytesMin));
}

bool Tracee::write(std::uint64_t address, const void* from, std::size_t count) const {
  const iovec here{const_cast<void*>(from), count}, there = remote_piece(address, count);
  return count == 0 || process_vm_writev(id_, &here, 1, &there, 1, 0) == static_cast<ssize_t>(count);
}

bool Tracee::write_word(std::uint64_t address, std::uint64_t word) const { return ptrace(PTRACE_POKETEXT, id_, address, word) == 0; }

void Tracee::write_code(std::uint64_t address, std::string_view code) const {
  for (std::uint64_t word = 0; !code.empty();) {
    const std::size_t skipped = address % sizeof word;
    const bool is_there = (skipped == 0 && code.size() >= sizeof word) || read(address - skipped, &word, sizeof word);
    const std::size_t count = code.copy(reinterpret_cast<char*>(&word) + skipped, sizeof word - skipped);
    if (!is_there || !write_word(address - skipped, word)) throw Error("cannot write to the code of a traced program");
    code.remove_prefix(count);
    address += count;
  }
}

void Tracee::jump_to(std::uint64_t address) {
  registers_.program_counter() = address;
  registers_.store(id_);
}

void Tracee::load_registers() {
  registers_.load(id_, before_call_);
  changed_ = false;
}

void Tracee::set_options() const {
  ptrace(PTRACE_SETOPTIONS, id_, nullptr,
         PTRACE_O_EXITKILL | PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACESECCOMP | PTRACE_O_TRACEEXEC | PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK |
             PTRACE_O_TRACEVFORK);
}

void Tracee::await_birth() {
  // The wait for its parent may have been one for the whole group, which can take the report of its first stop.
  const bool has_stopped = registers_.load(id_, false);
  while (waitpid(id_, nullptr, __WALL | (has_stopped ? WNOHANG : 0)) < 0 && errno == EINTR) {
  }
  load_registers();
}

int Tracee::resume(int request, int signal, bool nudged) {
  ptrace(static_cast<__ptrace_request>(request), id_, nullptr, static_cast<long>(signal));
  // The end of a leader, or an execve, is reported only after the other threads were reaped. Waiting for a group is slower.
  const pid_t awaited = has_siblings && (id_ == process_ || executes_) ? -group_ : id_;
  watchdog_.expect(id_, process_, nudged);
  int status = 0;
  for (pid_t who = 0; who != id_;) {
    who = waitpid(awaited, &status, __WALL);
    if (who < 0 && errno != EINTR) who = id_, status = SIGKILL;
    if (who == process_ && status >> 16 == PTRACE_EVENT_EXEC) id_ = process_;  // it takes the leader's place
  }
  watchdog_.expect(0);
  if (watchdog_.has_found_a_hang()) throw Stuck{};
  return status;
}

int Tracee::run(int signal, bool nudged) { return go(PTRACE_CONT, signal, nudged); }
int Tracee::step() { return go(PTRACE_SINGLESTEP, 0, false); }

int Tracee::go(int request, int signal, bool nudged) {
  if (changed_) registers_.store(id_);
  const int status = resume(request, signal, nudged);
  before_call_ = status >> 16 == PTRACE_EVENT_SECCOMP;
  if (WIFSTOPPED(status)) load_registers();
  return status;
}

siginfo_t Tracee::stopping_signal() const {
  siginfo_t signal{};
  ptrace(PTRACE_GETSIGINFO, id_, nullptr, &signal);
  return signal;
}

void Tracee::set_stopping_signal(const siginfo_t& signal) const { ptrace(PTRACE_SETSIGINFO, id_, nullptr, &signal); }

void Tracee::set_result(long result) {
  changed_registers().call = processor::kNoCall;
  registers_.result() = static_cast<std::uint64_t>(result);
}

void Tracee::repeat_call(long number) { rewind_to_call(changed_registers(), number); }

/// Real signals that come in between are dropped: programs get only those that the simulator sends.
void Tracee::await_call_stops(int count) {
  while (count > 0) {
    const int status = resume(PTRACE_SYSCALL, 0);
    if (!WIFSTOPPED(status)) throw Died{status};
    if (WSTOPSIG(status) == kCallStop) --count;
  }
  before_call_ = false;
}

long Tracee::execute_once(long number, const Arguments& arguments) {
  processor::Registers call = registers_;
  put_arguments(call, arguments);
  if (before_call_) {
    call.call = number;
  } else {
    rewind_to_call(call, number);
  }
  if (!before_call_ || call.call != registers_.call || arguments != this->arguments()) call.store(id_);
  executes_ = number == SYS_execve || number == SYS_execveat;
  await_call_stops(before_call_ ? 1 : 2);
  executes_ = false;
  changed_ = true;
  return processor::result_of(id_);
}

long Tracee::execute(long number, const Arguments& arguments) {
  for (;;) {
    const long result = execute_once(number, arguments);
    if (result < kRestartFirst || result > kRestartLast) return result;
  }
}

void Tracee::finish_call() {
  await_call_stops(1);
  load_registers();
}

Tracee::State Tracee::state() const {
  constexpr std::size_t kVectorBytesMax = 16'384;
  State state{registers_, {}, signal_mask()};
  if (!before_call_) state.registers.call = processor::kNoCall;
  for (const long type : processor::kOtherRegisterSets) {
    std::string& bytes = state.other_sets[type].assign(kVectorBytesMax, '\0');
    iovec set{bytes.data(), bytes.size()};
    if (ptrace(PTRACE_GETREGSET, id_, type, &set) != 0) throw Error("a thread's vector registers cannot be read");
    bytes.resize(set.iov_len);
  }
  return state;
}

void Tracee::park(std::uint64_t instruction) {
  set_result(0);
  registers_.program_counter() = instruction + processor::kSystemCallBytes;
  has_siblings = false;
}

/// It stops before some traced call. There it can take the registers of a thread at any stop, because the call is skipped or replaced.
void Tracee::restore(const State& state) {
  repeat_call(SYS_getpid);
  do {
    if (const int status = run(0); !WIFSTOPPED(status)) throw Died{status};
  } while (!before_call_);
  registers_ = state.registers;
  const auto put = [this](const auto& entry) {
    iovec set{const_cast<char*>(entry.second.data()), entry.second.size()};
    return ptrace(PTRACE_SETREGSET, id_, entry.first, &set) == 0;
  };
  if (!registers_.store(id_) || !std::ranges::all_of(state.other_sets, put)) throw Error("a thread's registers cannot be set");
  set_signal_mask(state.signal_mask);
}

void Tracee::become(pid_t thread, pid_t process, pid_t group) {
  id_ = thread, process_ = process, group_ = group;
  before_call_ = has_siblings = false;
}

void Tracee::prepare_release() {
  execute(SYS_prctl, {PR_SET_PDEATHSIG, SIGKILL});
  execute(SYS_prctl, {PR_SET_PTRACER, static_cast<std::uint64_t>(getpid())});  // for Yama
}

void Tracee::release(processor::Registers registers) const {
  registers.call = processor::kNoCall;
  registers.store(id_);
  syscall(SYS_tgkill, process_, id_, SIGSTOP);
  ptrace(PTRACE_DETACH, id_, nullptr, nullptr);
}

void Tracee::attach(pid_t process, pid_t group) {
  become(process, process, group);
  if (ptrace(PTRACE_ATTACH, id_, nullptr, nullptr) != 0) throw Error("cannot attach to the copy of a process with ptrace");
  while (waitpid(id_, nullptr, __WALL) < 0 && errno == EINTR) {
  }
  set_options();
  load_registers();
  // SIGCONT ends the stop. It must not be blocked, so that the next call drops it.
  set_signal_mask(0);
  kill(id_, SIGCONT);
}

int reap(pid_t thread) {
  for (int status = 0;;) {
    const pid_t who = waitpid(thread, &status, __WALL);
    if (who < 0 && errno != EINTR) return SIGKILL;
    if (who == thread && !WIFSTOPPED(status)) return status;
  }
}

}  // namespace clio::tracer
