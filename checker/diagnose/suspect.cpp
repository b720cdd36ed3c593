// In a minimal counterexample every operation is needed, so it cannot say which one is at fault. The operations around a reading can: if
// they are linearizable once its answer is ignored, it is the suspect. Of equal suspects the one is taken that looks stale by itself, and
// then the latest. If no answer will do, but dropping one acknowledged write does, the store probably lost that write.
//
// Tested by tests/checker/evidence/likeliest_story_test.cpp and tests/checker/evidence/planted_faults_test.cpp.

#include "checker/diagnose/suspect.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <tuple>
#include <utility>

#include "checker/history/bare_part.hpp"
#include "checker/objects/small.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio {
namespace {

/// The operations of a key that were called shortly before and after a reading. Requests that timed out long before are left out: they
/// could explain almost anything, but seldom take effect so late.
class Surroundings {
 public:
  Surroundings(const LikeliestSources& sources, OpId reading, const Decide& decide, Budget& budget)
      : history_(sources.history()), decide_(decide), budget_(budget) {
    const auto earlier = [&](OpId a, OpId b) { return earlier_in_program(history_, a, b); };
    const std::vector<OpId> by_call = neighbours(sources.relations().on_key(history_.key(reading)), reading);
    const std::ptrdiff_t at = std::ranges::lower_bound(by_call, reading, earlier) - by_call.begin();
    const std::ptrdiff_t first = std::max(-at, -kWritesAround);
    for (std::ptrdiff_t i = first; i <= kWritesAround && at + i < std::ssize(by_call); ++i) {
      const OpId op = by_call[static_cast<std::size_t>(at + i)];
      if (i < -kTimeoutsBefore && history_.status(op) == Status::unknown) continue;
      operations_.push_back(op);
      if ((i < -kAnswersBefore || i > kAnswersAfter) && history_.status(op) == Status::ok) continue;
      answered_.push_back(op);
      if (!sources.relations().reads(op)) continue;
      const OpId source = sources.source(op, LikeliestSources::Among::acknowledged);
      if (source == kNoOp) continue;
      operations_.push_back(source);
      // Finding the overwriter takes a pass over the key. That of a recent source is among these operations anyway.
      if (source == kInitialValue || earlier(source, by_call[static_cast<std::size_t>(at + first)]))
        operations_.push_back(sources.overwriter(source, op));
    }
    std::erase_if(operations_, [](OpId op) { return op == kNoOp || op == kInitialValue; });
    sort_and_unique(operations_);
  }

  [[nodiscard]] std::span<const OpId> operations() const { return operations_; }

  [[nodiscard]] bool fit() const { return fit(kNoOp, kNoOp); }
  /// Whether they are linearizable if the answer of this reading is ignored.
  [[nodiscard]] bool fit_without_answer_of(OpId reading) const { return fit(kNoOp, reading); }
  [[nodiscard]] bool fit_without(OpId write) const { return fit(write, kNoOp); }

 private:
  // In operations of the key.
  static constexpr std::ptrdiff_t kAnswersBefore = 8, kAnswersAfter = 16, kTimeoutsBefore = 20, kWritesAround = 32;
  static constexpr std::uint64_t kStepsMax = 50'000;

  /// The reading, and the kWritesAround operations on either side of it, in the order of their calls.
  [[nodiscard]] std::vector<OpId> neighbours(std::span<const OpId> on_key, OpId reading) const {
    const auto earlier = [&](OpId a, OpId b) { return earlier_in_program(history_, a, b); };
    std::vector<OpId> all(on_key.begin(), on_key.end());
    const auto at = std::ranges::partition(all, [&](OpId op) { return earlier(op, reading); }).begin();
    const auto first = at - std::min(at - all.begin(), kWritesAround), last = at + std::min(all.end() - at, kWritesAround + 1);
    std::nth_element(all.begin(), first, at, earlier);
    std::nth_element(at, last, all.end(), earlier);
    std::sort(first, last, earlier);
    return {first, last};
  }

  [[nodiscard]] bool fit(OpId left_out, OpId ignored) const {
    const auto counts = [&](OpId op) { return op != ignored && std::ranges::contains(answered_, op); };
    std::vector<OpId> rest = operations_;
    std::erase_if(rest, [&](OpId op) { return op == left_out || (!counts(op) && !sets_register(history_, op)); });
    std::size_t next = 0;
    const SubHistory part = retold(history_, rest, bare_header(history_), [&](Operation& row, HistoryBuilder& builder) {
      if (!counts(rest[next++])) row.kind = Kind::write, row.expected = kNull;
      row.value = builder.value(history_.value_at(row.value));
      row.expected = builder.value(history_.value_at(row.expected));
    });
    Budget turn(budget_, kStepsMax);
    return decide_(part.history, kLinearizable, turn).answer == Answer::satisfied;
  }

  const History& history_;
  const Decide& decide_;
  Budget& budget_;
  std::vector<OpId> operations_;  // sorted
  std::vector<OpId> answered_;    // those whose answers count; the others only write
};

/// The last few of the operations that have a property, the latest first.
std::vector<OpId> latest_of(const History& history, std::span<const OpId> operations, const auto& property) {
  constexpr std::size_t kSuspectsMax = 8;
  std::vector<OpId> found;
  std::copy_if(operations.begin(), operations.end(), std::back_inserter(found), property);
  std::sort(found.begin(), found.end(), [&](OpId a, OpId b) { return earlier_in_program(history, b, a); });
  found.resize(std::min(found.size(), kSuspectsMax));
  return found;
}

/// Whether the reading's likeliest source had been overwritten, or came too late.
bool looks_wrong(const LikeliestSources& sources, OpId reading) {
  const OpId source = sources.source(reading);
  if (source == kNoOp || sources.overwriter(source, reading) != kNoOp) return true;
  return source != kInitialValue && in_real_time_order(sources.history(), reading, source);
}

/// The first readings after the write that answered from something older, if these make a loss likelier than a replica that lags.
std::vector<OpId> readings_that_missed(OpId write, const LikeliestSources& sources, std::span<const OpId> operations) {
  const History& history = sources.history();
  std::vector<OpId> missed;
  std::ranges::copy_if(operations, std::back_inserter(missed), [&](OpId op) {
    if (!sources.relations().reads(op) || history.key(op) != history.key(write) || !in_real_time_order(history, write, op)) return false;
    if (may_observe(history, op, history.value(write))) return false;
    const OpId source = sources.source(op);
    return source == kInitialValue || (source != kNoOp && !in_real_time_order(history, write, source));
  });
  const auto is_final = [&](OpId op) { return history.marked_final(op); };
  const auto same_replica = [&](OpId op) {
    return history.node(op) == history.node(write) || history.node(op) == kNoNode || history.node(write) == kNoNode;
  };
  if (std::ranges::none_of(missed, is_final) && (missed.size() < 2 || std::ranges::none_of(missed, same_replica))) return {};
  std::ranges::sort(missed, [&](OpId a, OpId b) { return earlier_in_program(history, a, b); });
  missed.resize(std::min<std::size_t>(missed.size(), 2));
  return missed;
}

}  // namespace

Suspect suspect_in(const LikeliestSources& sources, const Model& model, std::span<const OpId> core, const Decide& decide, Budget& budget) {
  const History& history = sources.history();
  const std::vector<OpId> readings = latest_of(history, core, [&](OpId op) { return sources.relations().reads(op); });
  if (readings.empty()) return {};
  const bool in_real_time = model.extends == Base::real_time;
  if (!history.timed() || (readings.size() == 1 && !in_real_time)) return {.reading = readings.front()};

  OpId suspect = kNoOp;
  std::tuple<bool, bool, bool> best;  // whether something is wrong around it, whether it alone is, and whether it looks wrong
  for (const OpId reading : readings) {
    const Surroundings around(sources, reading, decide, budget);
    const bool wrong = !around.fit();
    const std::tuple rank{wrong, wrong && around.fit_without_answer_of(reading), looks_wrong(sources, reading)};
    if (suspect == kNoOp || rank > best) suspect = reading, best = rank;
  }
  // A final read, or a compare-and-set that succeeded, is less likely to be wrong than a write is to be lost.
  const bool convicted = best == std::tuple(true, true, true) && !history.marked_final(suspect) && !sets_register(history, suspect);
  if (!in_real_time || convicted) return {.reading = suspect};

  // The counterexample need not hold the lost write: it may show the same answer with an older source.
  const OpId last = *std::ranges::find_if(readings, [&](OpId op) { return op == suspect || !sets_register(history, op); });
  const Surroundings around(sources, last, decide, budget);
  const auto before = [&](OpId op) {
    return sets_register(history, op) && history.status(op) == Status::ok && !in_real_time_order(history, last, op);
  };
  for (const OpId write : latest_of(history, around.operations(), before)) {
    std::vector<OpId> missed = readings_that_missed(write, sources, around.operations());
    if (!missed.empty() && around.fit_without(write)) return {.reading = suspect, .lost = write, .missed_by = std::move(missed)};
  }
  return {.reading = suspect};
}

}  // namespace clio
