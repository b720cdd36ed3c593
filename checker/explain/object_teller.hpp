#pragma once

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/explain/describe.hpp"
#include "checker/explain/object_story.hpp"
#include "checker/explain/small.hpp"
#include "checker/support/limit_reached.hpp"
#include "checker/support/listed.hpp"

namespace clio {

/// What the tellers of all objects share: the operations by what they did, the words for it, and the situations that more than one object knows (object_story.cpp). Borrows everything.
class ObjectTeller {
 public:
  ObjectTeller(const History& history, const Model& model, std::span<const OpId> operations, const Words& words, Budget& budget)
      : history_(history), model_(model), ops_(operations), words_(words), budget_(budget), named_(words.with_keys()) {}

 protected:
  static constexpr std::size_t kNamedMax = 12;      // operations that a sentence names one by one
  static constexpr std::size_t kComparedMax = 192;  // operations of which pairs of readings are compared

  /// The first situation that is there.
  template <class Teller>
  static std::optional<Story> first(const Teller& teller, std::initializer_list<std::optional<Story> (Teller::*)() const> situations) {
    for (const auto situation : situations) {
      if (std::optional<Story> found = (teller.*situation)()) return found;
    }
    return std::nullopt;
  }

  // ---- what the operations are

  [[nodiscard]] Kind kind(OpId op) const { return history_.kind(op); }
  [[nodiscard]] ValueId value(OpId op) const { return history_.value(op); }
  [[nodiscard]] bool ok(OpId op) const { return history_.status(op) == Status::ok; }
  [[nodiscard]] bool puts(OpId op) const {
    return kind(op) == Kind::add || kind(op) == Kind::enqueue || kind(op) == Kind::push || kind(op) == Kind::append;
  }
  [[nodiscard]] bool takes(OpId op) const { return (kind(op) == Kind::dequeue || kind(op) == Kind::pop) && ok(op); }
  [[nodiscard]] bool takes_unknown(OpId op) const { return (kind(op) == Kind::dequeue || kind(op) == Kind::pop) && !ok(op); }
  [[nodiscard]] std::vector<OpId> such(auto property) const {
    stop_if_spent(&budget_);
    std::vector<OpId> found;
    std::copy_if(ops_.begin(), ops_.end(), std::back_inserter(found), property);
    return found;
  }
  /// Operations that put a value into the key of `op`.
  [[nodiscard]] std::vector<OpId> puts_of(OpId op, ValueId put) const {
    return such([&](OpId other) { return puts(other) && history_.key(other) == history_.key(op) && value(other) == put; });
  }
  [[nodiscard]] std::vector<OpId> takes_of(OpId op, ValueId taken) const {
    return such([&](OpId other) { return takes(other) && history_.key(other) == history_.key(op) && value(other) == taken; });
  }
  [[nodiscard]] bool same_key(OpId a, OpId b) const { return history_.key(a) == history_.key(b); }
  /// What an observation found: the one value taken or found, or all that was read. (Values of a read that no operation has are not interned.)
  [[nodiscard]] std::vector<Value> found(OpId op) const {
    stop_if_spent(&budget_);
    if (takes(op)) return value(op) == kNull ? std::vector<Value>{} : std::vector{history_.value_at(value(op))};
    if (kind(op) == Kind::contains) return history_.success(op) ? std::vector{history_.value_at(value(op))} : std::vector<Value>{};
    if (kind(op) != Kind::read) return {};
    const Value read = history_.value_at(value(op));
    const Value::Array* members = read.as_array();
    return members == nullptr ? std::vector<Value>{} : *members;
  }
  [[nodiscard]] bool finds(OpId op, ValueId wanted) const {
    const std::vector<Value> all = found(op);
    return std::find(all.begin(), all.end(), history_.value_at(wanted)) != all.end();
  }
  [[nodiscard]] bool before(OpId a, OpId b) const {
    stop_if_spent(&budget_);
    return certainly_before(history_, model_, a, b);
  }

  // ---- words

  [[nodiscard]] std::string text(const Value& shown) const { return words_.text(shown); }
  [[nodiscard]] std::string text(ValueId id) const { return words_.text(id); }
  [[nodiscard]] std::string number(OpId op) const { return words_.number(op); }
  [[nodiscard]] std::string place(OpId op) const { return words_.place(op); }
  [[nodiscard]] std::string at_node(OpId op) const { return words_.at_node(op); }
  /// "P1 enqueued 1 at n1 (line 7)".
  [[nodiscard]] std::string event(OpId op) const { return deed(op) + at_node(op) + place(op); }
  [[nodiscard]] std::string deed(OpId op) const { return words_.deed(op); }
  [[nodiscard]] std::string whose(OpId op, OpId other) const { return words_.whose(op, other); }
  /// "P1 and P2"; "P1" where it is one.
  [[nodiscard]] std::string both(OpId a, OpId b) const { return words_.process(a) + (history_.process(a) == history_.process(b) ? "" : " and " + words_.process(b)); }
  /// "P1 enqueued 1", for headlines.
  [[nodiscard]] std::string told(OpId op) const { return named_.deed(op); }
  /// How a value gets in, and out: "enqueued", "dequeued".
  [[nodiscard]] std::string put_word() const { return std::string(words_.put()); }
  [[nodiscard]] std::string taken_word() const { return history_.object() == Object::queue ? "dequeued" : "popped"; }
  /// Why a is before b.
  [[nodiscard]] std::string reason(OpId a, OpId b) const {
    if (model_.extends == Base::real_time) return words_.returned_before(a, b);
    return words_.process(a) + " " + words_.did(a) + " before it " + words_.did(b);
  }
  [[nodiscard]] std::string contradiction(OpId a, OpId b, const std::string& because, const std::string& but_because) const {
    return words_.full(a) + " came before " + words_.full(b) + ", because " + because + "; but " + words_.brief(b) + " came before " + words_.brief(a) + ", because " +
           but_because + ": a contradiction.";
  }
  [[nodiscard]] Edge fact(OpId a, OpId b) const {
    return {.from = a, .to = b, .relation = model_.extends == Base::real_time ? Relation::real_time : Relation::session_order, .key = {}, .because = reason(a, b)};
  }
  [[nodiscard]] Edge forced(OpId a, OpId b, Relation relation, std::string because) const {
    return {.from = a, .to = b, .relation = relation, .key = history_.key(a), .because = std::move(because)};
  }
  /// The history has a before b; the object's answers have b before a.
  [[nodiscard]] Story crossed(Anomaly anomaly, std::string headline, OpId a, OpId b, Relation relation, const std::string& but_because) const {
    return {.anomaly = anomaly,
            .explanation = std::move(headline) + ".",
            .proof = contradiction(a, b, reason(a, b), but_because),
            .cycle = {fact(a, b), forced(b, a, relation, but_because)}};
  }

  [[nodiscard]] std::string names(const std::vector<OpId>& operations) const {
    if (operations.size() > kNamedMax) return std::to_string(operations.size()) + " operations";
    std::vector<std::string> parts;
    for (const OpId op : operations) parts.push_back(words_.full(op));
    return listed(parts);
  }

  // ---- situations

  [[nodiscard]] std::optional<Story> from_nowhere() const;
  [[nodiscard]] std::optional<Story> from_the_future() const;

  const History& history_;
  const Model& model_;
  std::span<const OpId> ops_;
  const Words& words_;
  Budget& budget_;  // such(), found() and before() ask it, and every loop of a teller goes through one of them
  Words named_;  // for headlines
};

// One teller an object; nothing where the violation is none of its situations.
[[nodiscard]] std::optional<Story> story_of_queue(const ObjectTeller& about);  ///< and of a stack
[[nodiscard]] std::optional<Story> story_of_counter(const ObjectTeller& about);
[[nodiscard]] std::optional<Story> story_of_mutex(const ObjectTeller& about);

}  // namespace clio
