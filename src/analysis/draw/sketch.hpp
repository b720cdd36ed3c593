#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"
#include "src/support/text/palette.hpp"

namespace clio::draw {

/// The room for a sketch, and how it is set.
struct SketchForm {
  std::size_t width = 100;
  std::size_t lines_max = 10;
  bool arrows = false;  ///< draw the cycle; otherwise the blamed operation is underlined
  Palette palette = Palette();
};

/// A few operations of a counterexample as lanes of text, with a line that explains the signs. Long values and names are cut to where
/// they matter. Ends with a newline; empty if the operations do not fit into the room.
/// Preconditions: `operations` are sorted; with arrows, they include those of the cycle.
[[nodiscard]] std::string sketch_of(const History& history, const Model& model, const Counterexample& counterexample,
                                    const std::vector<OpId>& operations, const SketchForm& form);

}  // namespace clio::draw
