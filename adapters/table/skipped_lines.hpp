#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/names/names.hpp"
#include "adapters/table/table.hpp"

namespace clio::table {

/// Splits a line into words, which consist of letters, digits and the characters "_-./". A period at the end of a word is removed.
[[nodiscard]] std::vector<std::string_view> words_in_line(std::string_view line);

/// Detects operations among the log lines that the reader skipped, because a skipped operation could hide a violation.
///
/// A line is suspect if an operation name appears next to one of the history's keys (`get x`, `x.read()`, `get key=x`). If the history has
/// no keys, a line is suspect if an operation name appears next to a process name. A line is also suspect if it has both a process field
/// and an operation field with a known operation name. `--columns ignore=WORD` exempts the lines that contain WORD.
class SkippedLines {
 public:
  explicit SkippedLines(const ReadOptions& options) : options_(options), names_(options) {}

  void add(std::size_t line, std::string_view text);
  /// Returns an error for the first line that may be an operation of the history.
  [[nodiscard]] std::optional<InputError> refusal(const History& history) const;

 private:
  struct Suspect {
    std::size_t line;
    std::string operation, neighbour;
  };
  struct Meaning {
    std::optional<names::Field> field;
    bool operation = false;
  };
  [[nodiscard]] Meaning meaning_of(std::string_view word);

  const ReadOptions& options_;
  names::Names names_;
  std::map<std::string, Meaning, std::less<>> meanings_;
  /// Maps each word that appears next to an operation name to the first line in which it does so. The entry for "" is the first line that
  /// has both a process field and an operation field.
  std::map<std::string, Suspect, std::less<>> by_neighbour_;
};

}  // namespace clio::table
