#pragma once

#include <cstddef>
#include <optional>

#include "checker/history/history.hpp"
#include "checker/history/user_object.hpp"

namespace clio {

/// True if an ok update changed its key. A compare-and-set must have matched, and a dequeue or pop must have found a value.
[[nodiscard]] inline bool changes_its_key(Kind update, bool matched, bool found) {
  return update == Kind::dequeue || update == Kind::pop ? found : update != Kind::cas || matched;
}

[[nodiscard]] inline bool tries_to_update(const History& history, OpId op) {
  const Kind kind = history.kind(op);
  return kind != Kind::read && kind != Kind::contains && kind != Kind::scan && !only_reads_user_object(history, op);
}

[[nodiscard]] inline bool has_updated(const History& history, OpId op) {
  return history.status(op) == Status::ok && tries_to_update(history, op) &&
         changes_its_key(history.kind(op), history.success(op), history.value(op) != kNull);
}

/// If no update succeeded, returns the number of attempted updates, which may be 0. Otherwise returns nullopt. A history without a
/// successful update says little about its store.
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
