#include "src/testing/record/expectations.hpp"

#include "checker/history/duration.hpp"

namespace clio {

void add_expectations(Header& header, const ScenarioStory& scenario) {
  if (!scenario.name.empty()) header.name = scenario.name;
  header.expect = scenario.expect;
  if (!scenario.staleness.empty()) header.staleness = time_of(duration_of(scenario.staleness).value(), header.time_unit).value();
}

}  // namespace clio
