// A larger bound only allows more, so the least one is found by doubling and bisection, with one decision for each bound that is tried.
//
// Two things save most of these. For registers the stalest read gives a lower bound, which usually holds. And a violation has a small core,
// whose own least bound is cheap to find: the search jumps there. Jumps take turns with bisection, since a lag that keeps growing would
// need a jump for each read. Tested by tests/oracle against the reference, and by tests/checker/asynchronous.

#include "checker/measures/least_staleness.hpp"

#include <algorithm>
#include <new>
#include <set>

#include "checker/asynchronous/changed_histories.hpp"
#include "checker/asynchronous/questions.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/measures/staleness.hpp"
#include "checker/minimise/few_elements.hpp"
#include "checker/objects/small.hpp"
#include "checker/schedule/read_models.hpp"
#include "checker/validate/validate.hpp"

namespace clio {
namespace {

class BoundSearch {
 public:
  BoundSearch(const History& history, Budget& budget) : history_(history), budget_(budget) {
    if (history.empty()) return;
    const auto [first, last] = std::minmax_element(history.columns().call.all().begin(), history.columns().call.all().end());
    longest_ = static_cast<Time>(std::min<std::uint64_t>(static_cast<std::uint64_t>(*last) - static_cast<std::uint64_t>(*first), kNever));
    longest_ = std::max<Time>(longest_, 1);  // with 0, a process's own order still counts
  }

  LeastStaleness of_whole() {
    if (const std::optional<Staleness> staleness = measure_staleness(history_)) {
      for (const StaleRead& stale : staleness->stale) {
        if (stale.time > result_.at_least && is_read(history_, stale.read)) result_.at_least = stale.time, result_.read = stale.read;
      }
    }
    bool likely = true;  // at_least is untried and probably holds
    for (bool at_least = true; open(); at_least = likely && !at_least) {
      const std::vector<OpId> core = probe(at_least ? result_.at_least : next_bound());
      likely = core.empty() ? likely && !at_least : open() && jump(core);
    }
    if (result_.outcome != LeastStaleness::Outcome::undecided) result_.reason.clear();
    return result_;
  }

 private:
  LeastStaleness of_core() {
    for (probe(longest_); open();) probe(next_bound());
    return result_;
  }

  /// A bound that is too hard to decide is passed over a few times, so that a larger one that holds is still found.
  [[nodiscard]] bool open() const {
    constexpr int kUndecidedMax = 4;
    const bool untried = !result_.at_most || lowest() < *result_.at_most;
    return result_.outcome == LeastStaleness::Outcome::undecided && untried && undecided_ < kUndecidedMax && hard_ < longest_;
  }
  [[nodiscard]] Time lowest() const { return std::max(result_.at_least, hard_ + 1); }

  [[nodiscard]] Time next_bound() const {
    const Time low = lowest();
    if (result_.at_most) return low + (*result_.at_most - low) / 2;
    return low > longest_ / 2 ? longest_ : std::max(2 * low, longest_ / static_cast<Time>(history_.size()));
  }

  /// Tries a bound, and returns the core if it is violated.
  std::vector<OpId> probe(Time bound) {
    view_ = asynchronous::with_earlier_reads(history_, bound);
    const std::optional<std::chrono::nanoseconds> left = budget_.time_left();
    Budget share(budget_.limits(), left ? std::optional(*left / 2) : std::nullopt);
    Finding finding = share.spent_now() ? Finding::unknown({}, {}) : asynchronous::linearization_of(view_, share);
    if (finding.answer == Answer::satisfied) result_.at_most = bound;
    if (finding.answer == Answer::violated) rule_out(bound, stalest_read(finding, bound));
    if (finding.answer == Answer::unknown) {
      const bool late = share.time_left() == std::chrono::nanoseconds(0);
      result_.reason = late ? "the time limit for measuring was reached" : finding.reason.empty() ? share.reason() : finding.reason;
      hard_ = bound;
      ++undecided_;
    }
    if (result_.at_most == result_.at_least) result_.outcome = LeastStaleness::Outcome::exact;
    return std::move(finding.core);
  }

  void rule_out(Time bound, OpId read) {
    result_.read = read;
    if (bound >= longest_) result_.outcome = LeastStaleness::Outcome::none;
    if (bound < longest_) result_.at_least = bound + 1;
    if (result_.at_most == result_.at_least) result_.outcome = LeastStaleness::Outcome::exact;
  }

  /// The read that one more step of the bound frees from an operation before it; otherwise the last read.
  [[nodiscard]] OpId stalest_read(const Finding& finding, Time bound) const {
    std::set<Time> ends;
    for (const OpId op : finding.core) ends.insert(settled(history_, op));
    const auto merit = [&](OpId read) {
      return std::pair(bound < longest_ && view_.call(read) > *ends.begin() && ends.contains(view_.call(read) - 1), history_.call(read));
    };
    OpId best = kNoOp;
    for (const OpId op : finding.core) {
      if (is_read(history_, op) && (best == kNoOp || merit(op) > merit(best))) best = op;
    }
    return best;
  }

  /// Raises at_least to the bound that the core needs. False if it stays as it is.
  bool jump(std::span<const OpId> core) {
    constexpr std::size_t kSmallCore = 64;
    const bool elements = history_.object() == Object::set || history_.object() == Object::list;
    if (!elements && core.size() > kSmallCore) return false;
    const SubHistory part = elements
                                ? projected(history_, blamed_elements(view_, kLinearizable, core, asynchronous::decide_briefly, budget_))
                                : sub_history(history_, core);
    if (part.origin.size() > kSmallCore) return false;
    const LeastStaleness needed = BoundSearch(part.history, budget_).of_core();
    const Time violated = needed.outcome == LeastStaleness::Outcome::none ? longest_ : needed.at_least - 1;
    if (violated < result_.at_least) return false;
    // A core leaves out the sources that real time excludes, and a larger bound may bring them back.
    if (!elements && validate_counterexample(asynchronous::with_earlier_reads(history_, violated), kLinearizable, core, 100'000,
                                             &budget_) != Confirmation::confirmed) {
      return false;
    }
    rule_out(violated, needed.read == kNoOp ? kNoOp : part.origin[index(needed.read)]);
    return true;
  }

  const History& history_;
  Budget& budget_;
  Time longest_ = 0;  // with this bound every read is called first
  Time hard_ = -1;    // the last bound that was undecided
  int undecided_ = 0;
  History view_;  // of the last bound that was tried
  LeastStaleness result_;
};

}  // namespace

std::optional<LeastStaleness> least_staleness(const History& history, const Limits& limits) try {
  if (history.has_scans() || !why_no_staleness(history).empty()) return std::nullopt;
  Budget budget(limits);
  return BoundSearch(history, budget).of_whole();
} catch (const std::bad_alloc&) {
  return LeastStaleness{.reason = "out of memory"};
}

}  // namespace clio
