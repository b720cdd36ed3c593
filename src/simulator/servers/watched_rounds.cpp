// Tested by tests/testing/gate/rounds_test.cpp.
#include "src/simulator/servers/watched_rounds.hpp"

#include <algorithm>
#include <utility>

#include "base/text/utf8.hpp"
#include "src/support/text/masked_line.hpp"

namespace clio {
namespace {

constexpr std::string_view kNoLeader = "none";

/// Only a scenario by hand has these. No account can say who could talk in them. The faults are sorted by their beginnings.
bool have_overlapping_rounds(const std::vector<run::Fault>& faults) {
  run::Time end = 0;
  for (const run::Fault& fault : faults) {
    if (fault.kind != run::Fault::Kind::round) continue;
    if (fault.at + 1 < end) return true;
    end = fault.until;
  }
  return false;
}

}  // namespace

WatchedRounds::WatchedRounds(Runtime& runtime, const run::Scenario& config, std::string leader)
    : runtime_(runtime),
      config_(config),
      leader_pattern_(std::move(leader)),
      leader_lines_(leader_pattern_.empty() ? LinePatterns() : LinePatterns::of({leader_pattern_}).value()) {
  for (std::size_t node = 0; node < config.nodes; ++node) sync_ends_.emplace_back(runtime);
}

void WatchedRounds::begin(run::FaultRunner& runner, const run::Changes& changes, run::RoundFaults::Due due, CallsOnDemand* sessions) {
  began_ = runtime_.now();
  if (!config_.plays_rounds()) return;
  run::Rounds::Hooks hooks{.due = std::move(due),
                           .send = {},
                           .wake_at = [this](run::Time at) { waking_.at(began_ + at, [this] { adversary_->wake(now()); }); },
                           .over = [](run::Time) {}};
  if (sessions != nullptr) {
    hooks.send = std::bind_front(&CallsOnDemand::send, sessions);
    hooks.over = std::bind_front(&CallsOnDemand::close, sessions);
  }
  adversary_.emplace(config_, runner, std::move(hooks), changes);
  if (said_leader_ != run::kNobody) adversary_->leads(now(), said_leader_, true);
  adversary_->start(now());
}

bool WatchedRounds::logged(run::Node node, const std::string& written, const std::string& shown) {
  constexpr std::size_t kQuotedMax = 200;
  const bool can_lead = index(node) < config_.nodes && leader_pattern_ != kNoLeader;
  if (!can_lead || !(leader_pattern_.empty() ? run::claims_lead(written) : leader_lines_.match(written).has_value())) return false;
  said_leader_ = node;
  observed_.claimants.insert(node);
  if (!had_fault_) observed_.first_leaders = observed_.first_leaders.without(config_.cluster().group_of(node).nodes()).with(node);
  std::erase(claimants_, node);
  claimants_.insert(claimants_.begin(), node);
  heard_.count_leader_line(shortened(masked_line(shown), kQuotedMax));
  account_for_leader(node);
  if (adversary_) adversary_->leads(now(), node, true);
  return true;
}

void WatchedRounds::syncs(run::Node node, run::Time takes) {
  constexpr run::Time kBeforeEnd = 2;  // a crash then still comes in time to undo it
  if (!adversary_) return;
  sync_ends_[index(node)].after(std::max<run::Time>(0, takes - kBeforeEnd), [this, node] { adversary_->stepped(now(), node, true); });
}

run::Node WatchedRounds::likely_leader(run::NodeSet nodes) const {
  const auto said = std::ranges::find_if(claimants_, [&](run::Node node) { return nodes.contains(node); });
  if (said != claimants_.end()) return *said;
  run::Node busiest = *nodes.begin();
  for (const run::Node node : nodes) {
    if (std::ranges::count(talkers_, node) > std::ranges::count(talkers_, busiest)) busiest = node;
  }
  return busiest;
}

void WatchedRounds::taken(const run::Arrival& arrival) {
  constexpr std::size_t kTalkersPerNode = 16;
  talkers_.insert(talkers_.end(), {arrival.from, arrival.to});
  while (talkers_.size() > kTalkersPerNode * config_.nodes) talkers_.pop_front();
  if (config_.cluster().group_of(arrival.to).nodes().contains(arrival.from)) {
    observed_.with_peers.insert(arrival.to);
    if (!had_fault_) last_data_[std::minmax(arrival.from, arrival.to)] = runtime_.now();
  }
  if (under_way_ == 0) return;
  const bool is_late = !accounts_.empty() && arrival.at < accounts_.back().at;
  if (is_late) {
    std::vector<run::RoundAccount::Late>& late = accounts_.back().late;
    auto link = std::ranges::find_if(late, [&](const auto& one) { return one.from == arrival.from && one.to == arrival.to; });
    if (link == late.end()) link = late.insert(link, {.from = arrival.from, .to = arrival.to, .since = arrival.at});
    ++link->packets;
    link->since = std::min(link->since, arrival.at);
  }
  if (adversary_) adversary_->received(now(), arrival);
}

void WatchedRounds::call_ended(const EndedCall& ended) {
  constexpr std::size_t kValueMax = 20;
  const bool succeeded = ended.status == Status::ok;
  if (!accounts_.empty() && under_way_ > 0 && ended.call.operation != run::Operation::read && ended.status != Status::fail)
    accounts_.back().updates.push_back({ended.value.is_null() ? "" : shortened(ended.value.to_json(), kValueMax), succeeded});
  if (adversary_) adversary_->call_ended(now(), ended.call, succeeded, ended.heard);
}

void WatchedRounds::requested(std::size_t session, run::Node node) {
  if (adversary_) adversary_->requested(now(), session, node);
}

void WatchedRounds::change_ended(run::Node node) {
  if (adversary_) adversary_->change_ended(now(), node);
}

/// In a calibration run, no client is active in the last eighth of the time before the first fault. So this sees a leader's heartbeats.
void WatchedRounds::find_hubs() {
  std::map<run::Node, std::size_t> peers;
  for (const auto& [link, at] : last_data_) {
    if (link.first != link.second && at >= runtime_.now() - now() / 8) ++peers[link.first], ++peers[link.second];
  }
  const run::Cluster cluster = config_.cluster();
  for (const auto& [node, count] : peers) {
    const run::NodeSet others = cluster.group_of(node).nodes().without(node);
    std::size_t spokes = 0;
    for (const run::Node other : others) spokes += peers.contains(other) && peers.at(other) == 1 ? 1 : 0;
    if (count > 1 && count == others.size() && spokes == count) observed_.hubs.insert(node);
  }
}

std::size_t WatchedRounds::announce(const run::Fault& fault, bool begins) {
  if (!std::exchange(had_fault_, true)) find_hubs();
  if (fault.kind == run::Fault::Kind::crash && begins) sync_ends_[index(fault.node())].cancel();
  if (fault.kind == run::Fault::Kind::round || fault.kind == run::Fault::Kind::hold) runtime_.ask_again();
  if (fault.kind != run::Fault::Kind::round) return 0;
  under_way_ += begins ? 1 : -1;
  if (!begins) last_end_ = runtime_.now();
  if (is_between_rounds(fault)) return 0;
  if (begins) {
    accounts_.push_back({.at = fault.at, .until = fault.until, .side = fault.side});
    if (adversary_) adversary_->round_began(fault.at);
    if (accounts_.size() == 1 && said_leader_ != run::kNobody) accounts_.back().leaders.push_back({said_leader_, -1});
  }
  for (run::RoundAccount& account : accounts_) {
    if (!begins && account.at == fault.at) account.until = std::min(fault.until, now());
  }
  return begins ? accounts_.size() : 0;
}

bool WatchedRounds::tells_of(const run::Fault& fault) const {
  using enum run::Fault::Kind;
  if (accounts_.empty()) return false;
  if (fault.kind == round && !is_between_rounds(fault)) return true;
  return config_.plays_rounds() &&
         (fault.kind == round || fault.kind == hold || fault.kind == reset || fault.kind == pause || fault.kind == crash);
}

void WatchedRounds::finish(ClientRunResult& result) {
  waking_.cancel();
  for (Alarm& alarm : sync_ends_) alarm.cancel();
  // A link that a swarm holds has often nothing to keep, and that is no sign of a wrong port.
  const auto holds = result.coverage.faults.find(name_of(run::Fault::Kind::hold));
  if (!config_.schedule && holds != result.coverage.faults.end() && holds->second.had_effect == 0) result.coverage.faults.erase(holds);
  adversary_.reset();
  const bool expects_leader =
      leader_pattern_.empty() ? !config_.faults.swarm || !config_.faults.swarm->has_rare_rounds() : leader_pattern_ != kNoLeader;
  if (config_.plays_rounds() && expects_leader) result.coverage.leader_named = {1, said_leader_ != run::kNobody ? 1U : 0U};
  if (!accounts_.empty()) {
    run::FaultEffect& effect = result.coverage.faults[std::string(name_of(run::Fault::Kind::round))];
    result.coverage.leader_lines = heard_.leader_lines;
    effect.came = accounts_.size();
    effect.had_effect = effect.amount > 0 ? effect.came : 0;
  }
  if (have_overlapping_rounds(result.faults)) accounts_.clear();
  result.rounds = accounts_;
  result.observed = observed_;
}

bool WatchedRounds::is_between_rounds(const run::Fault& round) const {
  return round.side.size() < 2 || round.side.intersected(config_.cluster().targets()).empty();
}

void WatchedRounds::account_for_leader(run::Node node) {
  constexpr std::size_t kLeadersMax = 1000;
  if (accounts_.empty()) return;
  std::vector<run::RoundAccount::Lead>& leaders = accounts_.back().leaders;
  const bool is_new = leaders.empty() || leaders.back().node != node || leaders.back().at < 0;
  if (is_new && leaders.size() < kLeadersMax) leaders.push_back({node, now()});
}

}  // namespace clio
