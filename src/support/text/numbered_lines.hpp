#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace clio {

/// Compares the lines of a run that have the same words before the same number, as "applied slot 11: noop" and "applied slot 11: put".
/// They agree if the rest is the same too. It looks at the first two numbers of a line, and remembers 100,000.
class NumberedLines {
 public:
  /// The lines with the same words before their number.
  struct Pattern {
    std::size_t agreements = 0;  ///< the numbers on which two nodes agree
    bool differs = false;        ///< on one node or on two
    /// Of the first two lines of different nodes that disagree: how many lines were added before each, and an `agree` rule for them.
    std::size_t first = 0, second = 0;
    std::string rule;  ///< empty if there are none
  };

  void add(std::size_t node, std::string_view line);
  /// By the hash of their words.
  [[nodiscard]] const std::map<std::uint64_t, Pattern>& patterns() const { return patterns_; }

  /// A hash for each pattern that says whether its lines agreed. That takes three numbers, because nodes start alike. The marks of several
  /// runs can be kept in one set.
  [[nodiscard]] std::vector<std::uint64_t> marks() const;
  [[nodiscard]] static std::uint64_t mark_of(std::uint64_t pattern, bool differs) { return pattern + (differs ? 1 : 0); }

 private:
  struct Line {
    std::size_t node = 0, place = 0, rest = 0;
    bool is_confirmed = false;  ///< by another node
  };

  std::unordered_map<std::uint64_t, Line> firsts_;  ///< by pattern and number
  std::map<std::uint64_t, Pattern> patterns_;
  std::size_t lines_ = 0;
};

}  // namespace clio
