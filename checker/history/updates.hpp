#pragma once

#include <cstddef>
#include <optional>

#include "checker/history/history.hpp"
#include "checker/history/user_object.hpp"

namespace clio {

/// Whether an update that was answered ok has changed its key. A compare-and-set must have matched, and a dequeue or pop must have found
/// something.
[[nodiscard]] inline bool changes_its_key(Kind update, bool matched, bool found) {
  return update == Kind::dequeue || update == Kind::pop ? found : update != Kind::cas || matched;
}

[[nodiscard]] inline bool tries_to_update(const History& history, OpId op) {
  const Kind kind = history.kind(op);
  return kind != Kind::read && kind != Kind::contains && kind != Kind::scan && !only_reads_user_object(history, op);
}

/// Whether the operation is an update that has succeeded.
[[nodiscard]] inline bool has_updated(const History& history, OpId op) {
  return history.status(op) == Status::ok && tries_to_update(history, op) &&
         changes_its_key(history.kind(op), history.success(op), history.value(op) != kNull);
}

/// The number of updates if none of them succeeded, which may be 0. Nothing if one did. A history without a successful update says little
/// about its store.
[[nodiscard]] inline std::optional<std::size_t> only_failed_updates(const History& history) {
  std::size_t updates = 0;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (has_updated(history, op)) return std::nullopt;
    updates += tries_to_update(history, op) ? 1 : 0;
  }
  return updates;
}

}  // namespace clio
