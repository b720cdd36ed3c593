#pragma once

#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "adapters/format.hpp"

namespace clio {

/// The history, unless its text has something in it but no operation. Every model allows nothing at all, so a log that was cut off, or a
/// text that is no history, would pass. `where` goes before the message.
[[nodiscard]] inline HistoryOrErrors with_some_operation(HistoryOrErrors history, std::string_view text, const std::string& where = {}) {
  if (!history || !history->empty() || text.find_first_not_of(" \t\r\n") == std::string_view::npos) return history;
  return Unexpected(std::vector<InputError>{
      {0, where + "found no operation; expected at least one (was the file cut off?)", InputError::Kind::no_operation}});
}

/// The same of a folder; the message names the first file that has something in it.
[[nodiscard]] inline HistoryOrErrors with_some_operation(HistoryOrErrors history, std::span<const SessionFile> files) {
  for (const SessionFile& file : files) {
    if (file.text.find_first_not_of(" \t\r\n") != std::string_view::npos)
      return with_some_operation(std::move(history), file.text, file.name + ": ");
  }
  return history;
}

}  // namespace clio
