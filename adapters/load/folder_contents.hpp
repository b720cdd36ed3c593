#pragma once

#include <optional>
#include <string>
#include <vector>

#include "adapters/format.hpp"

namespace clio {

/// The files under a path, divided into histories and other files. Each list is sorted.
struct FolderContents {
  std::vector<std::string> histories;  ///< history files, and directories that form a single history
  std::vector<std::string> others;     ///< files that are not histories, excluding hidden files
  /// The other files of Jepsen runs: copies of the events in other formats or split by key, checker results, and server logs.
  std::vector<std::string> of_runs;
};

/// Finds every history under `path`, which may be a directory or a single file. Histories are recognised by their content or extension, and
/// an unreadable file by its extension alone. In a directory, the output of Clio, a checker or a server does not count. Jepsen saves each
/// run's history in several formats, and only one of these copies counts as a history. If `format` is set, the files are selected for that
/// format, as described at histories_at() in format.hpp. Cost: reads the beginning of every file.
[[nodiscard]] Result<FolderContents, InputError> contents_at(const std::string& path, const Format* format = nullptr);

/// Returns an error if `file`, which was not recognised as a history, might nevertheless contain operations. The option --join, which
/// combines several files into one history, calls this before it skips a file. A line looks like an operation if at least two of its words
/// are operation names or contain a digit, as in "put 5". Reports from Clio or a checker never cause an error, nor do files with certain
/// extensions, such as .md, .png and .sh.
[[nodiscard]] std::optional<InputError> may_hold_operations(const std::string& file);

}  // namespace clio
