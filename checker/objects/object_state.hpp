#pragma once

#include <cstddef>
#include <cstdint>
#include <exception>
#include <memory>
#include <optional>
#include <string_view>

#include "checker/history/ids.hpp"
#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// A state of one key's object: equal states have equal ids and the other way round, so that a search may remember states in 4 bytes.
enum class StateId : std::uint32_t {};

/// Thrown by a space whose budget is spent: see ObjectSpace::of().
struct SpaceBudgetSpent : std::exception {};

/// The sequential specification of one key's object, as a space of states that comes into being while a search walks it.
///
///     const std::unique_ptr<ObjectSpace> space = ObjectSpace::of(relations, key);
///     if (const std::optional<StateId> next = space->step(space->initial(), op)) ...   // op is legal there; *next is the state after it
///
/// States are values: persistent, never undone, compared and hashed by id. A state has at most one successor by an operation, also by an unknown one: built-in objects are
/// deterministic whatever result it may have had, and of a user's object, which may have a choice, a state is all that it may hold.
/// Cost of a step: O(1) expected, O(log n) for sets and for dequeues. Memory: 16 to 48 bytes for each state seen, until compact().
/// Not safe to share between threads. Lifetime: borrows the relations and their history.
class ObjectSpace {
 public:
  /// What the spaces of one key find out together. Only that of a user's object is worth it: asking it costs a hundred times as much as
  /// remembering.
  using Known = std::shared_ptr<void>;

  /// The space of `key`'s object, of the type that the history says. `known`: what other spaces of it, which the same thread walks, found
  /// out; it has to outlive them.
  /// One step of a user's object can take a second and make a state of megabytes, so its space does not wait for the search to look at the
  /// limits. It reserves its memory in `budget`, which has to outlive `known`, and throws SpaceBudgetSpent at a limit. Do not use it after that.
  [[nodiscard]] static std::unique_ptr<ObjectSpace> of(const BaseRelations& relations, KeyId key, Known* known = nullptr, Budget* budget = nullptr);

  virtual ~ObjectSpace() = default;
  ObjectSpace(const ObjectSpace&) = delete;
  ObjectSpace& operator=(const ObjectSpace&) = delete;

  /// Before any operation.
  [[nodiscard]] virtual StateId initial() = 0;
  /// The state after `op` (a participant on the key) took effect in `state`, or nothing where the specification does not give the recorded result
  /// there. An unknown operation may have any result that the specification allows: nothing where it allows none (an acquire of a held mutex, a cas
  /// that finds another value), the same state where it would have changed nothing.
  [[nodiscard]] virtual std::optional<StateId> step(StateId state, OpId op) = 0;
  /// Whether the object is past what `read` returned. Of a counter: the sum is more. Of a user's object this is a guess: its answers may not grow.
  [[nodiscard]] virtual bool exceeds(StateId /*state*/, OpId /*read*/) { return false; }
  /// The same by one member of the answer.
  [[nodiscard]] virtual bool exceeds_in(std::string_view /*member*/, StateId /*state*/, OpId /*read*/) { return false; }
  /// Forgets every state but `keep` and answers the id that `keep` has from now on. Ids that this space handed out before are void.
  [[nodiscard]] virtual StateId compact(StateId keep) = 0;
  /// What the states take, for the account of a search; of what is shared, a share.
  [[nodiscard]] virtual std::size_t bytes() const = 0;
  /// The part of bytes() that the search has to reserve.
  [[nodiscard]] virtual std::size_t unreserved_bytes() const { return bytes(); }
  /// What it would answer to `op`, whatever was recorded; nothing where that is no value of the history or a long one, or where the object does not tell.
  [[nodiscard]] virtual std::optional<ValueId> answer(StateId /*state*/, OpId /*op*/) { return std::nullopt; }

  /// Whether `op` never changes a state, wherever it is legal: reads, contains, failed cas, dequeue and pop that found nothing. Such an operation may take
  /// effect as soon as it is legal, without any loss: nothing else notices.
  [[nodiscard]] static bool only_observes(const History& history, OpId op);

 protected:
  ObjectSpace() = default;
};

}  // namespace clio
