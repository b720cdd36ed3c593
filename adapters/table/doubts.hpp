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

/// A word of a table that Clio does not understand, and that may say how its operations ended.
struct Doubt {
  enum class Place : std::uint8_t { status, error, result, answer, other };
  /// What the word may mean. `no` is a negative answer: a read found nothing, or a cas did not swap.
  enum class Meaning : std::uint8_t { unknown, ok, no, fail };

  Place place = Place::other;
  std::string column, word;
  bool is_rest = false;           ///< it stands for the column's further words, and `word` is one of them
  bool suggests_outcome = false;  ///< `indicated` is not empty
  std::size_t line = 0, rows = 0;
  std::set<std::string, std::less<>> operations = {};  ///< beside which it stands, as rules name them
  std::set<Meaning> meanings = {};
  bool only_empty_reads = true;
  /// The meanings for which there is evidence. A file is rejected only if one of these changes a verdict.
  std::set<Meaning> indicated = {};

  /// What the reader took it for.
  [[nodiscard]] Meaning assumed() const { return place == Place::status || place == Place::error ? Meaning::unknown : Meaning::ok; }
  /// Whether only judging every reading can spare the user a question.
  [[nodiscard]] bool needs_proof() const { return suggests_outcome && place != Place::error; }
  void indicate(Meaning meaning) { indicated.insert(meaning), meanings.insert(meaning), suggests_outcome = true; }
  /// The entries of a mapping that give it this meaning.
  [[nodiscard]] std::vector<std::pair<std::string, std::string>> mapping(Meaning meaning) const;
};

/// Asks what the first of the doubts means, with a command for each reading, and names the others.
[[nodiscard]] InputError question_about(std::span<const Doubt> doubts, const ReadOptions& options);

/// Says that the verdict rests on how the doubts were read, or that it may.
[[nodiscard]] Warning warning_about(std::span<const Doubt> doubts, bool is_certain, const ReadOptions& options);

}  // namespace clio::table
