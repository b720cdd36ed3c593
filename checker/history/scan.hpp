#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

/// What a scan of registers asks for.
///
/// An operation of Kind::scan has its request in `expected`: an object with any of the members "from", "to", "prefix", "limit",
/// "where" and "descending". An ok one has its rows in `value`: an array of [key, value]. Keys are integers, ordered by number, or
/// strings, ordered by their bytes. A key that holds null is no row.
struct Scan {
  /// Borrows the history. Precondition: the operation is a scan, or one of its reads.
  Scan(const History& history, OpId op);

  const Value* from = nullptr;    ///< the least key; null: no such bound
  const Value* to = nullptr;      ///< the first key above the range
  const Value* prefix = nullptr;  ///< a string with which the keys begin
  const Value* where = nullptr;   ///< a predicate on values, as matches() takes it
  std::size_t limit = 0;          ///< the most rows; 0: no limit
  bool descending = false;        ///< a limit keeps the highest keys; the range is the same

  [[nodiscard]] bool starts_after(const Value& key) const;
  [[nodiscard]] bool ends_before(const Value& key) const;
};

/// Whether a scan with this predicate returns a key that holds the value. `where` is null for any value but null, or one of
/// ["=", V], ["!=", V], ["<", N], ["<=", N], [">", N], [">=", N] and ["mod", M, R], where R is from 0 to M - 1.
[[nodiscard]] bool matches(const Value* where, const Value& value);

/// Whether a request has a member of this name.
[[nodiscard]] bool is_member_of_scan(std::string_view name);

/// The rows that a scan returned; none unless it is ok.
[[nodiscard]] const Value::Array& rows_of(const History& history, OpId scan);
/// The key at which a scan ended because it had reached its limit: the highest that it read, or the lowest if it is descending. Null if it
/// read its whole range.
[[nodiscard]] const Value* cut_at(const History& history, OpId scan);

/// The first scan of a history; kNoOp if it has none.
[[nodiscard]] OpId first_scan(const History& history);

inline constexpr std::string_view kScansSpanKeys =
    "found a scan, which reads many keys at once; a history with scans cannot be split by key";

// For HistoryBuilder.

/// What is wrong with the request, or with the form of the rows; empty if nothing.
[[nodiscard]] std::string wrong_scan(const History& history, OpId scan);
/// Gives the builder of `history` the keys and values of the rows, and the keys that have an initial value.
void name_scanned_keys(const History& history, HistoryBuilder& builder);
/// Why it is not clear which keys the scans should have returned.
[[nodiscard]] std::optional<InputError> ambiguity_of_scans(const History& history);

}  // namespace clio
