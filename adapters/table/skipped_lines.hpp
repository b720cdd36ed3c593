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

/// The runs of letters, digits and "_-./" in a line, without a final period.
[[nodiscard]] std::vector<std::string_view> words_in_line(std::string_view line);

/// Finds operations among the lines of a log that were not read. The one that is left out may be the one that shows a violation.
///
/// A line may be an operation if a word for one stands beside a key of the history (`get x`, `x.read()`, `get key=x`), or beside a process
/// if there are no keys. It also may if it has a field for the process, and such a word in a field for the operation.
/// `--columns ignore=WORD` exempts the lines with that word.
class SkippedLines {
 public:
  explicit SkippedLines(const ReadOptions& options) : options_(options), names_(options) {}

  void add(std::size_t line, std::string_view text);
  /// The refusal for the first line that may be an operation of the history.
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
  std::map<std::string, Suspect, std::less<>> by_neighbour_;  ///< the first for each word; "" for a line with fields
};

}  // namespace clio::table
