#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/history/history.hpp"

/// The types in this file mirror those of etcd's robustness tests (tests/robustness/model/types.go in etcd's repository).
namespace clio::etcd {

using Revision = std::int64_t;

struct Range {
  std::string from;
  std::string to;          ///< the end of the range; if it is empty, the range contains only the key `from`
  std::int64_t limit = 0;  ///< 0 means no limit
  bool keys_only = false;
};

/// A key-value pair in a response.
struct Entry {
  std::string key;
  Value value;  ///< a string, or its hash if the string is long
  Revision modified = 0;
  std::int64_t version = 0;  ///< etcd's version of the key; always 0 in reports from before 2025
};

/// The result of a range request, or of one step of a transaction.
struct Found {
  std::vector<Entry> entries;
  std::int64_t count = 0;
  std::int64_t deleted = 0;
};

/// True if the response contains keys without their values. Checking `range.keys_only` is not enough: for a single key, etcd's test model
/// returns the value anyway.
[[nodiscard]] inline bool shows_only_keys(const Range& range, const Found& found) {
  return range.keys_only && (!range.to.empty() || found.entries.empty() || found.entries.front().value == Value(""));
}

struct Condition {
  std::string key;
  Revision modified = 0;
  std::int64_t version = 0;  ///< the key's expected version; if it is positive, `modified` is ignored
};

struct Step {
  enum class Type : std::uint8_t { range, put, remove };
  Type type = Type::range;
  Range range;
  std::string key;
  Value value;
  std::int64_t lease = 0;  ///< 0 means no lease
};

struct Request {
  enum class Type : std::uint8_t { range, txn, lease_grant, lease_revoke, compact, defragment };
  enum class Outcome : std::uint8_t {
    answered,
    unknown,        ///< the client got an error, so the request may or may not have taken effect
    persisted,      ///< the request took effect, but the response was lost
    only_revision,  ///< the request took effect, but only the response's revision (`answered_at`) is known
    compacted,      ///< rejected, because the revision was compacted
    future,         ///< rejected, because the store has not reached the revision
  };

  std::int64_t client = 0;
  Time call = 0;
  Time response = 0;
  std::size_t line = 0;  ///< the line at which the request begins in its file

  Type type = Type::range;
  Range range;
  Revision revision = 0;  ///< the revision to read at (0 means the latest), or to compact to
  std::vector<Condition> conditions;
  std::vector<Step> on_success;
  std::vector<Step> on_failure;
  std::int64_t lease = 0;

  Outcome outcome = Outcome::answered;
  std::optional<Revision> answered_at;  ///< the store's revision after the request, if the response includes it
  bool succeeded = true;                ///< whether the conditions held
  std::vector<Found> results;           ///< if answered: one result for a range, or one for each step of a transaction

  /// Returns the steps of the branch that the transaction executed. Precondition: the transaction received a response.
  [[nodiscard]] const std::vector<Step>& steps_taken() const { return succeeded ? on_success : on_failure; }
  /// True for a range request that was served from a revision older than the store's latest.
  [[nodiscard]] bool reads_the_past() const {
    return type == Type::range && outcome == Outcome::answered && revision > 0 && revision < answered_at;
  }
};

}  // namespace clio::etcd
