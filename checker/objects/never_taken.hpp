#pragma once

#include <algorithm>
#include <unordered_set>

#include "checker/history/history.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio::objects {

/// The values that never leave a queue or stack, according to the recorded results. The values behind such a value (enqueued after it, or
/// pushed before it) can never be taken either, so their order does not matter. Cost: O(operations on the key).
class NeverTaken {
 public:
  NeverTaken(const BaseRelations& relations, KeyId key) {
    const History& history = relations.history();
    const auto takes = [&](OpId op) { return history.kind(op) == Kind::dequeue || history.kind(op) == Kind::pop; };
    for (const OpId op : relations.on_key(key)) {
      if (!takes(op)) continue;
      if (relations.optional(op)) any_ = false;  // a timed-out dequeue or pop may have taken any value
      taken_.insert(history.value(op));
    }
  }

  [[nodiscard]] bool holds(ValueId value) const { return any_ && !taken_.contains(value); }

 private:
  bool any_ = true;
  std::unordered_set<ValueId> taken_;
};

}  // namespace clio::objects
