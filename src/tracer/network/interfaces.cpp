#include "src/tracer/network/interfaces.hpp"

#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <sys/ioctl.h>

#include <cerrno>

#include "src/tracer/network/raw_bytes.hpp"

namespace clio::tracer {
namespace {

sockaddr address_of_interface(in_addr_t address) {
  return from_raw_bytes<sockaddr>(raw_bytes(sockaddr_in{.sin_family = AF_INET, .sin_addr = {htonl(address)}}));
}

Outcome list_interfaces(const Call& call) {
  auto list = call.get<ifconf>(call.argument(2));
  auto entry = from_raw_bytes<ifreq>(kLoopbackName);
  entry.ifr_addr = address_of_interface(INADDR_LOOPBACK);
  const bool fits = list.ifc_buf == nullptr || list.ifc_len >= static_cast<int>(sizeof entry);  // null asks for the size
  if (fits) call.put(reinterpret_cast<Address>(list.ifc_buf), entry);
  list.ifc_len = fits ? static_cast<int>(sizeof entry) : 0;
  call.put(call.argument(2), list);
  return answer(0);
}

}  // namespace

Outcome control_interface(const Call& call) {
  const int request = call.integer(1);
  if (request == SIOCGIFCONF) return list_interfaces(call);
  const auto asked = call.get<ifreq>(call.argument(2));
  const std::string_view name(asked.ifr_name, strnlen(asked.ifr_name, IFNAMSIZ));
  if (request == SIOCGIFNAME ? asked.ifr_ifindex != kLoopbackIndex : name != kLoopbackName) return fail(ENODEV);
  auto entry = from_raw_bytes<ifreq>(kLoopbackName);
  switch (request) {
    case SIOCGIFNAME:
    case SIOCGIFINDEX: entry.ifr_ifindex = kLoopbackIndex; break;
    case SIOCGIFFLAGS: entry.ifr_flags = IFF_UP | IFF_LOOPBACK | IFF_RUNNING; break;
    case SIOCGIFADDR:
    case SIOCGIFDSTADDR: entry.ifr_addr = address_of_interface(INADDR_LOOPBACK); break;
    case SIOCGIFBRDADDR: entry.ifr_addr = address_of_interface(INADDR_ANY); break;
    case SIOCGIFNETMASK: entry.ifr_addr = address_of_interface(IN_CLASSA_NET); break;
    case SIOCGIFMTU: entry.ifr_mtu = kLoopbackMtu; break;
    case SIOCGIFTXQLEN: entry.ifr_qlen = 1000; break;
    case SIOCGIFHWADDR: entry.ifr_hwaddr.sa_family = ARPHRD_LOOPBACK; break;
    default: return call.refuse(EPERM, "uses request " + std::to_string(request) + " of ioctl, which the simulator does not have");
  }
  call.put(call.argument(2), entry);
  return answer(0);
}

}  // namespace clio::tracer
