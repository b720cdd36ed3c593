#pragma once

#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/support/nearest.hpp"
#include "checker/support/result.hpp"
#include "src/support/text/words.hpp"

namespace clio {

/// A usage error that CLI11 does not detect. The message is shown to the user, and the exit status is 2.
class UsageError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};
/// Returns the value in `read`. If `read` is an error, throws UsageError with `where` followed by the error's text.
template <class T>
[[nodiscard]] T usable(Result<T, std::string> read, const std::string& where = "") {
  if (!read) throw UsageError(where + read.error());
  return std::move(read).value();
}

/// Returns a hint for a word that is not in `known`: "did you mean csv?", or a list of all known words if none is similar.
[[nodiscard]] inline std::string expected_word(std::string_view word, const std::vector<std::string_view>& known) {
  const std::string hint = did_you_mean(word, known);
  return hint.empty() ? "expected " + listed(known, "or") : hint;
}

}  // namespace clio
