#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

/// Cycles of writes (G0) in transactions on registers. Precondition of all: no value is written twice to one key.
namespace clio::maelstrom::judging {

enum class ReadsThatOrder : std::uint8_t {
  all,
  as_in_elle  ///< a transaction's first read of a key that it has not written yet, of another ok transaction's last write
};

/// Transactions each of which overwrote a value that it had read from the one before. Cost: linear in the history, times the length of a
/// transaction.
[[nodiscard]] std::optional<Counterexample> mutual_overwrites(const History& history, ReadsThatOrder reads);

/// Two transactions that wrote the same two keys, where one node has kept one key from each. `node_of` has the node of each process.
/// `one_copy` says that a single node ran without a restart. Precondition: the history is timed.
[[nodiscard]] std::optional<Counterexample> mixed_writes(const History& history, const std::vector<std::size_t>& node_of, bool one_copy);

}  // namespace clio::maelstrom::judging
