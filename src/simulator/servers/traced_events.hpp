#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "src/simulator/clients/client_run.hpp"
#include "src/support/text/numbered_lines.hpp"

namespace clio {

/// Keeps what the servers of a run do: the events of its trace, and a sample of their logs.
class TracedEvents {
 public:
  /// Events come in the order of their times, but a log line may come a little late.
  void add(run::TraceEvent event);
  /// Takes every line, whether the run is traced or not.
  void sample(run::Node node, const std::string& line);
  /// Merges the events with those that the result has.
  void hand_over(ClientRunResult& result);

 private:
  std::vector<run::TraceEvent> events_;
  std::size_t message_bytes_ = 0;
  std::map<std::uint64_t, std::string> samples_;  ///< by pattern
  NumberedLines numbered_;
};

}  // namespace clio
