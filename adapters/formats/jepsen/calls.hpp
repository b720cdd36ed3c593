#pragma once

#include <string_view>

#include "adapters/format.hpp"
#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/log.hpp"
#include "base/edn/lexer.hpp"

namespace clio::jepsen {

/// Converts paired events to operations on a user-defined object. :f becomes `op`, and the other fields become arguments and results as
/// described in events/answers.hpp. Precondition: options.object is set.
[[nodiscard]] HistoryOrErrors calls_of(Log log, std::string_view text, edn::Syntax syntax, Dialect dialect, const ReadOptions& options);

/// Converts an EDN form to the value that a Lua script receives. Keywords become strings, maps become objects, and a missing field
/// (Span::absent()) becomes null.
[[nodiscard]] Value plain_value(const Span& span, std::string_view text, edn::Lexer& lexer);

}  // namespace clio::jepsen
