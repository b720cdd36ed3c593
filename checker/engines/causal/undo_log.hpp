#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <utility>

namespace clio::causal {

/// The clock of a simulation and a log of its latest state changes, which lets the simulation go back in time.
class UndoLog {
 public:
  [[nodiscard]] std::uint32_t now() const { return now_; }
  void advance_to(std::uint32_t time) { now_ = std::max(now_, time); }

  /// Assigns `value` to `where` and logs the change. Lifetime: `where` must not move while this object exists.
  void set(std::uint32_t& where, std::size_t value) {
    if (changes_.size() == kChangesMax) {
      earliest_ = changes_.front().time + 1;
      changes_.pop_front();
    }
    changes_.push_back({&where, std::exchange(where, static_cast<std::uint32_t>(value)), now_});
  }
  /// Undoes all changes made at `time` or later, or as many of them as are still in the log.
  void go_back_to(std::uint32_t time) {
    now_ = std::max(earliest_, time);
    for (; !changes_.empty() && changes_.back().time >= now_; changes_.pop_back()) *changes_.back().where = changes_.back().before;
  }

  [[nodiscard]] std::size_t bytes() const { return sizeof(Change) * changes_.size(); }

 private:
  static constexpr std::size_t kChangesMax = 1U << 18U;
  struct Change {
    std::uint32_t* where;
    std::uint32_t before, time;
  };

  std::deque<Change> changes_;
  std::uint32_t now_ = 0;
  std::uint32_t earliest_ = 0;  // the earliest time to which go_back_to() can return
};

}  // namespace clio::causal
