#pragma once

#include <string_view>
#include <vector>

#include "adapters/format.hpp"
#include "adapters/formats/jepsen/log.hpp"
#include "base/edn/lexer.hpp"

namespace clio::jepsen {

/// Reads a vector, list or plain sequence of event maps, and pairs invocations with completions. A non-standard field is ignored with a
/// note, unless `options.columns` maps it or its name is an unambiguous synonym of a standard field.
/// Unpaired completions are errors, and so are repeated, missing and mistyped fields. Returns at most `options.errors_max` errors (0 means
/// all), and stops at the first syntax error.
/// Tests set `plain` to false to disable the fast path (plain_event.hpp). Precondition: less than 4 GiB of events.
[[nodiscard]] Result<Log, std::vector<InputError>> read_maps(std::string_view text, edn::Syntax syntax, const ReadOptions& options,
                                                             bool plain = true);

}  // namespace clio::jepsen
