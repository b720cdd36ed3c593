#pragma once

#include <cstddef>
#include <optional>

#include "checker/history/history.hpp"
#include "checker/history/user_object.hpp"

namespace clio {

/// The number of updates if none of them succeeded, which may be 0. Nothing if one did. A history without a successful update says little
/// about its store. A compare-and-set that did not match is no success, and neither is a dequeue or pop that found nothing.
[[nodiscard]] inline std::optional<std::size_t> only_failed_updates(const History& history) {
  std::size_t updates = 0;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    const Kind kind = history.kind(op);
    if (kind == Kind::read || kind == Kind::contains || only_reads_user_object(history, op)) continue;
    ++updates;
    if (history.status(op) != Status::ok) continue;
    const bool takes = kind == Kind::dequeue || kind == Kind::pop;
    if (takes ? history.value(op) != kNull : kind != Kind::cas || history.success(op)) return std::nullopt;
  }
  return updates;
}

}  // namespace clio
