// Which values a run may write so that nobody takes them for an earlier run's: the numbers are cut into blocks of 100000, and a run writes
// in the block after the last one of which a key still holds a value.
//
// The argument: the last write that a run gets acknowledged stays until a later run overwrites it. So the greatest block found is at least
// that of the last run that wrote any key of this one's, and the next block is new to these keys. The store is the only memory that runs
// share, and it gives small numbers: 1, 2, ... in an empty store, whatever ran elsewhere, so that there a seed repeats the values too.
// Rejected: numbers from the clock (12 digits).
//
// Tested by tests/store/found_before_test.cpp.

#include "src/simulator/clients/found_before.hpp"

#include <algorithm>
#include <limits>
#include <set>

namespace clio {
namespace {

constexpr std::int64_t kBlock = 100'000;
constexpr std::int64_t kGreatest = std::numeric_limits<std::int32_t>::max();  // many stores have columns of this size

bool a_run_may_write(const Value& value) {
  const std::int64_t* number = value.as_int();
  return number != nullptr && *number > 0 && *number <= kGreatest;
}

}  // namespace

void FoundBefore::add(std::size_t key, const Value& value) {
  std::vector<Value>& values = values_[key];
  if (std::ranges::contains(values, value)) return;
  values.insert(value.is_null() ? values.begin() : values.end(), value);
}

std::vector<std::size_t> FoundBefore::disputed() const {
  std::vector<std::size_t> keys;
  for (const auto& [key, values] : values_) {
    if (values.size() > 1) keys.push_back(key);
  }
  return keys;
}

std::vector<std::pair<std::size_t, Value>> FoundBefore::initial() const {
  std::vector<std::pair<std::size_t, Value>> result;
  for (const auto& [key, values] : values_) {
    if (!values.front().is_null()) result.emplace_back(key, values.front());
  }
  return result;
}

std::vector<std::pair<std::size_t, Value>> FoundBefore::under_way() const {
  std::vector<std::pair<std::size_t, Value>> result;
  for (const auto& [key, values] : values_) {
    for (std::size_t i = 1; i < values.size(); ++i) result.emplace_back(key, values[i]);
  }
  return result;
}

std::vector<std::pair<std::size_t, Value>> FoundBefore::foreign() const {
  std::vector<std::pair<std::size_t, Value>> result;
  for (const auto& [key, values] : values_) {
    const auto found = std::ranges::find_if(values, [](const Value& one) { return !one.is_null() && !a_run_may_write(one); });
    if (found != values.end()) result.emplace_back(key, *found);
  }
  return result;
}

bool FoundBefore::held_something(std::size_t key) const { return was_read(key) && !values_.at(key).back().is_null(); }

std::int64_t FoundBefore::fresh_after(std::size_t writes) const {
  std::set<std::int64_t> taken;  // blocks
  for (const auto& [key, values] : values_) {
    for (const Value& value : values) {
      if (a_run_may_write(value)) taken.insert(*value.as_int() / kBlock);
    }
  }
  if (taken.empty()) return 0;
  const auto needed = static_cast<std::int64_t>(writes) / kBlock + 1;
  const std::int64_t next = *taken.rbegin() + 1;
  if ((next + needed) * kBlock <= kGreatest) return next * kBlock;
  // Round again: the first gap that is wide enough.
  std::int64_t begin = 0;
  for (const std::int64_t block : taken) {
    if (block - begin >= needed) break;
    begin = block + 1;
  }
  return begin * kBlock;
}

}  // namespace clio
