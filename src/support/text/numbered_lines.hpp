#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace clio {

/// Detects nodes that log different things about the same numbered item, such as "applied slot 11: noop" and "applied slot 11: put". Two
/// lines are compared if they have the same words before the same number, and they *agree* if the text after the number is also equal. Only
/// the first two numbers of a line are examined, and at most 100,000 entries are stored.
class NumberedLines {
 public:
  /// Statistics for all lines that have the same words before the number, such as "applied slot".
  struct Pattern {
    std::size_t agreements = 0;  ///< how many different numbers have agreeing lines from two nodes
    bool differs = false;        ///< true if two lines disagree, on the same node or on different nodes
    /// The indexes, in the order of add(), of the first two lines from different nodes that disagree.
    std::size_t first = 0, second = 0;
    std::string rule;  ///< a rule for the setting `agree` that matches lines `first` and `second`; empty if no two nodes disagree
  };

  void add(std::size_t node, std::string_view line);
  /// The patterns, keyed by the hash of their words.
  [[nodiscard]] const std::map<std::uint64_t, Pattern>& patterns() const { return patterns_; }

  /// Returns a *mark* for each pattern: a hash of the pattern and of whether its lines disagreed. A pattern whose lines all agree is
  /// included only if they agree for at least three different numbers, because all nodes log similar lines at start-up. The marks of
  /// several runs can be kept in one set.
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
