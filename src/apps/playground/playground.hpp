#pragma once

#include <string>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

/// What the playground's page shows of a history. `name` is a file's name, or empty for text that somebody types: lecture notation
/// or a textbook's schedule.
///
/// The answer is one JSON object:
///
///     {"page": ..., "text": "...", "leftOut": ["..."], "operations": [{"id": 0, "line": 2, "begin": 5, "end": 9, "value": [8, 9]}]}
///     {"problem": {"line": 2, "column": 7, "message": "..."}}
///     {"too_large": {"operations": 200000, "command": "clio check FILE"}}
///
/// `page` is what page_document() gives. `text` is a short history in lecture notation, and `leftOut` what that lacks of a file. Only a
/// typed diagram has `operations`: where each stands, in columns that count code points from 1, ends exclusive; in a transaction, `whole`
/// has the columns of that. If the text is not in Clio's own spelling, `plain` has the `text` and `operations` of that spelling, or is
/// null. If typed reads lack their answers, `outcomes` is the text of open_reads.hpp. It stands alone unless the text is a history too. A
/// problem has line and column where they are known. What takes a search of more than half a second is unknown.
[[nodiscard]] std::string playground_answer(std::string_view name, std::string_view bytes);

/// The member `page` of such an answer for a run of the store, with its trace (docs/formats/trace.md). The page asks after every step, so
/// a long history gets less time to search. Throws std::runtime_error on an internal error.
[[nodiscard]] std::string playground_page(const History& history, std::string_view trace);

}  // namespace clio
