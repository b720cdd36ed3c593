// In a minimal counterexample every operation is needed, so it cannot say which one is at fault. The operations around it can: if they are
// linearizable once one answer is ignored, that answer is the suspect. If no answer will do, but dropping one acknowledged write does, the
// store probably lost that write. Of equal suspects the one is taken that looks stale by itself, and then the latest.
// Tested by tests/evidence/likeliest_story_test.cpp and tests/evidence/planted_faults_test.cpp.

#include "checker/explain/suspect.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <tuple>

#include "checker/explain/removal.hpp"
#include "checker/explain/small.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio {
namespace {

/// The operations of the same key before and after some readings, with their possible sources.
class Surroundings {
 public:
  Surroundings(const BaseRelations& relations, std::span<const OpId> readings, std::span<const OpId> core, const Decide& decide,
               Budget& budget)
      : history_(relations.history()), decide_(decide), budget_(budget), operations_(core.begin(), core.end()) {
    const auto earlier = [&](OpId a, OpId b) { return earlier_in_program(history_, a, b); };
    std::map<KeyId, std::vector<OpId>> by_call;
    for (const OpId reading : readings) {
      std::vector<OpId>& on_key = by_call[history_.key(reading)];
      if (on_key.empty()) {
        on_key.assign(relations.on_key(history_.key(reading)).begin(), relations.on_key(history_.key(reading)).end());
        if (!std::is_sorted(on_key.begin(), on_key.end(), earlier)) std::sort(on_key.begin(), on_key.end(), earlier);
      }
      const auto at = std::lower_bound(on_key.begin(), on_key.end(), reading, earlier);
      operations_.insert(operations_.end(), at - std::min(at - on_key.begin(), kEachSide), at + std::min(on_key.end() - at, kEachSide + 1));
    }
    sort_and_unique(operations_);
    operations_ = Removal(history_, kLinearizable, operations_).operations();
    std::sort(operations_.begin(), operations_.end());
  }

  [[nodiscard]] std::span<const OpId> operations() const { return operations_; }

  /// Whether they are linearizable if the answer of this reading is ignored.
  [[nodiscard]] bool fit_without_answer_of(OpId reading) const {
    return sets_register(history_, reading) ? fit(kNoOp, reading) : fit(reading, kNoOp);
  }
  [[nodiscard]] bool fit_without(OpId write) const { return fit(write, kNoOp); }

 private:
  static constexpr std::ptrdiff_t kEachSide = 24;
  static constexpr std::uint64_t kStepsMax = 50'000;

  [[nodiscard]] bool fit(OpId left_out, OpId as_write) const {
    std::vector<OpId> rest = operations_;
    std::erase(rest, left_out);
    std::size_t next = 0;
    const SubHistory part = retold(history_, rest, history_.header(), [&](Operation& row, HistoryBuilder& builder) {
      if (rest[next++] == as_write) row.kind = Kind::write, row.expected = kNull;
      row.value = builder.value(history_.value_at(row.value));
      row.expected = builder.value(history_.value_at(row.expected));
    });
    Budget turn(budget_, kStepsMax);
    return decide_(part.history, kLinearizable, turn).answer == Answer::satisfied;
  }

  const History& history_;
  const Decide& decide_;
  Budget& budget_;
  std::vector<OpId> operations_;
};

/// The last few of the operations that have a property, the latest first.
std::vector<OpId> latest_of(const History& history, std::span<const OpId> operations, const auto& property) {
  constexpr std::size_t kSuspectsMax = 16;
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
  std::copy_if(operations.begin(), operations.end(), std::back_inserter(missed), [&](OpId op) {
    if (!sources.relations().reads(op) || history.key(op) != history.key(write) || !in_real_time_order(history, write, op)) return false;
    if (may_observe(history, op, history.value(write))) return false;
    const OpId source = sources.source(op);
    return source == kInitialValue || (source != kNoOp && !in_real_time_order(history, write, source));
  });
  const auto is_final = [&](OpId op) { return history.marked_final(op); };
  const auto same_replica = [&](OpId op) {
    return history.node(op) == history.node(write) || history.node(op) == kNoNode || history.node(write) == kNoNode;
  };
  if (std::none_of(missed.begin(), missed.end(), is_final) &&
      (missed.size() < 2 || std::none_of(missed.begin(), missed.end(), same_replica)))
    return {};
  std::sort(missed.begin(), missed.end(), [&](OpId a, OpId b) { return earlier_in_program(history, a, b); });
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

  const Surroundings around(sources.relations(), readings, in_real_time ? core : std::span<const OpId>(readings), decide, budget);
  Suspect suspect;
  std::pair<bool, bool> best;  // whether it alone is at fault, and whether it looks wrong
  for (const OpId reading : readings) {
    const std::pair rank{around.fit_without_answer_of(reading), looks_wrong(sources, reading)};
    if (suspect.reading == kNoOp || rank > best) suspect.reading = reading, best = rank;
  }
  if (!in_real_time || (best.first && !history.marked_final(suspect.reading))) return suspect;
  // The counterexample need not hold the lost write: it may show the same answer with an older source.
  for (const OpId write : latest_of(history, around.operations(), [&](OpId op) {
         return history.status(op) == Status::ok && sets_register(history, op) && in_real_time_order(history, op, readings.front());
       })) {
    suspect.missed_by = readings_that_missed(write, sources, around.operations());
    if (suspect.missed_by.empty() || !around.fit_without(write)) continue;
    suspect.lost = write;
    return suspect;
  }
  return {.reading = suspect.reading};
}

}  // namespace clio
