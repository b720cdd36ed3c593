// Tested by tests/simulator/servers/faults_without_effect_test.cpp.
#include "src/simulator/servers/faults_without_effect.hpp"

#include "src/simulator/scenario/fault_table.hpp"

namespace clio {
namespace {

/// Whether members of a fault are set although it never comes. They do not count if it was turned off, as in all,crash_every=0.
bool is_tuned_in_vain(const run::FaultType& type, const run::Faults& faults) {
  if (!type.in_servers || type.pace.every == nullptr || faults.*type.pace.every != 0) return false;
  const run::Faults usual, named = run::faults_named(*type.in_servers).value_or(usual);
  const auto is_set = [&](run::Time run::Faults::* member) {
    return member != nullptr && faults.*member != usual.*member && faults.*member != named.*member;
  };
  const bool limits_crashes = type.kind == run::Fault::Kind::crash && faults.down_max != 0 && faults.replace_every == 0;
  return is_set(type.pace.length) || is_set(type.pace.amount) || limits_crashes;
}

}  // namespace

std::vector<Warning> faults_without_effect(const run::Scenario& config, bool has_data) {
  std::vector<Warning> found;
  if (config.schedule) {
    for (const run::Fault& fault : *config.schedule) {
      const std::string what = fault_in_words(fault, config.roles) + (fault.at >= config.duration ? " did not happen" : " ended early");
      if (fault.until > config.duration)
        found.push_back({"no-fault-met", what + ", because all faults end at the time set by \"duration\""});
    }
    return found;
  }
  const run::Faults& faults = config.faults;
  const Warning no_data{"no-data",
                        "no server stores a file in its {folder}, so the \"disk\" and \"replace\" faults have no data to destroy. "
                        "If the store is meant to lose its data in a crash, set the faults to \"swarm,-crash\""};
  if (faults.preempts == 0 && faults.threads_for > 0)
    found.push_back(
        {"fault-not-enabled", "the parameter \"threads_for\" has no effect without the \"threads\" fault; add \"threads\" to the faults"});
  if (faults.swarm)
    return has_data || faults.swarm->find("crash") == nullptr || faults.swarm->find("disk") == nullptr ? found : std::vector{no_data};
  for (const run::FaultType& type : run::fault_table()) {
    if (!is_tuned_in_vain(type, faults)) continue;
    std::string text = "the parameters of the \"";
    found.push_back({"fault-not-enabled",
                     text.append(type.name).append("\" fault have no effect, because that fault is disabled; add it to the faults")});
  }
  if (faults.forgets == 0 && (faults.kills > 0 || faults.torn > 0 || faults.garbage > 0 || faults.in_flight > 0))
    found.push_back(
        {"fault-not-enabled", "the parameters of the \"disk\" fault have no effect, because that fault is disabled; add it to the faults"});
  if (faults.forgets != 0 && faults.crash_every == 0)
    found.push_back({"disk-without-crash", "the disk fault loses data only in a crash; add \"crash\" to the faults"});
  if (!has_data && ((faults.forgets != 0 && faults.crash_every > 0) || faults.replace_every > 0)) found.push_back(no_data);
  return found;
}

}  // namespace clio
