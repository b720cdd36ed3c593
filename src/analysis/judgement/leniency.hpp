#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checker/check.hpp"

// Notes and warnings for cases in which a satisfied model guarantees less than its name suggests.
namespace clio {

/// True if the history's times come from a real clock. Only then can Clio detect a read from the future, which is a read that returned
/// before its source was called.
[[nodiscard]] bool has_a_clock(const History& history);

/// Returns a note such as "only with a read from the future" if the model is satisfied only because reads from the future are allowed, or
/// if Clio could not rule that out. Reversed writes get a similar note. Otherwise returns an empty string.
[[nodiscard]] std::string_view leniency_note(const Verdict& verdict);

/// Warns about verdicts that rely on reads from the future. `named` is true if the user selected the models.
/// A further warning appears if the user selected all four session guarantees, but no model that implies causal-convergent. It says that
/// each guarantee is checked separately, with its own write order.
[[nodiscard]] std::vector<Warning> warnings_on_leniency(std::span<const Verdict> verdicts, bool named);
[[nodiscard]] bool is_about_leniency(const Warning& warning);

}  // namespace clio
