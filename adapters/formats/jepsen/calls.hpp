#pragma once

#include <string_view>

#include "adapters/edn/lexer.hpp"
#include "adapters/format.hpp"
#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/log.hpp"

namespace clio::jepsen {

/// Paired events as operations on a user's object: `op` is :f, and the other members are arguments and answers as events/answers.hpp says.
/// Precondition: options.object is set.
[[nodiscard]] HistoryOrErrors calls_of(Log log, std::string_view text, edn::Syntax syntax, Dialect dialect, const ReadOptions& options);

/// A form of the text as scripts get it: keywords are strings, and maps are objects. Null if it is absent.
[[nodiscard]] Value plain_value(const Span& span, std::string_view text, edn::Lexer& lexer);

}  // namespace clio::jepsen
