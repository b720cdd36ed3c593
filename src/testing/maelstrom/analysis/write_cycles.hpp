#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

/// Finds write cycles (G0) in transactions on registers. Precondition of all functions: no value is written twice to the same key.
namespace clio::maelstrom::judging {

/// Selects which reads mutual_overwrites() uses as evidence that one transaction overwrote another's value.
enum class ReadsThatOrder : std::uint8_t {
  all,
  /// Only the reads that Elle uses. The read must be its transaction's first access to the key. It must also return a committed
  /// transaction's last write of that key.
  as_in_elle
};

/// Finds a cycle of transactions in which each transaction overwrote a value that it had read from the previous transaction. Cost: O(size
/// of the history * length of a transaction).
[[nodiscard]] std::optional<Counterexample> mutual_overwrites(const History& history, ReadsThatOrder reads);

/// Finds two transactions whose writes were interleaved: both wrote the keys x and y, but a node ended up with x from one transaction and y
/// from the other. Normally the evidence must be a single transaction that read both keys. Pass true for `one_copy` if the run had only one
/// node and it never restarted; the two reads may then be in different transactions. `node_of` maps each process to its node.
/// Precondition: the history has times.
[[nodiscard]] std::optional<Counterexample> mixed_writes(const History& history, const std::vector<std::size_t>& node_of, bool one_copy);

}  // namespace clio::maelstrom::judging
