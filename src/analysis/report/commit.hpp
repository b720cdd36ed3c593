#pragma once

#include <string>

#include "src/analysis/report/version.hpp"

namespace clio {

/// The commit that the program was built from, "+" behind it where sources differed; "unknown" where that could not be told.
extern const char* const kCommit;

/// "0.1.0 at 1a2b3c4d5e6f": what evidence and pages say of the program.
[[nodiscard]] inline std::string version_and_commit() { return std::string(kVersion) + " at " + kCommit; }

}  // namespace clio
