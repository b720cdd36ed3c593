// A process about itself: its ids, its group, execve, exit and prctl.
#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>

#include "src/simulator/tracer/calls/families.hpp"
#include "src/simulator/tracer/calls/futex.hpp"
#include "src/simulator/tracer/crashes.hpp"
#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

constexpr int kInitId = 1;

/// The process that the first argument names; 0 is the caller.
Process& process_named(const Call& call) {
  if (call.integer(0) == 0) return call.process();
  for (Process* process : call.kernel().processes().of(call.host())) {
    if (process->id == call.integer(0)) return *process;
  }
  throw Failure{ESRCH};
}

/// Returns a copy of the argument list in which `words` replace the first argument. Returns 0 if the copy would not fit into the scratch
/// space.
Address with_first_arguments(Call& call, const std::vector<std::string>& words, Address list) {
  constexpr std::size_t kArgumentsMax = 1024;
  std::vector<Address> copy;
  for (const std::string& word : words) copy.push_back(call.scratch(word));
  const bool is_empty = list == 0 || call.get<Address>(list) == 0;
  for (Address next = list + sizeof(Address); copy.back() != 0; next += sizeof(Address)) {
    if (copy.size() == kArgumentsMax) return 0;
    copy.push_back(is_empty ? 0 : call.get<Address>(next));
  }
  return call.scratch({reinterpret_cast<const char*>(copy.data()), copy.size() * sizeof(Address)});
}

/// The kernel would name a script by its real path. Starting the interpreter here lets it keep the name by which it was called.
void start_interpreter_instead(Call& call, const std::string& script, std::array<std::uint64_t, 6>& arguments) {
  Files& files = call.kernel().files();
  std::vector<std::string> words = interpreter_of(files.real_path(call, script, Use::reads));
  if (words.empty()) return;
  words.push_back(script);
  const Address list = with_first_arguments(call, words, arguments[1]);
  if (list == 0) return;
  arguments[0] = call.scratch(files.path_to_execute(call, words.front()));
  arguments[1] = list;
}

long execute_on_machine(Call& call) {
  const std::size_t path = call.number() == SYS_execve ? 0 : 1;
  std::array<std::uint64_t, 6> arguments = call.arguments();
  const std::string seen = call.text(arguments[path]), executed = call.kernel().files().path_to_execute(call, seen);
  arguments[path] = call.scratch(executed);
  if (call.number() == SYS_execve && executed != seen && executed.starts_with('/')) start_interpreter_instead(call, seen, arguments);
  return call.execute(call.number(), arguments);
}

long execute_in_image(Call& call) {
  const std::size_t path = call.number() == SYS_execve ? 0 : 1;
  std::string name = call.text(call.argument(path));
  if (call.number() == SYS_execveat && !name.starts_with('/') && call.integer(0) != AT_FDCWD)
    name = "/proc/self/fd/" + std::to_string(call.integer(0)) + (name.empty() ? "" : "/" + name);
  const std::unique_ptr<Executable> executable = call.kernel().files().executable_in_image(call, name);
  Address list = call.argument(path + 1);
  if (!executable->first_arguments().empty()) {
    list = with_first_arguments(call, executable->first_arguments(), list);
    if (list == 0) return -E2BIG;
  }
  return call.execute(SYS_execve, {call.scratch(executable->path()), list, call.argument(path + 2)});
}

Outcome execute_program(Call& call) {
  const long result = call.process().credentials ? execute_in_image(call) : execute_on_machine(call);
  if (result == 0) call.kernel().processes().executed(call.thread());
  return answer(result);
}

Outcome control_process(Call& call) {
  if (const std::optional<Outcome> outcome = call.process().credentials ? control_capabilities(call) : std::nullopt) return *outcome;
  switch (call.integer(0)) {
    case PR_SET_PDEATHSIG:
      if (call.argument(1) > Process::kSignalMax) return fail(EINVAL);
      return call.process().parent_death_signal = call.integer(1), answer(0);
    case PR_GET_PDEATHSIG: return call.put(call.argument(1), call.process().parent_death_signal), answer(0);
    case PR_SET_DUMPABLE:  // the tracer could no longer read its memory
    case PR_SET_PTRACER: return answer(0);
    case PR_SET_CHILD_SUBREAPER: return call.process().adopts_orphans = call.argument(1) != 0, pass();
    case PR_SET_TSC:
    case PR_SET_SECCOMP:
    case PR_SET_SYSCALL_USER_DISPATCH:
      return call.refuse(EINVAL,
                         "calls prctl to filter its system calls or to trap the time stamp counter, which the simulator does not allow");
    default: return pass();
  }
}

}  // namespace

void add_process_calls(CallTable& table) {
  table.handle({SYS_getpid}, [](Call& call) { return answer(call.process().id); });
  table.handle({SYS_gettid}, [](Call& call) { return answer(call.thread().id); });
  table.handle({SYS_getppid}, [](Call& call) { return answer(call.process().parent != nullptr ? call.process().parent->id : kInitId); });
  table.handle({SYS_set_tid_address},
               [](Call& call) { return call.thread().cleared_at_exit = call.argument(0), answer(call.thread().id); });

  table.handle({SYS_getpgrp}, [](Call& call) { return answer(call.process().group); });
  table.handle({SYS_getpgid}, [](Call& call) { return answer(process_named(call).group); });
  table.handle({SYS_getsid}, [](Call& call) { return answer(process_named(call).session); });
  table.handle({SYS_setpgid}, [](Call& call) {
    Process& process = process_named(call);
    process.group = call.integer(1) == 0 ? process.id : call.integer(1);
    return answer(0);
  });
  table.handle({SYS_setsid}, [](Call& call) {
    Process& process = call.process();
    if (process.group == process.id) return fail(EPERM);
    return answer(process.group = process.session = process.id);
  });

  table.handle({SYS_execve, SYS_execveat}, execute_program);
  table.handle({SYS_exit}, [](Call& call) { return call.kernel().processes().exit(call.thread(), call.integer(0)), answer(0); });
  table.handle({SYS_exit_group}, [](Call& call) {
    release_robust_locks(call.kernel(), call.process());
    tell_cause_of_death(call.kernel(), call.process(), 0);
    return pass();
  });
  table.handle({SYS_prctl}, control_process);
  table.handle({SYS_arch_prctl}, [](Call&) { return pass(); });  // traced, so that a new program gets its clock before it can read it
}

}  // namespace clio::tracer
