#pragma once

#include <string>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

/// Checks a history and returns the data for the playground's page. `name` is the file name, or empty if the user typed the text. Typed
/// text must be in lecture notation, such as `W(x)1`, or be a textbook schedule of transactions. A verdict that needs more than half a
/// second of search is unknown.
///
/// The result is one of these JSON objects:
///
///     {"page": ..., "text": "...", "leftOut": ["..."], "operations": [{"id": 0, "line": 2, "begin": 5, "end": 9, "value": [8, 9]}]}
///     {"problem": {"line": 2, "column": 7, "message": "..."}}
///     {"too_large": {"operations": 200000, "command": "clio check FILE"}}
///
/// - `page` is the data that the HTML report displays for the history (page_document()).
/// - `text` is the history in lecture notation if it is short. `leftOut` lists the parts of the file that `text` omits.
/// - `operations` locates each operation in the text, and is present only if the user typed lecture notation. Columns count code points
///   from 1, and ends are exclusive. An operation in a transaction has an extra field, `whole`, with the transaction's columns.
/// - `plain` is the history rewritten in Clio's standard notation, with its own `text` and `operations`, so that the page can edit it. It
///   is absent if the user's text is already in that form, and null if Clio cannot rewrite the history.
/// - `outcomes` lists the possible results of reads that the user typed as `R(y)?` (open_reads.hpp). If the text cannot also be checked as
///   a history, `outcomes` is the only field.
/// - `problem` has a line and a column if they are known.
[[nodiscard]] std::string playground_answer(std::string_view name, std::string_view bytes);

/// Like playground_answer(), but checks a run of the store with its trace (docs/formats/trace.md), and returns only the field `page`. A
/// long history gets a shorter time limit, to keep the page responsive after each step. Throws std::runtime_error on an internal error.
/// The causes come from `trace`. The page draws `shown_trace`, which has the same events in other words.
[[nodiscard]] std::string playground_page(const History& history, std::string_view trace, std::string_view shown_trace);

}  // namespace clio
