#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"
#include "src/support/text/palette.hpp"

namespace clio::draw {

/// The maximum size and the style of the text drawing that sketch_of() produces.
struct SketchForm {
  std::size_t width = 100;
  std::size_t lines_max = 10;
  bool arrows = false;  ///< if true, draw the edges of the cycle; if false, underline the blamed operation
  Palette palette = Palette();
};

/// Draws a few operations of a counterexample as text, with one lane per process and a legend. Long values and names are shortened to the
/// relevant parts. The result ends with a newline, or is empty if the operations do not fit.
/// Preconditions: `operations` are sorted; if `form.arrows` is set, they include all operations of the cycle.
[[nodiscard]] std::string sketch_of(const History& history, const Model& model, const Counterexample& counterexample,
                                    const std::vector<OpId>& operations, const SketchForm& form);

}  // namespace clio::draw
