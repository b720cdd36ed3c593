#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/support/result.hpp"

namespace clio {

/// Builds the error result that a history reader returns. Keeps only the first `errors_max` errors (0 means all).
[[nodiscard]] inline Unexpected<std::vector<InputError>> refused(std::vector<InputError> errors, std::size_t errors_max) {
  if (errors_max != 0 && errors.size() > errors_max) errors.resize(errors_max);
  return Unexpected(std::move(errors));
}

}  // namespace clio
