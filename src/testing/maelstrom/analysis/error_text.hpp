#pragma once

#include <string>

#include "src/testing/maelstrom/analysis/evidence.hpp"

namespace clio::maelstrom::judging {

/// Describes how an unsuccessful operation ended: "a timeout", "error 14 (abort): "busy"".
[[nodiscard]] std::string error_text(const Evidence& evidence, const Recorded& operation);

/// Describes the most common error among the operations whose :f is `function`: " 7 of them ended with a timeout." The leading space lets
/// the caller append it to another sentence. Precondition: at least one of these operations completed, and none succeeded.
[[nodiscard]] std::string commonest_error_text(const Evidence& evidence, const std::string& function);

}  // namespace clio::maelstrom::judging
