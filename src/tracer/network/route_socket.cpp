// The part of rtnetlink(7) by which getifaddrs(3) and Go list the interfaces. The only one is "lo".
#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <poll.h>

#include <deque>

#include "src/tracer/network/interfaces.hpp"
#include "src/tracer/network/raw_bytes.hpp"
#include "src/tracer/network/socket.hpp"

namespace clio::tracer {
namespace {

std::string route_attribute(std::uint16_t type, std::string_view value) {
  std::string bytes = raw_bytes(rtattr{static_cast<std::uint16_t>(RTA_LENGTH(value.size())), type}).append(value);
  bytes.resize(RTA_ALIGN(bytes.size()));
  return bytes;
}

std::string terminated_name() { return std::string(kLoopbackName) + '\0'; }

std::string link_record() {
  const std::string no_hardware(6, '\0');
  return raw_bytes(ifinfomsg{.ifi_type = ARPHRD_LOOPBACK, .ifi_index = kLoopbackIndex, .ifi_flags = IFF_UP | IFF_LOOPBACK | IFF_RUNNING}) +
         route_attribute(IFLA_IFNAME, terminated_name()) + route_attribute(IFLA_MTU, raw_bytes(kLoopbackMtu)) +
         route_attribute(IFLA_ADDRESS, no_hardware) + route_attribute(IFLA_BROADCAST, no_hardware);
}

std::string address_record(std::uint8_t family, std::string_view address) {
  const std::uint8_t prefix = family == AF_INET ? 8 : 128;
  const std::string record =
      raw_bytes(ifaddrmsg{family, prefix, IFA_F_PERMANENT, RT_SCOPE_HOST, kLoopbackIndex}) + route_attribute(IFA_ADDRESS, address);
  return family == AF_INET ? record + route_attribute(IFA_LOCAL, address) + route_attribute(IFA_LABEL, terminated_name()) : record;
}

/// With AI_ADDRCONFIG, getaddrinfo(3) leaves out a family that has no address but 127.0.0.1 or ::1. So each has a second one.
std::vector<std::string> address_records(int family) {
  std::vector<std::string> records;
  for (const in_addr_t address : {INADDR_LOOPBACK, INADDR_LOOPBACK + 1}) {
    if (family != AF_INET6) records.push_back(address_record(AF_INET, raw_bytes(htonl(address))));
  }
  in6_addr link_local = in6addr_loopback;  // fe80::1
  link_local.s6_addr[0] = 0xfe, link_local.s6_addr[1] = 0x80;
  for (const in6_addr& address : {in6addr_loopback, link_local}) {
    if (family != AF_INET) records.push_back(address_record(AF_INET6, raw_bytes(address)));
  }
  return records;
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
    const std::string bytes = call.gather(message.buffers, 0, NLMSG_HDRLEN + 1);
    const auto request = from_raw_bytes<nlmsghdr>(bytes);
    const auto reply = [&](std::uint16_t type, const std::string& record) {
      const std::uint16_t its_flags = type == NLMSG_ERROR ? 0 : NLM_F_MULTI;
      answers_.push_back(
          raw_bytes(nlmsghdr{static_cast<std::uint32_t>(NLMSG_LENGTH(record.size())), type, its_flags, request.nlmsg_seq, port_}) + record);
    };
    if ((request.nlmsg_flags & NLM_F_DUMP) != NLM_F_DUMP || bytes.size() <= NLMSG_HDRLEN) {
      reply(NLMSG_ERROR, raw_bytes(nlmsgerr{-EOPNOTSUPP, request}));
    } else {
      if (request.nlmsg_type == RTM_GETLINK) reply(RTM_NEWLINK, link_record());
      for (const std::string& record : address_records(bytes.back())) {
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
