#pragma once

#include <optional>
#include <span>

#include "checker/engines/along_times.hpp"
#include "checker/engines/engine.hpp"

// A process's own order on a key counts even where real time does not show it: if its times touch, or if the clock is uncertain.
namespace clio::linearizable {

/// True if real time may leave out some of that order. Cost: O(1).
[[nodiscard]] inline bool own_order_may_matter(const BaseRelations& relations) {
  const Header& header = relations.history().header();
  return !relations.gaps() && (!header.only_real_time || header.keeps_update_order);
}

/// True if real time leaves out some of that order on this key.
[[nodiscard]] bool own_order_matters(const BaseRelations& relations, KeyId key);

/// A changed_view() in which real time includes that order. What is linearizable in it is so in the history, but not the reverse.
[[nodiscard]] History with_own_order_in_times(const BaseRelations& relations);

/// Turns a linearization by real time alone into one that keeps the own order too, or into a violation. With an `effort`, it gives up
/// after a number of steps that is linear in the history.
[[nodiscard]] Finding keep_own_order(const BaseRelations& relations, Finding by_real_time, Budget& budget, std::optional<Effort> effort);

}  // namespace clio::linearizable
