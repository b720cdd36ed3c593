#pragma once

#include <string>
#include <vector>

#include "src/simulator/api/probe.hpp"

namespace clio::api {

/// The fields of the probe's responses that keep changing.
struct ChangingFields {
  /// The names of those that no wildcard of a single word covers, such as vector clocks and encoded tokens. The rules should ignore them.
  std::vector<std::string> compound;
  std::string likely_token;  ///< the one that clients are most likely meant to send back; may be empty
};

/// A field in `named` counts as changing even if the probe has seen few values. A field that contains a written value never counts.
[[nodiscard]] ChangingFields changing_fields(const std::vector<Observation>& observations, const std::vector<std::string>& named);

}  // namespace clio::api
