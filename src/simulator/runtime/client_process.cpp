// Between this process and the user's command stands a guard: a small process that waits for either to end and then kills all that the command has
// started.
//
// The idea: the kernel tells the guard when this process dies, even by SIGKILL, but would not tell the command's own children; and the
// command may start what it likes. So the command gets a process group, which is killed at once, and the guard is its subreaper:
// whatever left the group, a daemon for instance, becomes a child of the guard when its parent dies, and is found there.
// Of the guard itself only SIGKILL by a stranger makes an end; the command's first process dies with it even then.
// Without Linux the guard polls for the death of this process, and what left the group lives on.
// Between fork and exec, and in the guard, only calls that are safe in a signal handler are made.
//
// Tested by tests/store/client_process_test.cpp.

#include "src/simulator/runtime/client_process.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>

#include "checker/platform/platform.hpp"
#include "src/simulator/runtime/process_tree.hpp"
#include "src/simulator/tracer/crash_stack.hpp"
#include "src/simulator/tracer/stop_targets.hpp"

extern char** environ;

namespace clio {
namespace {

constexpr int kSignalBase = 128;  // an exit status above it names a signal, as shells do
constexpr int kStopBegins = SIGURG;  // stays pending at the guard from a clean stop on

/// Waits for the processes that outlive the command's first one in a clean stop, unless one crashes. Returns the first unusual status.
int await_all(const sigset_t& watched, pid_t parent) {
  int outcome = 0;
  for (;;) {
    int status = 0;
    const pid_t ended = waitpid(-1, &status, WNOHANG);
    if (ended < 0 || (ended == 0 && platform::wait_until_told_to_end(watched, parent))) return outcome;
    const int signal = WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status) - kSignalBase;
    if (tracer::is_signal_of_crash(signal)) return status;
    // A worker may die of SIGPIPE or SIGKILL with its server.
    if (ended > 0 && (WIFEXITED(status) || signal == SIGTERM) && tracer::is_usual_after_sigterm(outcome)) outcome = status;
  }
}

/// Runs the command and watches over it; does not return.
[[noreturn]] void guard(pid_t parent, int input, int output, int errors, char* const* words, char* const* environment) {
  setpgid(0, 0);  // a signal of the terminal is for this process's parent, which passes it on by dying
  for (const int number : {SIGINT, SIGQUIT, SIGHUP}) std::signal(number, SIG_IGN);
  std::signal(SIGCHLD, SIG_DFL);
  sigset_t watched;
  sigemptyset(&watched);
  sigaddset(&watched, SIGTERM);
  sigaddset(&watched, SIGCHLD);
  sigset_t blocked = watched;
  sigaddset(&blocked, kStopBegins);
  sigprocmask(SIG_SETMASK, &blocked, nullptr);
  platform::adopt_orphans();
  platform::signal_when_parent_dies(SIGTERM);
  if (getppid() != parent) _exit(0);

  const pid_t self = getpid();
  const pid_t client = fork();
  if (client < 0) _exit(kSignalBase - 1);
  if (client == 0) {
    setpgid(0, 0);
    platform::signal_when_parent_dies(SIGKILL);
    if (getppid() != self) _exit(0);
    for (const int number : {SIGINT, SIGQUIT, SIGHUP, SIGPIPE}) std::signal(number, SIG_DFL);
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, nullptr);
    dup2(input, STDIN_FILENO);
    dup2(output, STDOUT_FILENO);
    if (errors >= 0) dup2(errors, STDERR_FILENO);
    platform::close_other_descriptors();
    execve(words[0], words, environment);
    _exit(kSignalBase - 1);
  }
  setpgid(client, client);  // whichever of the two is first
  close(STDIN_FILENO), close(STDOUT_FILENO);
  platform::close_other_descriptors();  // the pipes' ends above all: else nobody would see them close

  siginfo_t ended{};
  for (;;) {
    // Not reaped yet, so that its number names nobody else when its group is killed.
    if (waitid(P_PID, static_cast<id_t>(client), &ended, WEXITED | WNOHANG | WNOWAIT) == 0 && ended.si_pid == client) break;
    if (platform::wait_until_told_to_end(watched, parent)) break;
  }
  int status = 0;
  sigset_t pending;
  if (platform::is_linux() && ended.si_pid == client && sigpending(&pending) == 0 && sigismember(&pending, kStopBegins) == 1) {
    status = await_all(watched, parent);
  } else {
    kill(-client, SIGKILL);
    while (waitpid(client, &status, 0) < 0 && errno == EINTR) {
    }
  }
  platform::kill_children();
  _exit(WIFEXITED(status) ? WEXITSTATUS(status) : kSignalBase + WTERMSIG(status));
}

run::Ending told(int status) { return WIFEXITED(status) ? ending_of(status) : run::Ending::lost("was lost"); }  // lost: somebody killed the guard

}  // namespace

run::Ending ending_of(int wait_status) {
  const int code = WIFEXITED(wait_status) ? WEXITSTATUS(wait_status) : kSignalBase + WTERMSIG(wait_status);
  const bool signalled = code > kSignalBase && code < kSignalBase + NSIG;  // 255 is an exit status
  return signalled ? run::Ending{run::Ending::Kind::killed, code - kSignalBase} : run::Ending{run::Ending::Kind::exited, code};
}

ClientProcess& ClientProcess::operator=(ClientProcess&& other) noexcept {
  if (this == &other) return *this;
  end(), close_errors();
  guard_ = std::exchange(other.guard_, 0);
  input_ = std::exchange(other.input_, -1);
  output_ = std::exchange(other.output_, -1);
  errors_ = std::exchange(other.errors_, -1);
  how_ended_ = std::move(other.how_ended_);
  return *this;
}

Result<ClientProcess, std::string> ClientProcess::start(const std::string& command, const Environment& environment, Errors errors) {
  std::string shell = "/bin/sh", option = "-c", line = command;
  char* const words[] = {shell.data(), option.data(), line.data(), nullptr};
  std::vector<std::string> variables;
  for (const auto& [name, value] : environment) variables.push_back(name + "=" + value);
  std::vector<char*> all;
  for (std::string& variable : variables) all.push_back(variable.data());
  for (char** variable = environ; *variable != nullptr; ++variable) {
    bool replaced = false;
    for (const auto& [name, value] : environment) replaced = replaced || std::string_view(*variable).starts_with(name + "=");
    if (!replaced) all.push_back(*variable);
  }
  all.push_back(nullptr);

  // Both ends of a pipe for each stream, in the order of the streams' numbers; -1: none.
  int ends[3][2] = {{-1, -1}, {-1, -1}, {-1, -1}};
  const auto close_all = [&ends] {
    for (const auto& pipe : ends) {
      for (const int end : pipe) {
        if (end >= 0) close(end);
      }
    }
  };
  for (std::size_t i = 0; i < (errors == Errors::piped ? 3 : 2); ++i) {
    if (platform::open_pipe(ends[i]) == 0) continue;
    const std::string why = std::strerror(errno);
    close_all();
    return Unexpected("no pipe: " + why);
  }
  fcntl(ends[0][1], F_SETFL, O_NONBLOCK);
  if (ends[2][0] >= 0) fcntl(ends[2][0], F_SETFL, O_NONBLOCK);
  const pid_t parent = getpid();
  const pid_t pid = fork();
  if (pid == 0) guard(parent, ends[0][0], ends[1][1], errors == Errors::with_output ? ends[1][1] : ends[2][1], words, all.data());
  const std::string why = pid < 0 ? std::strerror(errno) : "";
  ClientProcess process;
  process.input_ = std::exchange(ends[0][1], -1);
  process.output_ = std::exchange(ends[1][0], -1);
  process.errors_ = std::exchange(ends[2][0], -1);
  close_all();
  if (pid < 0) return Unexpected("no process: " + why);
  process.guard_ = pid;
  return process;
}

void ClientProcess::signal(int number) const {
  if (guard_ > 0) signal_descendants(guard_, number);
}

void ClientProcess::ask_to_end() const {
  if (guard_ <= 0) return;
  kill(guard_, kStopBegins);
  for (const pid_t target : stop_targets_below(guard_)) kill(target, SIGTERM);
}

std::vector<std::uint64_t> ClientProcess::sockets() const { return guard_ > 0 ? sockets_of_descendants(guard_) : std::vector<std::uint64_t>(); }

std::chrono::milliseconds ClientProcess::cpu_time() const { return guard_ > 0 ? cpu_time_of_descendants(guard_) : std::chrono::milliseconds(0); }

void ClientProcess::close_input() {
  if (input_ >= 0) close(std::exchange(input_, -1));
}

void ClientProcess::close_errors() {
  if (errors_ >= 0) close(std::exchange(errors_, -1));
}

bool ClientProcess::ended() {
  int status = 0;
  if (guard_ > 0 && waitpid(guard_, &status, WNOHANG) == guard_) {
    guard_ = 0;
    how_ended_ = told(status);
  }
  return guard_ <= 0;
}

run::Ending ClientProcess::end() {
  close_input();
  if (output_ >= 0) close(std::exchange(output_, -1));
  if (!ended()) {
    kill(guard_, SIGTERM);
    kill(guard_, SIGCONT);
    while (waitpid(guard_, nullptr, 0) < 0 && errno == EINTR) {
    }
    guard_ = 0;
    how_ended_ = {.kind = run::Ending::Kind::stopped};
  }
  return how_ended_;
}

}  // namespace clio
