#include "src/store/catalogue/catalogue.hpp"

#include <algorithm>
#include <vector>

// One line for each protocol: the function in its own files that returns its Entry.
#define CLIO_PROTOCOLS(ROW)       \
  ROW(read_only_replicas_entry)   \
  ROW(primary_backup_entry)       \
  ROW(async_primary_backup_entry) \
  ROW(causal_entry)               \
  ROW(quorum_entry)               \
  ROW(paxos_entry)                \
  ROW(multi_paxos_entry)

namespace clio::store {

#define CLIO_DECLARE(function) const Entry& function();
CLIO_PROTOCOLS(CLIO_DECLARE)

std::span<const Entry* const> protocols() {
#define CLIO_ADDRESS(function) &function(),
  static const std::vector<const Entry*> kProtocols{CLIO_PROTOCOLS(CLIO_ADDRESS)};
  return kProtocols;
}

const Entry* protocol_named(std::string_view id) {
  for (const Entry* entry : protocols()) {
    if (entry->id == id) return entry;
  }
  return nullptr;
}

bool belongs_to_another(const Entry& protocol, std::string_view setting) {
  const auto has_it = [&](const Entry* one) { return std::count(one->settings.begin(), one->settings.end(), setting) > 0; };
  return !has_it(&protocol) && std::any_of(protocols().begin(), protocols().end(), has_it);
}

}  // namespace clio::store
