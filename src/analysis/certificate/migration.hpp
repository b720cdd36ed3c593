#pragma once

#include <string_view>

#include "checker/history/history.hpp"
#include "src/analysis/verify/verify.hpp"

namespace clio::certificate {

/// The last line of a certificate that was written under the verifier's current rules. migrated() never replaces such a certificate.
inline constexpr std::string_view kCurrentRules = "# rules 2\n";

/// Migrates a certificate of "satisfied" that was valid in Clio 0.5.0 but breaks a newer rule of the verifier. `refusal` is the verifier's
/// rejection of `certificate`, and is returned unchanged if migration does not apply. Otherwise this function checks the model again,
/// creates a new certificate, and returns the verifier's result for it. If a step fails, it returns a rejection that says which one.
/// Cost: that of check(), with at most a minute of search.
[[nodiscard]] verify::Answer migrated(const History& history, std::string_view certificate, verify::Answer refusal);

}  // namespace clio::certificate
