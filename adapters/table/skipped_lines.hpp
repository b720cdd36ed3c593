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
/// A line is suspect if an operation name appears next to one of the history's keys (`get x`, `x.read()`, `get key=x`). In a history
/// without keys, process names take the place of keys. A line such as `client=3 op=get`, which has a process field and a known operation,
/// is also suspect. `--columns ignore=WORD` exempts the lines that contain WORD.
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
  /// The first suspect line for each word that appears next to an operation name. refusal() looks up the history's keys or process names
  /// here. The entry for "" is the first line that has both a process field and an operation field.
  std::map<std::string, Suspect, std::less<>> by_neighbour_;
};

}  // namespace clio::table
