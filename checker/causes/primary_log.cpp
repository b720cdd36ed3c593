// A version is treated as a position in one log, or as epoch * 10^9 + position (docs/version-order.md). A failover lost a write if a later
// primary gave its position, or an earlier one, to another write.
//
// Stores with several writers also reuse numbers, so the history must first show a single primary:
// - The versions of a primary's writes differ, and rise with real time.
// - Epochs mark each change of the primary. Without epochs, changes are rare and several clients follow them.
// - No new primary goes back to the first position. That suggests a counter for each key or epoch, or timestamps in whole seconds.
// - No new primary returns a write that this reasoning calls lost.
//
// Tested by tests/checker/evidence/cause_test.cpp and tests/testing/causes/true_causes_test.cpp.

#include "checker/causes/primary_log.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/causes/missed_update.hpp"
#include "checker/objects/small.hpp"

namespace clio {
namespace {

constexpr std::int64_t kVersionsPerEpoch = 1'000'000'000;
constexpr std::int64_t kUnrecordedWritesMax = 10'000;  // larger positions suggest timestamps
constexpr std::size_t kWritesPerReignMin = 8, kFollowingClientsMin = 2;

}  // namespace

PrimaryLog::PrimaryLog(const History& history, const Sightings& sightings) : history_(history) {
  if (!history.timed()) return;
  const std::vector<OpId> writes = sorted_writes();
  const auto is_refuted = [&](OpId write) {
    const OpId replacement = replacement_of(write);
    const OpId shown = replacement == kNoOp ? kNoOp : sightings.of(write, history.node(replacement)).last;
    return shown != kNoOp && in_real_time_order(history, replacement, shown);
  };
  const bool has_one_primary = find_reigns(writes) && (reigns_.size() <= 1 || versions_per_epoch_ != 0 || clients_follow_primary(writes));
  if (has_one_primary) compare_reigns();
  const bool counts_afresh =
      has_one_primary && reigns_.size() > 1 && position(reigns_.front().lowest_later) <= position(reigns_.front().lowest);
  if (!has_one_primary || counts_afresh || std::ranges::any_of(writes, is_refuted)) reigns_.clear();
}

std::int64_t PrimaryLog::epoch(OpId write) const { return versions_per_epoch_ == 0 ? 0 : version(write) / versions_per_epoch_; }
std::int64_t PrimaryLog::position(OpId write) const { return version(write) - epoch(write) * versions_per_epoch_; }

const PrimaryLog::Reign* PrimaryLog::reign_of(OpId update) const {
  return empty() || reign_[index(update)] == kNoReign ? nullptr : &reigns_[reign_[index(update)]];
}

/// The acknowledged writes with a node and a version, by epoch and response.
std::vector<OpId> PrimaryLog::sorted_writes() {
  std::vector<OpId> writes;
  for (std::size_t i = 0; i < history_.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    const bool is_acknowledged = history_.status(op) == Status::ok && history_.node(op) != kNoNode && is_replicated_update(history_, op);
    if (is_acknowledged && version(op) > 0) writes.push_back(op);
  }
  const auto has_epoch = [&](OpId write) { return version(write) > kVersionsPerEpoch; };
  const auto has_small_position = [&](OpId write) {
    return version(write) % kVersionsPerEpoch <= static_cast<std::int64_t>(history_.size()) + kUnrecordedWritesMax;
  };
  if (std::ranges::any_of(writes, has_epoch) && std::ranges::all_of(writes, has_small_position)) {
    versions_per_epoch_ = kVersionsPerEpoch;
  }
  const auto order = [&](OpId write) { return std::pair(epoch(write), history_.response(write)); };
  std::ranges::stable_sort(writes, [&](OpId a, OpId b) { return order(a) < order(b); });
  return writes;
}

/// Returns false if the versions of some reign cannot be those of one log.
bool PrimaryLog::find_reigns(const std::vector<OpId>& writes) {
  reign_.assign(history_.size(), kNoReign);
  OpId previous = kNoOp;
  for (const OpId write : writes) {
    // A new primary may answer a retry with the version of an earlier epoch.
    const bool may_begin_reign = previous == kNoOp || versions_per_epoch_ == 0 || epoch(write) != epoch(previous);
    const bool goes_back = previous != kNoOp && epoch(write) != epoch(previous) && position(write) <= position(previous);
    if (previous == kNoOp || goes_back || (may_begin_reign && history_.node(write) != reigns_.back().node)) {
      reigns_.push_back({.node = history_.node(write), .first = write, .lowest = write});
    } else if (history_.transaction(previous) != history_.transaction(write)) {
      const bool falls = version(write) < version(previous) && in_real_time_order(history_, previous, write);
      if (falls || version(write) == version(previous)) return false;
    }
    Reign& reign = reigns_.back();
    if (position(write) < position(reign.lowest)) reign.lowest = write;
    reign.last = write;
    reign_[index(write)] = static_cast<std::uint32_t>(reigns_.size() - 1);
    previous = write;
  }
  return true;
}

bool PrimaryLog::clients_follow_primary(const std::vector<OpId>& writes) const {
  std::map<ProcessId, NodeId> first_node;
  std::set<ProcessId> followers;
  for (const OpId write : writes) {
    const NodeId first = first_node.emplace(history_.process(write), history_.node(write)).first->second;
    if (first != history_.node(write)) followers.insert(history_.process(write));
  }
  return followers.size() >= kFollowingClientsMin && writes.size() >= kWritesPerReignMin * reigns_.size();
}

void PrimaryLog::compare_reigns() {
  for (std::size_t i = reigns_.size(); i-- > 1;) {
    const Reign& next = reigns_[i];
    const bool is_lowest = next.lowest_later == kNoOp || position(next.lowest) <= position(next.lowest_later);
    reigns_[i - 1].lowest_later = is_lowest ? next.lowest : next.lowest_later;
  }
}

OpId PrimaryLog::replacement_of(OpId update) const {
  const Reign* reign = reign_of(update);
  if (reign == nullptr || reign->lowest_later == kNoOp || position(reign->lowest_later) > position(update)) return kNoOp;
  if (history_.node(reign->lowest_later) == history_.node(update)) return kNoOp;  // the node may have restarted instead
  // Without epochs, a response that arrived late looks like the first one of a new reign.
  return versions_per_epoch_ != 0 || in_real_time_order(history_, update, reign->lowest_later) ? reign->lowest_later : kNoOp;
}

bool PrimaryLog::is_followed_by_failover(OpId update) const {
  return reigns_.size() > 1 && history_.call(update) <= history_.response(reigns_.back().first);
}

bool PrimaryLog::orders(OpId earlier, OpId later) const {
  return reign_of(earlier) != nullptr && reign_of(earlier) == reign_of(later) && version(earlier) < version(later);
}

bool PrimaryLog::includes(OpId response, OpId update) const {
  const Reign* reign = reign_of(update);
  if (reign == nullptr || version(response) < version(update)) return false;
  // A new primary reuses plain positions, so the response must precede a write of the old one.
  return versions_per_epoch_ != 0 ? epoch(response) == epoch(update) : history_.response(response) <= history_.response(reign->last);
}

OpId PrimaryLog::first_to_reach(OpId update, NodeId node) const {
  if (reign_of(update) == nullptr) return kNoOp;
  const auto [entry, is_new] = records_.try_emplace(node);
  std::vector<OpId>& records = entry->second;
  if (is_new) {
    std::vector<OpId> responses;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (history_.node(op) == node && history_.status(op) == Status::ok) responses.push_back(op);
    }
    std::ranges::stable_sort(responses, [&](OpId a, OpId b) { return history_.response(a) < history_.response(b); });
    for (const OpId op : responses) {
      if (records.empty() || version(op) > version(records.back())) records.push_back(op);
    }
  }
  const auto found = std::ranges::partition_point(records, [&](OpId op) { return version(op) < version(update); });
  return found == records.end() ? kNoOp : *found;
}

}  // namespace clio
