#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/history/history.hpp"

/// The requests of a report, as etcd defines them in tests/robustness/model/types.go.
namespace clio::etcd {

using Revision = std::int64_t;

struct Range {
  std::string from;
  std::string to;          ///< empty: the key `from` alone
  std::int64_t limit = 0;  ///< 0: none
  bool keys_only = false;
};

/// A key as an answer shows it.
struct Entry {
  std::string key;
  Value value;  ///< a string, or the hash of a long one
  Revision modified = 0;
  std::int64_t version = 0;  ///< 0 in reports from before 2025
};

/// The answer to a range, or to one step of a transaction.
struct Found {
  std::vector<Entry> entries;
  std::int64_t count = 0;
  std::int64_t deleted = 0;
};

/// Whether the answer has no values, as the range asked. etcd's model also answers a range of one key with its value.
[[nodiscard]] inline bool shows_only_keys(const Range& range, const Found& found) {
  return range.keys_only && (!range.to.empty() || found.entries.empty() || found.entries.front().value == Value(""));
}

struct Condition {
  std::string key;
  Revision modified = 0;
  std::int64_t version = 0;  ///< is compared in place of `modified` if it is positive
};

struct Step {
  enum class Type : std::uint8_t { range, put, remove };
  Type type = Type::range;
  Range range;
  std::string key;
  Value value;
  std::int64_t lease = 0;  ///< 0: none
};

struct Request {
  enum class Type : std::uint8_t { range, txn, lease_grant, lease_revoke, compact, defragment };
  enum class Outcome : std::uint8_t {
    answered,
    unknown,        ///< the client got an error, so the request may or may not have taken effect
    persisted,      ///< it took effect, and the answer is lost
    only_revision,  ///< it took effect, and only `answered_at` is known of the answer
    compacted,      ///< refused, because the revision is compacted
    future,         ///< refused, because the store has not reached the revision
  };

  std::int64_t client = 0;
  Time call = 0;
  Time response = 0;
  std::size_t line = 0;  ///< where it begins in its file

  Type type = Type::range;
  Range range;
  Revision revision = 0;  ///< to read at (0: the latest), or to compact to
  std::vector<Condition> conditions;
  std::vector<Step> on_success;
  std::vector<Step> on_failure;
  std::int64_t lease = 0;

  Outcome outcome = Outcome::answered;
  std::optional<Revision> answered_at;  ///< the store's revision after the request, if the answer tells it
  bool succeeded = true;                ///< whether the conditions held
  std::vector<Found> results;           ///< if answered: one for a range, one for each step of a transaction

  /// The steps that an answered transaction took.
  [[nodiscard]] const std::vector<Step>& steps_taken() const { return succeeded ? on_success : on_failure; }
  /// Whether it is a range that was answered from a revision before the store's latest.
  [[nodiscard]] bool reads_the_past() const {
    return type == Type::range && outcome == Outcome::answered && revision > 0 && revision < answered_at;
  }
};

}  // namespace clio::etcd
