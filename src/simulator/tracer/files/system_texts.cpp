// What programs read about their machine: 8 GiB of memory, and the names of hosts. The formats are those of proc(5).

#include <sys/socket.h>

#include <algorithm>

#include "src/simulator/tracer/files/file_system.hpp"
#include "src/simulator/tracer/kernel.hpp"
#include "src/simulator/tracer/network/addresses.hpp"
#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {
namespace {

const std::map<std::string_view, std::string_view>& fixed_system_texts() {
  static const std::map<std::string_view, std::string_view> texts{
      {"/etc/gai.conf", "precedence ::ffff:0:0/96 100\n"},  // localhost is 127.0.0.1 first, like the addresses of nodes
      {"/etc/host.conf", "multi on\n"},
      {"/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\nnetworks: files\nprotocols: files\nservices: files\n"},
      {"/etc/resolv.conf", "nameserver 127.0.0.1\noptions timeout:1 attempts:1\n"},
      {"/proc/loadavg", "0.00 0.00 0.00 1/1 1\n"},
      {"/proc/meminfo",
       "MemTotal:        8388608 kB\nMemFree:         6291456 kB\nMemAvailable:    6291456 kB\nBuffers:               0 kB\n"
       "Cached:                0 kB\nSwapTotal:             0 kB\nSwapFree:              0 kB\n"},
      {"/proc/mounts", "/dev/root / ext4 rw 0 0\ntmpfs /dev/shm tmpfs rw 0 0\n"},
      {"/proc/net/if_inet6", "00000000000000000000000000000001 01 80 10 80       lo\n"},
      {"/proc/sys/kernel/cap_last_cap", "40\n"},
      {"/proc/sys/kernel/osrelease", "6.1.0\n"},
      {"/proc/sys/kernel/pid_max", "4194304\n"},
      {"/proc/sys/net/core/somaxconn", "4096\n"},
      {"/proc/sys/vm/max_map_count", "65530\n"},
      {"/proc/sys/vm/overcommit_memory", "1\n"},
  };
  return texts;
}

std::string uuid_text(std::mt19937_64& random) {
  std::string text = "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx\n";
  for (char& digit : text) {
    if (digit == 'x') digit = "0123456789abcdef"[random() % 16];
  }
  return text;
}

/// hosts(5). Resolvers cache the file, so it also lists the next clients that may start. It grows in large steps.
std::string hosts_text(const Kernel& kernel, HostId reader) {
  constexpr HostId kStep = 64;
  std::string text = "127.0.0.1 localhost\n::1 localhost\n";
  const Options& options = kernel.options();
  const auto& extra_hosts = attachment_of(options, reader).extra_hosts;
  for (const auto& [name, address] : extra_hosts) text += address + " " + name + "\n";
  const auto add_name = [&](const std::string& name) {
    if (std::ranges::none_of(extra_hosts, [&](const auto& extra) { return extra.first == name; })) text += " " + name;
  };
  const HostId listed = kernel.has_named_hosts() ? (kernel.host_count() / kStep + 2) * kStep : 0;
  for (HostId host = 0; host < listed; ++host) {
    if (!share_a_network(options, host, reader)) continue;
    // The only node of a role also has the role's name, as a service of a Compose file does.
    const std::string name = kernel.host_name(host), role = name.substr(0, name.rfind('-'));
    const bool is_alone = name == role + "-0" && kernel.host_name(host + 1) != role + "-1";
    text += Endpoint::of_v4(address_towards(options, host, addresses_of(options, reader).front()), 0).ip_text();
    if (kernel.own_host_name(host) != name) add_name(kernel.own_host_name(host));  // the first name is the canonical one
    add_name(name);
    if (is_alone) add_name(role);
    if (options.containers.contains(host)) std::ranges::for_each(options.containers.at(host).aliases, add_name);
    text += "\n";
  }
  return text;
}

}  // namespace

std::optional<std::string> system_text(FileSystem& files, const Call& call, std::string_view path) {
  if (const auto fixed = fixed_system_texts().find(path); fixed != fixed_system_texts().end()) return std::string(fixed->second);
  if (path == "/proc/cpuinfo") return cpuinfo_text(files.options.cores);
  if (path == "/etc/hosts") return hosts_text(call.kernel(), call.host().id);
  if (path == "/etc/hostname" || path == "/proc/sys/kernel/hostname") return call.kernel().own_host_name(call.host().id) + "\n";
  if (path == "/proc/net/tcp" || path == "/proc/net/udp" || path == "/proc/net/tcp6" || path == "/proc/net/udp6")
    return sockets_text(files, call, path.ends_with('6') ? AF_INET6 : AF_INET, path.starts_with("/proc/net/tcp"));
  if (path == "/proc/stat") {
    std::string text = "cpu  0 0 0 0 0 0 0 0 0 0\n";
    for (std::size_t core = 0; core < files.options.cores; ++core) text += "cpu" + std::to_string(core) + " 0 0 0 0 0 0 0 0 0 0\n";
    return text + "intr 0\nctxt 0\nbtime " + std::to_string((call.host().wall_at_start - Host::kUptime) / kSecond) +
           "\nprocesses 1\nprocs_running 1\nprocs_blocked 0\n";
  }
  if (path == "/proc/uptime") return std::to_string(call.host().reading(CLOCK_MONOTONIC, call.now()) / kSecond) + ".00 0.00\n";
  if (path == "/proc/sys/kernel/random/uuid") return uuid_text(call.host().random);
  if (path == "/proc/sys/kernel/random/boot_id") {
    std::mt19937_64 of_host(call.host().id);
    return uuid_text(of_host);
  }
  return std::nullopt;
}

}  // namespace clio::tracer
