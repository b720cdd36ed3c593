#pragma once

#include <string_view>

#include "adapters/edn/lexer.hpp"
#include "adapters/format.hpp"
#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/log.hpp"

namespace clio::jepsen {

/// True if the events are those of the kafka workload.
[[nodiscard]] bool is_kafka_log(const Log& log, std::string_view text, edn::Syntax syntax);

/// The events as operations on the shipped object `kafka`, one for each invocation. Events have further members, such as :offsets, only
/// if they were read with that object in the options.
[[nodiscard]] HistoryOrErrors kafka_history(Log log, std::string_view text, edn::Syntax syntax, Dialect dialect,
                                            const ReadOptions& options);

}  // namespace clio::jepsen
