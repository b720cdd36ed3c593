// Tested by tests/testing/gate/own_faults_test.cpp.
#include "src/simulator/servers/own_faults.hpp"

#include <algorithm>
#include <utility>

namespace clio {

OwnFaults::OwnFaults(Runtime& runtime, const Launch& launch, FaultCommands& commands, FaultCommands::Told tell)
    : runtime_(runtime), launch_(launch), commands_(commands), tell_(std::move(tell)) {}

void OwnFaults::begin(const run::Fault& fault) {
  ++effects_[fault.name].came;
  start(under_way_.emplace_back(fault, *std::ranges::find(launch_.faults, fault.name, &Launch::OwnFault::name), runtime_));
}

void OwnFaults::end(const run::Fault& fault) {
  for (UnderWay& one : under_way_) {
    if (&one.fault == &fault) undo(one);
  }
}

void OwnFaults::undo(UnderWay& one) {
  if (one.own.undo.empty() || one.undoing) return;
  kill(one, "when its time was over");
  one.undoing = true;
  start(one);
}

void OwnFaults::start(UnderWay& one) {
  const auto ended = [this, &one](const run::Ending& how, const std::string& /*last_line*/) {
    if (one.undoing && !how.has_status(0)) return one.retry.after(FaultCommands::kRepeatAfter, [this, &one] { start(one); });
    if (!one.undoing && how.has_status(0)) ++effects_[one.own.name].had_effect, ++effects_[one.own.name].amount;
    if (one.undoing || one.own.undo.empty()) under_way_.remove_if([&one](const UnderWay& other) { return &other == &one; });
  };
  one.command = commands_.start(one.own.name, one.fault.node(), one.undoing ? one.own.undo : one.own.command, ended);
}

void OwnFaults::kill(const UnderWay& one, const std::string& when) {
  if (!commands_.runs(one.command)) return;
  const std::string what = "was still running " + when + ", and was killed";
  commands_.kill(one.command, what);
  tell_(one.fault.node(), (one.undoing ? "the undo of " : "") + label_of(one.fault, launch_.roles) + " " + what);
}

void OwnFaults::undo_all() {
  for (UnderWay& one : under_way_) undo(one);
  commands_.allow_time_to_end();
}

std::vector<Warning> OwnFaults::give_up() {
  std::vector<Warning> remarks;
  for (const UnderWay& one : under_way_) {
    const std::string& name = one.own.name;
    if (one.undoing)
      remarks.push_back({"undo-failed", "the undo command of the fault \"" + name + "\" did not succeed; see fault-" + name + ".log"});
    if (runtime_.stop_signal() == 0) kill(one, "after the faults");
  }
  under_way_.clear();
  return remarks;
}

void OwnFaults::set_effects(run::FaultEffects& effects) const {
  for (const auto& [name, effect] : effects_) effects[name] = effect;
}

}  // namespace clio
