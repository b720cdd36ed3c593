#pragma once

#include "src/search/subject.hpp"

namespace clio::run {

// What a swarm must know of a subject. `calm` gives the nodes and the workload, and has no faults that come by themselves.

/// As in src/run/time_scale.hpp.
[[nodiscard]] Time time_scale_of(const Subject& subject, const Site& site, Scenario calm, Fault::Kind stop);

/// Whether the subject answers a compare-and-set, and does so rightly when nothing fails.
[[nodiscard]] bool takes_cas(const Subject& subject, const Site& site, Scenario calm);

}  // namespace clio::run
