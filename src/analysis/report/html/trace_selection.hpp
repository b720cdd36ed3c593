#pragma once

#include <array>
#include <cstddef>
#include <string_view>
#include <vector>

#include "src/analysis/report/html/trace.hpp"
#include "src/analysis/report/html/trace_event.hpp"

namespace clio {

/// Decides which lines of a long trace a report keeps: those nearest to the moments that matter, within TraceBudget.
/// Call count() for each line, then choose(), then keeps(). Memory: about 3 bytes a line.
class TraceSelection {
 public:
  /// Whether such events are kept for the whole run: faults, crashes, changes of the leader.
  [[nodiscard]] static bool always_kept(std::string_view what);

  /// Precondition: line numbers rise.
  void count(std::size_t number, const TraceEventHead& head, std::string_view line);
  /// `moments` are times of the trace, the most important first. Without any, the beginning is kept.
  void choose(const std::vector<Time>& moments, const TraceBudget& budget);

  [[nodiscard]] bool keeps(std::size_t number, Trace::Part part) const;
  /// By part, then by time. The times are the trace's.
  [[nodiscard]] std::vector<Trace::Gap> gaps() const;

 private:
  static constexpr std::size_t kLines = 16, kParts = 3;
  struct Share {
    std::uint32_t cost = 0;  ///< in the unit of the part's budget
    std::uint8_t items = 0;  ///< messages, bodies or log lines
    bool kept = false;
  };
  /// kLines lines.
  struct Block {
    Time from = 0, until = 0;  ///< both never fall from one block to the next
    std::array<Share, kParts> shares = {};
  };

  [[nodiscard]] std::vector<std::size_t> nearest_first(const std::vector<Time>& moments) const;

  std::vector<Block> blocks_;
  std::size_t lines_ = 0;
};

}  // namespace clio
