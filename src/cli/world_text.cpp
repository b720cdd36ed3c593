// Tested by tests/cli/transcripts/record.txt.
#include "src/cli/world_text.hpp"

#include <vector>

#include "src/run/fault_table.hpp"
#include "src/run/time_units.hpp"
#include "src/text/joined.hpp"
#include "src/text/words.hpp"

namespace clio {
namespace {

std::string lasting_faults_text(const run::Faults& faults) {
  std::vector<std::string> all;
  if (faults.slow_sync > 0) all.push_back("syncs of up to " + milliseconds_text(faults.slow_sync));
  const run::Time delay = faults.delay_mean + faults.lag - run::Faults().delay_mean;
  if (delay > 0) all.push_back("a mean delay of " + milliseconds_text(delay));
  for (const run::FaultType& type : run::fault_table()) {
    if (type.chance.ratio != nullptr && faults.*type.chance.ratio > 0)
      all.push_back(std::string(type.name) + " of " + short_decimals(100 * faults.*type.chance.ratio, 1) + "%");
  }
  if (faults.skew_max > 0) all.push_back("clocks up to " + milliseconds_text(faults.skew_max) + " apart");
  return joined(all, ", ");
}

std::string recurring_faults_text(const run::Faults& faults, bool managed) {
  std::vector<std::string> all;
  for (const run::Fault::Kind kind : recurring_kinds(faults, managed))
    all.push_back(std::string(name_of(kind)) + " every " + milliseconds_text(faults.*type_of(kind).pace.every));
  for (const std::string& name : faults.commands) all.push_back(name + " every " + milliseconds_text(faults.command_every));
  return joined(all, ", ");
}

}  // namespace

std::string world_text(const run::Scenario& scenario, bool managed) {
  const run::Faults& faults = scenario.faults;
  std::vector<std::string_view> aimed;
  aimed.reserve(faults.aims.kinds.size());
  for (const run::Fault::Kind kind : faults.aims.kinds) aimed.push_back(name_of(kind));
  std::vector<std::string> parts{lasting_faults_text(faults), recurring_faults_text(faults, managed),
                                 aimed.empty() ? "" : "aimed " + listed(aimed)};
  std::erase(parts, "");
  return "world: " + (parts.empty() ? "no faults" : joined(parts, "; "));
}

}  // namespace clio
