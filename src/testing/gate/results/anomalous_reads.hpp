#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>

#include "checker/check_options.hpp"

namespace clio::gate {

/// The numbers of anomalous reads in one run, by the id of the model. A model that is in neither map has none.
struct AnomalousReads {
  std::uint64_t reads = 0;  ///< all ok reads
  std::map<std::string, std::uint64_t> exact;
  std::map<std::string, std::uint64_t> at_least;  ///< the model is undecided or does not apply, or a limit stopped the count

  [[nodiscard]] std::uint64_t under(const std::string& model) const;
  bool operator==(const AnomalousReads&) const = default;
};

/// Counts the anomalous reads for the verdicts on a history without transactions. The effort is limited by a number of operations, so the
/// counts do not depend on the machine unless the time limit of `options` is reached.
[[nodiscard]] AnomalousReads count_anomalous_reads(const History& history, std::span<const Verdict> verdicts, CheckOptions options);

}  // namespace clio::gate
