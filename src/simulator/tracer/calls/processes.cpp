// A process about itself: its ids, its group, execve, exit and prctl.
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <fstream>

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

/// The interpreter and its one optional argument, as execve(2) reads them from a first line with "#!". Empty for any other file.
std::vector<std::string> interpreter_of(const std::string& file) {
  constexpr std::size_t kFirstLineMax = 256;
  if (std::error_code error; !std::filesystem::is_regular_file(file, error) || access(file.c_str(), X_OK) != 0) return {};
  std::string line(kFirstLineMax, '\0');
  std::ifstream(file, std::ios::binary).read(line.data(), kFirstLineMax);
  if (!line.starts_with("#!") || line.find('\n') == std::string::npos) return {};
  line.erase(line.find_last_not_of(" \t\n", line.find('\n')) + 1);
  line.erase(0, line.find_first_not_of(" \t", 2));
  const std::size_t end = line.find_first_of(" \t");
  if (line.empty()) return {};
  if (end == std::string::npos) return {line};
  return {line.substr(0, end), line.substr(line.find_first_not_of(" \t", end))};
}

/// The kernel would name a script by its real path. Starting the interpreter here lets it keep the name by which it was called.
void start_interpreter_instead(Call& call, const std::string& script, std::array<std::uint64_t, 6>& arguments) {
  constexpr std::size_t kArgumentsMax = 512;  // more would not fit into the scratch space
  Files& files = call.kernel().files();
  const std::vector<std::string> interpreter = interpreter_of(files.real_path(call, script));
  if (interpreter.empty() || arguments[1] == 0 || call.get<Address>(arguments[1]) == 0) return;
  std::vector<Address> words;
  for (const std::string& word : interpreter) words.push_back(call.scratch(word));
  words.push_back(call.argument(0));
  for (Address next = arguments[1] + sizeof(Address); words.back() != 0; next += sizeof(Address)) {
    if (words.size() == kArgumentsMax) return;
    words.push_back(call.get<Address>(next));
  }
  arguments[0] = call.scratch(files.path_to_execute(call, interpreter.front()));
  arguments[1] = call.scratch({reinterpret_cast<const char*>(words.data()), words.size() * sizeof(Address)});
}

Outcome execute_program(Call& call) {
  const std::size_t path = call.number() == SYS_execve ? 0 : 1;
  std::array<std::uint64_t, 6> arguments = call.arguments();
  const std::string seen = call.text(arguments[path]), executed = call.kernel().files().path_to_execute(call, seen);
  arguments[path] = call.scratch(executed);
  if (call.number() == SYS_execve && executed != seen && executed.starts_with('/')) start_interpreter_instead(call, seen, arguments);
  const long result = call.execute(call.number(), arguments);
  if (result == 0) call.kernel().processes().executed(call.thread());
  return answer(result);
}

Outcome control_process(Call& call) {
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
