// Rounds (src/simulator/swarm/rounds.hpp) in the store's simulator: the messages that wait on their links, and what the adversary learns of
// the run.
//
// The adversary adds only faults and operations, so a scenario that lists those gives the same run without it. A manager can talk to the
// nodes of each round's side, and to no others.
//
// Tested by tests/store/simulated_rounds_test.cpp.
#include <algorithm>
#include <utility>

#include "src/store/sim/simulation.hpp"

namespace clio::store {

void Simulation::begin_rounds() {
  const auto end_at = [this](Time at) { events_.add({.at = std::clamp(at, now_, config_.duration), .kind = Event::Kind::end_of_rounds}); };
  if (config_.schedule) {
    driver_.postpone_healing();  // the last rounds may have no operations
    return end_at(std::ranges::max(*config_.schedule, {}, &Fault::until).until);
  }
  const auto wake_at = [this](Time at) {
    events_.add({.at = std::max(at, now_), .kind = Event::Kind::wake_rounds, .life = ++rounds_wake_});
  };
  run::Rounds::Hooks hooks{.due = std::bind_front(&Simulation::due, this), .send = {}, .wake_at = wake_at, .over = [](Time) {}};
  if (config_.calls_on_demand()) {
    driver_.postpone_healing();
    hooks.send = [this](const Call& call) { driver_.add_call(now_, call); };
    hooks.over = end_at;
  }
  rounds_.emplace(config_, faults_, std::move(hooks));
  rounds_->start(now_);
}

void Simulation::finish_rounds() {
  run_.plan.insert(run_.plan.end(), driver_.added_calls().begin(), driver_.added_calls().end());
  run_.schedule = faults_.as_run();
  const Time end = faults_.healed() ? healed_at_ : config_.duration;
  for (Fault& fault : run_.schedule) fault.until = std::max(fault.at + 1, std::min(fault.until, end));
  // A late link often has nothing to keep, which deserves no warning.
  const auto holds = run_.fault_effects.find(name_of(Fault::Kind::hold));
  if (holds != run_.fault_effects.end() && holds->second.had_effect == 0) run_.fault_effects.erase(holds);
}

void Simulation::handle_in_rounds(const Event& event) {
  if (event.kind == Event::Kind::end_of_link) return reach_end_of_link(event);
  if (event.kind == Event::Kind::release_link) return release({event.what, event.who});
  if (event.kind == Event::Kind::end_of_rounds) return driver_.allow_healing(now_);
  if (event.kind == Event::Kind::wake_rounds && event.life == rounds_wake_) return rounds_->wake(now_);
  const bool is_sync_of_replica = event.kind == Event::Kind::end_of_sync && event.who < config_.nodes;
  if (is_sync_of_replica && machines_[event.who].life == event.life) rounds_->stepped(now_, node_at(event.who), /*is_sync=*/true);
}

/// The links are asked again after all other faults of this moment.
void Simulation::announce_in_rounds(const Fault& fault, bool begins) {
  if (fault.kind != Fault::Kind::round && fault.kind != Fault::Kind::hold) return;
  if (rounds_ && begins && fault.kind == Fault::Kind::round && fault.side.size() > 1) rounds_->round_began(now_);
  for (auto& [link, queue] : link_queues_) {
    if (queue.messages.empty() || std::exchange(queue.is_draining, true)) continue;
    events_.add({.at = now_, .kind = Event::Kind::release_link, .who = link.second, .what = link.first});
  }
}

/// A script's sentences count like the log lines of a server.
void Simulation::note_in_rounds(Node node, const Note& note) {
  const bool claims = note.what == Note::What::explained && run::claims_lead(note.text);
  if (note.what == Note::What::leads || claims) rounds_->leads(now_, node, /*is_logged=*/true);
}

/// `event.at` is when the message reached the end of its link.
run::Arrival Simulation::arrival_of(const Event& event) const {
  const MessageUnderWay& message = pool_[event.what];
  const auto replica = [&](run::Endpoint one, run::Endpoint other) { return node_at(one < config_.nodes ? one : other); };
  return {.from = replica(message.from, message.to),
          .to = replica(message.to, message.from),
          .bytes = std::get<std::string>(message.content).size(),
          .at = event.at};
}

void Simulation::reach_end_of_link(const Event& event) {
  constexpr std::size_t kWaitingMax = 64;  // or a protocol that retransmits would fill the memory
  std::deque<Event>& waiting = link_queues_[{pool_[event.what].from, event.who}].messages;
  const bool is_behind = !waiting.empty() && network_.lets_in(arrival_of(waiting.front()), now_);
  if (!is_behind && network_.lets_in(arrival_of(event), now_)) return leave_link(event);
  if (waiting.size() == kWaitingMax) return drop(event.what, "too many messages wait on the link");
  waiting.push_back(event);
}

void Simulation::release(Link link) {
  constexpr std::size_t kPausesMax = 16;  // a long queue passes several messages at a time, so that it catches up with its sender
  LinkQueue& queue = link_queues_[link];
  queue.is_draining = false;
  const std::size_t at_a_time = 1 + queue.messages.size() / kPausesMax;
  for (std::size_t taken = 0; !queue.messages.empty() && !stopped(); ++taken) {
    const Event event = queue.messages.front();
    const std::optional<Time> pause = network_.lets_in(arrival_of(event), now_);
    if (!pause) return;
    queue.is_draining = *pause > 0 && taken >= at_a_time;
    if (queue.is_draining)
      return events_.add({.at = now_ + *pause, .kind = Event::Kind::release_link, .who = link.second, .what = link.first});
    queue.messages.pop_front();
    leave_link(event);
  }
}

void Simulation::leave_link(Event event) {
  const run::Arrival arrival = arrival_of(event);
  if (rounds_ && arrival.from != arrival.to && machines_[event.who].protocol != nullptr) rounds_->received(now_, arrival);
  event.kind = Event::Kind::message;
  arrive(event);
}

void Simulation::drop_queue(Link link, const char* why) {
  const auto queue = link_queues_.find(link);
  if (queue == link_queues_.end()) return;
  for (const Event& event : std::exchange(queue->second.messages, {})) drop(event.what, why);
}

void Simulation::reset_connections(Node node, NodeSet only_to) {
  for (const Node peer : only_to.empty() ? NodeSet::first(machines_.size()) : only_to) {
    drop_queue({index(node), index(peer)}, "the link was reset");
    drop_queue({index(peer), index(node)}, "the link was reset");
  }
}

}  // namespace clio::store
