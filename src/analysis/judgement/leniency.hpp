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

/// Returns the note for a verdict that is, or may be, satisfied only because of a read from the future. Otherwise returns an empty string.
[[nodiscard]] std::string_view future_read_note(const Verdict& verdict);

/// Warns about verdicts that rely on reads from the future. If the user selected the models (`named`) and they include all four session
/// guarantees, also warns that each guarantee was checked separately.
[[nodiscard]] std::vector<Warning> warnings_on_leniency(std::span<const Verdict> verdicts, bool named);
[[nodiscard]] bool is_about_leniency(const Warning& warning);

}  // namespace clio
