#pragma once

#include <algorithm>
#include <iterator>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/explain/objects/certain_order.hpp"
#include "checker/explain/phrases.hpp"
#include "checker/explain/small.hpp"
#include "checker/explain/story.hpp"
#include "checker/explain/words.hpp"
#include "checker/support/limit_reached.hpp"

namespace clio {

/// One key that is involved in a violation. All members are borrowed.
struct ViolatedKey {
  const History& history;
  const Model& model;
  const CertainOrder& order;
  const Words& words;
  std::span<const OpId> core;        ///< the violating operations of all keys, sorted
  std::span<const OpId> operations;  ///< all operations on this key in the whole history, sorted, including failed ones
  Budget& budget;
};

// Each function explains a violation on one type of object. It returns nullopt if the violation is not an anomaly that is typical of that
// type.
[[nodiscard]] std::optional<Story> story_of_set(const ViolatedKey& key);
[[nodiscard]] std::optional<Story> story_of_list(const ViolatedKey& key);   ///< also for texts
[[nodiscard]] std::optional<Story> story_of_queue(const ViolatedKey& key);  ///< also for stacks
[[nodiscard]] std::optional<Story> story_of_counter(const ViolatedKey& key);
[[nodiscard]] std::optional<Story> story_of_mutex(const ViolatedKey& key);

/// The base class of the *tellers*. Each teller writes the story for one type of object. It examines all operations on one key, including
/// those outside the core, so its sentences can safely claim that something happened "never" or "only once".
class KeyTeller {
 public:
  explicit KeyTeller(const ViolatedKey& key)
      : history_(key.history),
        model_(key.model),
        order_(key.order),
        words_(key.words),
        core_(key.core),
        on_key_(key.operations),
        budget_(key.budget) {}

 protected:
  [[nodiscard]] Kind kind(OpId op) const { return history_.kind(op); }
  [[nodiscard]] ValueId value(OpId op) const { return history_.value(op); }
  [[nodiscard]] bool ok(OpId op) const { return history_.status(op) == Status::ok; }
  [[nodiscard]] bool failed(OpId op) const { return history_.status(op) == Status::fail; }
  [[nodiscard]] bool before(OpId a, OpId b) const { return order_.before(a, b); }
  [[nodiscard]] bool real_time() const { return order_.by_time(); }
  [[nodiscard]] bool in_core(OpId op) const { return std::binary_search(core_.begin(), core_.end(), op); }
  [[nodiscard]] std::vector<OpId> of_key(const auto& property) const {
    stop_if_spent(&budget_);
    std::vector<OpId> chosen;
    std::copy_if(on_key_.begin(), on_key_.end(), std::back_inserter(chosen), property);
    return chosen;
  }

  // Words.
  [[nodiscard]] std::string text(ValueId id) const { return words_.text(id); }
  [[nodiscard]] std::string process(OpId op) const { return words_.process(op); }
  [[nodiscard]] std::string whose(OpId op, OpId other) const { return words_.whose(op, other); }
  [[nodiscard]] std::string place(OpId op) const { return words_.place(op); }
  [[nodiscard]] std::string where(OpId op) const { return words_.where(op); }
  [[nodiscard]] std::string deed(OpId op) const { return words_.deed(op); }
  /// "P2 dequeued 7 from q at n1 (line 9)". It names the key if the history has several.
  [[nodiscard]] std::string opening(OpId op) const { return words_.with_keys().event(op); }
  /// "P1 enqueued 7 (line 3) before P2 dequeued 8 (line 9)".
  [[nodiscard]] std::string in_order(OpId a, OpId b) const;
  /// "1, 2, 3 and 17 more".
  [[nodiscard]] std::string some_of(std::span<const Value> values) const;
  /// Returns a note that says where an update was last seen. `seen` is the last read that shows the update, and `missing` is a read that
  /// misses it.
  [[nodiscard]] std::string last_sight(OpId seen, OpId missing) const;

  // Proofs.
  /// Formats the steps as one sentence per line.
  [[nodiscard]] static std::string as_steps(const std::vector<std::string>& steps);
  /// Returns a cycle of two edges: `a` precedes `b` for the reason `fact`, but the results require `b` to come first for the reason
  /// `because`. Returns an empty vector unless both operations are in the core.
  [[nodiscard]] std::vector<Edge> against_order(OpId a, OpId b, const std::string& fact, Relation relation,
                                                const std::string& because) const;
  /// Returns the cycle in which the results require each operation to precede the other. Empty unless both are in the core.
  [[nodiscard]] std::vector<Edge> each_first(OpId a, OpId b, const std::string& a_because, const std::string& b_because) const;

  // Stories. The parameter `finding` is the first clause of the sentence: "P2 dequeued 7 (line 9)".
  /// Explains a read that returned a value that appears in no update.
  [[nodiscard]] Story from_nobody(OpId read, const std::string& finding) const;
  /// Explains a read whose `sources` all failed or came after the read. The anomaly is an aborted read, a future read or a thin-air read.
  [[nodiscard]] Story without_source(OpId read, const std::string& finding, const Timeline& sources) const;

  const History& history_;
  const Model& model_;
  const CertainOrder& order_;
  const Words& words_;
  std::span<const OpId> core_, on_key_;
  Budget& budget_;
};

}  // namespace clio
