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

/// What the tellers of queues, stacks, counters and mutexes share: the operations by what they did, and the words for it. Borrows everything.
class ObjectTeller {
 public:
  ObjectTeller(const History& history, const Model& model, std::span<const OpId> operations, const Words& words, Budget& budget)
      : history_(history), model_(model), ops_(operations), words_(words), budget_(budget), named_(words.with_keys()) {}

 protected:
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
  [[nodiscard]] bool before(OpId a, OpId b) const {
    stop_if_spent(&budget_);
    return certainly_before(history_, model_, a, b);
  }

  // ---- words

  [[nodiscard]] std::string text(const Value& shown) const { return words_.text(shown); }
  [[nodiscard]] std::string text(ValueId id) const { return words_.text(id); }
  [[nodiscard]] std::string place(OpId op) const { return words_.place(op); }
  [[nodiscard]] std::string at_node(OpId op) const { return words_.at_node(op); }
  /// "P1 enqueued 1 at n1 (line 7)".
  [[nodiscard]] std::string event(OpId op) const { return deed(op) + at_node(op) + place(op); }
  [[nodiscard]] std::string deed(OpId op) const { return words_.deed(op); }
  [[nodiscard]] std::string whose(OpId op, OpId other) const { return words_.whose(op, other); }
  /// "P1 enqueued 1", for headlines.
  [[nodiscard]] std::string told(OpId op) const { return named_.deed(op); }
  /// How a value gets in, and out: "enqueued", "dequeued".
  [[nodiscard]] std::string put_word() const { return std::string(words_.put()); }
  [[nodiscard]] std::string taken_word() const { return history_.object() == Object::queue ? "dequeued" : "popped"; }
  [[nodiscard]] Edge forced(OpId a, OpId b, Relation relation, std::string because) const {
    return {.from = a, .to = b, .relation = relation, .key = history_.key(a), .because = std::move(because)};
  }

  const History& history_;
  const Model& model_;
  std::span<const OpId> ops_;
  const Words& words_;
  Budget& budget_;  // every loop of a teller asks it, directly or through before()
  Words named_;  // for headlines
};

// One teller an object; nothing where the violation is none of its situations.
[[nodiscard]] std::optional<Story> story_of_queue(const ObjectTeller& about);  ///< and of a stack
[[nodiscard]] std::optional<Story> story_of_counter(const ObjectTeller& about);
[[nodiscard]] std::optional<Story> story_of_mutex(const ObjectTeller& about);

}  // namespace clio
