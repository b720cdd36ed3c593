#pragma once

#include <string_view>

#include "checker/history/history.hpp"
#include "src/analysis/verify/verify.hpp"

namespace clio::certificate {

/// The last line of a certificate that was written under today's rules. Such a one is never migrated.
inline constexpr std::string_view kCurrentRules = "# rules 2\n";

/// Reconsiders a certificate that the verifier has refused. If it was valid under the rules of version 0.5.0, the model is decided again,
/// and the answer is the verifier's on a new certificate, or says why the verdict no longer holds. Otherwise the refusal stands.
/// Cost: that of check(), with at most a minute of search.
[[nodiscard]] verify::Answer migrated(const History& history, std::string_view certificate, verify::Answer refusal);

}  // namespace clio::certificate
