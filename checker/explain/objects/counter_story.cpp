// Counters: a read outside its range, a read behind an earlier one, a sum that no choice of additions gives, and two reads of which
// each counted what the other did not.
//
// A read does not say which additions it counted, so a guess is told with "as if". Later reads tell a lasting error from a passing one:
// if an addition was lost or applied twice, none of them is right again.
// Tested by tests/checker/evidence/planted_objects_test.cpp and transcript_test.cpp.

#include <map>
#include <set>

#include "checker/explain/objects/counter_ledger.hpp"
#include "checker/explain/objects/key_teller.hpp"
#include "checker/support/listed.hpp"

namespace clio {
namespace {

class CounterTeller : public KeyTeller {
 public:
  explicit CounterTeller(const ViolatedKey& key) : KeyTeller(key), ledger_(order_, on_key_) {}

  [[nodiscard]] std::optional<Story> story() const {
    std::vector<OpId> reads = of_key([&](OpId op) { return kind(op) == Kind::read && in_core(op); });
    std::ranges::stable_sort(reads, [&](OpId a, OpId b) { return earlier_in_program(history_, a, b); });
    for (const OpId read : reads) {
      stop_if_spent(&budget_);
      if (!ledger_.range(read).holds(amount(read))) return out_of_range(read);
      if (const OpId earlier = ledger_.read_ahead_of(read); earlier != kNoOp) return behind(read, earlier);
    }
    std::vector<Choices> last;
    for (std::size_t i = reads.size() - std::min(reads.size(), kReadsTriedMax); i < reads.size(); ++i) {
      if (std::optional<Choices> choices = choices_of(reads[i])) last.push_back(std::move(*choices));
    }
    for (const Choices& choices : last) {
      if (choices.fitting.empty()) return impossible_sum(choices);
    }
    for (const Choices& a : last) {
      for (const Choices& b : last) {
        if (std::optional<Story> story = crossed_sums(a, b)) return story;
      }
    }
    return std::nullopt;
  }

 private:
  using Range = CounterLedger::Range;
  static constexpr std::size_t kReadsTriedMax = 8, kOpenAdditionsMax = 12, kSumsListedMax = 6, kSumsTriedMax = 1024;

  [[nodiscard]] WideSum amount(OpId op) const { return ledger_.number(op); }
  /// "P1's addition of 3 (line 7)".
  [[nodiscard]] std::string addition(OpId op) const { return process(op) + "'s addition of " + text(value(op)) + place(op); }
  [[nodiscard]] static std::string range_text(const Range& range) {
    return range.low == range.high ? sum_text(range.low) : "between " + sum_text(range.low) + " and " + sum_text(range.high);
  }

  // ---- a read outside its range

  /// By how much a read is wrong, and whether later reads are too. `side` is 1 if it is too high and -1 if it is too low.
  struct Error {
    OpId read{};
    int side = 0;
    Range size;  // positive
    std::size_t later = 0, later_wrong = 0;
    OpId last_wrong = kNoOp;  // of the later reads
    bool lasting = false;
  };

  [[nodiscard]] Range error_of(OpId read, int side) const {
    const Range range = ledger_.range(read);
    return side > 0 ? Range{amount(read) - range.high, amount(read) - range.low}
                    : Range{range.low - amount(read), range.high - amount(read)};
  }

  /// The error lasts if no later read rules it out, and the late ones still show it. Under session order a read may simply be old.
  [[nodiscard]] Error followed(OpId read, int side) const {
    Error error{.read = read, .side = side, .size = error_of(read, side)};
    const std::span<const OpId> later = ledger_.reads().after(read);
    Range common = error.size;
    std::size_t until = 0;
    for (const OpId other : later) {
      const Range size = error_of(other, side);
      common = {std::max(common.low, size.low), std::min(common.high, size.high)};
      ++error.later;
      if (size.low <= 0) continue;
      ++error.later_wrong;
      error.last_wrong = other;
      until = error.later;
    }
    const bool steady = common.low <= common.high;
    const bool still_shown = until == later.size() || (steady && until > later.size() / 2);
    error.lasting = real_time() && (later.empty() ? history_.marked_final(read) : common.high >= error.size.low && still_shown);
    if (error.lasting) error.size = {steady ? common.low : error.size.low, common.high};
    return error;
  }

  /// The additions that may or may not have come before the read.
  [[nodiscard]] std::vector<OpId> open_at(OpId read) const {
    return of_key([&](OpId op) { return kind(op) == Kind::add && !failed(op) && !before(op, read) && !before(read, op); });
  }

  /// Whether one mistake with `suspect` gives exactly what was read. The mistake moves the end of the range by the suspect's amount, and
  /// the other `open` additions have to make up the rest. False also if that takes too long to find out.
  [[nodiscard]] bool adds_up(const Error& error, OpId suspect, std::span<const OpId> open) const {
    const auto size = [&](OpId op) { return std::max(amount(op), -amount(op)); };
    const WideSum rest = size(suspect) - error_of(error.read, error.side).low;
    std::set<WideSum> sums{0};
    for (const OpId op : open) {
      stop_if_spent(&budget_);
      if (sums.contains(rest) || sums.size() > kSumsTriedMax) break;
      if (op == suspect) continue;
      for (const WideSum sum : std::vector(sums.begin(), sums.upper_bound(rest - size(op)))) sums.insert(sum + size(op));
    }
    return sums.contains(rest);
  }

  /// The additions whose amount, times `sign`, is the size of the error. The latest comes last. An addition is no suspect if a read that
  /// began after it was still right.
  [[nodiscard]] std::vector<OpId> suspects(const Error& error, int sign, auto eligible) const {
    const std::span<const OpId> earlier = ledger_.reads().before(error.read);
    const auto sound =
        std::find_if(earlier.rbegin(), earlier.rend(), [&](OpId read) { return error_of(read, error.side).high < error.size.low; });
    std::vector<OpId> found = of_key([&](OpId op) {
      if (kind(op) != Kind::add || !eligible(op) || !error.size.holds(sign * amount(op))) return false;
      // A stale read may miss what others have seen.
      return sound == earlier.rend() || (sign != error.side && !error.lasting) || !history_.timed() ||
             history_.response(op) >= history_.call(*sound);
    });
    const std::vector<OpId> open = open_at(error.read);
    std::map<std::pair<WideSum, bool>, bool> fits;  // by the amount, and by whether the addition is open
    std::erase_if(found, [&](OpId op) {
      const auto [known, fresh] = fits.try_emplace({amount(op), std::ranges::binary_search(open, op)});
      if (fresh) known->second = adds_up(error, op, open);
      return !known->second;
    });
    std::stable_sort(found.begin(), found.end(), [&](OpId a, OpId b) { return earlier_in_program(history_, a, b); });
    return found;
  }

  [[nodiscard]] Story out_of_range(OpId read) const {
    const Range range = ledger_.range(read);
    const Error error = followed(read, amount(read) > range.high ? 1 : -1);
    Story story{
        .anomaly = Anomaly::thin_air_read,
        .explanation = opening(read) + ", but the counter must have been " + (range.low == range.high ? "at " : "") + range_text(range),
        .proof = proof_of_range(read),
        .blamed = read,
        .shown = {read}};
    const std::vector<OpId> missed = suspects(error, -error.side, [&](OpId op) { return before(op, read); });
    const bool moved = ledger_.direction() == -error.side && ledger_.direction() * (amount(read) - ledger_.start()) >= 0;
    if (moved || (ledger_.direction() == 0 && !missed.empty())) {
      tell_missed(error, missed, story);
    } else {
      tell_extra(error, story);
      if (story.anomaly == Anomaly::thin_air_read && !error.lasting && passed_earlier(read)) tell_missed(error, missed, story);
    }
    story.explanation += ".";
    if (error.lasting && error.last_wrong != kNoOp) {
      const std::string wrong = error.side > 0 ? " too high" : " too low";
      const std::string which = error.later == 1 ? "The only later read is"
                                : error.later_wrong == error.later
                                    ? "All " + std::to_string(error.later) + " later reads are"
                                    : std::to_string(error.later_wrong) + " of " + std::to_string(error.later) + " later reads " +
                                          (error.later_wrong == 1 ? "is" : "are");
      story.explanation += " " + which + wrong + " as well.";
      story.shown.push_back(error.last_wrong);
    }
    return story;
  }

  /// Whether a counter that goes up and down had been at the read's value, or had gone past it.
  [[nodiscard]] bool passed_earlier(OpId read) const {
    WideSum sum = ledger_.start();
    Range past{sum, sum};
    for (const OpId op : ledger_.additions().before(read)) {
      sum += amount(op);
      past = {std::min(past.low, sum), std::max(past.high, sum)};
    }
    return past.holds(amount(read));
  }

  /// Adds a guess to the sentence, and says if other additions fit as well.
  void guess(const std::vector<OpId>& suspects, const std::string& clause, Story& story) const {
    story.explanation += ", as if " + clause;
    story.shown.push_back(suspects.back());
    if (suspects.size() > 1)
      story.remarks.push_back((suspects.size() > 2 ? "Any one of " : "") + how_many(suspects.size() - 1, "earlier addition") +
                              " could explain the result equally well.");
  }

  void tell_missed(const Error& error, const std::vector<OpId>& missed, Story& story) const {
    story.anomaly = error.lasting ? Anomaly::lost_write : real_time() ? Anomaly::stale_read : Anomaly::read_your_writes_violation;
    const std::span<const OpId> earlier = ledger_.additions().before(error.read);
    if (error.lasting && !missed.empty()) {
      guess(missed, addition(missed.back()) + " was lost", story);
      story.blamed = missed.back();
    } else if (!missed.empty() && (missed.size() == 1 || missed.back() == earlier.back())) {
      guess({missed.back()}, "it missed " + addition(missed.back()), story);
    } else if (!earlier.empty()) {
      story.explanation += " after " + addition(earlier.back());
      story.shown.push_back(earlier.back());
    }
  }

  void tell_extra(const Error& error, Story& story) const {
    const OpId read = error.read;
    const std::vector<OpId> refused = suspects(error, error.side, [&](OpId op) { return failed(op) && !before(read, op); });
    const std::vector<OpId> doubled = suspects(error, error.side, [&](OpId op) { return !failed(op) && !before(read, op); });
    const std::span<const OpId> later = ledger_.additions().after(read);
    if (!refused.empty()) {
      story.anomaly = Anomaly::aborted_read;
      guess(refused, addition(refused.back()) + " was counted although it failed", story);
    } else if (!doubled.empty()) {
      story.anomaly = Anomaly::duplicate_elements;
      guess(doubled, addition(doubled.back()) + " was counted twice", story);
    } else if (!later.empty() && !error.lasting && error.size.holds(error.side * amount(later.front())) &&
               adds_up(error, later.front(), open_at(read))) {
      story.anomaly = Anomaly::future_read;
      guess({later.front()}, "it counted " + addition(later.front()) + ", which came later", story);
    }
  }

  [[nodiscard]] std::string proof_of_range(OpId read) const {
    const std::span<const OpId> earlier = ledger_.additions().before(read);
    WideSum sum = 0;
    for (const OpId op : earlier) sum += amount(op);
    const std::size_t open = ledger_.additions().not_after(read) - earlier.size();
    std::vector<std::string> steps{"The counter started at " + sum_text(ledger_.start())};
    if (!earlier.empty()) {
      steps.push_back(how_many(earlier.size(), "addition") + " totalling " + sum_text(sum) + " came before the read" +
                      (real_time() ? "" : " in the same process"));
    }
    steps.push_back((open == 0 ? "No other addition can" : how_many(open, earlier.empty() ? "addition" : "other addition") + " may") +
                    " have come before the read");
    return as_steps(steps);
  }

  // ---- a read behind an earlier one

  [[nodiscard]] Story behind(OpId read, OpId earlier) const {
    const std::vector<OpId> since = ledger_.between(earlier, read);
    WideSum added = 0;
    for (const OpId op : since) added += amount(op);
    const bool rises = ledger_.direction() > 0, went_back = ledger_.direction() * (amount(earlier) - amount(read)) > 0;
    const bool own = history_.process(read) == history_.process(earlier);
    const std::string one_way = rises ? "No addition lowers the counter" : "No addition raises the counter";
    const std::string bound = "must have been at " + sum_text(amount(earlier) + added) + (rises ? " or more" : " or less");
    Story story{.anomaly = went_back && own ? Anomaly::non_monotonic_read
                           : real_time()    ? Anomaly::stale_read
                                            : Anomaly::read_your_writes_violation,
                .blamed = read,
                .shown = {read, earlier}};
    std::vector<std::string> steps{in_order(earlier, read), one_way, "So the counter " + bound};
    const std::string seen = whose(earlier, read) + " had read " + text(value(earlier)) + where(earlier);
    if (went_back) {
      story.explanation = opening(read) + " " + words_.after(earlier, read) + " " + seen + ". " + one_way + ".";
    } else {
      story.explanation = opening(read) + ", but the counter " + bound + ": " + seen + ", and " + sum_text(added) +
                          " was added since then" + (since.size() == 1 ? place(since.back()) : "") + ".";
      story.shown.push_back(since.back());
    }
    if (!since.empty())
      steps.insert(steps.begin() + 1, how_many(since.size(), "addition") + " totalling " + sum_text(added) + " came between the two reads");
    story.proof = as_steps(steps);
    return story;
  }

  // ---- reads within their ranges

  /// The ways to count the additions that may or may not have come before a read.
  struct Choices {
    OpId read{};
    std::vector<OpId> open = {};
    std::vector<std::uint32_t> fitting = {};  // subsets of `open`, as bits, that give what was read
    std::set<WideSum> sums = {};
  };

  [[nodiscard]] std::optional<Choices> choices_of(OpId read) const {
    const Timeline& additions = ledger_.additions();
    if (additions.not_after(read) - additions.before(read).size() > kOpenAdditionsMax) return std::nullopt;
    Choices choices{.read = read};
    WideSum certain = ledger_.start();
    for (const OpId op : additions.by_begin()) {
      if (before(op, read)) {
        certain += amount(op);
      } else if (!before(read, op)) {
        choices.open.push_back(op);
      }
    }
    for (std::uint32_t chosen = 0; chosen < (1U << choices.open.size()); ++chosen) {
      WideSum sum = certain;
      for (std::size_t i = 0; i < choices.open.size(); ++i) sum += (chosen >> i & 1U) != 0 ? amount(choices.open[i]) : 0;
      if (sum == amount(read)) choices.fitting.push_back(chosen);
      choices.sums.insert(sum);
    }
    return choices;
  }

  [[nodiscard]] Story impossible_sum(const Choices& choices) const {
    Story story{.anomaly = Anomaly::thin_air_read, .proof = proof_of_range(choices.read), .blamed = choices.read, .shown = {choices.read}};
    if (choices.open.size() < kShownOperationsMax) story.shown.insert(story.shown.end(), choices.open.begin(), choices.open.end());
    story.explanation = opening(choices.read);
    if (choices.sums.size() > kSumsListedMax) {
      const auto above = choices.sums.upper_bound(amount(choices.read));
      story.explanation += ", but no subset of the additions produces that sum. The nearest sums are " + sum_text(*std::prev(above)) +
                           " and " + sum_text(*above) + ".";
      return story;
    }
    story.explanation += ", but the counter can only have been at " + listed(choices.sums, "or", sum_text) + ".";
    return story;
  }

  /// An addition that the read `in` must have counted and the read `out` cannot have; kNoOp if there is none.
  [[nodiscard]] OpId counted_alone(const Choices& in, const Choices& out) const {
    const auto always = [&](const Choices& choices, OpId op, bool counted) {
      const auto open = std::ranges::find(choices.open, op);
      if (open == choices.open.end()) return before(op, choices.read) == counted;
      return std::ranges::all_of(choices.fitting,
                                 [&](std::uint32_t chosen) { return ((chosen >> (open - choices.open.begin()) & 1U) != 0) == counted; });
    };
    for (const Choices* choices : {&in, &out}) {
      for (const OpId op : choices->open) {
        if (always(in, op, true) && always(out, op, false)) return op;
      }
    }
    return kNoOp;
  }

  [[nodiscard]] std::optional<Story> crossed_sums(const Choices& a, const Choices& b) const {
    const OpId only_a = a.read == b.read ? kNoOp : counted_alone(a, b);
    if (only_a == kNoOp) return std::nullopt;
    const auto needs = [&](OpId read, OpId with, OpId without) {
      return deed(read) + place(read) + ", which includes " + addition(with) + " but not " + addition(without);
    };
    if (const OpId only_b = counted_alone(b, a); only_b != kNoOp) {
      const std::string first = needs(a.read, only_a, only_b), second = needs(b.read, only_b, only_a);
      return Story{.anomaly = Anomaly::divergence,
                   .explanation = opening(a.read) + " and " + whose(b.read, a.read) + " read " + text(value(b.read)) + where(b.read) +
                                  ". Each read includes an addition that the other read misses: " + addition(only_a) + " and " +
                                  addition(only_b) + ".",
                   .proof = as_steps({first, second, "So each of the two additions came before the other, which is impossible"}),
                   .cycle = each_first(only_a, only_b, first, second),
                   .blamed = b.read,
                   .shown = {a.read, b.read, only_a, only_b}};
    }
    if (!before(a.read, b.read)) return std::nullopt;
    return Story{.anomaly = Anomaly::non_monotonic_read,
                 .explanation = opening(b.read) + ", which misses " + addition(only_a) + ". " + with_capital(process(a.read)) +
                                " had already seen that addition when it read " + text(value(a.read)) + place(a.read) + ".",
                 .blamed = b.read,
                 .shown = {a.read, b.read, only_a}};
  }

  CounterLedger ledger_;
};

}  // namespace

std::optional<Story> story_of_counter(const ViolatedKey& key) { return CounterTeller(key).story(); }

}  // namespace clio
