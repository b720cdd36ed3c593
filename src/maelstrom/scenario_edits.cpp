// Tested by tests/maelstrom/shrink_test.cpp.

#include "src/maelstrom/scenario_edits.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "checker/support/sort_and_unique.hpp"

namespace clio::maelstrom {
namespace {

/// As JSON. lin-kv's values are [key, value]; those of transactions and kafka are lists of [function, key, value].
std::vector<std::string> planned_keys(const Planned& planned, Workload workload) {
  const Value::Array* const items = planned.value.as_array();
  if (items == nullptr || items->empty()) return {};
  if (workload == Workload::lin_kv) return {items->front().to_json()};
  std::vector<std::string> keys;
  for (const Value& item : *items) {
    if (const Value::Array* const step = item.as_array(); step != nullptr && step->size() == 3) keys.push_back((*step)[1].to_json());
  }
  return keys;
}

bool planned_only_reads(const Planned& planned) {
  if (planned.f != "txn" || planned.value.as_array() == nullptr) return planned.f == "read" || planned.f == "poll";
  return std::all_of(planned.value.as_array()->begin(), planned.value.as_array()->end(), [](const Value& item) {
    return item.as_array() != nullptr && !item.as_array()->empty() && item.as_array()->front() == Value("r");
  });
}

}  // namespace

Scenario cut_at(Scenario scenario, Micros end) {
  scenario.duration = std::min(scenario.duration, std::max<Micros>(end, 0) / kMillisecond * kMillisecond + kMillisecond);
  std::erase_if(scenario.operations, [&](const Planned& planned) { return planned.at > end; });
  std::erase_if(scenario.faults, [&](const Fault& fault) { return fault.at > end; });
  for (Fault& fault : scenario.faults) fault.until = std::min(fault.until, scenario.duration);
  return scenario;
}

Scenario starting_at(Scenario scenario, Micros start) {
  std::erase_if(scenario.operations, [&](const Planned& planned) { return planned.at < start; });
  std::erase_if(scenario.faults, [&](const Fault& fault) { return fault.until <= start; });
  // Most protocols elect a leader within two seconds.
  return with_shorter_gaps(std::move(scenario), 2 * kSecond, 0, start);
}

std::optional<Scenario> with_nodes_rotated(Scenario scenario, std::size_t by, const Test& test) {
  const std::size_t nodes = test.nodes.size();
  for (Planned& planned : scenario.operations) {
    planned.worker = planned.worker / nodes * nodes + (planned.worker + by) % nodes;
    if (planned.worker >= test.concurrency) return std::nullopt;
  }
  for (Fault& fault : scenario.faults) {
    for (std::size_t& node : fault.nodes) node = (node + by) % nodes;
    for (auto& link : fault.blocked) link = {(link.first + by) % nodes, (link.second + by) % nodes};
    std::sort(fault.nodes.begin(), fault.nodes.end());
    std::sort(fault.blocked.begin(), fault.blocked.end());
  }
  return scenario;
}

Scenario around(Scenario scenario, const std::vector<std::size_t>& core, Around kept, std::size_t count, Workload workload) {
  std::vector<Planned> all = std::exchange(scenario.operations, {});
  std::set<std::string> keys;
  for (const std::size_t place : core) {
    for (std::string& key : planned_keys(all[place], workload)) keys.insert(std::move(key));
  }
  const auto matters = [&](const Planned& planned) {
    if (kept == Around::changes && planned_only_reads(planned)) return false;
    const std::vector<std::string> own = planned_keys(planned, workload);
    return keys.empty() || own.empty() || std::any_of(own.begin(), own.end(), [&](const std::string& key) { return keys.contains(key); });
  };
  std::size_t others = 0;
  for (std::size_t i = all.size(); i-- > 0;) {
    const bool in_core = std::binary_search(core.begin(), core.end(), i);
    if (!in_core && (others == count || !matters(all[i]))) continue;
    if (!in_core && i < core.back()) ++others;
    scenario.operations.push_back(std::move(all[i]));
  }
  std::reverse(scenario.operations.begin(), scenario.operations.end());
  return scenario;
}

std::vector<Micros> moments_of(const Scenario& scenario) {
  std::vector<Micros> moments{0, scenario.duration};
  for (const Planned& planned : scenario.operations) moments.push_back(planned.at);
  for (const Fault& fault : scenario.faults) moments.insert(moments.end(), {fault.at, fault.until});
  sort_and_unique(moments);
  return moments;
}

Scenario with_shorter_gaps(Scenario scenario, Micros gap_max, Micros from, Micros to) {
  const std::vector<Micros> before = moments_of(scenario);
  std::vector<Micros> after{0};
  for (std::size_t i = 0; i + 1 < before.size(); ++i) {
    const Micros gap = before[i + 1] - before[i];
    after.push_back(after.back() + (before[i] >= from && before[i] <= to ? std::min(gap, gap_max) : gap));
  }
  const auto move = [&](Micros& time) {
    time = after[static_cast<std::size_t>(std::lower_bound(before.begin(), before.end(), time) - before.begin())];
  };
  move(scenario.duration);
  for (Planned& planned : scenario.operations) move(planned.at);
  for (Fault& fault : scenario.faults) move(fault.at), move(fault.until);
  return scenario;
}

std::vector<std::pair<std::size_t, std::size_t>> links_of_node(std::size_t node, std::size_t nodes) {
  std::vector<std::pair<std::size_t, std::size_t>> links;
  for (std::size_t other = 0; other < nodes; ++other) {
    if (other != node) links.insert(links.end(), {{node, other}, {other, node}});
  }
  std::sort(links.begin(), links.end());
  return links;
}

}  // namespace clio::maelstrom
