#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "adapters/format.hpp"
#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/log.hpp"

namespace clio::jepsen {

/// A Jepsen or Maelstrom workload that is checked with one of the Lua objects that ship with Clio.
struct Workload {
  ReadOptions options;     ///< the user's options, plus the object and its initial state
  std::string note;        ///< tells the user which object and initial state were chosen
  std::string brief = {};  ///< a one-line version of the note, if the note is longer
};

/// Recognises the unique-ids and bank workloads, and returns nullopt for any other file. Returns an error if the initial balances of a bank
/// history can be found neither in the history nor in the options. Precondition: options.object is not set.
[[nodiscard]] Result<std::optional<Workload>, InputError> find_workload(const Log& log, std::string_view text, edn::Syntax syntax,
                                                                        Dialect dialect, const ReadOptions& options);

}  // namespace clio::jepsen
