#pragma once

#include <cstdint>
#include <string_view>

#include "adapters/table/doubts.hpp"

// What an unknown word in a table may mean, and which of these meanings there is evidence for.
namespace clio::table {

/// A set of facts about one cell.
using Facts = std::uint32_t;

namespace fact {
enum : Facts {
  // Its column, in the order of Doubt::Place.
  in_status = 1U << 0,
  in_error = 1U << 1,
  in_result = 1U << 2,  ///< the result of an update
  in_answer = 1U << 3,  ///< the result of a read, and no operation has stored it
  in_other = 1U << 4,
  in_every_row = 1U << 5,   ///< and no row says that there was no error
  is_mapped = 1U << 6,      ///< the user has declared the column to contain errors
  is_error_code = 1U << 7,  ///< the column is named like an error code, and is empty or says success in other rows
  // Its row.
  read = 1U << 8,
  cas = 1U << 9,
  no_result = 1U << 10,
  placeholder_result = 1U << 11,  ///< such as 0 or -1, which typed languages return with an error
  not_ok = 1U << 12,              ///< according to another column
  has_outcome = 1U << 13,         ///< the file has a column for the status or for errors
  shared_word = 1U << 14,         ///< the word appears with both updates and reads without a result
  // Its text.
  error_text = 1U << 15,
  not_found = 1U << 16,
  no_effect = 1U << 17,  ///< such as ROLLBACK, the SQLSTATE of a rollback, or false in a column "applied"
};
}  // namespace fact

[[nodiscard]] inline Facts facts_of(Doubt::Place place) { return Facts{1} << static_cast<unsigned>(place); }

/// What the text says by itself. A number counts as an SQLSTATE only if `may_be_code`.
[[nodiscard]] Facts facts_of_text(std::string_view text, bool may_be_code);

[[nodiscard]] bool is_evidence(Facts facts);

/// Adds the meanings that a cell with these facts may have, and those that it indicates.
void add_meanings(Facts facts, Doubt& doubt);

}  // namespace clio::table
