#pragma once

#include "src/testing/search/shrink.hpp"
#include "src/testing/subjects/included_store.hpp"

namespace clio::gate {

/// Runs the store with `config` and shrinks the run. Precondition: the run violates the model.
inline run::Shrunk shrunk_store(const store::RunConfig& config, const Model& model,
                                std::chrono::milliseconds limit = std::chrono::hours(1)) {
  const run::IncludedStore subject(config);
  return shrink(subject, config, trial_of(subject, subject.run(config, {}), run::violation_of(model), {}), {.site = {}, .limit = limit});
}

inline store::RunConfig with_scenario(store::RunConfig config, const run::Scenario& scenario) {
  static_cast<run::Scenario&>(config) = scenario;
  return config;
}

}  // namespace clio::gate
