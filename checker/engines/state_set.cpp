// Open addressing over states stored end to end in chunks. A 32-bit tag saves most comparisons; equality is always decided on the bytes.
// Tested by tests/checker/sequential/state_set_test.cpp and agreement_test.cpp.

#include "checker/engines/state_set.hpp"

#include <algorithm>
#include <cstring>

#include "checker/support/hash_bytes.hpp"

namespace clio {
namespace {

constexpr std::size_t kChunk = std::size_t{1} << 18;
constexpr std::size_t kSlotsAtFirst = 1024;

}  // namespace

bool StateSet::grow() {
  const std::size_t larger = std::max(kSlotsAtFirst, 2 * slots_.size());
  if (!reservation_.may_add(larger * sizeof(Slot))) return false;
  std::vector<Slot> old(larger);
  old.swap(slots_);
  for (const Slot& slot : old) {
    if (slot.length == 0) continue;
    std::size_t i = slot.hash & (slots_.size() - 1);
    while (slots_[i].length != 0) i = (i + 1) & (slots_.size() - 1);
    slots_[i] = slot;
  }
  reservation_.remove(old.size() * sizeof(Slot));
  return true;
}

std::size_t StateSet::find(std::span<const std::uint8_t> state, std::uint32_t tag) const {
  std::size_t i = tag & (slots_.size() - 1);
  for (; slots_[i].length != 0; i = (i + 1) & (slots_.size() - 1)) {
    const Slot& slot = slots_[i];
    if (slot.hash != tag || slot.length != state.size()) continue;
    const std::uint8_t* stored = chunks_[slot.offset >> 32].data() + (slot.offset & 0xffffffffu);
    if (std::memcmp(stored, state.data(), state.size()) == 0) break;
  }
  return i;
}

bool StateSet::insert(std::span<const std::uint8_t> state) {
  if ((count_ + 1) * 10 > slots_.size() * 6 && !grow()) return true;
  const auto tag = static_cast<std::uint32_t>(hash_bytes(state.data(), state.size()));
  const std::size_t i = find(state, tag);
  if (slots_[i].length != 0) return false;
  if (chunks_.empty() || used_ + state.size() > chunks_.back().size()) {
    const std::size_t bytes = std::max(kChunk, state.size());
    if (!reservation_.may_add(bytes)) return true;
    chunks_.emplace_back(bytes);
    used_ = 0;
  }
  std::memcpy(chunks_.back().data() + used_, state.data(), state.size());
  slots_[i] = {tag, static_cast<std::uint32_t>(state.size()), (static_cast<std::uint64_t>(chunks_.size() - 1) << 32) | used_};
  used_ += state.size();
  ++count_;
  return true;
}

}  // namespace clio
