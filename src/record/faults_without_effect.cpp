// Tested by tests/servers/faults_without_effect_test.cpp.
#include "src/record/faults_without_effect.hpp"

#include <algorithm>

#include "src/record/time_units.hpp"

namespace clio {
namespace {

/// A kind of fault that comes now and then.
struct RecurringFault {
  std::string name;
  store::Time every = 0;
  bool tuned = false;  ///< whether one of its other members is set
};

std::vector<RecurringFault> recurring_faults(const store::Faults& faults) {
  const store::Faults usual;
  // A member is not counted if its kind was turned off on purpose, as in all,crash_every=0.
  constexpr store::Time kUsualLength = 3 * store::kSecond;
  const auto is_set = [&](store::Time store::Faults::*length) { return faults.*length != usual.*length && faults.*length != kUsualLength; };
  return {{"crash", faults.crash_every, is_set(&store::Faults::crash_for) || (faults.down_max != 0 && faults.replace_every == 0)},
          {"pause", faults.pause_every, is_set(&store::Faults::pause_for)},
          {"partition", faults.partition_every, is_set(&store::Faults::partition_for)},
          {"clog", faults.clog_every, is_set(&store::Faults::clog_for) || faults.clog_delay != usual.clog_delay},
          {"replace", faults.replace_every, is_set(&store::Faults::replace_for)},
          {"reset", faults.reset_every},
          {"clock", faults.clock_every, is_set(&store::Faults::clock_for)}};
}

}  // namespace

std::vector<std::string> faults_without_effect(const store::RunConfig& config, const Exposure& exposure) {
  if (config.schedule) return {};
  const store::Faults& faults = config.faults;
  std::vector<std::string> found;
  store::Time shortest_wait = 0;
  for (const RecurringFault& kind : recurring_faults(faults)) {
    if (kind.every == 0 && kind.tuned) found.push_back("the settings of " + kind.name + " have no effect: add the fault " + kind.name);
    if (kind.every > 0) shortest_wait = shortest_wait == 0 ? kind.every : std::min(shortest_wait, kind.every);
  }
  // A longer run meets no fault only by chance.
  if (exposure.faults_met == 0 && std::min(exposure.length, config.duration) < shortest_wait / 2) {
    found.push_back("a run was over before its first fault, which comes after about " + milliseconds_text(shortest_wait) + ": raise " +
                    (config.duration <= exposure.length ? "--duration" : "--ops or --think") +
                    (config.duration < store::kMillisecond ? ", which is in microseconds unless it has a unit, as in 10s" : ""));
  }
  if (faults.forgets != 0 && faults.crash_every == 0)
    found.emplace_back("the fault disk loses nothing without a crash: add the fault crash");
  if (!exposure.has_data && ((faults.forgets != 0 && faults.crash_every > 0) || faults.replace_every > 0))
    found.emplace_back("no server keeps a file in its {folder}, so the faults disk and replace take nothing away");
  if (config.options.nodes > 1 && !exposure.nodes_talked && (faults.partition_every > 0 || faults.clog_every > 0)) {
    found.emplace_back(
        "no traffic between nodes went through Clio's network, so partitions and clogs hit nothing: nodes must reach each other at "
        "{ports} or {peer_ports}");
  }
  return found;
}

}  // namespace clio
