#pragma once

#include <string_view>

#include "adapters/format.hpp"
#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/log.hpp"
#include "base/edn/lexer.hpp"

namespace clio::jepsen {

/// True if the events are those of the kafka workload.
[[nodiscard]] bool is_kafka_log(const Log& log, std::string_view text, edn::Syntax syntax);

/// Converts the events to operations on `kafka`, a Lua object that ships with Clio. Each invocation becomes one operation. The log must
/// have been read with ReadOptions::object set to `kafka`, or else it lacks additional fields such as :offsets.
[[nodiscard]] HistoryOrErrors kafka_history(Log log, std::string_view text, edn::Syntax syntax, Dialect dialect,
                                            const ReadOptions& options);

}  // namespace clio::jepsen
