#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "checker/explain/object_teller.hpp"
#include "checker/explain/phrases.hpp"
#include "checker/explain/timeline.hpp"

namespace clio {

/// The base of the tellers that look at all operations of one key, also those outside the core: queues, stacks, counters and mutexes.
/// So they can say "never" and "only once".
class KeyTeller : public ObjectTeller {
 public:
  KeyTeller(const ObjectTeller& about, std::vector<OpId> of_key) : ObjectTeller(about), of_key_(std::move(of_key)) {}

  /// The story of the first key of the core that has one.
  template <class Teller>
  [[nodiscard]] static std::optional<Story> story_of_any_key(const ObjectTeller& about) {
    for (auto& [key, operations] : KeyTeller(about, {}).by_key()) {
      if (std::optional<Story> story = Teller(about, std::move(operations)).story()) return story;
    }
    return std::nullopt;
  }

 protected:
  [[nodiscard]] bool in_core(OpId op) const { return std::binary_search(ops_.begin(), ops_.end(), op); }
  [[nodiscard]] bool failed(OpId op) const { return history_.status(op) == Status::fail; }
  [[nodiscard]] bool real_time() const { return model_.extends == Base::real_time; }
  [[nodiscard]] std::vector<OpId> of_key(auto property) const {
    stop_if_spent(&budget_);
    std::vector<OpId> chosen;
    std::copy_if(of_key_.begin(), of_key_.end(), std::back_inserter(chosen), property);
    return chosen;
  }

  /// "P2 dequeued 7 from q at n1 (line 9)". It names the key if the history has several.
  [[nodiscard]] std::string opening(OpId op) const { return named_.deed(op) + at_node(op) + place(op); }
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

 private:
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
