#pragma once

#include <array>
#include <cstddef>
#include <string_view>
#include <vector>

#include "src/analysis/judgement/trace_line.hpp"
#include "src/analysis/report/html/trace.hpp"

namespace clio {

/// Decides which lines of a long trace go into a report. It prefers the lines nearest to important times, such as that of a failure, and
/// takes as many as TraceBudget allows. Each Trace::Part (events, message bodies, log lines) has its own budget.
/// Call count() for each line, then choose(), then keeps(). Memory: about 3 bytes per line.
class TraceSelection {
 public:
  /// True if events of this kind are kept for the whole run: faults, crashes and leader changes.
  [[nodiscard]] static bool always_kept(TraceKind what);

  /// Records the size of the line with this line number. Precondition: line numbers increase from call to call.
  void count(std::size_t number, const TraceLineHead& head, std::string_view line);
  /// Chooses the lines to keep. `moments` are the important times in the trace, the most important first. If there are none, the beginning
  /// of the trace is kept.
  void choose(const std::vector<Time>& moments, const TraceBudget& budget);

  [[nodiscard]] bool keeps(std::size_t number, Trace::Part part) const;
  /// Returns the omitted ranges, sorted by part and then by time. The times are those of the trace.
  [[nodiscard]] std::vector<Trace::Gap> gaps() const;

 private:
  static constexpr std::size_t kLines = 16, kParts = 3;
  struct Share {
    std::uint32_t cost = 0;  ///< the amount that the block's lines take from the budget of one Trace::Part
    std::uint8_t items = 0;  ///< the block's number of messages, bodies or log lines, depending on the part
    bool kept = false;
  };
  /// A block of kLines consecutive lines.
  struct Block {
    Time from = 0, until = 0;  ///< the block's time range; both ends are non-decreasing across blocks
    std::array<Share, kParts> shares = {};
  };

  [[nodiscard]] std::vector<std::size_t> nearest_first(const std::vector<Time>& moments) const;

  std::vector<Block> blocks_;
  std::size_t lines_ = 0;
};

}  // namespace clio
