#pragma once

#include <exception>
#include <system_error>

#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// Returns the error to report if memory runs out while no model is being checked. The history then counts as undecided, not as bad input.
[[nodiscard]] inline InputError out_of_memory() {
  return {.line = 0, .message = "not checked: out of memory", .kind = InputError::Kind::out_of_memory};
}

inline constexpr const char* kNoThread = "out of memory or threads: cannot start a thread";

/// True if the exception means that a thread could not start, usually because there is no memory for its stack.
[[nodiscard]] inline bool is_lack_of_threads(const std::exception& failure) {
  const auto* const error = dynamic_cast<const std::system_error*>(&failure);
  return error != nullptr && error->code() == std::errc::resource_unavailable_try_again;
}

/// Records an exception that ended a check as a reached limit or as an internal error.
inline void record_failure(const std::exception& failure, Judgement& judgement) {
  if (is_lack_of_threads(failure))
    judgement.error = {.line = 0, .message = std::string("not checked: ") + kNoThread, .kind = InputError::Kind::out_of_memory};
  else
    judgement.internal_error = failure.what();
}

}  // namespace clio
