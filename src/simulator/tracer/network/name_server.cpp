// RFC 1035, section 4.1, has the format of messages.
//
// Tested by tests/simulator/servers/start_test.py.
#include "src/simulator/tracer/network/name_server.hpp"

#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {

std::optional<std::string> reject_dns_query(const Call& call, std::string_view query) {
  constexpr std::size_t kHeaderSize = 12, kTypeAndClassSize = 4;
  std::string name;
  std::size_t end = kHeaderSize;
  while (end < query.size() && query[end] != 0) {
    const std::size_t length = static_cast<unsigned char>(query[end]);
    name.append(name.empty() ? "" : ".").append(query.substr(end + 1, length));
    end += 1 + length;
  }
  end += 1 + kTypeAndClassSize;
  if (end > query.size()) return std::nullopt;

  using namespace std::string_view_literals;
  if (query.substr(end - kTypeAndClassSize, 2) == "\0\1"sv) {  // an IPv4 address, and not a name or an IPv6 address of a known host
    const Kernel& kernel = call.kernel();
    call.remark("looked up the host name " + name + ", which does not resolve in the simulator: " +
                (kernel.has_named_hosts() ? "simulated hosts have names such as " + kernel.host_name(0)
                                          : "use 127.0.0.1, or define \"roles\" to give the nodes host names"));
  }
  // The flags say: a response, recursion is available, and the name does not exist. Only the question follows.
  return std::string(query.substr(0, 2)).append("\x81\x83\0\1\0\0\0\0\0\0"sv).append(query.substr(kHeaderSize, end - kHeaderSize));
}

}  // namespace clio::tracer
