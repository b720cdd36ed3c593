#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "checker/engines/linearizable/key_finding.hpp"
#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio::linearizable {

/// What an item asks of a register: to find a value; to find any but one; nothing, but to set one; both.
enum class Role : std::uint8_t { read, other, write, cas };

/// An operation in the terms of one register, whose values are numbered 0 .. values-1.
struct Item {
  Time call = 0;
  Time settled = kNever;       ///< kNever for optional ones
  OpId op{};
  std::uint32_t finds = 0;     ///< read, cas: the value that must be current; other: the one that must not be
  std::uint32_t sets = 0;      ///< write, cas
  Role role = Role::read;
  bool optional = false;       ///< may take no effect at all; never a read or other

  [[nodiscard]] bool changes() const { return role == Role::write || role == Role::cas; }
};

/// The linearizability of one register: also what an element of a set and a mutex come down to.
struct RegisterProblem {
  std::vector<Item> items;
  std::uint32_t values = 1;
  std::uint32_t initial = 0;
};

/// An item of the participant `op`, of the role given; what it finds and sets is left to be filled in.
[[nodiscard]] Item item_of(const BaseRelations& relations, OpId op, Role role);
/// The problem of a register key.
[[nodiscard]] RegisterProblem register_problem(const BaseRelations& relations, KeyId key);

struct RegisterAnswer {
  Answer answer = Answer::unknown;
  std::string reason;                  ///< unknown
  std::vector<std::uint32_t> witness;  ///< satisfied: positions in items, in order
  std::vector<std::uint32_t> core;     ///< violated: positions in items, sorted; violated on their own, and closed
};

/// How many operations of one key a search can have open at once, and what it says of more.
inline constexpr std::size_t kOpenAtMost = 8192;
[[nodiscard]] KeyFinding too_many_open();

struct Narrowed;
/// Looks for an order in which each optional item takes effect soon after its call or never, as requests that time out mostly do. Nothing if there
/// are few optional items, or if no such order is found in a linear number of steps.
[[nodiscard]] std::optional<KeyFinding> search_with_prompt_timeouts(const RegisterProblem& problem, Budget& budget);
/// Searches for as many steps as it takes to find an order without a wrong turn. Nothing if that does not decide it.
[[nodiscard]] std::optional<KeyFinding> search_register_briefly(const RegisterProblem& problem, Budget& budget);
/// The violation that narrowing has found, with a core; nothing if it has found none.
[[nodiscard]] std::optional<KeyFinding> refute_by_narrowing(const RegisterProblem& problem, const Narrowed& narrowed, Budget& budget);
/// Searches the narrowed problem to the end; complete, whatever the values. Cost: see register_search.cpp.
[[nodiscard]] KeyFinding search_register(const RegisterProblem& problem, const Narrowed& narrowed, Budget& budget);

/// From positions among the problem's items to their operations.
[[nodiscard]] std::vector<OpId> operations_of(const RegisterProblem& problem, std::span<const std::uint32_t> items);
/// The answer in terms of operations.
[[nodiscard]] KeyFinding finding_of(const RegisterProblem& problem, const RegisterAnswer& answer);

}  // namespace clio::linearizable
