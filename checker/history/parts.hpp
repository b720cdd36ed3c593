#pragma once

#include <span>
#include <utility>
#include <vector>

#include "checker/history/history.hpp"

// Helpers for copying parts of a history with sub_history() and retold().
namespace clio {

[[nodiscard]] inline std::vector<OpId> all_operations(const History& history) {
  std::vector<OpId> all(history.size());
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = id_at<OpId>(i);
  return all;
}

/// Returns the first operation that is wanted, or kNoOp.
template <class Wanted>
[[nodiscard]] OpId first_operation(const History& history, const Wanted& wanted) {
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (wanted(id_at<OpId>(i))) return id_at<OpId>(i);
  }
  return kNoOp;
}

/// Maps operation ids in `part` to their ids in the whole history.
[[nodiscard]] inline std::vector<OpId> in_whole(const SubHistory& part, std::vector<OpId> operations) {
  for (OpId& op : operations) op = part.origin[index(op)];
  return operations;
}

/// Returns a copy of the given operations, which must be sorted, with a different header.
[[nodiscard]] inline History copy_with_header(const History& history, std::span<const OpId> operations, Header header) {
  const auto copy_values = [&](Operation& row, HistoryBuilder& builder) {
    row.value = builder.value(history.value_at(row.value));
    row.expected = builder.value(history.value_at(row.expected));
  };
  return retold(history, operations, std::move(header), copy_values).history;
}

}  // namespace clio
