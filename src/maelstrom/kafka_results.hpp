#pragma once

#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/kafka/kafka.hpp"
#include "src/maelstrom/analysis.hpp"

namespace clio::maelstrom {

/// The part :workload of a kafka run's results.
struct KafkaResults {
  /// A member of :workload, such as "bad-error-types" with `(:duplicate)` and `["duplicate"]`.
  struct Member {
    std::string name;  ///< without its colon
    std::string edn, json;
  };

  Validity validity = Validity::valid;  ///< for :valid?, which is not among the members
  std::vector<Finding> findings;        ///< one for each kind of anomaly, the most telling first; empty exactly if the run is valid
  std::vector<Member> members;
};

/// Judges the history that read_maelstrom() has made of a kafka run. It needs no Judgement and takes O(n log n), so it also serves
/// Depth::findings. For the explanation and the page, judge() the same history with the one model kKafka. That verdict is `validity`, and
/// its counterexample is the first finding.
[[nodiscard]] KafkaResults kafka_results(const History& history);

}  // namespace clio::maelstrom
