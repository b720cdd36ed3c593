#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/engines/along_times.hpp"
#include "checker/engines/order_units.hpp"
#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio::along_times {

/// When a transaction probably took effect. Time is counted in *updates*: ok transactions that do more than observe.
struct Window {
  std::int32_t early = 0;  ///< so many updates probably came before it
  std::int32_t late = 0;   ///< and probably no more than so many
  bool expected = false;   ///< of an unknown transaction: it probably took effect
};

/// A guess of when the transactions of OrderUnits took effect. A wrong one costs time, and never changes a verdict.
struct Timetable {
  std::vector<Window> units, optionals;
};

/// What a timetable is made from, the most precise first.
enum class Hint : std::uint8_t {
  versions,       ///< the versions that the store reported
  linearization,  ///< a linearization of the updates alone, where they have answers: dequeues tell the order of the enqueues
  times,          ///< calls and returns; without them the order of the file
};

/// Nothing where the history does not give the hint. It always gives Hint::times. Cost: O(n log n); `effort` bounds a linearization.
[[nodiscard]] std::optional<Timetable> timetable(const BaseRelations& relations, const OrderUnits& units, Hint hint, Effort effort,
                                                 Budget& budget);

}  // namespace clio::along_times
