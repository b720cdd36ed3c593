#pragma once

#include "src/search/subject.hpp"

namespace clio::run {

// What a swarm must know of a subject. `calm` gives the nodes and the workload, and has no faults that come by themselves.

/// As in src/run/time_scale.hpp.
[[nodiscard]] Time time_scale_of(const Subject& subject, const Site& site, Scenario calm, Fault::Kind stop);

/// The longest syncs under which servers still commit and elect, if packets take half as long. It is at most a quarter of the scale.
[[nodiscard]] Time slowest_sync_of(const Subject& subject, const Site& site, Scenario calm, Time scale);

/// Whether the subject appends to a list, and reads it back.
[[nodiscard]] bool takes_appends(const Subject& subject, const Site& site, Scenario calm, Time scale);

/// Whether all registers of the workload are empty at first.
[[nodiscard]] bool starts_empty(const Subject& subject, const Site& site, Scenario calm);

/// Whether the subject answers a compare-and-set, and does so rightly when nothing fails.
[[nodiscard]] bool takes_cas(const Subject& subject, const Site& site, Scenario calm);

}  // namespace clio::run
