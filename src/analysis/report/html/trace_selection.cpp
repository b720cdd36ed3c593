// The trace is cut into blocks of a few lines. Blocks are ranked by their distance from the moments that matter. Distance counts lines and
// not time, so a quiet stretch gets a long window and a busy one a short window. The n-th moment's distance counts n times: the first gets
// the widest window, and each gets some. Events, bodies and log lines each take blocks in that order until their budget is spent.
//
// Tested by tests/analysis/report/long_trace_test.cpp.
#include "src/analysis/report/html/trace_selection.hpp"

#include <algorithm>
#include <limits>
#include <numeric>

namespace clio {

bool TraceSelection::always_kept(TraceKind what) {
  using enum TraceKind;
  return std::ranges::count(std::array{fault, healed, started, stopped, view, leads, steps_down, power_failed, damaged, found, state},
                            what) > 0;
}

void TraceSelection::count(std::size_t number, const TraceLineHead& head, std::string_view line) {
  lines_ = number;
  const Time at = blocks_.empty() ? head.at : std::max(head.at, blocks_.back().until);
  blocks_.resize((number - 1) / kLines + 1, {.from = at, .until = at});
  Block& block = blocks_.back();
  block.until = at;
  const auto add = [&](Trace::Part part, std::size_t cost, bool item) {
    Share& share = block.shares[static_cast<std::size_t>(part)];
    share.cost += static_cast<std::uint32_t>(cost);
    if (item) ++share.items;
  };
  if (head.what == TraceKind::logged) return add(Trace::Part::logs, std::min(line.size(), Trace::kLineMax), true);
  const bool message = head.what == TraceKind::sent || head.what == TraceKind::asked || head.what == TraceKind::answered;
  if (!message && (head.what == TraceKind::invoked || head.what == TraceKind::completed || always_kept(head.what))) return;
  add(Trace::Part::events, 1, message);
  if (const std::size_t body = message ? std::min(line.find("\"body\":"), line.find("\"hex\":")) : std::string_view::npos;
      body != std::string_view::npos) {
    add(Trace::Part::bodies, std::min(line.size() - body, Trace::kBodyMax), true);
  }
}

std::vector<std::size_t> TraceSelection::nearest_first(const std::vector<Time>& moments) const {
  constexpr std::size_t kMomentsMax = 256;
  std::vector<std::size_t> centres, order(blocks_.size());
  for (const Time moment : moments) {
    const auto found = std::ranges::partition_point(blocks_, [&](const Block& block) { return block.until < moment; });
    const auto centre = static_cast<std::size_t>(found - blocks_.begin());
    if (!std::ranges::contains(centres, centre)) centres.push_back(centre);
    if (centres.size() == kMomentsMax) break;
  }
  std::vector<std::size_t> rank(blocks_.size(), std::numeric_limits<std::size_t>::max());
  for (std::size_t n = 0; n < centres.size(); ++n) {
    for (std::size_t i = 0; i < rank.size(); ++i) rank[i] = std::min(rank[i], (i > centres[n] ? i - centres[n] : centres[n] - i) * (n + 1));
  }
  std::iota(order.begin(), order.end(), 0);  // NOLINT(modernize-use-ranges)
  std::ranges::stable_sort(order, [&](std::size_t a, std::size_t b) { return rank[a] < rank[b]; });
  return order;
}

void TraceSelection::choose(const std::vector<Time>& moments, const TraceBudget& budget) {
  const std::array<std::size_t, kParts> limits = {budget.events, budget.body_bytes, budget.log_bytes};
  std::array<std::size_t, kParts> spent = {};
  for (const std::size_t i : nearest_first(moments)) {
    auto& shares = blocks_[i].shares;
    for (std::size_t part = 0; part < kParts; ++part) shares[part].kept = (spent[part] += shares[part].cost) <= limits[part];
    shares[static_cast<std::size_t>(Trace::Part::bodies)].kept &= shares[static_cast<std::size_t>(Trace::Part::events)].kept;
  }
}

bool TraceSelection::keeps(std::size_t number, Trace::Part part) const {
  const std::size_t block = (number - 1) / kLines;
  return block < blocks_.size() && blocks_[block].shares[static_cast<std::size_t>(part)].kept;
}

std::vector<Trace::Gap> TraceSelection::gaps() const {
  std::vector<Trace::Gap> gaps;
  for (std::size_t part = 0; part < kParts; ++part) {
    bool open = false;
    for (std::size_t i = 0; i < blocks_.size(); ++i) {
      const Share& share = blocks_[i].shares[part];
      if (share.kept) open = false;
      if (share.kept || share.cost == 0) continue;
      if (!open) gaps.push_back({.part = static_cast<Trace::Part>(part), .from = blocks_[i].from, .first_line = i * kLines + 1});
      open = true;
      gaps.back().until = blocks_[i].until;
      gaps.back().last_line = std::min((i + 1) * kLines, lines_);
      gaps.back().count += share.items;
    }
  }
  return gaps;
}

}  // namespace clio
