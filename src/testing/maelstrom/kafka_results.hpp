#pragma once

#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/kafka/kafka.hpp"
#include "src/testing/maelstrom/analysis.hpp"

namespace clio::maelstrom {

/// The part :workload of a kafka run's results.
struct KafkaResults {
  std::vector<Finding> findings;  ///< one for each kind of anomaly, the most telling first; empty exactly if the run is valid
  std::string members;            ///< as EDN, without :valid?
};

/// Judges the history of a kafka run in O(n log n). For the explanation and the page, judge() the same history with the model kKafka. Its
/// counterexample is the first finding.
[[nodiscard]] KafkaResults kafka_results(const History& history);

}  // namespace clio::maelstrom
