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

/// The state of a simulated store in which every session has its own replica. A replica receives a write only if its session reads that
/// write or one that depends on it. `undo` can take back every change. Lifetime: borrows `candidates` and `undo`.
class Replicas {
 public:
  /// An operation keeps its entry of `sources` until it runs.
  Replicas(const Candidates& candidates, Replication replication, Sources sources, UndoLog& undo);

  /// Runs an operation at its session's replica, which first receives `source`.
  void execute(OpId op, OpId source);
  /// Tries to make the read's replica hold another write that fits, by reordering what it has received (arrivals.hpp).
  [[nodiscard]] bool reorder_for(OpId read);

  /// The write of the operation's key that its replica holds, or kInitialValue.
  [[nodiscard]] OpId held_for(OpId op) { return held(history_.process(op), history_.key(op)); }
  /// Whether the write would replace that of its key if it arrived at the replica now.
  [[nodiscard]] bool wins(ProcessId replica, OpId write);
  /// The writes that have run and may fit the read, oldest first, from the first one that would win at its replica.
  [[nodiscard]] std::span<const OpId> writes_for(OpId read);
  /// An operation that ran later has a greater stamp.
  [[nodiscard]] std::uint32_t stamp(OpId op) const { return op == kInitialValue ? 0 : stamp_[index(op)]; }
  /// The stamp of the write that the operation's recorded node last showed for its key; 0 if there is none.
  [[nodiscard]] std::uint32_t stamp_at_node(OpId op);

  [[nodiscard]] const Sources& sources() const { return sources_; }
  [[nodiscard]] std::size_t steps() const { return steps_; }
  /// The size of the tables that grow with the steps.
  [[nodiscard]] std::size_t bytes() const { return 48 * entries_.size() + (32 + sizeof(Recent)) * recent_.size(); }

 private:
  /// What a replica remembers. Every entry is 0 at first.
  enum class Table : std::uint8_t {
    held,     ///< by key: the write that the replica holds, plus 1
    prefix,   ///< by session: how many of its operations have arrived, unknown ones apart
    unknown,  ///< by unknown write: whether it has arrived
    cursor,   ///< by log: all writes before this place have arrived
    node,     ///< of a recorded node, by key: the stamp of the write that it last showed
  };
  /// The operations that a replica has applied last.
  struct Recent {
    std::array<std::uint32_t, 256> ring{};
    std::uint32_t count = 0;  ///< of all that it has applied
  };
  /// The writes of one value or of one key that have run, oldest first. Entries from `size` on were undone.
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
  std::vector<Log> logs_;  // by cell, then by key
  std::unordered_map<std::uint64_t, std::uint32_t> entries_;
  std::unordered_map<ProcessId, Recent> recent_;
};

}  // namespace clio::causal
