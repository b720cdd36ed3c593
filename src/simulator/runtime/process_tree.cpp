// Tested by tests/store/process_tree_test.cpp.
#include "src/simulator/runtime/process_tree.hpp"

#include <unistd.h>

#include <array>
#include <cinttypes>
#include <csignal>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <system_error>

#include "checker/support/hex.hpp"
#include "src/simulator/tracer/stop_targets.hpp"

namespace clio {
namespace {

constexpr unsigned kListens = 0x0A;  // a state in /proc/net/tcp

/// proc_pid_status(5) gives sets of signals in hexadecimal. `input_above` is the parent's standard input; empty at the top.
tracer::ProcessTree real_tree_of(pid_t process, const std::string& input_above) {
  const std::filesystem::path folder = "/proc/" + std::to_string(process);
  std::error_code gone;
  const std::string input = std::filesystem::read_symlink(folder / "fd/0", gone).string();
  tracer::ProcessTree tree{.id = process,
                           .is_shell = tracer::is_shell(std::filesystem::read_symlink(folder / "exe", gone).filename().string()),
                           .is_filter = input.starts_with("pipe:") && !input_above.empty() && input != input_above};
  std::ifstream status(folder / "status");
  for (std::string word; status >> word;) {
    std::uint64_t set = 0;
    if ((word == "SigCgt:" || word == "SigBlk:") && status >> std::hex >> set && (set >> (SIGTERM - 1) & 1U) != 0)
      tree.handles_sigterm = true;
  }
  for (const pid_t child : children_of(process)) tree.children.push_back(real_tree_of(child, input));
  return tree;
}

}  // namespace

std::vector<pid_t> stop_targets_below(pid_t process) {
  std::vector<pid_t> targets;
  for (const pid_t child : children_of(process)) add_stop_targets(real_tree_of(child, ""), targets);
  return targets;
}

std::vector<pid_t> children_of(pid_t process) {
  std::vector<pid_t> children;
  std::error_code gone;
  for (std::filesystem::directory_iterator thread("/proc/" + std::to_string(process) + "/task", gone), end; !gone && thread != end;
       thread.increment(gone)) {
    std::ifstream file(thread->path() / "children");
    for (pid_t child = 0; file >> child;) children.push_back(child);
  }
  return children;
}

void signal_descendants(pid_t process, int number) {
  for (const pid_t child : children_of(process)) {
    kill(child, number);
    signal_descendants(child, number);
  }
}

/// proc_pid_stat(5): the name is field 2, and fields 14 to 17 are the times. A parent is read before its children, so none counts twice.
std::chrono::milliseconds cpu_time_of_descendants(pid_t process) {
  std::chrono::milliseconds sum{0};
  for (const pid_t child : children_of(process)) {
    std::string line;
    std::getline(std::ifstream("/proc/" + std::to_string(child) + "/stat"), line, '\0');
    std::istringstream fields(line.substr(line.rfind(')') + 1));
    std::string skipped;
    for (int field = 3; field < 14; ++field) fields >> skipped;
    std::int64_t ticks = 0;
    for (int field = 14; field <= 17 && fields >> ticks; ++field) sum += std::chrono::milliseconds(ticks * 1000 / sysconf(_SC_CLK_TCK));
    sum += cpu_time_of_descendants(child);
  }
  return sum;
}

std::uint64_t connection_between(std::uint16_t from, std::uint16_t to) {
  const std::string here = ":" + hex_digits(from, 4) + " ", there = ":" + hex_digits(to, 4) + " ";
  for (const char* table : {"/proc/net/tcp", "/proc/net/tcp6"}) {
    std::ifstream file(table);
    std::string line;
    while (std::getline(file, line)) {
      // Number, both addresses as ADDRESS:PORT in hexadecimal, state, two queues, timer, retransmissions, user, time-out, inode. There are
      // thousands of lines, since connections that have ended stay for a minute: so the others are not taken apart.
      const std::size_t at = line.find(here);
      if (at == std::string::npos || line.find(there, at + 1) == std::string::npos) continue;
      std::istringstream fields(line);
      std::string skipped;
      for (int i = 0; i < 9; ++i) fields >> skipped;
      std::uint64_t inode = 0;
      if (fields >> inode) return inode;
    }
  }
  return 0;
}

bool somebody_listens(std::uint16_t port) {
  for (const std::string table : {"tcp", "tcp6", "udp", "udp6"}) {
    std::ifstream file("/proc/net/" + table);
    std::string line;
    std::getline(file, line);  // the heading
    while (std::getline(file, line)) {
      unsigned local = 0, state = 0;
      if (std::sscanf(line.c_str(), "%*s %*[^:]:%x %*s %x", &local, &state) != 2) continue;
      if (table.starts_with("tcp") && state != kListens) break;  // the kernel lists listening sockets first
      if (local == port) return true;
    }
  }
  return false;
}

std::vector<std::uint64_t> sockets_of_descendants(pid_t process) {
  std::vector<std::uint64_t> sockets;
  for (const pid_t child : children_of(process)) {
    std::error_code gone;
    for (std::filesystem::directory_iterator file("/proc/" + std::to_string(child) + "/fd", gone), end; !gone && file != end;
         file.increment(gone)) {
      std::error_code closed;
      std::uint64_t inode = 0;
      if (std::sscanf(std::filesystem::read_symlink(file->path(), closed).c_str(), "socket:[%" SCNu64, &inode) == 1)
        sockets.push_back(inode);
    }
    const std::vector<std::uint64_t> further = sockets_of_descendants(child);
    sockets.insert(sockets.end(), further.begin(), further.end());
  }
  return sockets;
}

std::vector<Crossing> crossings(const std::map<std::uint64_t, std::size_t>& groups) {
  std::map<unsigned, std::size_t> listeners;  // by port
  std::vector<Crossing> found;
  for (const char* table : {"/proc/net/tcp", "/proc/net/tcp6"}) {
    std::ifstream file(table);
    for (std::string line; std::getline(file, line);) {
      unsigned local = 0, remote = 0, state = 0;
      std::uint64_t inode = 0;
      const int read =
          std::sscanf(line.c_str(), "%*s %*[^:]:%x %*[^:]:%x %x %*s %*s %*s %*s %*s %" SCNu64, &local, &remote, &state, &inode);
      if (read != 4 || !groups.contains(inode)) continue;
      if (state == kListens)
        listeners[local] = groups.at(inode);
      else
        found.push_back({.from = groups.at(inode), .port = static_cast<std::uint16_t>(remote)});
    }
  }
  for (Crossing& one : found) one.to = listeners.contains(one.port) ? listeners.at(one.port) : one.from;
  std::erase_if(found, [](const Crossing& one) { return one.from == one.to; });
  return found;
}

}  // namespace clio
