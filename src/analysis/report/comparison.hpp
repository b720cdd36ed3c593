#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Whether one model implies another, on the histories to which both apply.
enum class Implies : std::uint8_t {
  always,
  no,       ///< an example disproves the implication
  unknown,  ///< Clio can neither derive the implication nor disprove it
};

/// A history that one model allows and another does not.
struct SeparatingHistory {
  std::string text;  ///< the history in lecture notation (adapters/formats/lecture/README.md)
  History history;
  Counterexample violation;
  /// If not empty, no shorter example exists among the histories that this text describes, such as "plain reads and writes on two keys".
  std::string smallest_among;
};

/// One direction of a comparison between two models: whether `from` implies `to`.
struct ModelRelation {
  const Model* from;
  const Model* to;
  Implies implies = Implies::unknown;
  std::optional<SeparatingHistory> example = std::nullopt;  ///< satisfies `from` and violates `to`
};

/// Determines whether `from` implies `to`. The example in the result comes from a built-in list, and is confirmed with check().
[[nodiscard]] ModelRelation relation_between(const Model& from, const Model& to);

}  // namespace clio
