// The tables of all replicas share one hash map, because a history with timeouts has many short sessions that each need few entries.
// Tested by tests/checker/causal/guess_test.cpp.

#include "checker/engines/causal/replicas.hpp"

#include <algorithm>
#include <queue>
#include <ranges>
#include <utility>

namespace clio::causal {

Replicas::Replicas(const Candidates& candidates, Replication replication, Sources sources, UndoLog& undo)
    : candidates_(candidates),
      relations_(candidates.relations()),
      history_(relations_.history()),
      replication_(replication),
      undo_(undo),
      sources_(std::move(sources)),
      stamp_(history_.size()),
      logs_(relations_.cell_count() + history_.key_count()) {}

template <class Owner, class Id>
std::uint32_t& Replicas::entry(Owner owner, Table table, Id id) {
  ++steps_;
  const std::uint64_t row = static_cast<std::uint64_t>(owner) << 3U | static_cast<std::uint64_t>(table);
  return entries_[row << 32U | static_cast<std::uint64_t>(id)];
}

OpId Replicas::held(ProcessId replica, KeyId key) {
  const std::uint32_t write = entry(replica, Table::held, key);
  return write == 0 ? kInitialValue : id_at<OpId>(write - 1);
}

bool Replicas::has_arrived(ProcessId replica, OpId op) {
  if (relations_.optional(op)) return entry(replica, Table::unknown, op) != 0;
  return relations_.position(op) < entry(replica, Table::prefix, history_.process(op));
}

bool Replicas::wins(ProcessId replica, OpId write) {
  return latest_wins() ? stamp(write) > stamp(held(replica, history_.key(write))) : !has_arrived(replica, write);
}

std::uint32_t Replicas::stamp_at_node(OpId op) {
  return history_.node(op) == kNoNode ? 0 : entry(history_.node(op), Table::node, history_.key(op));
}

std::span<const OpId> Replicas::writes_for(OpId read) {
  const ProcessId replica = history_.process(read);
  const std::size_t log = relations_.reads_other(read) ? key_log(history_.key(read)) : index(relations_.read_cell(read));
  const std::span<const OpId> writes = std::span(logs_[log].writes).first(logs_[log].size);
  if (latest_wins()) {
    const std::uint32_t current = stamp(held_for(read));
    return {std::ranges::partition_point(writes, [&](OpId write) { return stamp(write) <= current; }), writes.end()};
  }
  std::uint32_t& cursor = entry(replica, Table::cursor, log);
  const auto first = std::find_if(writes.begin() + cursor, writes.end(), [&](OpId write) { return wins(replica, write); });
  undo_.set(cursor, static_cast<std::size_t>(first - writes.begin()));
  return {first, writes.end()};
}

void Replicas::execute(OpId op, OpId source) {
  sources_[index(op)] = source;
  stamp_[index(op)] = ++stamps_;
  if (relations_.writes(op)) {
    for (Log* log : {&logs_[index(relations_.write_cell(op))], &logs_[key_log(history_.key(op))]}) {
      log->writes.resize(log->size);
      log->writes.push_back(op);
      undo_.set(log->size, log->writes.size());
    }
  }
  if (relations_.optional(op)) return;  // an unknown operation precedes nothing in its session
  deliver(history_.process(op), source);
  apply(history_.process(op), op);
  if (history_.node(op) != kNoNode) undo_.set(entry(history_.node(op), Table::node, history_.key(op)), stamp(held_for(op)));
}

bool Replicas::reorder_for(OpId read) {
  if (latest_wins()) return false;
  Recent& recent = recent_[history_.process(read)];
  std::vector<OpId> arrivals(std::min<std::size_t>(recent.count, recent.ring.size()));
  for (std::size_t i = 0; i < arrivals.size(); ++i) arrivals[i] = id_at<OpId>(recent.ring[(recent.count - 1 - i) % recent.ring.size()]);
  steps_ += arrivals.size() / 4;
  const std::vector<OpId> order = reorder_arrivals(candidates_, replication_, sources_, read, arrivals, steps_);
  if (order.empty()) return false;
  undo_.set(recent.count, recent.count - order.size());
  std::ranges::for_each(std::views::reverse(order), [&](OpId op) { apply(history_.process(read), op); });
  return true;
}

/// Applies a source at a replica, after all that it depends on.
void Replicas::deliver(ProcessId replica, OpId source) {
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
  std::ranges::for_each(std::views::reverse(arriving), [&](OpId op) { apply(replica, op); });
}

OpId Replicas::predecessor(OpId op) {
  const std::span<const OpId> session = relations_.session(history_.process(op));
  for (std::uint32_t i = relations_.position(op); i-- > 0; ++steps_) {
    if (!relations_.optional(session[i])) return session[i];
  }
  return kNoOp;
}

/// Whether no write before `op` can win at the replica.
bool Replicas::holds_only_later_writes(ProcessId replica, OpId op) {
  for (std::size_t i = 0; i < history_.key_count(); ++i) {
    const auto key = id_at<KeyId>(i);
    if (logs_[key_log(key)].size != 0 && stamp(held(replica, key)) < stamp(op)) return false;
  }
  return true;
}

void Replicas::apply(ProcessId replica, OpId op) {
  if (relations_.optional(op)) {
    undo_.set(entry(replica, Table::unknown, op), 1);
  } else if (std::uint32_t& prefix = entry(replica, Table::prefix, history_.process(op)); prefix <= relations_.position(op)) {
    undo_.set(prefix, relations_.position(op) + 1);
  }
  hold(replica, op);
  if (latest_wins()) return;
  Recent& recent = recent_[replica];
  undo_.set(recent.ring[recent.count % recent.ring.size()], index(op));
  undo_.set(recent.count, recent.count + 1);
}

void Replicas::hold(ProcessId replica, OpId op) {
  if (!relations_.writes(op) || (latest_wins() && !wins(replica, op))) return;
  undo_.set(entry(replica, Table::held, history_.key(op)), index(op) + 1);
}

}  // namespace clio::causal
