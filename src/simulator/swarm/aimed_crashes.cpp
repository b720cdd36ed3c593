// A write is exposed for less than a millisecond between its acknowledgement and its replication, so a crash at a random time misses it.
// Here a crash of the schedule may strike early, by up to its own length, if an update offers such a moment. It then hits the update's
// node. If no update does, it strikes as planned. So the rate of crashes stays as the user has set it.
//
// The meaning of a server's response is not known when it is sent. A response to an update is probably an acknowledgement if its node has
// also acknowledged the previous update.
//
// Tested by tests/store/aimed_crashes_test.cpp and tests/testing/gate/aimed_crashes_test.cpp.
#include "src/simulator/swarm/aimed_crashes.hpp"

#include <algorithm>
#include <utility>

namespace clio::run {
namespace {

constexpr double kAfterAcknowledgementProbability = 0.7;
// A response may consist of several writes, so the crash waits a little. No packet between nodes is this fast by default.
constexpr Time kDelayMax = 100;

bool is_earlier(const Fault& one, const Fault& other) { return one.at < other.at; }

}  // namespace

bool AimedCrashes::are_wanted(const Scenario& scenario) {
  const Faults& faults = scenario.faults;
  return !scenario.schedule && faults.crash_every > 0 && (faults.aimed > 0 || faults.early_crash != 0);
}

AimedCrashes::AimedCrashes(const Scenario& scenario, const Membership& members, FaultRunner& runner, RoundFaults::Due due)
    : scenario_(scenario),
      cluster_(scenario.cluster()),
      members_(members),
      runner_(runner),
      due_(std::move(due)),
      random_(Random(scenario.seed).fork(kSchedule).fork(hash_of("aimed"))) {
  const Faults& faults = scenario.faults;
  if (faults.early_crash != 0) {
    const auto updates = static_cast<std::size_t>(static_cast<double>(scenario.workload.operations) * (1 - scenario.workload.reads));
    updates_until_early_crash_ = 1 + random_.below(1 + updates / 2);
    Fault crash{.until = 1 + faults.crash_for / 4 + random_.waiting(faults.crash_for * 3 / 4), .kill = random_.chance(faults.kills)};
    crash.in_sync = faults.in_sync == 1;
    crash.torn = !crash.kill && (random_.chance(faults.torn) || crash.in_sync);
    wait(crash, std::nullopt);
  }
  const std::deque<Fault>& schedule = runner.schedule();
  for (std::size_t number = 0; number < schedule.size(); ++number) {
    const Fault& fault = schedule[number];
    if (fault.kind != Fault::Kind::crash || fault.in_sync) continue;
    const auto is_simultaneous = [&](const Fault& other) { return &other != &fault && other.takes_node_down() && other.at == fault.at; };
    const auto [first, end] = std::ranges::equal_range(schedule, fault, is_earlier);
    if (random_.chance(faults.aimed) && std::none_of(first, end, is_simultaneous)) wait(fault, number);
  }
}

void AimedCrashes::wait(const Fault& crash, std::optional<std::size_t> number) {
  const bool awaits_acknowledgement = random_.chance(scenario_.faults.aimed > 0 ? kAfterAcknowledgementProbability : 1);
  waiting_.push_back({crash, number, awaits_acknowledgement ? 0 : 1 + static_cast<std::size_t>(random_.below(scenario_.nodes))});
}

void AimedCrashes::requested(std::size_t session, Node node) {
  if (const auto update = updates_.find(session); update != updates_.end()) update->second = node;
}

void AimedCrashes::sent_to_peer(Time now, Node node) {
  const auto is_at_node = [node](const auto& update) { return update.second == node; };
  if (node != last_acknowledger_ || std::ranges::none_of(updates_, is_at_node)) return;
  Waiting* const waiting = due_crash(now);
  if (waiting == nullptr || waiting->messages_until_crash == 0) return;
  if (--waiting->messages_until_crash == 0) strike(now, node, *waiting);
}

void AimedCrashes::responded(Time now, std::size_t session, Node node) {
  if (node != last_acknowledger_ || !updates_.contains(session)) return;
  if (Waiting* const waiting = due_crash(now)) strike(now, node, *waiting);
}

void AimedCrashes::acknowledged(Time now, std::size_t session, Node node) {
  last_acknowledger_ = node;
  responded(now, session, node);
}

void AimedCrashes::update_ended(std::size_t session, bool succeeded) {
  const auto update = updates_.extract(session);
  if (!update || !succeeded) return;
  last_acknowledger_ = update.mapped();
  if (updates_until_early_crash_ > 0) --updates_until_early_crash_;
}

bool AimedCrashes::has_crashed() const {
  for (std::size_t number = 0; number < runner_.schedule().size(); ++number) {
    if (runner_.schedule()[number].kind == Fault::Kind::crash && runner_.has_begun(number)) return true;
  }
  return false;
}

AimedCrashes::Waiting* AimedCrashes::due_crash(Time now) {
  if (runner_.healed() || now < scenario_.faults.calm) return nullptr;
  const auto is_late = [&](const Waiting& one) { return one.number ? one.crash.at <= now + kDelayMax : has_crashed(); };
  while (!waiting_.empty() && is_late(waiting_.front())) waiting_.pop_front();
  const auto is_due = [&](const Waiting& one) {
    if (!one.number) return updates_until_early_crash_ == 0;
    return one.crash.at > now + kDelayMax && one.crash.at - now <= one.crash.until - one.crash.at;
  };
  // The early crash must not hold up the first of the others.
  const auto end = waiting_.begin() + std::min<std::ptrdiff_t>(2, std::ssize(waiting_));
  const auto due = std::find_if(waiting_.begin(), end, is_due);
  return due != end ? &*due : nullptr;
}

/// The node must be up again before the next fault takes down a node of its role. Returns nullopt if it may not go down at all.
std::optional<Time> AimedCrashes::latest_restart(Time at, Node node, const Waiting& waiting) const {
  const Cluster::Group& group = cluster_.group_of(node);
  if (!group.takes_faults()) return std::nullopt;
  Time latest = scenario_.duration;
  NodeSet down;
  for (std::size_t number = 0; number < runner_.schedule().size(); ++number) {
    const Fault& other = runner_.schedule()[number];
    if (number == waiting.number || runner_.has_ended(number) || !other.takes_node_down() || !group.nodes().contains(other.node()))
      continue;
    if (other.at > at) {
      latest = std::min(latest, other.at - 1);
      continue;
    }
    for (const Node its_node : other.nodes) down.insert(its_node);
  }
  if (waiting.crash.nodes.size() > 1 && !down.empty()) return std::nullopt;
  if (down.contains(node) || down.size() >= members_.down_max_of(group, scenario_.faults.down_max)) return std::nullopt;
  return latest;
}

void AimedCrashes::strike(Time now, Node node, Waiting& waiting) {
  const Time at = now + random_.across(1, kDelayMax), length = waiting.crash.until - waiting.crash.at;
  const std::optional<Time> latest = latest_restart(at, node, waiting);
  // A later update may offer more room. The early crash does not wait for that, because the run may end before the next crash.
  if (!latest || *latest - at <= (waiting.number ? length / 2 : 0)) return;
  Fault crash = waiting.crash;
  crash.at = at;
  crash.until = std::min(*latest, at + length);
  if (crash.nodes.empty()) crash.nodes = {node};
  if (std::count(crash.nodes.begin(), crash.nodes.end(), node) == 0) crash.nodes.front() = node;
  std::ranges::sort(crash.nodes);
  crash.lost_to = draw_lost_to(scenario_.faults, crash, scenario_.nodes, random_);
  if (waiting.number) runner_.leave_out(*waiting.number);
  const std::optional<std::size_t> replaced = waiting.number;
  std::erase_if(waiting_, [&](const Waiting& one) { return !one.number || one.number == replaced; });
  const std::size_t number = runner_.add(crash);
  due_(crash.at, number, true);
  due_(crash.until, number, false);
}

}  // namespace clio::run
