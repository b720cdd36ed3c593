#pragma once

#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/kafka/kafka.hpp"
#include "src/testing/maelstrom/analysis.hpp"

namespace clio::maelstrom {

/// The :workload part of a kafka run's results.
struct KafkaResults {
  /// One finding per kind of anomaly, sorted with the most informative first. Empty if and only if the run is valid.
  std::vector<Finding> findings;
  std::string members;  ///< the entries as EDN, without :valid?
};

/// Checks the history of a kafka run in O(n log n) time. To get an explanation for the report, call judge() on the same history with the
/// model kKafka; its counterexample corresponds to the first finding.
[[nodiscard]] KafkaResults kafka_results(const History& history);

}  // namespace clio::maelstrom
