#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "adapters/format.hpp"
#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/log.hpp"

namespace clio::jepsen {

/// A workload of Jepsen or Maelstrom that a shipped object judges.
struct Workload {
  ReadOptions options;     ///< the user's, with the object and its initial state
  std::string note;        ///< tells the user what was chosen
  std::string brief = {};  ///< the note in one line, if it is longer
};

/// Recognises the workloads unique-ids and bank; nothing for any other file. It is an error if a bank's history does not show the first
/// balances and the options do not give them. Precondition: options.object is not set.
[[nodiscard]] Result<std::optional<Workload>, InputError> find_workload(const Log& log, std::string_view text, edn::Syntax syntax,
                                                                        Dialect dialect, const ReadOptions& options);

}  // namespace clio::jepsen
