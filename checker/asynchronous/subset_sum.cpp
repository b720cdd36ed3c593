// Subset sum with many equal numbers, depth first: one level for each delta decides how often it is taken.
//
// What remains must lie between the least and the greatest sum of the smaller deltas, and be a multiple of their common divisor. The sums
// are densest in the middle of that range, so the search aims there first. With Jepsen's small deltas it hardly ever backtracks.
// Remainders that failed are remembered, which bounds the search by the range of the sums. Tested by tests/checker/asynchronous.

#include "checker/asynchronous/subset_sum.hpp"

#include <algorithm>
#include <numeric>
#include <set>
#include <utility>

#include "checker/budget/limit_reached.hpp"
#include "checker/budget/reservation.hpp"

namespace clio::asynchronous {
namespace {

struct SumLevel {
  // Of the deltas from this level on.
  Sum least = 0, most = 0;
  std::uint64_t divisor = 0;
  // Of the search.
  Sum wanted = 0;
  std::int64_t down = 0, up = 0, taken = 0;  // the next counts to try in each direction, and the current one

  [[nodiscard]] bool in_range(Sum sum) const { return least <= sum && sum <= most; }
};

}  // namespace

bool choose_addends(std::span<Addend> addends, Sum sum, Budget& budget) {
  std::vector<SumLevel> levels(addends.size() + 1);
  for (std::size_t i = addends.size(); i-- > 0;) {
    SumLevel& level = levels[i] = levels[i + 1];
    const Sum delta = addends[i].delta;
    (delta < 0 ? level.least : level.most) += delta * addends[i].count;
    if (level.divisor != 1) level.divisor = std::gcd(level.divisor, static_cast<std::uint64_t>(delta < 0 ? -delta : delta));
  }
  std::set<std::pair<std::size_t, Sum>> failed;
  Reservation reservation(budget);
  const auto enter = [&](std::size_t i, Sum wanted) {
    SumLevel& level = levels[i];
    if (!level.in_range(wanted) || (level.divisor > 1 && wanted % level.divisor != 0) || failed.contains({i, wanted})) return false;
    if (i == addends.size()) return true;
    const Sum middle = (levels[i + 1].least + levels[i + 1].most) / 2;
    level.wanted = wanted;
    level.down = static_cast<std::int64_t>(std::clamp<Sum>((wanted - middle) / addends[i].delta, 0, addends[i].count));
    level.up = level.down + 1;
    return true;
  };
  if (!enter(0, sum)) return false;
  for (std::size_t i = 0; i < addends.size();) {
    stop_if_spent(&budget);
    SumLevel& level = levels[i];
    const auto rest = [&](std::int64_t count) { return level.wanted - Sum{addends[i].delta} * count; };
    const auto distance = [&](std::int64_t count) {
      const Sum twice = 2 * rest(count) - levels[i + 1].least - levels[i + 1].most;
      return twice < 0 ? -twice : twice;
    };
    const bool down = level.down >= 0 && levels[i + 1].in_range(rest(level.down));
    const bool up = level.up <= addends[i].count && levels[i + 1].in_range(rest(level.up));
    if (down || up) {
      level.taken = down && (!up || distance(level.down) <= distance(level.up)) ? level.down-- : level.up++;
      if (enter(i + 1, rest(level.taken))) ++i;
      continue;
    }
    if (i == 0) return false;
    constexpr std::size_t kBytesOfEntry = 80, kFailuresOfSearch = 1000;
    failed.emplace(i--, level.wanted);
    reservation.add(kBytesOfEntry);
    if (failed.size() == kFailuresOfSearch) budget.begin_search();
  }
  for (std::size_t i = 0; i < addends.size(); ++i) addends[i].count = static_cast<std::uint32_t>(levels[i].taken);
  return true;
}

}  // namespace clio::asynchronous
