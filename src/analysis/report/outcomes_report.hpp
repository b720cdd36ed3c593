#pragma once

#include <iosfwd>
#include <string>

#include "checker/outcomes/outcomes.hpp"
#include "src/support/text/palette.hpp"

namespace clio {

/// How `clio outcomes` prints for people.
struct OutcomesForm {
  std::string path;
  std::string initial_spelling;  ///< how the program writes the initial value; empty if it never does
  Palette palette;
  bool all = false;  ///< print every outcome and every reason, however many there are
};

/// Prints the counts, the table of outcomes and the reasons for the forbidden ones.
void print_outcomes(const OutcomeSpace& space, const OutcomeTable& table, const OutcomesForm& form, std::ostream& out);

/// Prints one line for each outcome that some model allows, as docs/schema/outcomes.schema.json describes.
void print_outcomes_json(const OutcomeSpace& space, const OutcomeTable& table, std::ostream& out);

/// Says which of the models take the diagram's columns for time. Empty if none does.
[[nodiscard]] std::string note_on_columns(const OutcomeSpace& space, const OutcomeTable& table);

}  // namespace clio
