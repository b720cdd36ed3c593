#pragma once

#include <cstdint>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// Assigns an index, starting at 0, to each distinct value in the updates of one set or list. Small integers are looked up in an array
/// instead of a hash map, because reads of a whole set look up millions of values. Borrows the history.
class Elements {
 public:
  static constexpr std::uint32_t kNone = 0xffffffffU;

  Elements(const History& history, std::span<const OpId> operations) : history_(&history), direct_(4 * operations.size(), kNone) {
    for (const OpId op : operations) {
      if (history.kind(op) == Kind::read) continue;
      const ValueId value = history.value(op);
      std::uint32_t& number = index(value) < direct_.size() ? direct_[index(value)] : others_.try_emplace(value, kNone).first->second;
      if (number == kNone) number = count_++;
    }
  }

  [[nodiscard]] std::uint32_t size() const { return count_; }
  [[nodiscard]] std::uint32_t of(OpId op) const { return find(history_->value(op)); }
  /// Returns the value's index, or kNone if the value appears in no update.
  [[nodiscard]] std::uint32_t find(const Value& value) const {
    const std::int64_t* number = value.as_int();
    if (number != nullptr && static_cast<std::uint64_t>(*number) < direct_.size()) return direct_[static_cast<std::size_t>(*number)];
    ValueId id{};
    return history_->values().find(value, id) ? find(id) : kNone;
  }

 private:
  [[nodiscard]] std::uint32_t find(ValueId value) const {
    if (index(value) < direct_.size()) return direct_[index(value)];
    const auto found = others_.find(value);
    return found == others_.end() ? kNone : found->second;
  }

  const History* history_;
  std::vector<std::uint32_t> direct_;
  std::unordered_map<ValueId, std::uint32_t> others_;
  std::uint32_t count_ = 0;
};

/// The elements that an ok read of a whole set or list returned.
[[nodiscard]] inline const Value::Array& shown_by(const History& history, OpId read) {
  return *history.values().entry(history.value(read)).as_array();
}

}  // namespace clio
