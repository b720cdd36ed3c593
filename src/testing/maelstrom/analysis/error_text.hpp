#pragma once

#include <string>

#include "src/testing/maelstrom/analysis/evidence.hpp"

namespace clio::maelstrom::judging {

/// How an operation ended that did not succeed: "a timeout", "error 14 (abort): "busy"".
[[nodiscard]] std::string error_text(const Evidence& evidence, const Recorded& operation);

/// " 7 of them ended with a timeout.": the commonest end of the operations with this :f. Precondition: none succeeded, and some ended.
[[nodiscard]] std::string commonest_error_text(const Evidence& evidence, const std::string& function);

}  // namespace clio::maelstrom::judging
