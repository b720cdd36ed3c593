#pragma once

#include <string_view>

#include "checker/history/history.hpp"
#include "src/analysis/verify/verify.hpp"

namespace clio::certificate {

/// The last line of a certificate that was written under the current rules. Such a certificate is never migrated.
inline constexpr std::string_view kCurrentRules = "# rules 2\n";

/// Migrates a certificate that was valid under the rules of Clio 0.5.0, but that the current verifier rejects. `refusal` is the verifier's
/// result. This function checks the model again, and returns either the verifier's result for a new certificate or the reason why the
/// verdict no longer holds. For any other certificate, it returns `refusal`. Cost: that of check(), with at most a minute of search.
[[nodiscard]] verify::Answer migrated(const History& history, std::string_view certificate, verify::Answer refusal);

}  // namespace clio::certificate
