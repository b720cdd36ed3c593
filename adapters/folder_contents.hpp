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

/// Finds every history under `path`. If `path` is a file, that file is the only history. In a directory, histories are recognised by
/// extension or by content. A file with the extension of a history is included even if it cannot be read. The exception is a file whose
/// content shows that it is the output of Clio, a checker or a server. Jepsen saves the events of a run in several files, and only the most
/// suitable file is included. If `format` is given, histories_at() selects the histories instead. Cost: reads the beginning of every file.
[[nodiscard]] Result<FolderContents, InputError> contents_at(const std::string& path, const Format* format = nullptr);

/// Prevents --join, which combines several files into one history, from silently skipping operations. Returns an error if `file`, which was
/// not recognised as a history, may contain operations in an unknown format. Only these files are considered safe to skip: Clio's reports,
/// documents, images, and text files in which each line has at most one number or operation name.
[[nodiscard]] std::optional<InputError> may_hold_operations(const std::string& file);

}  // namespace clio
