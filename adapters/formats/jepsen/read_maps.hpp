#pragma once

#include <string_view>
#include <vector>

#include "adapters/edn/lexer.hpp"
#include "adapters/format.hpp"
#include "adapters/formats/jepsen/log.hpp"

namespace clio::jepsen {

/// Reads a vector, list or plain sequence of event maps, and pairs invocations with completions. Precondition: less than 4 GiB of events.
/// On failure, returns at most `options.errors_max` errors (0 means all). These errors are reported: the first syntax error; fields that
/// are repeated, missing or of the wrong type; and completions that match no invocation.
/// A field whose name Jepsen does not use is still read if `options.columns` gives it a meaning, or if its name has only one possible
/// meaning. Other fields are ignored and listed in the log's notes. `plain` enables the fast path (plain_event.hpp), which tests compare
/// with the slow path.
[[nodiscard]] Result<Log, std::vector<InputError>> read_maps(std::string_view text, edn::Syntax syntax, const ReadOptions& options,
                                                             bool plain = true);

}  // namespace clio::jepsen
