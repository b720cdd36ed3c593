// The rare cases of pairing. Tested by tests/adapters/pairing_test.cpp and by the tests of each format.
#include "adapters/events/pairing.hpp"

namespace clio::events {

std::uint32_t& ByProcess::other_state_of(std::int64_t process) {
  constexpr std::int64_t kSmallProcesses = std::int64_t{1} << 16;
  if (process < 0 || process >= kSmallProcesses) return others_.try_emplace(process, kUnseen).first->second;
  small_.resize(static_cast<std::size_t>(process) + 1, kUnseen);
  return small_.back();
}

bool ByProcess::abandon_all() {
  bool any = false;
  for (const std::uint32_t state : small_) any = any || state < kIdle;
  for (const auto& [process, state] : others_) any = any || state < kIdle;
  small_.clear();
  others_ = {};
  return any;
}

Match ById::invoke(const Value& id, std::uint32_t operation) {
  if (const Entry* const before = find(id)) return {Fault::repeated, before->operation};
  const Entry entry{.operation = operation};
  if (id.as_int() == nullptr || rising_.add(*id.as_int(), entry) == nullptr) others_.emplace(id, entry);
  return {Fault::none, operation};
}

const ById::Entry* ById::find(const Value& id) const {
  if (const Entry* const entry = id.as_int() != nullptr ? rising_.find(*id.as_int()) : nullptr) return entry;
  const auto found = others_.find(id);
  return found == others_.end() ? nullptr : &found->second;
}

}  // namespace clio::events
