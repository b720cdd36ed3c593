// Tested by tests/servers/faults_without_effect_test.cpp.
#include "src/servers/faults_without_effect.hpp"

namespace clio {
namespace {

/// A kind of fault that comes now and then.
struct RecurringFault {
  std::string name;
  run::Time every = 0;
  bool tuned = false;  ///< whether one of its other members is set
};

std::vector<RecurringFault> recurring_faults(const run::Faults& faults) {
  const run::Faults usual;
  // A member is not counted if its kind was turned off on purpose, as in all,crash_every=0.
  constexpr run::Time kUsualLength = 3 * run::kSecond;
  const auto is_set = [&](run::Time run::Faults::*length) { return faults.*length != usual.*length && faults.*length != kUsualLength; };
  return {{"crash", faults.crash_every, is_set(&run::Faults::crash_for) || (faults.down_max != 0 && faults.replace_every == 0)},
          {"pause", faults.pause_every, is_set(&run::Faults::pause_for)},
          {"partition", faults.partition_every, is_set(&run::Faults::partition_for)},
          {"clog", faults.clog_every, is_set(&run::Faults::clog_for) || faults.clog_delay != usual.clog_delay},
          {"replace", faults.replace_every, is_set(&run::Faults::replace_for)},
          {"corrupt", faults.corrupt_every, is_set(&run::Faults::corrupt_for)},
          {"io-error", faults.io_error_every, is_set(&run::Faults::io_error_for)},
          {"full", faults.full_every, is_set(&run::Faults::full_for)},
          {"reset", faults.reset_every},
          {"clock", faults.clock_every, is_set(&run::Faults::clock_for)}};
}

}  // namespace

std::vector<Warning> faults_without_effect(const run::Scenario& config, bool has_data) {
  std::vector<Warning> found;
  if (config.schedule) {
    for (const run::Fault& fault : *config.schedule) {
      const std::string what = fault_in_words(fault) + (fault.at >= config.duration ? " did not happen" : " ended early");
      if (fault.until > config.duration) found.push_back({"no-fault-met", what + ", because the setting duration ends all faults"});
    }
    return found;
  }
  const run::Faults& faults = config.faults;
  const Warning no_data{"no-data", "no server keeps a file in its {folder}, so the faults disk and replace take nothing away"};
  if (faults.swarm)
    return has_data || faults.swarm->find("crash") == nullptr || faults.swarm->find("disk") == nullptr ? found : std::vector{no_data};
  for (const RecurringFault& kind : recurring_faults(faults)) {
    if (kind.every == 0 && kind.tuned)
      found.push_back({"fault-not-enabled", "the settings of " + kind.name + " have no effect: add the fault " + kind.name});
  }
  if (faults.forgets == 0 && (faults.kills > 0 || faults.torn > 0 || faults.garbage > 0))
    found.push_back({"fault-not-enabled", "the settings of disk have no effect: add the fault disk"});
  if (faults.forgets != 0 && faults.crash_every == 0)
    found.push_back({"disk-without-crash", "the fault disk loses nothing without a crash: add the fault crash"});
  if (!has_data && ((faults.forgets != 0 && faults.crash_every > 0) || faults.replace_every > 0)) found.push_back(no_data);
  return found;
}

}  // namespace clio
