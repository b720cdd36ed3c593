// Most violations need only two operations: one returns before the other is called, and yet has the higher version. Finding them takes one
// pass in the order of the calls, whereas the engines would first relate all operations of the key.
//
// Tested by tests/oracle/version_order_test.cpp.
#include "checker/engines/versions/stale_pair.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>

#include "checker/models/declared_versions.hpp"

namespace clio::versions {
namespace {

std::vector<OpId> first_stale_pair(const BaseRelations& relations, KeyId key) {
  const History& history = relations.history();
  std::vector<OpId> by_call;
  for (const OpId op : relations.on_key(key)) {
    if (is_update(history, op) ? of_update(history, op) : of_read(history, op)) by_call.push_back(op);
  }
  std::vector<OpId> by_response = by_call;
  std::ranges::stable_sort(by_call, [&](OpId a, OpId b) { return history.call(a) < history.call(b); });
  std::ranges::stable_sort(by_response, [&](OpId a, OpId b) { return history.response(a) < history.response(b); });
  const auto is_newer = [&](OpId a, OpId b) { return a != kNoOp && (b == kNoOp || history.version(a) > history.version(b)); };
  OpId newest_update = kNoOp, newest_read = kNoOp;  // of the operations that have returned
  auto next = by_response.begin();
  for (const OpId op : by_call) {
    for (; next != by_response.end() && relations.settled(*next) < history.call(op); ++next) {
      OpId& newest = is_update(history, *next) ? newest_update : newest_read;
      if (history.success(*next) && is_newer(*next, newest)) newest = *next;
    }
    if (is_newer(newest_update, op)) {
      // The first missed update with another value makes the clearest explanation.
      const auto is_missed_change = [&](OpId other) {
        return is_update(history, other) && is_newer(other, op) && history.value(other) != history.value(op);
      };
      const auto change = std::find_if(by_response.begin(), next, is_missed_change);
      return {change != next ? *change : newest_update, op};
    }
    // Reads may have different versions for the same state, and so may an update that changes nothing.
    if (is_newer(newest_read, op) && history.success(op) && history.value(newest_read) != history.value(op)) return {newest_read, op};
  }
  return {};
}

}  // namespace

std::vector<OpId> around_stale_pair(const transactional::Accesses& accesses, KeyId key) {
  const BaseRelations& relations = accesses.relations();
  const std::vector<OpId> pair = first_stale_pair(relations, key);
  if (pair.empty()) return {};
  std::vector<OpId> with_versioned_source;
  for (std::size_t i = 0; i < accesses.read_count(); ++i) {
    const transactional::ExternalRead& read = accesses.external_read(i);
    if (relations.history().key(read.op) == key && accesses.versioned_source(read) != kOpen) with_versioned_source.push_back(read.op);
  }
  return accesses.closed_by_versions(pair, with_versioned_source);
}

}  // namespace clio::versions
