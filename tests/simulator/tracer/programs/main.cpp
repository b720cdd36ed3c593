// clio_conformance SECTION [CASE] runs the cases of a section in the working folder, which must be empty.
#include <sys/resource.h>
#include <sys/stat.h>

#include <map>

#include "tests/simulator/tracer/programs/conformance.hpp"

namespace conformance {
namespace {

constexpr int kSkipped = 77;

/// Forgets what the caller has passed on.
void start_clean() {
  const sigset_t none = set_of({});
  sigprocmask(SIG_SETMASK, &none, nullptr);
  for (int number = 1; number < 32; ++number) signal(number, SIG_DFL);
  for (int descriptor = 3; descriptor < 64; ++descriptor) close(descriptor);
  const rlimit no_core{0, 0};
  setrlimit(RLIMIT_CORE, &no_core);
  umask(022);
}

bool has_ipv6() {
  const int trial = socket(AF_INET6, SOCK_STREAM, 0);
  return trial >= 0 && bind_to(trial, loopback(AF_INET6)) == 0 && close(trial) == 0;
}

int run_section(const std::string& name, const std::string& only) {
  const std::map<std::string, Cases> sections{
      {"tcp4", tcp_cases(AF_INET)},   {"tcp6", tcp_cases(AF_INET6)}, {"udp4", udp_cases(AF_INET)}, {"udp6", udp_cases(AF_INET6)},
      {"unix", unix_socket_cases()},  {"names", name_cases()},       {"pipes", pipe_cases()},      {"descriptors", descriptor_cases()},
      {"poll", poll_cases()},         {"epoll", epoll_cases()},      {"timers", timer_cases()},    {"signals", signal_cases()},
      {"processes", process_cases()}, {"threads", thread_cases()},   {"files", file_cases()},      {"machine", machine_cases()}};
  if (!sections.contains(name)) {
    for (const auto& section : sections) say(section.first);
    return 2;
  }
  start_clean();
  if (name.ends_with('6') && !has_ipv6()) return kSkipped;
  bool all_ended = true;
  for (const Case& one : sections.at(name)) {
    if (!only.empty() && only != one.name) continue;
    say(std::string("== ") + one.name);
    const std::string end = end_of(spawn(one.run));
    if (end != "exit 0") say("the case ended with " + end);
    all_ended &= end == "exit 0";
  }
  return all_ended ? 0 : 1;
}

}  // namespace
}  // namespace conformance

int main(int count, char** words) { return conformance::run_section(count > 1 ? words[1] : "", count > 2 ? words[2] : ""); }
