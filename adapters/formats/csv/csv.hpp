#pragma once

#include "adapters/format.hpp"
#include "adapters/table/table.hpp"

namespace clio {

/// Reads a table (adapters/formats/csv/README.md): a row of column names, then a row an operation or an event, between commas, semicolons, tabs or bars. What columns, operations and outcomes mean
/// follows from their names and from ReadOptions::columns (adapters/table/README.md). `read_nil` and `fail_cas` mean nothing here.
[[nodiscard]] HistoryOrErrors read_csv(std::string_view text, const ReadOptions& options = {});

/// Reads a mapping for ReadOptions::columns from a file: a JSON object such as {"process":"client","write":["put","set"]}. Whether there are such fields and columns is asked when a history is read.
[[nodiscard]] Result<std::map<std::string, std::string>, InputError> read_columns(const std::string& path);
/// The same from the text of such an object.
[[nodiscard]] Result<std::map<std::string, std::string>, InputError> columns_of_json(std::string_view text);

/// Writes such text, with the columns that the history needs. It holds no header, no object that its operations do not show, and names of processes, keys and nodes that are
/// integers or strings; the answer names what else there is. With `lossy` it writes regardless.
[[nodiscard]] std::vector<std::string> write_csv(const History& history, std::ostream& out, const WriteOptions& options = {});

/// Whether one of the first rows holds names of columns, with a process and an operation among them.
[[nodiscard]] bool recognises_csv(std::string_view beginning);

/// Whether the first rows have one number of cells, three or more, whatever they are called.
[[nodiscard]] bool is_table(std::string_view beginning);

using table::object_shown_by;

/// Returns the table as a spreadsheet would save it with tabs, or the text itself if it is not a table with another separator.
[[nodiscard]] std::string with_tabs(std::string_view text);

}  // namespace clio
