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

/// Bad usage that CLI11 does not find: a message for people, exit status 2.
class UsageError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};
/// What was read. Throws UsageError with what is wrong of it, after `where`.
template <class T>
[[nodiscard]] T usable(Result<T, std::string> read, const std::string& where = "") {
  if (!read) throw UsageError(where + read.error());
  return std::move(read).value();
}

/// What to say of a word that is none of those which may stand there: "did you mean csv?", or all of them where nothing is near.
[[nodiscard]] inline std::string expected_word(std::string_view word, const std::vector<std::string_view>& known) {
  const std::string hint = did_you_mean(word, known);
  return hint.empty() ? "expected " + listed(known, "or") : hint;
}

}  // namespace clio
