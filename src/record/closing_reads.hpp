#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <optional>
#include <vector>

#include "checker/history/value.hpp"

namespace clio {

/// Tracks which keys of a run with clients still need a final read. A key needs one once an update of it was acknowledged.
class ClosingReads {
 public:
  using TimePoint = std::chrono::steady_clock::time_point;

  /// `replicas` is how many different nodes shall answer for each key; 0: one answer is enough.
  ClosingReads(std::size_t keys, std::size_t replicas) : keys_(keys), replicas_(replicas) {}

  void updated(std::size_t key) { keys_[key].updated = true; }
  void begin(TimePoint when) { last_answer_ = when; }

  /// A final read was answered.
  void read(std::size_t key, const std::optional<Value>& node, TimePoint when) {
    Key& one = keys_[key];
    one.answered = true;
    if (node && std::find(one.nodes.begin(), one.nodes.end(), *node) == one.nodes.end()) one.nodes.push_back(*node);
    last_answer_ = when;
  }

  /// A dequeue of the drain was answered; null means that the queue was empty.
  void dequeued(std::size_t key, const Value& value, TimePoint when) {
    keys_[key].drained = keys_[key].drained || value.is_null();
    last_answer_ = when;
  }

  [[nodiscard]] bool is_drained(std::size_t key) const { return keys_[key].drained; }
  [[nodiscard]] bool lacks_answer(std::size_t key) const { return keys_[key].updated && !keys_[key].answered; }
  /// Whether another final read of the key would add evidence.
  [[nodiscard]] bool is_incomplete(std::size_t key) const {
    return lacks_answer(key) || (keys_[key].updated && keys_[key].nodes.size() < replicas_);
  }
  /// When a closing read was last answered, or else when the first one was due.
  [[nodiscard]] TimePoint last_answer() const { return last_answer_; }

 private:
  struct Key {
    bool updated = false, answered = false, drained = false;
    std::vector<Value> nodes;  ///< those that have answered a final read
  };

  std::vector<Key> keys_;
  std::size_t replicas_;
  TimePoint last_answer_;
};

}  // namespace clio
