#pragma once

#include <cstdint>
#include <string_view>

#include "adapters/table/doubts.hpp"

// Decides what an unrecognised value in a table (a Doubt) may mean. The table reader collects facts about the cell, its row and its column.
// From these facts, add_meanings() derives which meanings are possible, and which of them the file gives evidence for.
namespace clio::table {

/// A set of facts about one table cell, as a bit mask.
using Facts = std::uint32_t;

namespace fact {
enum : Facts {
  // Facts about the cell's column. The first five are in the order of Doubt::Place.
  in_status = 1U << 0,
  in_error = 1U << 1,
  in_result = 1U << 2,  ///< the cell is the result of an update
  in_answer = 1U << 3,  ///< the cell is the result of a read, and no operation wrote that value
  in_other = 1U << 4,
  in_every_row = 1U << 5,   ///< the column is never blank, and none of its values means "no error"
  is_error_code = 1U << 7,  ///< the column is named like an error code, and in other rows it is empty or reports success
  // Facts about the cell's row.
  read = 1U << 8,
  cas = 1U << 9,
  no_result = 1U << 10,
  placeholder_result = 1U << 11,  ///< the read returned a default value such as 0 or -1, as programs often log after an error
  not_ok = 1U << 12,              ///< another column shows that the operation did not succeed
  has_outcome = 1U << 13,         ///< the file has a column for the status or for errors
  /// The same text appears in two rows: in an update, and in a read that returned nothing. For the read, it may mean "not found".
  shared_word = 1U << 14,
  // Facts about the cell's text.
  error_text = 1U << 15,
  not_found = 1U << 16,    ///< the text says that a read found nothing, or that a cas did not find the expected value
  no_effect = 1U << 17,    ///< the text says that the operation had no effect, as in ROLLBACK, SQLSTATE 40001 or applied=false
  sql_warning = 1U << 18,  ///< the text is an SQLSTATE of class 01; see sql_warning_in()
};
}  // namespace fact

[[nodiscard]] inline Facts facts_of(Doubt::Place place) { return Facts{1} << static_cast<unsigned>(place); }

/// Returns the facts that follow from a cell's text alone. A number counts as an SQLSTATE only if `may_be_code` is true.
[[nodiscard]] Facts facts_of_text(std::string_view text, bool may_be_code);

/// An SQLSTATE of class 01 reports a success with a warning. Most of these codes are `doubtful`: some say that a value was truncated, and
/// MySQL also reports errors as 01000.
enum class SqlWarning : std::uint8_t { none, harmless, doubtful };
[[nodiscard]] SqlWarning sql_warning_in(std::string_view text, std::string_view column);

[[nodiscard]] bool is_evidence(Facts facts);

/// Adds to `doubt` the possible meanings of a cell with these facts, and the meanings that are supported by evidence.
void add_meanings(Facts facts, Doubt& doubt);

}  // namespace clio::table
