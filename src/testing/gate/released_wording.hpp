#pragma once

#include <span>
#include <string_view>

#include "src/simulator/run/finding.hpp"

namespace clio::gate {

/// A phrase in the text of a finding, and the phrase that Clio 0.6 used in its place.
struct Rewording {
  std::string_view today, released;
};

[[nodiscard]] std::span<const Rewording> rewordings();

/// Returns a copy of the finding with the wording that earlier releases used, because users' `known` entries may still quote it.
[[nodiscard]] run::Finding with_released_wording(run::Finding finding);

}  // namespace clio::gate
