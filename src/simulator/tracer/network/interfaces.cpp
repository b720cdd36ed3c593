#include "src/simulator/tracer/network/interfaces.hpp"

#include <net/ethernet.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <sys/ioctl.h>

#include <algorithm>
#include <cerrno>

#include "src/simulator/tracer/kernel.hpp"
#include "src/simulator/tracer/network/addresses.hpp"
#include "src/simulator/tracer/network/raw_bytes.hpp"

namespace clio::tracer {
namespace {

sockaddr address_of_interface(in_addr_t address) {
  return from_raw_bytes<sockaddr>(raw_bytes(sockaddr_in{.sin_family = AF_INET, .sin_addr = {htonl(address)}}));
}

Outcome list_interfaces(const Call& call) {
  auto list = call.get<ifconf>(call.argument(2));
  std::string entries;
  for (const Interface& interface : interfaces_of(call)) {
    auto entry = from_raw_bytes<ifreq>(interface.name);
    entry.ifr_addr = address_of_interface(interface.address);
    const bool fits = list.ifc_buf == nullptr || list.ifc_len >= static_cast<int>(entries.size() + sizeof entry);  // null asks for the size
    if (fits) entries += raw_bytes(entry);
  }
  if (list.ifc_buf != nullptr) call.put_bytes(reinterpret_cast<Address>(list.ifc_buf), entries);
  list.ifc_len = static_cast<int>(entries.size());
  call.put(call.argument(2), list);
  return answer(0);
}

}  // namespace

std::vector<Interface> interfaces_of(const Call& call) {
  std::vector<Interface> interfaces{{.name = "lo",
                                     .index = 1,
                                     .mtu = 65'536,
                                     .type = ARPHRD_LOOPBACK,
                                     .flags = IFF_UP | IFF_LOOPBACK | IFF_RUNNING,
                                     .address = INADDR_LOOPBACK,
                                     .netmask = IN_CLASSA_NET,
                                     .hardware_address = std::string(ETH_ALEN, '\0')}};
  if (!call.kernel().has_named_hosts()) return interfaces;
  for (const std::uint32_t address : addresses_of(call.kernel().options(), call.host().id)) {
    interfaces.push_back({.name = "eth" + std::to_string(interfaces.size() - 1),
                          .index = static_cast<int>(interfaces.size()) + 1,
                          .mtu = ETH_DATA_LEN,
                          .type = ARPHRD_ETHER,
                          .flags = IFF_UP | IFF_BROADCAST | IFF_RUNNING,
                          .address = address,
                          .netmask = kHostsNetmask,
                          .broadcast = address | ~kHostsNetmask,
                          .hardware_address = std::string{2, 0} + raw_bytes(htonl(address))});  // 2 marks it as locally administered
  }
  return interfaces;
}

Outcome control_interface(const Call& call) {
  const int request = call.integer(1);
  if (request == SIOCGIFCONF) return list_interfaces(call);
  const auto asked = call.get<ifreq>(call.argument(2));
  const std::string_view name(asked.ifr_name, strnlen(asked.ifr_name, IFNAMSIZ));
  const std::vector<Interface> interfaces = interfaces_of(call);
  const auto found = std::ranges::find_if(
      interfaces, [&](const Interface& one) { return request == SIOCGIFNAME ? one.index == asked.ifr_ifindex : one.name == name; });
  if (found == interfaces.end()) return fail(ENODEV);
  auto entry = from_raw_bytes<ifreq>(found->name);
  switch (request) {
    case SIOCGIFNAME:
    case SIOCGIFINDEX: entry.ifr_ifindex = found->index; break;
    case SIOCGIFFLAGS: entry.ifr_flags = static_cast<short>(found->flags); break;
    case SIOCGIFADDR:
    case SIOCGIFDSTADDR: entry.ifr_addr = address_of_interface(found->address); break;
    case SIOCGIFBRDADDR: entry.ifr_addr = address_of_interface(found->broadcast); break;
    case SIOCGIFNETMASK: entry.ifr_addr = address_of_interface(found->netmask); break;
    case SIOCGIFMTU: entry.ifr_mtu = found->mtu; break;
    case SIOCGIFTXQLEN: entry.ifr_qlen = 1000; break;
    case SIOCGIFHWADDR: entry.ifr_hwaddr = from_raw_bytes<sockaddr>(raw_bytes(found->type) + found->hardware_address); break;
    default: return call.refuse(EPERM, "uses ioctl request " + std::to_string(request) + ", which the simulator does not support");
  }
  call.put(call.argument(2), entry);
  return answer(0);
}

}  // namespace clio::tracer
