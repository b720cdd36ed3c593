#pragma once

#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "adapters/format.hpp"

namespace clio {

/// Returns the history, or an error if the text is not blank but contains no operation. Every model allows an empty history, so a truncated
/// log or a file that is not a history would otherwise pass. `where` is the prefix of the error message.
[[nodiscard]] inline HistoryOrErrors with_some_operation(HistoryOrErrors history, std::string_view text, const std::string& where = {}) {
  if (!history || !history->empty() || text.find_first_not_of(" \t\r\n") == std::string_view::npos) return history;
  return Unexpected(std::vector<InputError>{
      {0, where + "found no operation; expected at least one (was the file truncated?)", InputError::Kind::no_operation}});
}

/// Like the function above, but for a history that was read from several files. The error names the first file that is not blank.
[[nodiscard]] inline HistoryOrErrors with_some_operation(HistoryOrErrors history, std::span<const SessionFile> files) {
  for (const SessionFile& file : files) {
    if (file.text.find_first_not_of(" \t\r\n") != std::string_view::npos)
      return with_some_operation(std::move(history), file.text, file.name + ": ");
  }
  return history;
}

}  // namespace clio
