#pragma once

#include <vector>

#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom {

/// A planned operation in Jepsen's terms (`f` and `value`).
struct Planned {
  Micros at = 0;
  std::size_t worker = 0;
  std::string f;
  Value value = {};

  [[nodiscard]] Call call() const { return call_of(at, {worker, f, value}); }
  friend bool operator==(const Planned&, const Planned&) = default;
};

inline std::vector<Planned> planned_of(const std::vector<run::Invoked>& invoked) {
  std::vector<Planned> all;
  for (const run::Invoked& one : invoked) {
    const Invocation invocation = invocation_of(one.call);
    all.push_back({one.call.at, invocation.worker, invocation.f, invocation.value});
  }
  return all;
}

inline Scenario scenario_of(const Test& test, Micros duration, const std::vector<Planned>& operations, std::vector<Fault> faults = {}) {
  Scenario scenario = test.as_scenario();
  scenario.duration = duration;
  scenario.plan.emplace();
  for (const Planned& planned : operations) scenario.plan->push_back(planned.call());
  scenario.schedule = std::move(faults);
  return scenario;
}

inline constexpr run::Node kN0{0}, kN1{1}, kN2{2};

}  // namespace clio::maelstrom
