#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "src/analysis/judgement/judgement.hpp"
#include "src/simulator/run/finding.hpp"

namespace clio::run {

/// How a run with this finding counts.
[[nodiscard]] ExitStatus exit_status_of(Grade grade);

}  // namespace clio::run

namespace clio {

/// The identity of a saved run's failure. A replay by another build of Clio must have the same failure to count as a reproduction.
struct SavedFailure {
  enum class Identity : std::uint8_t {
    none,       ///< the run did not fail, or its failure cannot be identified
    model,      ///< `key` is the id of the violated model
    reference,  ///< `key` is Finding::reference()
    grade,      ///< `key` is the name of the finding's grade
    ending,     ///< `key` says how a server ended, such as "exited 1" or "killed 11"
    sentence    ///< the finding has no code, so `what` is compared
  };
  Identity identity = Identity::none;
  std::string key = {};
  std::string what = {};

  [[nodiscard]] static SavedFailure of(const Model& violated);
  [[nodiscard]] static SavedFailure of(const run::Finding& finding);
};

/// Returns the finding that is the saved failure, or null. A violated model is not a finding, so it never matches.
[[nodiscard]] const run::Finding* find_same(const std::vector<run::Finding>& findings, const SavedFailure& saved);

}  // namespace clio
