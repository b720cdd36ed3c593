#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Whether one model implies another, on the histories that both judge.
enum class Implies : std::uint8_t {
  always,
  unless_touching,  ///< unless two operations of one process touch in time
  no,               ///< an example shows it
  unknown,          ///< Clio has neither a rule nor an example
};

/// A history that one model allows and another does not.
struct SeparatingHistory {
  std::string text;  ///< in lecture notation
  History history;
  Counterexample violation;
  std::string smallest_among;  ///< the histories of which a search has found no shorter one; empty if there was no such search
};

/// One direction of a comparison.
struct ModelRelation {
  const Model* from;
  const Model* to;
  Implies implies = Implies::unknown;
  std::optional<SeparatingHistory> example = std::nullopt;  ///< satisfies `from` and violates `to`
};

/// Whether `from` implies `to`. An example is one of those that are built in, and check() has just judged it.
[[nodiscard]] ModelRelation relation_between(const Model& from, const Model& to);

}  // namespace clio
