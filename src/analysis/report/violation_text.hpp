#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"
#include "src/analysis/judgement/file_places.hpp"
#include "src/support/text/palette.hpp"

namespace clio {

/// A violation takes no more lines, unless its proof or all its arrows were asked for.
inline constexpr std::size_t kViolationLinesMax = 20;

/// Whether the picture of a violation shows the cycle.
enum class Arrows : std::uint8_t { never, if_they_fit, always };

/// How a violation is set.
struct ViolationForm {
  Palette palette = Palette();
  std::size_t width = 100;  ///< columns, with the indent
  Arrows arrows = Arrows::never;
  bool proof = false;                  ///< add the chain of reasons and all operations of the counterexample
  const FilePlaces* places = nullptr;  ///< for a joined history; borrowed
  bool folder = false;                 ///< the history was read from several files, and a line does not say of which
  bool offers_proof = true;            ///< the command has the option --proof
};

/// "linearizable is violated: stale read; also violated: cache", indented by two spaces. One line, with its newline.
[[nodiscard]] std::string violation_headline(const History& history, const Model& model, const std::vector<const Model*>& also,
                                             const Counterexample& counterexample, const ViolationForm& form);

/// One violation, each thing once: the headline, the explanation, the cause, the remarks, a picture, and the lines in the file.
/// `also` are the other models that its picture violates. Ends with a newline.
[[nodiscard]] std::string violation_text(const History& history, const Model& model, const std::vector<const Model*>& also,
                                         const Counterexample& counterexample, const ViolationForm& form);

}  // namespace clio
