#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/engines/causal/arrivals.hpp"
#include "checker/engines/causal/sources.hpp"
#include "checker/engines/causal/undo_log.hpp"

namespace clio::causal {

/// The state of a simulated store in which every session has its own replica. A replica receives a write only when its session reads that
/// write, or reads another write that depends on it. Every change is recorded in `undo`. Lifetime: borrows `candidates` and `undo`.
class Replicas {
 public:
  /// `sources` is the initial value of sources(), indexed by operation. execute() overwrites the entry of the operation that it runs.
  Replicas(const Candidates& candidates, Replication replication, Sources sources, UndoLog& undo);

  /// Delivers the write `source` to the replica of the operation's session, and then runs the operation there.
  void execute(OpId op, OpId source);
  /// Tries to reorder the writes that the read's replica has received, so that the last write matches the read (see arrivals.hpp).
  [[nodiscard]] bool reorder_for(OpId read);

  /// Returns the current write of the operation's key at the operation's replica, or kInitialValue.
  [[nodiscard]] OpId held_for(OpId op) { return held(history_.process(op), history_.key(op)); }
  /// True if `write` would replace the current write of its key if it arrived at the replica now.
  [[nodiscard]] bool wins(ProcessId replica, OpId write);
  /// Returns the executed writes that could be the read's source, oldest first. Leading writes are skipped if they can no longer replace
  /// the current write at the read's replica (see wins()).
  [[nodiscard]] std::span<const OpId> writes_for(OpId read);
  /// Returns the operation's logical timestamp, which is greater for operations that ran later.
  [[nodiscard]] std::uint32_t stamp(OpId op) const { return op == kInitialValue ? 0 : stamp_[index(op)]; }
  /// A hint for guessing the source of `op`, based on the real server (node) that handled it. Returns the stamp() of the write that this
  /// server last returned for the same key, or 0 if there is none.
  [[nodiscard]] std::uint32_t stamp_at_node(OpId op);

  [[nodiscard]] const Sources& sources() const { return sources_; }
  [[nodiscard]] std::size_t steps() const { return steps_; }
  /// The memory used by the tables that grow with the number of steps.
  [[nodiscard]] std::size_t bytes() const { return 48 * entries_.size() + (32 + sizeof(Recent)) * recent_.size(); }

 private:
  /// The tables of a replica's state. Every entry is initially 0.
  enum class Table : std::uint8_t {
    held,     ///< by key: the id of the write that the replica currently stores, plus 1
    prefix,   ///< by session: how many of its operations have arrived, excluding those of unknown outcome
    unknown,  ///< by write of unknown outcome: whether it has arrived
    cursor,   ///< by index in logs_: a position in that Log, before which all writes have arrived
    node,     ///< by key, for a real server instead of a replica: the result of stamp_at_node()
  };
  /// The operations that a replica has applied most recently.
  struct Recent {
    std::array<std::uint32_t, 256> ring{};
    std::uint32_t count = 0;  ///< the total number of operations that the replica has applied
  };
  /// The executed writes of one value or of one key, oldest first. Entries at index `size` and above were undone.
  struct Log {
    std::vector<OpId> writes;
    std::uint32_t size = 0;
  };

  template <class Owner, class Id>
  std::uint32_t& entry(Owner owner, Table table, Id id);
  [[nodiscard]] bool latest_wins() const { return replication_ == Replication::last_writer_wins; }
  [[nodiscard]] std::size_t key_log(KeyId key) const { return relations_.cell_count() + index(key); }
  OpId held(ProcessId replica, KeyId key);
  bool has_arrived(ProcessId replica, OpId op);
  bool holds_only_later_writes(ProcessId replica, OpId op);
  OpId predecessor(OpId op);
  void deliver(ProcessId replica, OpId source);
  void apply(ProcessId replica, OpId op);
  void hold(ProcessId replica, OpId op);

  const Candidates& candidates_;
  const BaseRelations& relations_;
  const History& history_;
  Replication replication_;
  UndoLog& undo_;
  Sources sources_;
  std::vector<std::uint32_t> stamp_;  // by operation
  std::uint32_t stamps_ = 0;
  std::size_t steps_ = 0;
  std::vector<Log> logs_;  // one log for each (key, value) pair, followed by one log for each key
  std::unordered_map<std::uint64_t, std::uint32_t> entries_;
  std::unordered_map<ProcessId, Recent> recent_;
};

}  // namespace clio::causal
