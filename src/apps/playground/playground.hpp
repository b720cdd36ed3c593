#pragma once

#include <string>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

/// Checks a history and returns the data for the playground's page. `name` is the file name, or empty if the user typed the text. Text that
/// the user typed must be in lecture notation or be a textbook schedule. A verdict that needs more than half a second of search is unknown.
///
/// The result is one of these JSON objects:
///
///     {"page": ..., "text": "...", "leftOut": ["..."], "operations": [{"id": 0, "line": 2, "begin": 5, "end": 9, "value": [8, 9]}]}
///     {"problem": {"line": 2, "column": 7, "message": "..."}}
///     {"too_large": {"operations": 200000, "command": "clio check FILE"}}
///
/// - `page` is the result of page_document().
/// - `text` is the history in lecture notation if it is short. `leftOut` lists the parts of the file that `text` omits.
/// - `operations` locates each operation in the text, and is present only if the user typed lecture notation. Columns count code points
///   from 1, and ends are exclusive. For an operation in a transaction, `whole` has the columns of the transaction.
/// - `plain` is present if the text is not written the way Clio writes it. It has `text` and `operations` in Clio's spelling, or is null.
/// - `outcomes` is present if the user typed reads without results (open_reads.hpp). It is the only field unless the text is also a valid
///   history.
/// - `problem` has a line and a column if they are known.
[[nodiscard]] std::string playground_answer(std::string_view name, std::string_view bytes);

/// Returns only the `page` field of playground_answer(), for a run of the store and its trace (docs/formats/trace.md). The playground calls
/// this after every step, so to stay responsive it shortens the search time for a long history. Throws std::runtime_error on an internal
/// error.
[[nodiscard]] std::string playground_page(const History& history, std::string_view trace);

}  // namespace clio
