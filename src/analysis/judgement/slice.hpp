#pragma once

#include <optional>
#include <string>
#include <vector>
#include <span>

#include "checker/history/history.hpp"
#include "checker/support/result.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

/// The part of a history that somebody wants judged. It also has all updates of its keys, because its reads may have seen them. Only a
/// transaction that uses other keys too can then lose a source.
struct Slice {
  /// Names as one types them: an integer by its digits, a string with or without its JSON quotes ("1" in quotes is the string alone).
  /// Empty: all.
  std::vector<std::string> keys, processes;
  std::optional<Time> from, to;  ///< operations called within [from, to]

  [[nodiscard]] bool everything() const { return keys.empty() && processes.empty() && !from && !to; }
};

/// The operations of the slice, by whole transactions, or what is wrong with the question: a key or process that the history does not know,
/// times asked of a history without, or a slice that no operation is in. If `models` are only `linearizable`, an object other
/// than a register also loses the updates that began too late to be seen. Cost: O(n log n).
[[nodiscard]] Result<SubHistory, std::string> slice_of(const History& history, const Slice& slice, std::span<const Model* const> models = {});

/// "key x, process P1, from 10, to 20".
[[nodiscard]] std::string describe(const Slice& slice);

}  // namespace clio
