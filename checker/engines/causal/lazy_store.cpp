// Guesses the sources of reads by simulating a store that delivers as few writes as it can.
//
// Every session has its own replica, and operations run in the order of their recorded times. A read keeps the write that its replica
// holds if the value fits. Otherwise the replica receives the oldest write that fits and would win, together with what that write depends
// on. If there is none yet, the session waits for one. Taking the oldest write keeps causal pasts small, which leaves the most writes for
// later reads. So the simulation need not find out what the real store did.
//
// When a session waits too long, the simulation undoes its latest steps and repeats them with slightly different times and sources. Some
// of these retries follow the recorded nodes and versions. If no retry helps, the read takes a write that breaks the store's rules. A
// weaker model may allow that, and a search for sources may mend it.
//
// The numbers of steps and of table entries are limited to a multiple of the history's size. Tested by tests/causal/guess_test.cpp.

#include "checker/engines/causal/lazy_store.hpp"

#include <algorithm>
#include <cstddef>
#include <deque>
#include <functional>
#include <numeric>
#include <queue>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checker/engines/causal/arrivals.hpp"
#include "checker/engines/likelihood.hpp"
#include "checker/engines/reservation.hpp"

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
  std::sort(order.begin(), order.end());
  std::vector<std::uint32_t> ranks(order.size());
  for (std::uint32_t rank = 0; rank < order.size(); ++rank) ranks[order[rank].second] = rank;
  return ranks;
}

class LazyStore {
 public:
  LazyStore(const Candidates& candidates, Replication replication, const Sources& likeliest)
      : candidates_(candidates),
        relations_(candidates.relations()),
        history_(relations_.history()),
        replication_(replication),
        likeliest_(likeliest),
        sources_(likeliest),
        rank_(ranks_in_time(relations_)),
        stamp_(history_.size()),
        sessions_(relations_.session_count()),
        logs_(relations_.cell_count() + history_.key_count()),
        waiting_(history_.key_count()) {}

  /// How many bytes the tables take that do not grow with the number of steps.
  [[nodiscard]] static std::size_t bytes(const BaseRelations& relations) {
    return 40 * relations.history().size() + 96 * relations.cell_count() + 48 * relations.session_count();
  }

  std::optional<Sources> run(Budget& budget) {
    Reservation reservation(budget);
    const std::size_t spare_steps = std::min(300 * history_.size(), kSpareStepsMax);
    schedule_all();
    while (steps_ <= spare_steps + kStepsPerOperation * now_ && forced_ <= kForcedMax) {
      const std::size_t bytes = kEntryBytes * entries_.size() + sizeof(Change) * trail_.size() + sizeof(OpId) * kRecent * rings_;
      reservation.set(bytes);
      if (budget.spent() || bytes > kSpareBytes + kBytesPerOperation * history_.size()) break;
      if (!deadlines_.empty() && (turns_.empty() || deadlines_.top().first < now_)) {
        const OpId read = deadlines_.top().second;
        deadlines_.pop();
        if (session_of(read).next == relations_.position(read)) retry(read);
      } else if (!turns_.empty()) {
        const OpId op = turns_.top().second;
        turns_.pop();
        take_turn(op);
      } else {
        const auto unknown = [&](OpId op) { return relations_.optional(op); };
        const auto harmless = [&](const std::vector<OpId>& reads) { return std::all_of(reads.begin(), reads.end(), unknown); };
        if (!std::all_of(waiting_.begin(), waiting_.end(), harmless)) break;
        return std::move(sources_);
      }
    }
    return std::nullopt;
  }

 private:
  static constexpr std::size_t kStepsPerOperation = 100, kSpareStepsMax = 3'000'000;
  static constexpr std::size_t kBytesPerOperation = 256, kSpareBytes = 32U << 20U, kEntryBytes = 48;
  static constexpr std::size_t kTrailMax = 1U << 18U;
  static constexpr std::size_t kRetrySteps = 300'000;  // at one place
  static constexpr std::size_t kForcedMax = 32;        // places where no retry helped
  static constexpr std::uint32_t kRecent = 256;        // arrivals that a replica may reorder
  static constexpr std::uint32_t kLong = 128;          // in ranks: a long wait, and the age of a write that has surely reached all replicas

  /// What a replica remembers. Every entry is 0 at first.
  enum class Table : std::uint8_t {
    held,     ///< by key: the write that the replica holds, plus 1
    prefix,   ///< by session: how many of its operations have arrived, unknown ones apart
    unknown,  ///< by unknown write: whether it has arrived
    cursor,   ///< by log: all writes before this place have arrived
    node,     ///< of a recorded node, by key: the stamp of the write that it last held
  };
  struct Session {
    std::uint32_t next = 0;             ///< the position of its next operation
    std::uint32_t arrivals = 0;         ///< how many operations its replica has applied
    std::vector<std::uint32_t> recent;  ///< the latest of them, in a ring
  };
  /// The writes of one value or of one key that have run, oldest first. Entries from `size` on were undone.
  struct Log {
    std::vector<OpId> writes;
    std::uint32_t size = 0;
  };
  struct Change {
    std::uint32_t* where;
    std::uint32_t before, now;
  };
  using Due = std::pair<std::uint64_t, OpId>;  // a rank, and what is due then
  using Agenda = std::priority_queue<Due, std::vector<Due>, std::greater<>>;

  template <class Owner, class Id>
  std::uint32_t& entry(Owner owner, Table table, Id id) {
    ++steps_;
    const std::uint64_t row = static_cast<std::uint64_t>(owner) << 3U | static_cast<std::uint64_t>(table);
    return entries_[row << 32U | static_cast<std::uint64_t>(id)];
  }
  /// Changes the state so that retry() can undo it.
  void set(std::uint32_t& where, std::size_t value) {
    if (trail_.size() == kTrailMax) {
      undo_floor_ = trail_.front().now + 1;
      trail_.pop_front();
    }
    trail_.push_back({&where, std::exchange(where, static_cast<std::uint32_t>(value)), now_});
  }
  /// A pseudo-random number below `bound`, the same in every run.
  std::uint32_t roll(std::uint32_t bound) {
    dice_ = dice_ * 6364136223846793005U + 1442695040888963407U;
    return static_cast<std::uint32_t>(dice_ >> 33U) % bound;
  }
  /// Whether a retry departs from the usual choice here.
  bool departs() { return now_ < retry_end_ && roll(rarity_) == 0; }

  [[nodiscard]] bool latest_wins() const { return replication_ == Replication::last_writer_wins; }
  [[nodiscard]] std::uint32_t stamp(OpId op) const { return op == kInitialValue ? 0 : stamp_[index(op)]; }
  [[nodiscard]] std::size_t key_log(KeyId key) const { return relations_.cell_count() + index(key); }
  [[nodiscard]] std::size_t log_for(OpId read) const {
    return relations_.reads_other(read) ? key_log(history_.key(read)) : index(relations_.read_cell(read));
  }
  [[nodiscard]] std::span<const OpId> writes_in(std::size_t log) const { return std::span(logs_[log].writes).first(logs_[log].size); }
  Session& session_of(OpId op) { return sessions_[index(history_.process(op))]; }
  OpId held(ProcessId replica, KeyId key) {
    const std::uint32_t write = entry(replica, Table::held, key);
    return write == 0 ? kInitialValue : id_at<OpId>(write - 1);
  }
  bool has_arrived(ProcessId replica, OpId op) {
    if (relations_.optional(op)) return entry(replica, Table::unknown, op) != 0;
    return relations_.position(op) < entry(replica, Table::prefix, history_.process(op));
  }

  // Running the sessions.

  void schedule(ProcessId process) {
    ++steps_;
    const std::span<const OpId> ahead = relations_.session(process).subspan(sessions_[index(process)].next);
    if (ahead.empty()) return;
    const std::uint64_t rank = rank_[index(ahead.front())];
    turns_.emplace(rank + (rank < retry_end_ ? roll(jitter_) : 0), ahead.front());
  }
  void schedule_all() {
    turns_ = deadlines_ = {};
    for (std::vector<OpId>& reads : waiting_) reads.clear();
    steps_ += waiting_.size();
    for (std::size_t process = 0; process < sessions_.size(); ++process) schedule(id_at<ProcessId>(process));
  }

  void take_turn(OpId op) {
    const std::uint32_t rank = rank_[index(op)];
    now_ = std::max(now_, rank);
    if (candidates_.reads(op)) {
      OpId source = choose_source(op);
      if (source == kNoOp && rank < force_end_ && !relations_.optional(op)) source = forced_source(op);
      if (source != kNoOp) {
        execute(op, source);
      } else if (!relations_.abandoned(op)) {  // a session does not wait for an unknown compare-and-set
        waiting_[index(history_.key(op))].push_back(op);
        if (!relations_.optional(op)) deadlines_.emplace(std::uint64_t{rank} + kLong, op);
        return;
      }
    } else {
      execute(op, kNoOp);
    }
    set(session_of(op).next, relations_.position(op) + 1);
    schedule(history_.process(op));
  }

  void execute(OpId op, OpId source) {
    const ProcessId replica = history_.process(op);
    const KeyId key = history_.key(op);
    sources_[index(op)] = source;
    stamp_[index(op)] = ++stamps_;
    if (relations_.writes(op)) publish(op);
    if (relations_.optional(op)) return;  // an unknown operation precedes nothing in its session
    deliver(replica, source);
    apply(replica, op);
    if (history_.node(op) != kNoNode) set(entry(history_.node(op), Table::node, key), stamp(held(replica, key)));
  }

  /// Makes a write available to all replicas, and wakes the reads that wait for it.
  void publish(OpId write) {
    for (const std::size_t number : {index(relations_.write_cell(write)), key_log(history_.key(write))}) {
      Log& log = logs_[number];
      log.writes.resize(log.size);
      log.writes.push_back(write);
      set(log.size, log.writes.size());
    }
    std::vector<OpId>& waiting = waiting_[index(history_.key(write))];
    steps_ += waiting.size();
    for (const OpId read : waiting) {
      if (candidates_.fits(read, write)) turns_.emplace(rank_[index(read)], read);
    }
    std::erase_if(waiting, [&](OpId read) { return candidates_.fits(read, write); });
  }

  /// Goes back to some time before a read that waits. After many retries it goes back only to the read, which then stops waiting.
  void retry(OpId read) {
    const std::uint32_t rank = rank_[index(read)];
    if (rank < force_end_) return;
    if (rank >= retry_end_) {
      retries_ = 0;
      retry_steps_end_ = steps_ + std::min(kRetrySteps, 50 * history_.size());
    }
    retry_end_ = std::max(retry_end_, rank + 1);
    jitter_ = 1U << roll(5);
    rarity_ = 4U << roll(4);
    std::uint32_t back = 0;
    if (++retries_ <= history_.size() / 16 && steps_ < retry_steps_end_) {
      back = 4U << roll(std::min(2 + retries_ / 2, 8U));
    } else {
      force_end_ = rank + 1;
      ++forced_;
    }
    now_ = std::max(undo_floor_, rank - std::min(rank, back));
    for (; !trail_.empty() && trail_.back().now >= now_; trail_.pop_back()) *trail_.back().where = trail_.back().before;
    schedule_all();
  }

  // Choosing sources.

  /// The write that the store returns, or kNoOp if the read has to wait.
  OpId choose_source(OpId read) {
    const ProcessId replica = history_.process(read);
    const OpId current = held(replica, history_.key(read));
    if (candidates_.fits(read, current)) return current;
    const OpId next = oldest_winner(read, current);
    if (latest_wins() || (next != kNoOp && (rank_[index(next)] + kLong < rank_[index(read)] || departs()))) return next;

    // The real replica may not have received so young a write. Perhaps it received the earlier ones in another order.
    Session& session = session_of(read);
    std::vector<OpId> arrivals(std::min(session.arrivals, kRecent));
    for (std::size_t i = 0; i < arrivals.size(); ++i) arrivals[i] = id_at<OpId>(session.recent[(session.arrivals - 1 - i) % kRecent]);
    steps_ += arrivals.size() / 4;
    const std::vector<OpId> order = reorder_arrivals(candidates_, replication_, sources_, read, arrivals, steps_);
    if (order.empty()) return next;
    set(session.arrivals, session.arrivals - order.size());
    std::for_each(order.rbegin(), order.rend(), [&](OpId op) { apply(replica, op); });
    return held(replica, history_.key(read));
  }

  /// The oldest write that fits the read and would replace `current` at its replica, or kNoOp. A retry may choose a later one.
  OpId oldest_winner(OpId read, OpId current) {
    const ProcessId replica = history_.process(read);
    const auto wins = [&](OpId write) { return latest_wins() ? stamp(write) > stamp(current) : !has_arrived(replica, write); };
    const std::span<const OpId> writes = writes_in(log_for(read));
    auto write = writes.begin();
    if (latest_wins()) {
      write = std::partition_point(writes.begin(), writes.end(), std::not_fn(wins));
    } else {
      std::uint32_t& cursor = entry(replica, Table::cursor, log_for(read));
      write = std::find_if(writes.begin() + cursor, writes.end(), wins);
      set(cursor, static_cast<std::size_t>(write - writes.begin()));
    }
    const std::uint32_t hinted = now_ < retry_end_ && retries_ % 2 == 1 ? hinted_stamp(read) : 0;
    OpId chosen = kNoOp;
    for (; write != writes.end(); ++write, ++steps_) {
      if (!candidates_.fits(read, *write) || !wins(*write)) continue;
      chosen = *write;
      if (stamp(chosen) >= hinted && !departs()) break;
    }
    return chosen;
  }
  /// The stamp of the write that the read's version names, or else of the one that its node last held; 0 if it has neither.
  std::uint32_t hinted_stamp(OpId read) {
    if (history_.version(read) && likeliest_[index(read)] < kOpen) return stamp(likeliest_[index(read)]);
    return history_.node(read) == kNoNode ? 0 : entry(history_.node(read), Table::node, history_.key(read));
  }

  /// The latest write that fits the read, although it does not win; kNoOp if none has run.
  OpId forced_source(OpId read) {
    const std::span<const OpId> writes = writes_in(log_for(read));
    for (auto write = writes.rbegin(); write != writes.rend(); ++write, ++steps_) {
      if (candidates_.fits(read, *write)) return *write;
    }
    return candidates_.may_read_initial(read) ? kInitialValue : kNoOp;
  }

  // Replication.

  /// Applies a source at a replica, after all that it depends on.
  void deliver(ProcessId replica, OpId source) {
    std::priority_queue<std::pair<std::uint32_t, OpId>> needed;  // the latest first
    const auto need = [&](OpId op) {
      if (op < kOpen && !has_arrived(replica, op)) needed.emplace(stamp(op), op);
    };
    std::vector<OpId> arriving;
    for (need(source); !needed.empty();) {
      const OpId op = needed.top().second;
      needed.pop();
      if (!arriving.empty() && arriving.back() == op) continue;
      arriving.push_back(op);
      if (latest_wins()) {  // then a new session need not receive all that was ever written
        hold(replica, op);
        if (arriving.size() % history_.key_count() == 0 && holds_only_later_writes(replica, op)) break;
      }
      need(predecessor(op));
      if (replication_ != Replication::fifo) need(sources_[index(op)]);
    }
    std::for_each(arriving.rbegin(), arriving.rend(), [&](OpId op) { apply(replica, op); });
  }
  OpId predecessor(OpId op) {
    const std::span<const OpId> session = relations_.session(history_.process(op));
    for (std::uint32_t i = relations_.position(op); i-- > 0; ++steps_) {
      if (!relations_.optional(session[i])) return session[i];
    }
    return kNoOp;
  }
  /// Whether no write before `op` can win at the replica.
  bool holds_only_later_writes(ProcessId replica, OpId op) {
    for (std::size_t i = 0; i < history_.key_count(); ++i) {
      const auto key = id_at<KeyId>(i);
      if (!writes_in(key_log(key)).empty() && stamp(held(replica, key)) < stamp(op)) return false;
    }
    return true;
  }

  void apply(ProcessId replica, OpId op) {
    if (relations_.optional(op)) {
      set(entry(replica, Table::unknown, op), 1);
    } else if (std::uint32_t& prefix = entry(replica, Table::prefix, history_.process(op)); prefix <= relations_.position(op)) {
      set(prefix, relations_.position(op) + 1);
    }
    hold(replica, op);
    if (latest_wins()) return;
    Session& session = sessions_[index(replica)];
    if (session.recent.empty()) ++rings_;
    session.recent.resize(std::min<std::size_t>(kRecent, history_.size()));
    set(session.recent[session.arrivals % kRecent], index(op));
    set(session.arrivals, session.arrivals + 1);
  }
  void hold(ProcessId replica, OpId op) {
    if (!relations_.writes(op) || (latest_wins() && stamp(op) <= stamp(held(replica, history_.key(op))))) return;
    set(entry(replica, Table::held, history_.key(op)), index(op) + 1);
  }

  const Candidates& candidates_;
  const BaseRelations& relations_;
  const History& history_;
  Replication replication_;
  const Sources& likeliest_;
  Sources sources_;
  std::vector<std::uint32_t> rank_;   // by operation
  std::vector<std::uint32_t> stamp_;  // by operation: one that runs later has a greater stamp
  std::uint32_t stamps_ = 0;
  std::uint32_t now_ = 0;  // the greatest rank that has had its turn
  std::size_t steps_ = 0;
  std::size_t rings_ = 0;  // sessions that keep recent arrivals

  // The state that a retry undoes.
  std::vector<Session> sessions_;
  std::vector<Log> logs_;  // by cell, then by key
  std::unordered_map<std::uint64_t, std::uint32_t> entries_;
  std::deque<Change> trail_;
  std::uint32_t undo_floor_ = 0;  // the trail reaches back to this rank

  Agenda turns_;                            // the next operation of each session that does not wait
  std::vector<std::vector<OpId>> waiting_;  // by key
  Agenda deadlines_;                        // of reads that began to wait

  std::uint32_t retry_end_ = 0;  // ranks below this run with random changes
  std::uint32_t force_end_ = 0;  // reads below this rank break the rules rather than wait
  std::uint32_t retries_ = 0;    // since retry_end_ last moved
  std::uint32_t jitter_ = 1;     // in a retry, an operation is late by fewer ranks than this
  std::uint32_t rarity_ = 1;     // in a retry, one choice in so many departs from the usual one
  std::size_t retry_steps_end_ = 0;
  std::size_t forced_ = 0;
  std::uint64_t dice_ = 0;
};

}  // namespace

std::optional<Sources> sources_of_lazy_store(const Candidates& candidates, Replication replication, const Sources& likeliest,
                                             Budget& budget) {
  const Reservation reservation(budget, LazyStore::bytes(candidates.relations()));
  if (budget.spent_now()) return std::nullopt;
  return LazyStore(candidates, replication, likeliest).run(budget);
}

}  // namespace clio::causal
