// Tested by tests/apps/cli/transcripts/record.txt.
#include "src/apps/cli/record/profile_text.hpp"

#include <vector>

#include "src/simulator/scenario/fault_table.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

std::string lasting_faults_text(const run::Faults& faults) {
  std::vector<std::string> all;
  if (faults.slow_sync > 0) all.push_back("disk syncs of up to " + duration_text(std::chrono::microseconds(faults.slow_sync)));
  const run::Time delay = faults.delay_mean + faults.lag - run::Faults().delay_mean;
  if (delay > 0) all.push_back("a mean network delay of " + duration_text(std::chrono::microseconds(delay)));
  for (const run::FaultType& type : run::fault_table()) {
    if (type.chance.ratio != nullptr && faults.*type.chance.ratio > 0)
      all.push_back("a '" + std::string(type.name) + "' rate of " + short_decimals(100 * faults.*type.chance.ratio, 1) + "%");
  }
  if (faults.old_duplicates != 0) all.emplace_back("old datagrams redelivered after restarts");
  if (faults.skew_max > 0) all.push_back("clocks up to " + milliseconds_text(faults.skew_max) + " apart");
  if (faults.threads_for > 0) all.push_back("threads paused for up to " + milliseconds_text(faults.threads_for));
  return joined(all, ", ");
}

std::string recurring_faults_text(const run::Faults& faults, bool managed) {
  std::vector<std::string> all;
  for (const run::Fault::Kind kind : recurring_kinds(faults, managed))
    all.push_back("'" + std::string(name_of(kind)) + "' every " + milliseconds_text(faults.*type_of(kind).pace.every));
  for (const std::string& name : faults.rounds ? std::vector<std::string>() : faults.commands)
    all.push_back("'" + name + (faults.upgrades_at_once ? "' of all nodes at once" : "'") + " every " +
                  milliseconds_text(faults.command_every));
  return joined(all, ", ");
}

std::string rounds_text(const run::Scenario& scenario) {
  if (!scenario.faults.rounds) return "";
  const run::RoundOdds& odds = *scenario.faults.rounds;
  std::vector<std::string> with = scenario.faults.commands;
  for (const auto& [has, name] : {std::pair{odds.crash_probability > 0, "crashes"},
                                  {odds.restart_probability > 0, "restarts"},
                                  {odds.stall_probability > 0, "stalls"},
                                  {odds.pause_probability > 0, "pauses"},
                                  {odds.reset_probability > 0, "resets"},
                                  {odds.late_link_probability > 0, "late links"},
                                  {odds.has_tour && scenario.calls_on_demand(), "a tour"}}) {
    if (has) with.emplace_back(name);
  }
  return (scenario.calls_on_demand() ? counted(odds.rounds, "round") : "rounds") + (with.empty() ? "" : " with " + listed(with));
}

std::string episodes_text(const run::Faults& faults) {
  if (!faults.episodes) return "";
  std::vector<std::string> with{"held links"};
  for (const auto& [has, name] : {std::pair{faults.episodes->restart > 0, "crashes"},
                                  {faults.episodes->clock_jump > 0, "clock jumps"},
                                  {faults.episodes->resets > 0, "resets"},
                                  {faults.episodes->moves, "moving clients"}}) {
    if (has) with.emplace_back(name);
  }
  return "episodes with " + listed(with);
}

std::string focus_text(const run::Scenario& scenario) {
  if (!scenario.faults.focus) return "";
  switch (scenario.faults.focus->kind) {
    case run::Focus::Kind::outage: return "one long outage";
    case run::Focus::Kind::slow_links: return "slow links";
    case run::Focus::Kind::cut_clients: return "clients are partitioned";
    case run::Focus::Kind::after_answers: return "faults just after responses";
  }
  return "";
}

}  // namespace

std::string profile_text(const run::Scenario& scenario, bool managed) {
  const run::Faults& faults = scenario.faults;
  std::vector<std::string> parts{scenario.workload.opening_reads ? "" : "faults may begin during start-up",
                                 rounds_text(scenario),
                                 episodes_text(faults),
                                 focus_text(scenario),
                                 lasting_faults_text(faults),
                                 recurring_faults_text(faults, managed)};
  std::erase(parts, "");
  return "fault profile: " + (parts.empty() ? "no faults" : joined(parts, "; "));
}

}  // namespace clio
