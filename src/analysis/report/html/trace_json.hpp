#pragma once

#include <string>

#include "src/analysis/report/html/trace.hpp"

namespace clio {

/// The member `trace` of a page's data. It has these lists of rows:
///
///     messages   from, to, number, sent, arrived, lost, text, because, body, line, line of arrival, binary
///     exchanges  operation, node, at, answer, text, body, line, session, request
///     gaps       kind (0 events, 1 bodies, 2 log lines), from, until, first line, last line, count
///     notes      node, at, what, operation, text, line, whether the node leads or -1, quoted, the number of an unusual pattern
///     faults     from, until, text, kind, nodes, round, line, line of its end
[[nodiscard]] std::string trace_json(const Trace& trace);

}  // namespace clio
