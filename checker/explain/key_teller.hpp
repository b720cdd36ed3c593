#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "checker/explain/phrases.hpp"
#include "checker/explain/story.hpp"
#include "checker/explain/timeline.hpp"
#include "checker/explain/words.hpp"
#include "checker/support/limit_reached.hpp"

namespace clio {

/// A violation to tell of.
struct ViolatingCore {
  const History& history;
  const Model& model;
  std::span<const OpId> operations;  ///< sorted
  const Words& words;
  Budget& budget;
};

// Nothing if the violation is none of the object's usual ones.
[[nodiscard]] std::optional<Story> story_of_queue(const ViolatingCore& about);  ///< and of a stack
[[nodiscard]] std::optional<Story> story_of_counter(const ViolatingCore& about);
[[nodiscard]] std::optional<Story> story_of_mutex(const ViolatingCore& about);

/// The base of the tellers of queues, stacks, counters and mutexes. They look at all operations of one key, also those outside the core,
/// so they can say "never" and "only once". Borrows what the core refers to.
class KeyTeller {
 public:
  KeyTeller(const ViolatingCore& about, std::vector<OpId> of_key)
      : history_(about.history),
        model_(about.model),
        ops_(about.operations),
        words_(about.words),
        budget_(about.budget),
        of_key_(std::move(of_key)) {}

  /// The story of the first key of the core that has one.
  template <class Teller>
  [[nodiscard]] static std::optional<Story> story_of_any_key(const ViolatingCore& about) {
    for (auto& [key, operations] : KeyTeller(about, {}).by_key()) {
      if (std::optional<Story> story = Teller(about, std::move(operations)).story()) return story;
    }
    return std::nullopt;
  }

 protected:
  [[nodiscard]] Kind kind(OpId op) const { return history_.kind(op); }
  [[nodiscard]] ValueId value(OpId op) const { return history_.value(op); }
  [[nodiscard]] bool ok(OpId op) const { return history_.status(op) == Status::ok; }
  [[nodiscard]] bool before(OpId a, OpId b) const { return certainly_before(history_, model_, a, b); }
  [[nodiscard]] bool in_core(OpId op) const { return std::binary_search(ops_.begin(), ops_.end(), op); }
  [[nodiscard]] bool failed(OpId op) const { return history_.status(op) == Status::fail; }
  [[nodiscard]] bool real_time() const { return model_.extends == Base::real_time; }
  [[nodiscard]] std::vector<OpId> of_key(auto property) const {
    stop_if_spent(&budget_);
    std::vector<OpId> chosen;
    std::copy_if(of_key_.begin(), of_key_.end(), std::back_inserter(chosen), property);
    return chosen;
  }

  [[nodiscard]] std::string text(const Value& shown) const { return words_.text(shown); }
  [[nodiscard]] std::string text(ValueId id) const { return words_.text(id); }
  [[nodiscard]] std::string place(OpId op) const { return words_.place(op); }
  [[nodiscard]] std::string at_node(OpId op) const { return words_.at_node(op); }
  [[nodiscard]] std::string deed(OpId op) const { return words_.deed(op); }
  [[nodiscard]] std::string whose(OpId op, OpId other) const { return words_.whose(op, other); }
  /// "P1 enqueued 1 at n1 (line 7)".
  [[nodiscard]] std::string event(OpId op) const { return deed(op) + at_node(op) + place(op); }
  /// "P2 dequeued 7 from q at n1 (line 9)". It names the key if the history has several.
  [[nodiscard]] std::string opening(OpId op) const { return words_.with_keys().deed(op) + at_node(op) + place(op); }
  /// "P1 enqueued 7 (line 3) before P2 dequeued 8 (line 9)".
  [[nodiscard]] std::string in_order(OpId a, OpId b) const {
    return deed(a) + place(a) + " before " + whose(b, a) + " " + words_.did(b) + place(b);
  }
  /// A proof: a sentence a line.
  [[nodiscard]] static std::string as_steps(const std::vector<std::string>& steps) {
    std::string proof;
    for (const std::string& step : steps) proof += (proof.empty() ? "" : "\n") + with_capital(step) + ".";
    return proof;
  }
  /// The history has a before b, and the answers have b before a. Empty unless both are in the core.
  [[nodiscard]] std::vector<Edge> against_order(OpId a, OpId b, Relation relation, std::string because) const {
    if (!in_core(a) || !in_core(b)) return {};
    return {
        {.from = a, .to = b, .relation = real_time() ? Relation::real_time : Relation::session_order, .key = {}, .because = in_order(a, b)},
        forced(b, a, relation, std::move(because))};
  }
  /// The answers have each of the two before the other. Empty unless both are in the core.
  [[nodiscard]] std::vector<Edge> each_first(OpId a, OpId b, std::string a_because, std::string b_because) const {
    if (!in_core(a) || !in_core(b)) return {};
    return {forced(a, b, Relation::write_order, std::move(a_because)), forced(b, a, Relation::write_order, std::move(b_because))};
  }

  const History& history_;
  const Model& model_;
  std::span<const OpId> ops_;  // of the core
  const Words& words_;
  Budget& budget_;

 private:
  [[nodiscard]] Edge forced(OpId a, OpId b, Relation relation, std::string because) const {
    return {.from = a, .to = b, .relation = relation, .key = history_.key(a), .because = std::move(because)};
  }
  [[nodiscard]] std::map<KeyId, std::vector<OpId>> by_key() const {
    std::map<KeyId, std::vector<OpId>> keys;
    for (const OpId op : ops_) keys.try_emplace(history_.key(op));
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (const auto key = keys.find(history_.key(op)); key != keys.end()) key->second.push_back(op);
    }
    return keys;
  }

  std::vector<OpId> of_key_;  // sorted, with the failed ones
};

}  // namespace clio
