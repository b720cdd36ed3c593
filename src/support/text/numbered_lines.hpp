#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace clio {

/// Detects nodes that log different things about the same numbered item, such as "applied slot 11: noop" and "applied slot 11: put". The
/// words before the number ("applied slot") are the line's *pattern*. Two lines with the same pattern and number *agree* if the rest of the
/// text is equal too. Only the first two numbers of a line are examined. After 100,000 distinct items, further lines are ignored.
class NumberedLines {
 public:
  /// Statistics for all lines with one pattern.
  struct Pattern {
    std::size_t agreements = 0;  ///< the number of items (such as slots) on which two nodes agree
    bool differs = false;        ///< true if two lines disagree, on the same node or on different nodes
    /// The first pair of lines on which two different nodes disagree. Lines are numbered from 0 in the order of the add() calls.
    std::size_t first = 0, second = 0;
    /// A regular expression that matches lines `first` and `second`. Clio suggests it to the user for an `agree` log rule, which checks
    /// that nodes log the same text. Empty if no nodes disagree.
    std::string rule;
  };

  void add(std::size_t node, std::string_view line);
  /// True if the two lines disagree, and two nodes agree on some item with their pattern. Without any agreement, each node probably counts
  /// for itself.
  [[nodiscard]] bool contradict(std::string_view first, std::string_view second) const;
  /// The patterns, keyed by the hash of their words.
  [[nodiscard]] const std::map<std::uint64_t, Pattern>& patterns() const { return patterns_; }

  /// Returns one hash (a *mark*) for each pattern, so that runs can be compared. A mark encodes both the pattern and whether any of its
  /// lines disagreed. Patterns whose lines always agreed are included only if `agreements` is at least 3. With fewer, the lines may
  /// just be a start-up message that is the same on all nodes.
  [[nodiscard]] std::vector<std::uint64_t> marks() const;
  [[nodiscard]] static std::uint64_t mark_of(std::uint64_t pattern, bool differs) { return pattern + (differs ? 1 : 0); }

 private:
  struct Line {
    std::size_t node = 0, place = 0, rest = 0;
    bool is_confirmed = false;  ///< true if another node logged a line that agrees
  };

  std::unordered_map<std::uint64_t, Line> firsts_;  ///< the first line for each pattern and number
  std::map<std::uint64_t, Pattern> patterns_;
  std::size_t lines_ = 0;
};

}  // namespace clio
