#pragma once

#include <functional>
#include <iosfwd>
#include <string>
#include <vector>

#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/run/finding.hpp"

namespace clio {

/// Writes the trace of a run with clients (docs/formats/trace.md), and with it what is known only at the end: the findings, the lines that
/// they quote, and the nodes that each operation went to. `hidden` takes the passwords of the run's commands out of a text.
void write_server_trace(std::ostream& out, const ClientRunResult& made, const std::vector<run::Finding>& findings,
                        const std::function<std::string(const std::string&)>& hidden);

}  // namespace clio
