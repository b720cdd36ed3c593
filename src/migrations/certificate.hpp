#pragma once

#include <string_view>

#include "adapters/format.hpp"
#include "src/analysis/verify/verify.hpp"

namespace clio::migrations {

/// Migrates a certificate that the verifier has rejected with `refusal`, which is returned unchanged if no migration applies. `loaded` is
/// the history, read with `reading` from `path`. What is accepted has passed the verifier under its current rules.
/// Cost: that of check(), with at most a minute of search.
[[nodiscard]] verify::Answer migrated_certificate(std::string_view certificate, verify::Answer refusal, const Loaded& loaded,
                                                  const std::string& path = "", ReadOptions reading = {});

}  // namespace clio::migrations
