#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "adapters/format.hpp"

namespace clio::table {

/// An unrecognised value in a table that may be an outcome, such as an unknown status code. Clio's verdict may depend on what it means.
struct Doubt {
  enum class Place : std::uint8_t { status, error, result, answer, other };
  /// What the value may mean. `no` is a negative result: a read found nothing, or a cas did not swap.
  enum class Meaning : std::uint8_t { unknown, ok, no, fail };

  Place place = Place::other;
  std::string column, word;
  /// Only the first few unrecognised values in a column get their own Doubt. If `is_rest` is true, this Doubt covers all the remaining
  /// values, and `word` is one example.
  bool is_rest = false;
  bool suggests_outcome = false;  ///< the file gives evidence that the value is an outcome (see `indicated`)
  std::size_t line = 0, rows = 0;
  /// The names of the operations whose rows contain the value, spelled as in --columns rules (name_in_rules()).
  std::set<std::string, std::less<>> operations = {};
  std::set<Meaning> meanings = {};
  bool only_empty_reads = true;
  /// The subset of `meanings` that the file gives evidence for. If `suggests_outcome` is set, Clio rejects the file if a meaning in this
  /// subset, or Meaning::unknown, would change a verdict. For the other meanings, it only warns.
  std::set<Meaning> indicated = {};
  /// Returns the operations that the table has with these additional --columns entries, without parsing it again. `first` is the history
  /// that the table was read as; its notes are not updated. The function is empty if the table must be read again.
  std::function<HistoryOrErrors(const History& first, const std::vector<std::pair<std::string, std::string>>& mapping)> reinterpret = {};

  /// Returns the meaning that Clio gave the value by default when it read the table.
  [[nodiscard]] Meaning assumed() const { return place == Place::status || place == Place::error ? Meaning::unknown : Meaning::ok; }
  [[nodiscard]] bool is_in_results() const { return place == Place::result || place == Place::answer; }
  /// True if Clio must reject the file unless it can prove that every verdict is the same whatever the value means.
  [[nodiscard]] bool needs_proof() const { return suggests_outcome && place != Place::error; }
  void indicate(Meaning meaning) { indicated.insert(meaning), meanings.insert(meaning), suggests_outcome = true; }
  /// Returns the --columns entries that give the value this meaning.
  [[nodiscard]] std::vector<std::pair<std::string, std::string>> mapping(Meaning meaning) const;
};

/// Returns an error that asks the user what the value in doubts.front() means. It suggests one command for each possible meaning, and also
/// lists the values of the remaining doubts.
[[nodiscard]] InputError question_about(std::span<const Doubt> doubts, const ReadOptions& options);

/// Returns a warning that the verdict depends on how Clio interpreted the values. If `is_certain` is false, the warning says only that the
/// verdict may depend on it.
[[nodiscard]] Warning warning_about(std::span<const Doubt> doubts, bool is_certain, const ReadOptions& options);

}  // namespace clio::table
