#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "checker/support/result.hpp"

namespace clio {

/// The patterns of "fail_on". Each is plain text, or an extended regular expression between slashes.
class LinePatterns {
 public:
  /// Matches nothing.
  LinePatterns() = default;
  /// The error names the pattern, and says what was expected.
  [[nodiscard]] static Result<LinePatterns, std::string> of(const std::vector<std::string>& patterns);

  /// The line from its first match on, if there is one.
  [[nodiscard]] std::optional<std::string> match(const std::string& line) const;

 private:
  std::vector<std::function<std::size_t(const std::string&)>> searches_;  ///< each returns a place in the line, or npos
};

/// Why LinePatterns refuses a pattern that may be left empty.
[[nodiscard]] std::optional<std::string> wrong_pattern(const std::string& pattern);

/// An extended regular expression that matches the text. A dot stands for each character that would mean something.
[[nodiscard]] std::string plain_pattern(std::string text);
/// The same, but other numbers and ids match too. Places in a program stay as they are.
[[nodiscard]] std::string pattern_of_line(const std::string& line);

/// An extended regular expression between slashes, with one or two groups.
class LineGroups {
 public:
  /// The error names the pattern, and says what was expected.
  [[nodiscard]] static Result<LineGroups, std::string> of(const std::string& pattern);

  /// What each group has captured in the first match. Empty if there is none, or if a group takes no part in it.
  [[nodiscard]] std::vector<std::string> in(const std::string& line) const { return search_(line); }

 private:
  std::function<std::vector<std::string>(std::string line)> search_;
};

}  // namespace clio
