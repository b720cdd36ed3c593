// Tested by tests/testing/gate/changes_test.cpp.
#include "src/simulator/servers/change_commands.hpp"

#include <algorithm>

#include "base/text/utf8.hpp"
#include "src/simulator/scenario/time_units.hpp"

namespace clio {

using ChangeKind = run::Fault::Kind;

ChangeCommands::ChangeCommands(Runtime& runtime, const Launch& launch, const run::Scenario& config, run::Changes& changes,
                               FaultCommands& commands, Hooks hooks)
    : runtime_(runtime), launch_(launch), config_(config), changes_(changes), commands_(commands), hooks_(std::move(hooks)) {}

void ChangeCommands::begin(const run::Fault& fault) {
  if (fault.kind != ChangeKind::finalize) return void(change_members(fault));
  UnderWay& one = under_way_.emplace_back(fault, runtime_);
  one.settle = [this, version = changes_.versions.begin(fault.kind)](End outcome) {
    if (outcome == End::done) changes_.versions.finalized(version);
  };
  start(one);
}

ChangeCommands::UnderWay& ChangeCommands::change_members(const run::Fault& fault) {
  const run::Node node = fault.node();
  const bool adds = fault.kind == ChangeKind::add, empties = adds && changes_.members.empties(node);
  UnderWay& one = under_way_.emplace_back(fault, runtime_);
  one.settle = [this, node, attempt = changes_.members.begin(node, adds)](End outcome) {
    outcome == End::refused ? changes_.members.end_refused(attempt) : changes_.members.end(attempt, outcome == End::done);
    hooks_.changed(node);
    if (changes_.members.is_in(node)) hooks_.returns(node, false);
    hooks_.ended(node);
  };
  hooks_.changed(node);
  if (adds) hooks_.returns(node, empties);
  start_once_it_listens(one, runtime_.now() + (empties ? run::kSecond : 0));
  return one;
}

/// The command may need what the node writes at its first start. But a node may also refuse to run until it is added.
void ChangeCommands::start_once_it_listens(UnderWay& one, run::Time deadline) {
  constexpr run::Time kLookEvery = 10 * run::kMillisecond;
  if (runtime_.now() >= deadline || hooks_.listens(one.fault.node())) return start(one);
  one.alarm.after(kLookEvery, [this, &one, deadline] { start_once_it_listens(one, deadline); });
}

void ChangeCommands::start(UnderWay& one) {
  const run::Fault& fault = one.fault;
  ++effects_[name_of(fault)].came;
  const run::Node node = fault.nodes.empty() ? changes_.versions.nodes().at(0) : fault.node();
  const FaultCommands::Id id =
      commands_.start(name_of(fault), node, launch_.command_of(fault), std::bind_front(&ChangeCommands::ended, this, std::ref(one)));
  one.alarm.after(config_.liveness, [this, &one, id] {
    const std::string why = "was still running after " + milliseconds_text(config_.liveness) + ", and was killed";
    commands_.kill(id, why);
    ended(one, run::Ending::lost(why), "");
  });
}

void ChangeCommands::ended(UnderWay& one, const run::Ending& how, const std::string& last_line) {
  constexpr int kNotExecutable = 126, kNoSuchCommand = 127;
  constexpr std::size_t kQuotedMax = 200;
  const run::Node node = one.fault.node();
  const bool succeeded = how.has_status(0), is_of_members = one.fault.kind != ChangeKind::finalize;
  const bool refused = !succeeded && is_of_members && how.has_status(changes_.members.rules_of(node)->refused_status);
  if (succeeded) ++effects_[name_of(one.fault)].had_effect, ++effects_[name_of(one.fault)].amount;
  if (refused) refused_.insert(name_of(one.fault));
  if (one.is_scheduled && is_of_members && !refused) of_members_.add({1, succeeded ? 1U : 0U});
  const std::string end = how.text() + (last_line.empty() ? "" : " (" + shortened(last_line, kQuotedMax) + ")");
  if (how.has_status(kNotExecutable) || how.has_status(kNoSuchCommand))
    mistake_ = "the shell cannot run the \"" + name_of(one.fault) + "\" command: it " + end;
  const std::string told =
      succeeded ? " succeeded" : (refused ? " was rejected: its command " : " has an unknown outcome: its command ") + end;
  const auto found = insisting_.find(node);
  if (succeeded || found == insisting_.end() || found->second.last_end.empty())
    hooks_.tell(node, label_of(one.fault, launch_.roles) + told);
  if (found != insisting_.end()) {
    found->second.next = runtime_.now() + FaultCommands::kRepeatAfter;
    found->second.last_end = end;
    found->second.was_refused = refused;
    if (succeeded) insisting_.erase(found);
  }
  const std::function<void(End)> settle = std::move(one.settle);
  under_way_.remove_if([&one](const UnderWay& other) { return &other == &one; });
  settle(succeeded ? End::done : refused ? End::refused : End::in_doubt);
}

bool ChangeCommands::make_whole() {
  const run::Membership& members = changes_.members;
  if (!calm_from_) calm_from_ = runtime_.now() + config_.settle;  // requests that have waited in the network come first
  const bool is_whole = members.doubtful().with(members.leaving()).with(members.late_removals()).empty();
  if (is_whole || !failure_.empty()) return under_way_.empty();
  if (runtime_.now() < *calm_from_) return false;
  for (const run::Node node : members.doubtful()) insist(node, !members.leaving().contains(node));
  if (!members.doubtful().empty() || !under_way_.empty()) return false;
  const run::Node node = members.leaving().with(members.late_removals()).at(0);
  changes_.members.forget_late_removal(node);
  insist(node, true);
  return false;
}

void ChangeCommands::insist(run::Node node, bool adds) {
  if (std::ranges::any_of(under_way_, [node](const UnderWay& one) { return one.fault.node() == node; })) return;
  const run::Fault fault{.kind = adds ? ChangeKind::add : ChangeKind::remove, .nodes = {node}};
  const Insisting& tries = insisting_.try_emplace(node, Insisting{.since = runtime_.now()}).first->second;
  if (runtime_.now() >= tries.since + config_.time_to_recover()) {
    if (!adds && tries.was_refused) {  // the command would succeed if an earlier try had removed the node
      hooks_.tell(node, label_of(fault, launch_.roles) + " is abandoned, because the store keeps rejecting it");
      insisting_.erase(node);
      return insist(node, true);
    }
    failed_step_ = adds ? "add-fails" : "remove-fails";
    failure_ = label_of(fault, launch_.roles) + " did not succeed for " + milliseconds_text(config_.time_to_recover()) +
               " after the faults had healed: on the last attempt, the command " + tries.last_end + "; see fault-" + name_of(fault) +
               ".log";
    if (!adds && changes_.members.rules_of(node)->refused_status == 0)
      failure_ +=
          "\nIf the store rejects this removal by design, make the command exit with status 75, and add \"refused\": 75 to \"members\".";
  } else if (runtime_.now() >= tries.next) {
    if (tries.last_end.empty())
      hooks_.tell(node, label_of(fault, launch_.roles) + " begins now that the faults have healed, and is retried until it succeeds");
    change_members(fault).is_scheduled = false;
  }
}

void ChangeCommands::add_to(run::Coverage& coverage) const {
  for (const std::string& command : refused_)
    coverage.unchecked["some membership changes, because the \"" + command + "\" command rejected them"] = 1;
  for (const auto& [name, effect] : effects_) coverage.faults[name] = effect;
  coverage.member_changes = of_members_;
  if (changes_.versions.nodes().empty()) return;
  coverage.mixed_versions = {1, changes_.versions.have_been_mixed() ? 1U : 0U};
  coverage.whole_upgrades = {1, changes_.versions.have_been_newest() ? 1U : 0U};
}

}  // namespace clio
