// The part of rtnetlink(7) by which getifaddrs(3), ip(8) and Go ask for the interfaces.
#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <poll.h>

#include <algorithm>
#include <bit>
#include <deque>

#include "src/simulator/tracer/network/interfaces.hpp"
#include "src/simulator/tracer/network/raw_bytes.hpp"
#include "src/simulator/tracer/network/socket.hpp"
#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {
namespace {

std::string route_attribute(std::uint16_t type, std::string_view value) {
  std::string bytes = raw_bytes(rtattr{static_cast<std::uint16_t>(RTA_LENGTH(value.size())), type}).append(value);
  bytes.resize(RTA_ALIGN(bytes.size()));
  return bytes;
}

std::string terminated_name(const Interface& interface) { return interface.name + '\0'; }

std::string link_record(const Interface& interface) {
  const std::string broadcast(interface.hardware_address.size(), interface.broadcast == 0 ? '\0' : '\xff');
  return raw_bytes(ifinfomsg{.ifi_type = interface.type, .ifi_index = interface.index, .ifi_flags = interface.flags}) +
         route_attribute(IFLA_IFNAME, terminated_name(interface)) + route_attribute(IFLA_MTU, raw_bytes(interface.mtu)) +
         route_attribute(IFLA_ADDRESS, interface.hardware_address) + route_attribute(IFLA_BROADCAST, broadcast);
}

std::string address_record(const Interface& interface, std::uint8_t family, std::string_view address) {
  const auto prefix = static_cast<std::uint8_t>(family == AF_INET ? std::popcount(interface.netmask) : 128);
  const std::uint8_t scope = interface.type == ARPHRD_LOOPBACK ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE;
  std::string record = raw_bytes(ifaddrmsg{family, prefix, IFA_F_PERMANENT, scope, static_cast<std::uint32_t>(interface.index)});
  record += route_attribute(IFA_ADDRESS, address);
  if (family != AF_INET) return record;
  record += route_attribute(IFA_LOCAL, address);
  if (interface.broadcast != 0) record += route_attribute(IFA_BROADCAST, raw_bytes(htonl(interface.broadcast)));
  return record + route_attribute(IFA_LABEL, terminated_name(interface));
}

/// With AI_ADDRCONFIG, getaddrinfo(3) leaves out a family that has no address but 127.0.0.1 or ::1. So each has a second one.
std::vector<std::string> address_records(const std::vector<Interface>& interfaces, int family) {
  const Interface& loopback = interfaces.front();
  std::vector<std::string> records;
  if (family != AF_INET6) {
    for (const Interface& one : interfaces) records.push_back(address_record(one, AF_INET, raw_bytes(htonl(one.address))));
    if (interfaces.size() == 1) records.push_back(address_record(loopback, AF_INET, raw_bytes(htonl(loopback.address + 1))));
  }
  in6_addr link_local = in6addr_loopback;  // fe80::1
  link_local.s6_addr[0] = 0xfe, link_local.s6_addr[1] = 0x80;
  for (const in6_addr& address : {in6addr_loopback, link_local}) {
    if (family != AF_INET) records.push_back(address_record(loopback, AF_INET6, raw_bytes(address)));
  }
  return records;
}

/// Whether a request for one link means this one. It has an index, or else a name among its attributes.
bool is_asked_for(const Interface& interface, std::string_view request) {
  const int index = from_raw_bytes<ifinfomsg>(request).ifi_index;
  if (index > 0) return index == interface.index;
  const std::string named = route_attribute(IFLA_IFNAME, terminated_name(interface));
  return request.contains(named.substr(0, RTA_LENGTH(interface.name.size() + 1)));
}

class RouteSocket final : public Socket {
 public:
  RouteSocket(Wire& wire, int style, int process) : Socket(wire, AF_NETLINK, style), port_(static_cast<std::uint32_t>(process)) {}

  [[nodiscard]] unsigned events() const override { return POLLOUT | (answers_.empty() ? 0U : POLLIN); }
  int bind(Call& /*call*/, std::string_view /*name*/) override { return 0; }  // nothing changes, so no group ever has news
  int connect(Call& /*call*/, std::string_view /*name*/) override { return 0; }
  int shutdown(bool /*reading*/, bool /*writing*/) override { return -EOPNOTSUPP; }
  [[nodiscard]] std::string own_name() const override { return raw_bytes(sockaddr_nl{.nl_family = AF_NETLINK, .nl_pid = port_}); }
  [[nodiscard]] std::string peer_name() const override { return raw_bytes(sockaddr_nl{.nl_family = AF_NETLINK}); }
  [[nodiscard]] bool connected() const override { return true; }
  bool set_option(int level, int name, std::string_view value) override {
    return level != SOL_SOCKET || Socket::set_option(level, name, value);
  }

  long try_send(Call& call, SocketMessage& message, std::size_t /*done*/) override {
    constexpr std::size_t kRequestBytesMax = 1024;
    const std::string bytes = call.gather(message.buffers, 0, kRequestBytesMax);
    const auto request = from_raw_bytes<nlmsghdr>(bytes);
    const bool dumps = (request.nlmsg_flags & NLM_F_DUMP) == NLM_F_DUMP;
    const auto reply = [&](std::uint16_t type, const std::string& record) {
      const std::uint16_t its_flags = type == NLMSG_ERROR || !dumps ? 0 : NLM_F_MULTI;
      answers_.push_back(
          raw_bytes(nlmsghdr{static_cast<std::uint32_t>(NLMSG_LENGTH(record.size())), type, its_flags, request.nlmsg_seq, port_}) + record);
    };
    const std::vector<Interface> interfaces = interfaces_of(call);
    if (bytes.size() <= NLMSG_HDRLEN || (!dumps && request.nlmsg_type != RTM_GETLINK)) {
      reply(NLMSG_ERROR, raw_bytes(nlmsgerr{-EOPNOTSUPP, request}));
      call.process().program->refusals.after_call(call, fail(EOPNOTSUPP));
    } else if (!dumps) {
      const auto found =
          std::ranges::find_if(interfaces, [&](const Interface& one) { return is_asked_for(one, bytes.substr(NLMSG_HDRLEN)); });
      const int error = found == interfaces.end() ? -ENODEV : 0;
      if (error == 0) reply(RTM_NEWLINK, link_record(*found));
      if (error != 0 || (request.nlmsg_flags & NLM_F_ACK) != 0) reply(NLMSG_ERROR, raw_bytes(nlmsgerr{error, request}));
    } else {
      for (const Interface& interface : interfaces) {
        if (request.nlmsg_type == RTM_GETLINK) reply(RTM_NEWLINK, link_record(interface));
      }
      for (const std::string& record : address_records(interfaces, bytes[NLMSG_HDRLEN])) {
        if (request.nlmsg_type == RTM_GETADDR) reply(RTM_NEWADDR, record);
      }
      reply(NLMSG_DONE, raw_bytes(0));
    }
    watchers.wake(POLLIN);
    return static_cast<long>(size_of(message.buffers));
  }

  long try_receive(Call& call, SocketMessage& message, std::size_t /*done*/) override {
    if (answers_.empty()) return -EAGAIN;
    message.name = peer_name();
    const long result = hand_over(call, message, answers_.front());
    if ((message.flags & MSG_PEEK) == 0) answers_.pop_front();
    return result;
  }

 private:
  int take_error() override { return 0; }

  std::uint32_t port_;
  std::deque<std::string> answers_;
};

}  // namespace

std::shared_ptr<Socket> route_socket(Wire& wire, int style, int process) { return std::make_shared<RouteSocket>(wire, style, process); }

}  // namespace clio::tracer
