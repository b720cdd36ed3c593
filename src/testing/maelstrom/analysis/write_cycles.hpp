#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

/// Finds write cycles (G0) in transactions on registers. Precondition of all functions: no value is written twice to the same key.
namespace clio::maelstrom::judging {

enum class ReadsThatOrder : std::uint8_t {
  all,
  /// As in Elle, a read orders two transactions only if it is its transaction's first access to the key, and it returns the last value that
  /// a committed transaction wrote to that key.
  as_in_elle
};

/// Finds a cycle of transactions in which each transaction overwrote a value that it had read from the previous transaction. Cost: O(size
/// of the history * length of a transaction).
[[nodiscard]] std::optional<Counterexample> mutual_overwrites(const History& history, ReadsThatOrder reads);

/// Finds two transactions that both wrote the keys x and y, such that a node afterwards had the first transaction's value of x but the
/// second transaction's value of y. `node_of` maps each process to its node. Pass true for `one_copy` if there was a single node and it
/// never restarted. Precondition: the history has times.
[[nodiscard]] std::optional<Counterexample> mixed_writes(const History& history, const std::vector<std::size_t>& node_of, bool one_copy);

}  // namespace clio::maelstrom::judging
