#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// An answer for each open read, as its position among the read's candidates. A pattern leaves some reads at kAnyAnswer.
using ReadAnswers = std::vector<std::uint32_t>;
inline constexpr std::uint32_t kAnyAnswer = ~std::uint32_t{0};

/// All ways to answer the open reads of a history of registers. A read may return its key's initial value or any value written to the key.
///
/// Outcomes are numbered like the readings of an odometer, with the last read turning fastest. Lifetime: borrows the history.
class OutcomeSpace {
 public:
  struct Read {
    OpId op{};
    std::vector<ValueId> candidates;  ///< each once: the initial value, then the written ones in the order of the file
    std::size_t stride = 0;           ///< what the next candidate adds to the number of an outcome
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

  /// Calls `visit` with each outcome that matches the pattern, until it returns false. Returns whether it never did.
  template <class Visit>
  bool all_of(const ReadAnswers& pattern, const Visit& visit, std::size_t read = 0, std::size_t outcome = 0) const {
    for (; read < reads_.size() && pattern[read] != kAnyAnswer; ++read) outcome += pattern[read] * reads_[read].stride;
    if (read == reads_.size()) return visit(outcome);
    for (std::size_t i = 0; i < reads_[read].candidates.size(); ++i) {
      if (!all_of(pattern, visit, read + 1, outcome + i * reads_[read].stride)) return false;
    }
    return true;
  }

  /// The history with these answers, and without the reads that the pattern leaves open.
  [[nodiscard]] History completed(const ReadAnswers& pattern) const;
  /// A history with the same verdicts that is cheaper to make. It may borrow history().
  [[nodiscard]] History view(const ReadAnswers& pattern) const;

 private:
  const History* history_;
  std::vector<Read> reads_;
  std::size_t size_ = 1;
};

}  // namespace clio
