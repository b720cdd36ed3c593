// Guesses the sources of reads by simulating a store that delivers as few writes as it can (replicas.hpp).
//
// Operations run in the order of their recorded times. A read keeps the write that its replica holds if the value fits. Otherwise the
// replica receives the oldest write that fits and would win. If there is none yet, the session waits for one. Taking the oldest write keeps
// causal pasts small, which leaves the most writes for later reads. So the simulation need not find out what the real store did.
//
// When a session waits too long, the simulation undoes its latest steps and repeats them with slightly different times and sources. Every
// second retry follows the recorded nodes and versions.
//
// The numbers of steps and of table entries are limited to a multiple of the history's size. Tested by tests/checker/causal/guess_test.cpp.

#include "checker/engines/causal/lazy_store.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <numeric>
#include <queue>
#include <span>
#include <utility>
#include <vector>

#include "checker/budget/reservation.hpp"
#include "checker/engines/causal/replicas.hpp"
#include "checker/engines/causal/undo_log.hpp"
#include "checker/engines/likelihood.hpp"

namespace clio::causal {
namespace {

/// Numbers the operations in the order in which they probably took effect. Without recorded or guessed times this is the order of the file.
std::vector<std::uint32_t> ranks_in_time(const BaseRelations& relations) {
  const History& history = relations.history();
  const Likelihood likelihood(relations);
  std::vector<std::pair<Time, std::uint32_t>> order(history.size());
  for (std::uint32_t i = 0; i < order.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    Time time = 0;
    if (history.timed()) {
      time = relations.optional(op) ? history.call(op) : std::midpoint(history.call(op), history.response(op));
    } else if (!likelihood.guessed_times().empty()) {
      time = likelihood.guessed_times()[i];
    }
    order[i] = {time, i};
  }
  std::ranges::sort(order);
  std::vector<std::uint32_t> ranks(order.size());
  for (std::uint32_t rank = 0; rank < order.size(); ++rank) ranks[order[rank].second] = rank;
  return ranks;
}

/// Time is counted in ranks.
class LazyStore {
 public:
  LazyStore(const Candidates& candidates, Replication replication, const Sources& likeliest)
      : candidates_(candidates),
        relations_(candidates.relations()),
        history_(relations_.history()),
        likeliest_(likeliest),
        rank_(ranks_in_time(relations_)),
        replicas_(candidates, replication, likeliest, undo_),
        next_(relations_.session_count()) {}

  std::optional<Sources> run(Budget& budget) {
    Reservation reservation(budget);
    const std::size_t spare_steps = std::min(300 * history_.size(), kSpareStepsMax);
    schedule_all();
    while (!turns_.empty() || !waiting_.empty()) {
      reservation.set(replicas_.bytes() + undo_.bytes());
      if (budget.spent() || reservation.bytes() > kSpareBytes + kBytesPerOperation * history_.size()) return std::nullopt;
      if (steps_ + replicas_.steps() > spare_steps + kStepsPerOperation * undo_.now()) return std::nullopt;
      const auto oldest = std::ranges::min_element(waiting_, [&](OpId a, OpId b) { return rank(a) < rank(b); });
      if (oldest != waiting_.end() && (turns_.empty() || rank(*oldest) + kLagMax < undo_.now())) {
        if (++retries_ > history_.size() / 4) return std::nullopt;
        retry_before(*oldest);
      } else {
        const OpId op = turns_.top().second;
        turns_.pop();
        take_turn(op);
      }
    }
    return replicas_.sources();
  }

 private:
  static constexpr std::size_t kStepsPerOperation = 100, kSpareStepsMax = 3'000'000;
  static constexpr std::size_t kBytesPerOperation = 256, kSpareBytes = 32U << 20U;
  static constexpr std::uint32_t kLagMax = 128;  // a write of this age has probably reached all real replicas, and no read waits longer

  using Turn = std::pair<std::uint64_t, OpId>;  // an operation, and when it is due

  [[nodiscard]] std::uint32_t rank(OpId op) const { return rank_[index(op)]; }
  /// A pseudo-random number below `bound`, the same in every run.
  std::uint32_t roll(std::uint32_t bound) {
    dice_ = dice_ * 6364136223846793005U + 1442695040888963407U;
    return static_cast<std::uint32_t>(dice_ >> 33U) % bound;
  }
  [[nodiscard]] bool retrying() const { return undo_.now() < retry_end_; }
  /// Whether a retry passes over the usual choice here.
  bool departs() { return retrying() && roll(8) == 0; }

  void schedule(ProcessId process) {
    ++steps_;
    const std::span<const OpId> ahead = relations_.session(process).subspan(next_[index(process)]);
    if (ahead.empty()) return;
    const std::uint64_t due = rank(ahead.front());
    turns_.emplace(due + (due < retry_end_ ? roll(jitter_) : 0), ahead.front());
  }
  void schedule_all() {
    turns_ = {};
    waiting_.clear();
    for (std::size_t process = 0; process < next_.size(); ++process) schedule(id_at<ProcessId>(process));
  }

  void take_turn(OpId op) {
    undo_.advance_to(rank(op));
    const OpId source = candidates_.reads(op) ? choose_source(op) : kNoOp;
    if (source != kNoOp || !candidates_.reads(op)) {
      replicas_.execute(op, source);
      if (relations_.writes(op)) wake_readers_of(op);
    } else if (!relations_.optional(op)) {  // an unknown compare-and-set without a source takes no effect
      waiting_.push_back(op);
      return;
    }
    undo_.set(next_[index(history_.process(op))], relations_.position(op) + 1);
    schedule(history_.process(op));
  }
  void wake_readers_of(OpId write) {
    const auto waits_on = [&](OpId read) { return history_.key(read) != history_.key(write) || !candidates_.fits(read, write); };
    const auto woken = std::ranges::stable_partition(waiting_, waits_on).begin();
    std::for_each(woken, waiting_.end(), [&](OpId read) { turns_.emplace(rank(read), read); });
    waiting_.erase(woken, waiting_.end());
  }

  void retry_before(OpId read) {
    retry_end_ = std::max(retry_end_, rank(read) + 1);
    jitter_ = 1U << roll(5);
    undo_.go_back_to(rank(read) - std::min(rank(read), 4U << roll(7)));
    schedule_all();
  }

  /// The write that the store returns, or kNoOp if the read has to wait.
  OpId choose_source(OpId read) {
    const OpId current = replicas_.held_for(read);
    const bool fits = candidates_.fits(read, current);
    if (fits && !departs()) return current;
    const OpId next = oldest_winner(read);
    if (fits) return next == kNoOp ? current : next;
    // The real replica may not have received a young write. Perhaps it received the earlier ones in another order.
    const bool young = next == kNoOp || rank(next) + kLagMax >= rank(read);
    return young && replicas_.reorder_for(read) ? replicas_.held_for(read) : next;
  }

  /// The oldest write that fits the read and would win at its replica, or kNoOp. A retry may choose a later one.
  OpId oldest_winner(OpId read) {
    const std::uint32_t hinted = retrying() && retries_ % 2 == 1 ? hinted_stamp(read) : 0;
    OpId chosen = kNoOp;
    for (const OpId write : replicas_.writes_for(read)) {
      ++steps_;
      if (!candidates_.fits(read, write) || !replicas_.wins(history_.process(read), write)) continue;
      chosen = write;
      if (replicas_.stamp(chosen) >= hinted && !departs()) break;
    }
    return chosen;
  }
  /// The stamp of the write that the read's version names, or else of the one that its node last showed; 0 if it has neither.
  std::uint32_t hinted_stamp(OpId read) {
    const OpId named = likeliest_[index(read)];
    return history_.version(read) && named < kOpen ? replicas_.stamp(named) : replicas_.stamp_at_node(read);
  }

  const Candidates& candidates_;
  const BaseRelations& relations_;
  const History& history_;
  const Sources& likeliest_;
  std::vector<std::uint32_t> rank_;  // by operation
  UndoLog undo_;
  Replicas replicas_;
  std::size_t steps_ = 0;

  std::vector<std::uint32_t> next_;                                     // by session: the position of its next operation
  std::priority_queue<Turn, std::vector<Turn>, std::greater<>> turns_;  // that operation, of each session that does not wait
  std::vector<OpId> waiting_;                                           // at most about kLagMax reads

  std::size_t retries_ = 0;
  std::uint32_t retry_end_ = 0;  // ranks below this run with random changes
  std::uint32_t jitter_ = 1;     // in a retry, an operation is late by fewer ranks than this
  std::uint64_t dice_ = 0;
};

}  // namespace

std::optional<Sources> sources_of_lazy_store(const Candidates& candidates, Replication replication, const Sources& likeliest,
                                             Budget& budget) {
  const BaseRelations& relations = candidates.relations();
  const Reservation reservation(budget, 40 * relations.history().size() + 96 * relations.cell_count() + 48 * relations.session_count());
  if (budget.spent_now()) return std::nullopt;
  return LazyStore(candidates, replication, likeliest).run(budget);
}

}  // namespace clio::causal
