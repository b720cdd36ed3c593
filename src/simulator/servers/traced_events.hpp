#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "src/simulator/clients/client_run.hpp"
#include "src/support/text/numbered_lines.hpp"

namespace clio {

/// Stores the trace events of a run's servers, and a sample of their log lines.
class TracedEvents {
 public:
  /// Adds an event. Events must be added in order of time, except that log lines may be slightly out of order.
  void add(run::TraceEvent event);
  /// Keeps one example of each kind of log line. Lines that differ only in numbers and ids are of the same kind. Call this for every log
  /// line, even if the run is not traced.
  void sample(run::Node node, const std::string& line);
  /// Merges the events into the result's trace.
  void hand_over(ClientRunResult& result);

 private:
  std::vector<run::TraceEvent> events_;
  std::size_t message_bytes_ = 0;
  std::map<std::uint64_t, std::string> samples_;  ///< the log lines that sample() has kept, by pattern_hash()
  NumberedLines numbered_;
};

}  // namespace clio
