#pragma once

#include <optional>
#include <string>
#include <vector>

#include "adapters/format.hpp"

namespace clio {

/// What the files below a path are; each list is sorted.
struct FolderContents {
  std::vector<std::string> histories;  ///< files, and folders that are one history
  std::vector<std::string> others;     ///< files that are no histories, hidden ones aside
  std::vector<std::string> of_runs;    ///< what Jepsen keeps of its runs beside their histories: the same events in other texts and by key,
                                       ///< what checkers found in them, servers' logs
};

/// Every history below a path, whatever its extension: the path itself where it is a file, otherwise what is known as a history by its
/// extension or by its structure. A file with a history's extension is one even if nothing can read it, unless its content says that it is
/// something else: what Clio, a checker or a server wrote. Of a run of Jepsen's it is the best of the texts that tell its events. Where a
/// format is given the histories are those of histories_at(). Cost: the beginning of every file.
[[nodiscard]] Result<FolderContents, InputError> contents_at(const std::string& path, const Format* format = nullptr);

/// For --join: the refusal of a file that is no history but may hold operations in some unknown format. Only Clio's reports, documents,
/// pictures, and texts whose lines have at most one number or word for an operation certainly hold none.
[[nodiscard]] std::optional<InputError> may_hold_operations(const std::string& file);

}  // namespace clio
