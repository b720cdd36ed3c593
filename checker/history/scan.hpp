#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

/// The request of a scan over registers.
///
/// An operation of Kind::scan stores its request in `expected`, as an object with any of the fields "from", "to", "prefix", "limit",
/// "where" and "descending". An ok scan stores its rows in `value`, as an array of [key, value]. Keys are integers, ordered numerically, or
/// strings, ordered bytewise. A key whose value is null does not count as a row.
struct Scan {
  /// Borrows the history. Precondition: `op` is a scan, or one of the single-key reads that replace a scan (scans/expansion.hpp).
  Scan(const History& history, OpId op);

  const Value* from = nullptr;    ///< the inclusive lower bound; null if there is none
  const Value* to = nullptr;      ///< the exclusive upper bound
  const Value* prefix = nullptr;  ///< a string with which the keys begin
  const Value* where = nullptr;   ///< a predicate on values; see matches()
  std::size_t limit = 0;          ///< the maximum number of rows; 0 for no limit
  bool descending = false;        ///< if true, `limit` keeps the highest keys; `from` is still the lower bound

  [[nodiscard]] bool starts_after(const Value& key) const;
  [[nodiscard]] bool ends_before(const Value& key) const;
};

/// True if a scan with the predicate `where` returns a key that has this value. A null `where` matches every non-null value. Otherwise
/// `where` is one of ["=", V], ["!=", V], ["<", N], ["<=", N], [">", N], [">=", N] and ["mod", M, R], where R is from 0 to M - 1.
[[nodiscard]] bool matches(const Value* where, const Value& value);

/// True if `name` is a valid field of a scan's request.
[[nodiscard]] bool is_member_of_scan(std::string_view name);

/// The rows that a scan returned. Empty unless the scan is ok.
[[nodiscard]] const Value::Array& rows_of(const History& history, OpId scan);
/// Returns the key at which a scan stopped because it reached its limit: the highest key that it read, or the lowest if it is descending.
/// Returns null if the scan read its whole range.
[[nodiscard]] const Value* cut_at(const History& history, OpId scan);

/// The first scan of a history; kNoOp if it has none.
[[nodiscard]] OpId first_scan(const History& history);

inline constexpr std::string_view kScansSpanKeys =
    "found a scan, which reads many keys at once; a history with scans cannot be split by key";

// For HistoryBuilder.

/// Returns an error message if the request or the rows are malformed, and otherwise an empty string.
[[nodiscard]] std::string wrong_scan(const History& history, OpId scan);
/// Adds to `builder` the keys and values that the scans returned, and the keys that have an initial value, so that they all get ids.
/// `builder` is the builder of `history`.
void name_scanned_keys(const History& history, HistoryBuilder& builder);
/// Returns an error if the history does not determine which keys the scans should have returned. For example, one initial value for all
/// keys would mean that every possible key exists.
[[nodiscard]] std::optional<InputError> ambiguity_of_scans(const History& history);

}  // namespace clio
