#pragma once

#include <iosfwd>
#include <string>

#include "checker/outcomes/outcomes.hpp"
#include "src/support/text/palette.hpp"

namespace clio {

/// Options for the text output of `clio outcomes`.
struct OutcomesForm {
  std::string path;
  std::string initial_spelling;  ///< the input's notation for the initial value; empty if the input never mentions it
  Palette palette;
  bool all = false;  ///< print every outcome and every reason, however many there are
};

/// Prints the counts, the table of outcomes and the reasons for the forbidden ones.
void print_outcomes(const OutcomeSpace& space, const OutcomeTable& table, const OutcomesForm& form, std::ostream& out);

/// Prints one line for each outcome that some model allows, as docs/schema/outcomes.schema.json describes.
void print_outcomes_json(const OutcomeSpace& space, const OutcomeTable& table, std::ostream& out);

/// Returns a note that lists the models for which an operation's horizontal position in the input diagram represents time. Empty if the
/// table has no such model.
[[nodiscard]] std::string note_on_columns(const OutcomeSpace& space, const OutcomeTable& table);

}  // namespace clio
