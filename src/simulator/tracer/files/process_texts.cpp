// What programs read about the processes of their host, in the formats of proc(5). ps, ss and psutil get along with it.

#include <arpa/inet.h>
#include <netinet/tcp.h>

#include <array>
#include <format>
#include <iomanip>
#include <set>
#include <sstream>

#include "src/simulator/tracer/files/file_system.hpp"
#include "src/simulator/tracer/kernel.hpp"
#include "src/simulator/tracer/network/raw_bytes.hpp"
#include "src/simulator/tracer/network/socket.hpp"

namespace clio::tracer {
namespace {

/// The real entry of a process that has not ended.
std::string real_text(const Process& process, const std::string& entry) {
  return process.status ? "" : content_of("/proc/" + std::to_string(process.real_id) + "/" + entry);
}

std::string command_name(const Process& process) {
  const std::string line = real_text(process, "comm");
  return line.empty() ? "program" : line.substr(0, line.size() - 1);
}

std::string state_of(const Call& call, const Process& process) {
  return process.status ? "Z (zombie)" : process.stopped ? "T (stopped)" : &process == &call.process() ? "R (running)" : "S (sleeping)";
}

int parent_id(const Process& process) { return process.parent != nullptr ? process.parent->id : 1; }

/// Without devices, inode numbers and real paths. glibc and the JVM find their stack in it.
std::string mappings_text(FileSystem& files, const Thread& thread) {
  std::ostringstream text;
  text << std::hex;
  text.fill('0');
  for (const Mapping& one : mappings_of(thread)) {
    text.width(8), text << one.begin << '-';
    text.width(8), text << one.end << ' ' << one.permissions << ' ';
    text.width(8), text << one.offset << " 00:00 0 "
                        << (one.name.ends_with(" (deleted)") ? "" : files.seen_path(thread.process.host.id, one.name)) << '\n';
  }
  return text.str();
}

std::string stat_text(const Call& call, const Process& process) {
  std::ostringstream text;
  text << process.id << " (" << command_name(process) << ") " << state_of(call, process).front() << ' ' << parent_id(process) << ' '
       << process.group << ' ' << process.session << " 0 -1 0 0 0 0 0 0 0 0 0 20 0 " << process.threads.size() << " 0 "
       << process.started / Host::kClockTick << " 268435456 8192 18446744073709551615";
  for (int field = 26; field <= 52; ++field) text << " 0";
  return text.str() + "\n";
}

std::string credentials_text(const Process& process) {
  std::ostringstream text;
  if (!process.credentials) {
    std::istringstream real(real_text(process, "status"));
    for (std::string line; std::getline(real, line);) {
      if (line.starts_with("Uid:") || line.starts_with("Gid:")) text << line << '\n';
    }
    return text.str();
  }
  const Credentials& own = *process.credentials;
  for (const auto& [label, ids] : {std::pair("Uid:", own.user), {"Gid:", own.group}})
    text << label << '\t' << ids.real << '\t' << ids.effective << '\t' << ids.saved << '\t' << ids.effective << '\n';
  for (const auto& [label, set] : {std::pair("CapInh:", std::uint64_t{0}),
                                   {"CapPrm:", own.capabilities()},
                                   {"CapEff:", own.capabilities()},
                                   {"CapBnd:", own.bounding_set},
                                   {"CapAmb:", 0}})
    text << label << '\t' << std::hex << std::setfill('0') << std::setw(16) << set << '\n';
  return text.str();
}

std::string status_text(const Call& call, const Process& process) {
  std::ostringstream text;
  text << "Name:\t" << command_name(process) << "\nState:\t" << state_of(call, process) << "\nTgid:\t" << process.id << "\nPid:\t"
       << process.id << "\nPPid:\t" << parent_id(process) << "\nTracerPid:\t0\n";
  text << credentials_text(process);
  const std::size_t cores = call.kernel().options().cores;
  text << "VmSize:\t  262144 kB\nVmHWM:\t   32768 kB\nVmRSS:\t   32768 kB\nThreads:\t" << process.threads.size() << "\nCpus_allowed:\t"
       << std::hex << mask_of_cores(cores) << "\nCpus_allowed_list:\t" << list_of_cores(cores)
       << "\nvoluntary_ctxt_switches:\t0\nnonvoluntary_ctxt_switches:\t0\n";
  return text.str();
}

/// "0100007F:4E20": the words of the address as they lie in memory.
std::string address_text(const std::string& name, int family) {
  const Endpoint endpoint = name.empty() ? Endpoint::wildcard(family) : Endpoint::parse(name);
  const auto words = from_raw_bytes<std::array<std::uint32_t, 4>>(raw_bytes(endpoint.ip));
  std::string text;
  for (std::size_t word = family == AF_INET ? 3 : 0; word < words.size(); ++word) text += std::format("{:08X}", words[word]);
  return text + std::format(":{:04X}", endpoint.port);
}

}  // namespace

Mapping mapping_in(const std::string& line) {
  std::istringstream fields(line);
  Mapping one;
  char dash = 0;
  std::string device;
  fields >> std::hex >> one.begin >> dash >> one.end >> one.permissions >> one.offset >> device >> std::dec >> one.inode >> std::ws;
  std::getline(fields, one.name);
  return one;
}

std::vector<Mapping> mappings_of(const Thread& thread) {
  std::istringstream lines(content_of("/proc/" + std::to_string(thread.tracee.id()) + "/maps"));
  std::vector<Mapping> mappings;
  for (std::string line; std::getline(lines, line);) mappings.push_back(mapping_in(line));
  return mappings;
}

std::optional<std::string> process_text(FileSystem& files, const Call& call, const Process& process, std::string_view entry) {
  if (entry == "maps" && &process == &call.process()) return mappings_text(files, call.thread());
  if (entry == "cmdline" || entry == "environ") return real_text(process, std::string(entry));
  if (entry == "comm") return command_name(process) + "\n";
  if (entry == "stat") return stat_text(call, process);
  if (entry == "statm") return "65536 8192 2048 256 0 16384 0\n";
  if (entry == "status") return status_text(call, process);
  return std::nullopt;
}

std::string sockets_text(FileSystem& files, const Call& call, int family, bool streams) {
  std::ostringstream text;
  text << "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n" << std::uppercase;
  std::set<const Socket*> listed;
  for (const Process* process : call.kernel().processes().of(call.host())) {
    for (const auto& [number, descriptor] : *process->descriptors) {
      auto* const socket = dynamic_cast<Socket*>(descriptor.description.get());
      if (socket == nullptr || socket->domain() != family || socket->is_stream() != streams) continue;
      const int state =
          streams ? socket->option(IPPROTO_TCP, TCP_INFO).value().front() : int{socket->connected() ? TCP_ESTABLISHED : TCP_CLOSE};
      if ((streams && state == TCP_CLOSE) || Endpoint::parse(socket->own_name()).port == 0 || !listed.insert(socket).second) continue;
      text << "   " << listed.size() - 1 << ": " << address_text(socket->own_name(), family) << ' '
           << address_text(socket->peer_name(), family) << " 0" << std::hex << state << std::dec
           << " 00000000:00000000 00:00000000 00000000     0        0 " << files.inodes.number(*socket)
           << " 1 0000000000000000 100 0 0 10 0\n";
    }
  }
  return text.str();
}

}  // namespace clio::tracer
