// Tested by tests/site/site_test.py, which compares the table with the manual.
#include "src/apps/cli/help/faults_page.hpp"

#include <algorithm>
#include <vector>

#include "src/simulator/scenario/fault_table.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

std::vector<std::string_view> faults_only_of(run::FaultSubjects subject, run::FaultSubjects other) {
  std::vector<std::string_view> names = run::fault_names(subject);
  std::erase_if(names, [&](std::string_view name) { return run::fault_type_named(name)->stands_for(other).has_value(); });
  return names;
}

std::string row_of_fault(const run::FaultType& type) {
  using InRealTime = run::FaultType::InRealTime;
  const auto cell = [](bool has, bool by_name) -> std::string { return !has ? "" : by_name ? "by name" : "yes"; };
  const std::vector<std::string> cells{"`" + std::string(type.name) + "`",
                                       std::string(type.about),
                                       cell(type.in_servers.has_value(), type.by_name),
                                       cell(type.real_time != InRealTime::never, type.real_time == InRealTime::by_name),
                                       cell(type.in_store.has_value(), false),
                                       cell(type.nemesis != 0, false)};
  return "| " + joined(cells, " | ") + " |\n";
}

}  // namespace

std::string kinds_of_faults_text() {
  return "The fault kinds (docs/runs.md) are " + listed(run::fault_names(run::kOfStore)) + ". Servers that Clio starts also support " +
         listed(faults_only_of(run::kOfServers, run::kOfStore)) + ", but do not support " +
         listed(faults_only_of(run::kOfStore, run::kOfServers), "or");
}

std::string faults_page() {
  std::vector<std::string> rows;
  for (const run::FaultType& type : run::fault_table()) {
    if (!type.about.empty()) rows.push_back(row_of_fault(type));
  }
  std::ranges::sort(rows);
  return "| fault | what happens | simulated servers | servers in real time | included store | Maelstrom |\n"
         "| --- | --- | --- | --- | --- | --- |\n" +
         joined(rows, "");
}

}  // namespace clio
