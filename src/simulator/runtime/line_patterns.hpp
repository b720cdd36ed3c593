#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "checker/support/result.hpp"

namespace clio {

/// Patterns for searching log lines, such as those of the `fail_on` setting. Each pattern is plain text, or an extended regular expression
/// between slashes.
class LinePatterns {
 public:
  /// Matches nothing.
  LinePatterns() = default;
  /// Compiles the patterns. On failure, the error quotes the invalid pattern and says what was expected.
  [[nodiscard]] static Result<LinePatterns, std::string> of(const std::vector<std::string>& patterns);

  /// Returns the rest of the line from the start of the first match, or nullopt if no pattern matches.
  [[nodiscard]] std::optional<std::string> match(const std::string& line) const;

 private:
  std::vector<std::function<std::size_t(const std::string&)>> searches_;  ///< one per pattern; returns the match's offset, or npos
};

/// Validates one pattern. Returns the error message, or nullopt if the pattern is valid or empty.
[[nodiscard]] std::optional<std::string> wrong_pattern(const std::string& pattern);

/// Returns an extended regular expression that matches the text. Special characters are not escaped, but replaced by the wildcard ".".
[[nodiscard]] std::string plain_pattern(std::string text);
/// Returns an extended regular expression that matches this log line even if its numbers and ids change. Source locations and offsets in
/// machine code must still match exactly.
[[nodiscard]] std::string pattern_of_line(const std::string& line);

/// An extended regular expression between slashes, with one or two capture groups.
class LineGroups {
 public:
  /// On failure, the error quotes the pattern and says what was expected.
  [[nodiscard]] static Result<LineGroups, std::string> of(const std::string& pattern);

  /// Returns the text captured by each group in the first match. The result is empty if there is no match, or if one of the groups is not
  /// part of the match.
  [[nodiscard]] std::vector<std::string> in(const std::string& line) const { return search_(line); }

 private:
  std::function<std::vector<std::string>(std::string line)> search_;
};

}  // namespace clio
