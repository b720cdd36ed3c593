#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checker/check.hpp"

// Where models that hold promise less than their names suggest.
namespace clio {

/// Whether the times of the history come from a clock, so that a read from the future means something.
[[nodiscard]] bool has_a_clock(const History& history);

/// What stands beside a verdict that holds only through a read from the future, or may. Otherwise empty.
[[nodiscard]] std::string_view future_read_note(const Verdict& verdict);

/// Warns of reads from the future. If `named`, also that the four session guarantees are not judged together.
[[nodiscard]] std::vector<Warning> warnings_on_leniency(std::span<const Verdict> verdicts, bool named);
[[nodiscard]] bool is_about_leniency(const Warning& warning);

}  // namespace clio
