#pragma once

#include <cstddef>
#include <cstdint>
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
  /// True if this Doubt stands for all values in the column that do not have their own Doubt. `word` is then one example.
  bool is_rest = false;
  bool suggests_outcome = false;  ///< true if `indicated` is not empty
  std::size_t line = 0, rows = 0;
  /// The operations whose rows contain the value, as name_in_rules() names them.
  std::set<std::string, std::less<>> operations = {};
  std::set<Meaning> meanings = {};
  bool only_empty_reads = true;
  /// The meanings that the file gives evidence for. Clio rejects the file only if one of these meanings would change a verdict.
  std::set<Meaning> indicated = {};

  /// The meaning that the reader assumed.
  [[nodiscard]] Meaning assumed() const { return place == Place::status || place == Place::error ? Meaning::unknown : Meaning::ok; }
  /// True if Clio must verify that every interpretation of the value gives the same verdicts, before it accepts the file.
  [[nodiscard]] bool needs_proof() const { return suggests_outcome && place != Place::error; }
  void indicate(Meaning meaning) { indicated.insert(meaning), meanings.insert(meaning), suggests_outcome = true; }
  /// Returns the --columns entries that give the value this meaning.
  [[nodiscard]] std::vector<std::pair<std::string, std::string>> mapping(Meaning meaning) const;
};

/// Returns an error that asks the user what the first doubt's value means, with one command for each possible meaning. The error also lists
/// the values of the other doubts.
[[nodiscard]] InputError question_about(std::span<const Doubt> doubts, const ReadOptions& options);

/// Returns a warning that the verdict depends on how Clio interpreted the values. If `is_certain` is false, the warning says only that the
/// verdict may depend on it.
[[nodiscard]] Warning warning_about(std::span<const Doubt> doubts, bool is_certain, const ReadOptions& options);

}  // namespace clio::table
