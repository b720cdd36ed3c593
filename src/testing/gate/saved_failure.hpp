#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "src/simulator/run/finding.hpp"

namespace clio::gate {

/// The failure that a replay by another build of Clio must have in order to count as a reproduction.
struct SavedFailure {
  enum class Identity : std::uint8_t {
    none,       ///< the run did not fail, or its failure cannot be identified
    model,      ///< `key` is a command that checks only the violated model; the path of a history must be appended
    reference,  ///< `key` is Finding::reference()
    sentence    ///< only `what` identifies the finding
  };
  Identity identity = Identity::none;
  std::string key = {};
  std::string what = {};

  [[nodiscard]] static SavedFailure of(const Model& violated, std::string check);
  [[nodiscard]] static SavedFailure of(const run::Finding& finding);
  /// `what` is the description of a run, which may begin with "known failure NAME: ".
  [[nodiscard]] static SavedFailure described_as(std::string what);
};

/// Returns the finding that is the saved failure, or null. A violated model is not a finding, so it never matches.
[[nodiscard]] const run::Finding* find_same(const std::vector<run::Finding>& findings, const SavedFailure& saved);

}  // namespace clio::gate
