// A cause is told only as far as the recording proves it: who answered, when, and which version the replica had applied. "Behind" needs both versions,
// or a version and the certainty that a write acknowledged elsewhere is missing; otherwise the sentence says who answered whom, and no more.
// A failover shows in a store with one primary at a time: after a write was acknowledged, another node hands out its version again, or an older one.
// Tested by tests/evidence/cause_test.cpp.

#include "checker/explain/cause.hpp"

#include <algorithm>
#include <vector>

#include "checker/explain/describe.hpp"
#include "checker/explain/small.hpp"

namespace clio {
namespace {

std::string node_name(const History& history, OpId op) { return describe(history.node_name(history.node(op))); }
std::string op_name(const History& history, OpId op) { return "op " + std::to_string(index(history.id_in_file(op))); }

std::string acknowledged(const History& history, OpId op) {
  std::string text = node_name(history, op) + " acknowledged " + op_name(history, op);
  if (history.timed() && history.response(op) != kNever) text += " at t=" + std::to_string(history.response(op));
  if (const auto version = history.version(op)) text += " as version " + std::to_string(*version);
  return text;
}

std::string answered(const History& history, OpId op) {
  return op_name(history, op) + " read " + node_name(history, op) + (history.timed() ? " at t=" + std::to_string(history.call(op)) : "");
}

bool reads(const History& history, OpId op) {
  const Kind kind = history.kind(op);
  return kind == Kind::read || kind == Kind::contains || (kind == Kind::cas && is_failed_cas(history, op));
}
bool changes(const History& history, OpId op) { return !reads(history, op); }

/// The acknowledged writes that have a node and a version, by their responses. Empty unless they look like those of one primary at a time: the node
/// changes seldom, and versions rise while it stays.
std::vector<OpId> writes_of_primaries(const History& history) {
  constexpr std::size_t kWritesPerFailoverMin = 4;
  std::vector<OpId> writes;
  for (std::size_t i = 0; i < history.size() && history.timed(); ++i) {
    const OpId op = id_at<OpId>(i);
    const Kind kind = history.kind(op);
    const bool wrote = kind == Kind::write || kind == Kind::add || kind == Kind::append || (kind == Kind::cas && history.success(op));
    if (wrote && history.status(op) == Status::ok && history.node(op) != kNoNode && history.version(op)) writes.push_back(op);
  }
  std::stable_sort(writes.begin(), writes.end(), [&](OpId a, OpId b) { return history.response(a) < history.response(b); });
  std::size_t failovers = 0;
  for (std::size_t i = 1; i < writes.size(); ++i) {
    const OpId before = writes[i - 1], write = writes[i];
    if (history.node(before) != history.node(write)) ++failovers;
    else if (in_real_time_order(history, before, write) && history.version(write) < history.version(before)) return {};
  }
  return failovers <= 1 + writes.size() / kWritesPerFailoverMin ? writes : std::vector<OpId>();
}

/// Names a write among `ops` that a failover lost, if `wanted` takes a later reading among them that missed it.
std::optional<std::string> lost_in_failover(const History& history, const std::vector<OpId>& ops, const auto& wanted) {
  if (std::none_of(ops.begin(), ops.end(), [&](OpId op) { return reads(history, op) && wanted(op); })) return std::nullopt;
  const std::vector<OpId> writes = writes_of_primaries(history);
  for (const OpId write : ops) {
    const auto missed = [&](OpId reading) {
      return reads(history, reading) && wanted(reading) && history.key(reading) == history.key(write) && in_real_time_order(history, write, reading) &&
             history.value(write) != observed_value(history, reading);
    };
    if (std::none_of(ops.begin(), ops.end(), missed)) continue;
    const auto next = std::find_if(std::find(writes.begin(), writes.end(), write), writes.end(), [&](OpId later) {
      return history.node(later) != history.node(write) && in_real_time_order(history, write, later) && history.version(later) <= history.version(write);
    });
    if (next == writes.end()) continue;
    return "a failover lost " + op_name(history, write) + ": " + acknowledged(history, write) + "; then " + acknowledged(history, *next) + ", so it had taken over without it";
  }
  return std::nullopt;
}

}  // namespace

std::optional<std::string> cause_of(const History& history, const Counterexample& counterexample) {
  if (history.node_count() == 0 || counterexample.operations.size() > 64) return std::nullopt;
  std::vector<OpId> ops;
  for (const OpId op : counterexample.operations) {
    if (history.status(op) == Status::ok && history.node(op) != kNoNode) ops.push_back(op);
  }
  if (auto lost = lost_in_failover(history, ops, [&](OpId reading) { return history.marked_final(reading); })) return lost;
  // A reading from a replica that had applied less than a write, or another reading, of the key that came before it.
  std::optional<std::string> weaker;
  for (const OpId reading : ops) {
    if (!reads(history, reading)) continue;
    for (const OpId earlier : ops) {
      if (earlier == reading || history.key(earlier) != history.key(reading)) continue;
      if (!in_real_time_order(history, earlier, reading) && !in_session_order(history, earlier, reading)) continue;
      const auto had = history.version(reading), was = history.version(earlier);
      const std::string first = changes(history, earlier) ? acknowledged(history, earlier) : answered(history, earlier) + (was ? " with version " + std::to_string(*was) + " applied" : "");
      if (had && was && *had < *was) return first + "; " + answered(history, reading) + ", which had applied version " + std::to_string(*had) + " only";
      if (!weaker && changes(history, earlier) && history.value(earlier) != observed_value(history, reading) && history.node(earlier) != history.node(reading) &&
          !(had && was)) {
        weaker = first + "; " + answered(history, reading) + ", another replica";
      }
    }
  }
  if (auto lost = lost_in_failover(history, ops, [](OpId) { return true; })) return lost;
  return weaker;
}

}  // namespace clio
