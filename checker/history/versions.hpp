#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/history/history.hpp"

// Interprets the versions of operations under Header::version_order (docs/semantics.md, "Version order"). These functions define what the
// history means, so the engines and the validator share them.
namespace clio::versions {

/// True for a write or a delete. Also true for a compare-and-set, unless its comparison is known to have failed.
[[nodiscard]] inline bool is_update(const History& history, OpId op) {
  return history.kind(op) != Kind::read && (history.kind(op) != Kind::cas || history.status(op) != Status::ok || history.success(op));
}

/// Returns the update's version, which determines its position among the updates of its key. Returns nullopt for a timed-out update, and
/// for a delete that reports version 0.
[[nodiscard]] inline std::optional<std::int64_t> of_update(const History& history, OpId op) {
  if (history.status(op) != Status::ok || !is_update(history, op)) return std::nullopt;
  const std::optional<std::int64_t> version = history.version(op);
  return version == 0 && history.kind(op) == Kind::erase ? std::nullopt : version;
}

/// Returns the version of the state that a read or compare-and-set observed, or nullopt if that is not known. For example, "not found" with
/// version 0 is ambiguous: the read may have seen the initial state, or the state after any delete.
[[nodiscard]] inline std::optional<std::int64_t> of_read(const History& history, OpId op) {
  const std::optional<std::int64_t> version = history.version(op);
  if (!version || history.status(op) != Status::ok || history.has_ambiguous_version(op)) return std::nullopt;
  if (is_update(history, op))
    return history.kind(op) == Kind::cas && *version - 1 != HistoryColumns::kNoVersion ? std::optional(*version - 1) : std::nullopt;
  const bool may_be_missing =
      (history.value(op) == kNull && history.kind(op) == Kind::read) || (history.kind(op) == Kind::cas && history.expected(op) != kNull);
  return history.shares_version(op) || (*version == 0 && may_be_missing) ? std::nullopt : version;
}

/// By operation: true for an update that may have reported the current version, because another transaction's update of any key has it too.
/// If each key has its own counter, such a coincidence is usual, and counts only for deletes.
[[nodiscard]] std::vector<bool> updates_with_shared_versions(const History& history);

/// By operation: true for an update with a version if its key may have had the same value just before that version.
[[nodiscard]] std::vector<bool> updates_that_repeat_a_value(const History& history);

struct AmbiguousReads {
  std::vector<OpId> early;  ///< they may have come before the update that has their version
  std::vector<OpId> late;   ///< in real time, they follow an update that is newer than their version

  [[nodiscard]] bool empty() const { return early.empty() && late.empty(); }
};

/// An update that changes nothing, such as a delete of a missing key, need not create a version. Returns the reads and compare-and-sets
/// whose version would contradict such an update if it had to (docs/semantics.md, "Updates that change nothing"). Cost: O(n log n).
[[nodiscard]] AmbiguousReads ambiguous_reads(const History& history);

}  // namespace clio::versions
