#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// An *open read* is a read whose result the user left unspecified, so that `clio outcomes` lists the possible results. This vector selects
/// one result for each open read, as an index into Read::candidates. A *pattern* may also contain the wildcard kAnyAnswer.
using ReadAnswers = std::vector<std::uint32_t>;
inline constexpr std::uint32_t kAnyAnswer = ~std::uint32_t{0};

/// All combinations of results for the open reads in a history of registers. A read may return its key's initial value or any value that is
/// written to the key.
///
/// Each combination is an *outcome*. Outcomes are numbered in lexicographic order, so the last read's result changes fastest. Lifetime:
/// borrows the history.
class OutcomeSpace {
 public:
  struct Read {
    OpId op{};
    std::vector<ValueId> candidates;  ///< without duplicates: the initial value, then the written values in file order
    std::size_t stride = 0;           ///< how much the outcome's number grows when this read moves to its next candidate
  };

  /// Precondition: `open_reads` are ok reads of registers, in ascending order.
  OutcomeSpace(const History& history, std::span<const OpId> open_reads);

  [[nodiscard]] const History& history() const { return *history_; }
  [[nodiscard]] const std::vector<Read>& reads() const { return reads_; }
  /// The number of outcomes, or the largest std::size_t if there are more.
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] ReadAnswers answers(std::size_t outcome) const;
  /// The number of outcomes that match the pattern.
  [[nodiscard]] std::size_t matches(const ReadAnswers& pattern) const;

  /// Calls `visit` for each outcome that matches the pattern. Stops and returns false as soon as `visit` returns false.
  template <class Visit>
  bool all_of(const ReadAnswers& pattern, const Visit& visit, std::size_t read = 0, std::size_t outcome = 0) const {
    for (; read < reads_.size() && pattern[read] != kAnyAnswer; ++read) outcome += pattern[read] * reads_[read].stride;
    if (read == reads_.size()) return visit(outcome);
    for (std::size_t i = 0; i < reads_[read].candidates.size(); ++i) {
      if (!all_of(pattern, visit, read + 1, outcome + i * reads_[read].stride)) return false;
    }
    return true;
  }

  /// Returns the history with these results filled in. Reads for which the pattern has kAnyAnswer are omitted.
  [[nodiscard]] History completed(const ReadAnswers& pattern) const;
  /// Returns a history that has the same verdicts as completed() but is cheaper to build. It may borrow history().
  [[nodiscard]] History view(const ReadAnswers& pattern) const;

 private:
  const History* history_;
  std::vector<Read> reads_;
  std::size_t size_ = 1;
};

}  // namespace clio
