// Spares most correct logs a second check. Once the order of updates and the source of each read are known, sequential consistency means
// that the dependencies have no cycle, and linearizability also that each key's operations can take effect in that order. Updates outside
// the order are not ordered against others, so a contradiction that depends on their position is missed.
//
// Tested by tests/apps/cli/write_order_test.cpp.
#include "adapters/load/fitting_order.hpp"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <optional>
#include <utility>

#include "checker/models/judged_as.hpp"

namespace clio {
namespace {

using Dependencies = std::vector<std::pair<TxnId, TxnId>>;

struct KeyDependencies {
  Dependencies edges;
  bool fits_real_time = true;
};

/// Returns reads-from, write order and anti-dependencies, or nothing if the source of a read is unclear.
std::optional<KeyDependencies> dependencies_of(const BaseRelations& relations, const UpdateOrder& order) {
  constexpr std::uint32_t kUnordered = std::numeric_limits<std::uint32_t>::max();
  const History& history = relations.history();
  KeyDependencies found{.fits_real_time = history.timed() && !history.transactional()};
  found.edges.reserve(4 * history.size());
  const auto add = [&](OpId from, OpId to) { found.edges.emplace_back(history.transaction(from), history.transaction(to)); };
  std::vector<std::uint32_t> ranks(history.size(), kUnordered);  // of an update in its key's order; the initial state has rank 0
  for (std::size_t key = 0; key < order.size(); ++key) {
    const std::vector<OpId>& updates = order[key];
    for (std::uint32_t i = 0; i < updates.size(); ++i) {
      ranks[index(updates[i])] = i + 1;
      if (i != 0) add(updates[i - 1], updates[i]);
    }
    std::vector<Time> last_calls(updates.size() + 1, std::numeric_limits<Time>::min()), first_returns(updates.size() + 1, kNever);
    for (const OpId op : relations.on_key(id_at<KeyId>(key))) {
      if (!relations.reads(op)) continue;
      if (relations.reads_other(op)) return std::nullopt;
      const CellId cell = relations.read_cell(op);
      const std::span<const OpId> writers = relations.writers(cell);
      OpId source = writers.empty() ? kNoOp : writers.front();
      if (writers.size() + (relations.is_initial(cell) ? 1 : 0) != 1) {  // any source that fits will do, so its version is a fair hint
        const auto is_visible = [&](OpId update) { return update != op && history.version(update) <= history.version(op); };
        const auto newer = std::ranges::partition_point(updates, is_visible);
        source = newer == updates.begin() ? kNoOp : *(newer - 1);
        if (source == kNoOp ? !relations.is_initial(cell) : relations.write_cell(source) != cell) return std::nullopt;
      }
      if (source != kNoOp) add(source, op);
      const std::uint32_t rank = source == kNoOp ? 0 : ranks[index(source)];
      if (rank == kUnordered) continue;
      if (rank < updates.size()) add(op, updates[rank]);
      if (!found.fits_real_time) continue;
      last_calls[rank] = std::max(last_calls[rank], history.call(op));
      first_returns[rank] = std::min(first_returns[rank], relations.settled(op));
    }
    Time now = last_calls.front();
    for (std::size_t i = 0; i < updates.size() && found.fits_real_time; ++i) {
      now = std::max(now, history.call(updates[i]));
      found.fits_real_time = now <= std::min(relations.settled(updates[i]), first_returns[i + 1]);
      now = std::max(now, last_calls[i + 1]);
    }
  }
  return found;
}

/// What a read must follow in its session.
enum class ReadsFollow : std::uint8_t { everything, writes, reads };

bool is_acyclic(const BaseRelations& relations, Dependencies edges, ReadsFollow follows) {
  const History& history = relations.history();
  for (std::size_t process = 0; process < relations.session_count(); ++process) {
    OpId last_write = kNoOp, last_read = kNoOp;
    for (const OpId op : relations.session(id_at<ProcessId>(process))) {
      const bool writes = relations.writes(op);
      const auto follow = [&](OpId before) {
        if (before != kNoOp) edges.emplace_back(history.transaction(before), history.transaction(op));
      };
      if (writes || follows != ReadsFollow::reads) follow(last_write);
      if (follows != ReadsFollow::writes) follow(last_read);
      if (writes && !relations.optional(op)) last_write = op;
      if (relations.reads(op)) last_read = op;
    }
  }
  std::erase_if(edges, [](const auto& edge) { return edge.first == edge.second; });
  constexpr std::uint32_t kEnd = std::numeric_limits<std::uint32_t>::max();
  std::vector<std::uint32_t> waiting(history.transaction_count()), first_edge(waiting.size(), kEnd), next_edge(edges.size()), done;
  for (std::uint32_t i = 0; i < edges.size(); ++i) {
    ++waiting[index(edges[i].second)];
    next_edge[i] = std::exchange(first_edge[index(edges[i].first)], i);
  }
  for (std::uint32_t txn = 0; txn < waiting.size(); ++txn) {
    if (waiting[txn] == 0) done.push_back(txn);
  }
  for (std::size_t i = 0; i < done.size(); ++i) {
    for (std::uint32_t edge = first_edge[done[i]]; edge != kEnd; edge = next_edge[edge]) {
      if (--waiting[index(edges[edge].second)] == 0) done.push_back(std::to_underlying(edges[edge].second));
    }
  }
  return done.size() == waiting.size();
}

}  // namespace

void remove_fitting_models(const BaseRelations& relations, const UpdateOrder& order, std::vector<const Model*>& models) {
  const std::optional<KeyDependencies> keys = dependencies_of(relations, order);
  if (!keys) return;
  if (is_acyclic(relations, keys->edges, ReadsFollow::everything)) {
    std::erase_if(models, [&](const Model* model) { return keys->fits_real_time || (!model->needs_times && *model != kEventual); });
    return;
  }
  const auto is_about_own_writes = [](const Model* model) { return *model == kReadYourWrites; };
  const auto is_about_reads = [](const Model* model) { return is_session_guarantee(*model) && *model != kReadYourWrites; };
  const auto remove_if_acyclic = [&](const auto& is_covered, ReadsFollow follows) {
    if (std::ranges::any_of(models, is_covered) && is_acyclic(relations, keys->edges, follows)) std::erase_if(models, is_covered);
  };
  remove_if_acyclic(is_about_own_writes, ReadsFollow::writes);
  remove_if_acyclic(is_about_reads, ReadsFollow::reads);
}

}  // namespace clio
