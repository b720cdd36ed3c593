#pragma once

#include <iosfwd>
#include <string>

#include "checker/outcomes/outcomes.hpp"
#include "src/support/text/palette.hpp"

namespace clio {

struct OutcomesForm {
  std::string path;
  std::string initial_spelling;  ///< the input's notation for the initial value; empty if the input never mentions it
  Palette palette;
  bool all = false;  ///< print every outcome and every reason, however many there are
};

/// Prints how many outcomes (combinations of read results) each model allows, a table of the outcomes, and why some are forbidden.
void print_outcomes(const OutcomeSpace& space, const OutcomeTable& table, const OutcomesForm& form, std::ostream& out);

/// Prints one line of JSON (docs/schema/outcomes.schema.json) for each outcome that some model allows.
void print_outcomes_json(const OutcomeSpace& space, const OutcomeTable& table, std::ostream& out);

/// Returns a note that tells the user which of the table's models interpret the diagram's horizontal axis as time. Empty if none does.
[[nodiscard]] std::string note_on_columns(const OutcomeSpace& space, const OutcomeTable& table);

}  // namespace clio
