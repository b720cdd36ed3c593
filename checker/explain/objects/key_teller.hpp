#pragma once

#include <algorithm>
#include <iterator>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/budget/limit_reached.hpp"
#include "checker/explain/objects/certain_order.hpp"
#include "checker/explain/story.hpp"
#include "checker/objects/small.hpp"
#include "checker/wording/phrases.hpp"
#include "checker/wording/words.hpp"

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

// Each function explains a violation on one type of object. It returns nullopt if it does not recognise the anomaly.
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
  [[nodiscard]] bool in_core(OpId op) const { return std::ranges::binary_search(core_, op); }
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
  /// Returns a note about a lost update, such as "That update was last seen by P2 at n1 (line 7)." `seen` is the last read whose result
  /// includes the update, and `missing` is a read whose result does not.
  [[nodiscard]] std::string last_sight(OpId seen, OpId missing) const;

  // Proofs.
  /// Formats the steps as one sentence per line.
  [[nodiscard]] static std::string as_steps(const std::vector<std::string>& steps);
  /// Returns a cycle of two edges: `a` precedes `b` in the history, but the results require a `relation` edge from `b` to `a`. `fact`
  /// labels the first edge, and `because` the second. Returns an empty vector unless both operations are in the core.
  [[nodiscard]] std::vector<Edge> against_order(OpId a, OpId b, const std::string& fact, Relation relation,
                                                const std::string& because) const;
  /// Returns a cycle of two write-order edges: from `a` to `b`, and back. Returns an empty vector unless both operations are in the core.
  [[nodiscard]] std::vector<Edge> each_first(OpId a, OpId b, const std::string& a_because, const std::string& b_because) const;

  // Stories. The parameter `finding` is the first clause of the sentence: "P2 dequeued 7 (line 9)".
  /// Explains a read that returned a value that appears in no update.
  [[nodiscard]] Story from_nobody(OpId read, const std::string& finding) const;
  /// Explains a read that has no valid source. `sources` are the updates that wrote its value. Each must have failed (an aborted read) or
  /// come after the read (a future read). If `sources` is empty, the anomaly is a thin-air read.
  [[nodiscard]] Story without_source(OpId read, const std::string& finding, const Timeline& sources) const;

  const History& history_;
  const Model& model_;
  const CertainOrder& order_;
  const Words& words_;
  std::span<const OpId> core_, on_key_;
  Budget& budget_;
};

}  // namespace clio
