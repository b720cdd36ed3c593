// The simulator: one thread, virtual time, everything drawn from one seed.
//
// A run is a queue of events in virtual time. An event hands one input to one machine (or client), which answers with effects; the
// simulator carries these out: messages take their way through the network, timers run on the machine's own clock, records go to its
// disk, and what stands behind a synced record happens once that is durable. A machine that writes to disk, is slow or paused lets its
// inputs wait. A crash loses whatever is not durable: records that were being written are lost, or, torn, some first part of them is kept.
//
// Chance comes from named streams (random.hpp), one for each link, node and kind of fault, so that a run with one fault or one operation
// less differs from the whole run only by what follows from that: shrinking and replays rely on it.
//
// Tested by tests/store/simulation_test.cpp.

#include "src/store/sim/simulation.hpp"

#include <algorithm>

#include "checker/support/assert.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/simulator/swarm/fault_profile.hpp"
#include "src/store/manager/manager.hpp"
#include "src/store/script/script.hpp"

namespace clio::store {
namespace {

/// "{0: 3, 2: 1}", or an empty string if all entries are 0.
std::string context_text(const Context& context) {
  std::string text;
  for (std::size_t i = 0; i < context.size(); ++i) {
    if (context[i] != 0) text += (text.empty() ? "{" : ", ") + std::to_string(i) + ": " + std::to_string(context[i]);
  }
  return text.empty() ? text : text + '}';
}

}  // namespace

Simulation::Simulation(const RunConfig& config)
    : config_(config), random_(config.seed), run_(prepared(config)),
      network_(config.faults, node_count(config), config.nodes, config.workload.sessions, random_.fork(run::kNetwork)),
      next_operations_(Driver::sessions_max(config)), machines_(node_count(config)), protocols_(config.nodes, nullptr), invariants_(config.protocol->invariants(config.protocol_options())),
      driver_(config, run_, *this) {
  CLIO_ASSERT(config.nodes >= 1 && machines_.size() <= kNodesMax && config.workload.sessions >= 1 && config.workload.keys >= 1);
  for (const Fault& fault : run_.schedule) {
    if (fault.kind == Fault::Kind::join) machines_[index(fault.node())].member = false;
  }
  for (std::size_t i = 0; i < run_.schedule.size(); ++i) {
    due(run_.schedule[i].at, i, true);
    due(run_.schedule[i].until, i, false);
  }
  const bool may_crash = config.nodes >= 3 || config.faults.down_max != 0;  // by default, only a minority may
  if (may_crash && run::AimedCrashes::are_wanted(config)) aimed_.emplace(config, run::kNoChanges.members, faults_, std::bind_front(&Simulation::due, this));
  events_.add({.at = config.duration, .kind = Event::Kind::heal});
  for (std::size_t i = 0; i < machines_.size(); ++i) {
    Random clock = random_.fork(run::kClocks).fork(i);
    machines_[i].skew = clock.between(0, config.faults.skew_max);
    machines_[i].drift_ppm = clock.between(-Time{config.faults.drift_ppm}, Time{config.faults.drift_ppm});
  }
}

RunResult Simulation::run() {
  driver_.start(now_);
  if (queues_messages_) begin_rounds();
  for (std::size_t i = 0; i < machines_.size(); ++i) start(node_at(i));
  while (!driver_.finished() && !stopped() && !events_.empty()) {
    const Event event = events_.take();
    CLIO_ASSERT(event.at >= now_);
    now_ = event.at;
    handle(event);
  }
  run_.ended = now_;
  if (aimed_) run_.schedule = faults_.as_run();
  run_.fault_effects = faults_.effects();
  network_.add_effects(run_.fault_effects);
  for (std::size_t i = 0; config_.protocol->reads_clock && i < config_.nodes; ++i) {
    if (machines_[i].clock(now_) != now_) run_.fault_effects["skewed clock"].count(1);
  }
  run_.message_faults = network_.message_faults();
  if (rounds_) finish_rounds();
  if (!config_.schedule) add_asked(config_, config_.protocol->managed, run_.fault_effects);
  return std::move(run_);
}

void Simulation::handle(const Event& event) {
  switch (event.kind) {
    case Event::Kind::message: return arrive(event);
    case Event::Kind::timer: {
      Machine& machine = machines_[event.who];
      if (machine.protocol == nullptr || machine.life != event.life >> 32 || held_back(machine, event)) return;
      const auto timer = machine.timers.find(event.what);
      if (timer == machine.timers.end() || timer->second != (event.life & 0xFFFFFFFFu)) return;  // set anew or cancelled
      machine.timers.erase(timer);
      return step(node_at(event.who), TimerFired{static_cast<Timer>(event.what)});
    }
    case Event::Kind::disk_done: {
      Machine& machine = machines_[event.who];
      if (machine.life != event.life || !machine.syncing) return;
      make_durable(machine);
      machine.syncing = false;
      std::vector<Effect> rest = std::exchange(machine.deferred, {});
      perform(node_at(event.who), rest, 0);
      return work_off(node_at(event.who));
    }
    case Event::Kind::flush: {
      Machine& machine = machines_[event.who];
      if (machine.life != event.life) return;
      machine.flush_planned = false;
      if (!machine.syncing) make_durable(machine);
      return;
    }
    case Event::Kind::free: return work_off(node_at(event.who));
    case Event::Kind::membership: {
      Machine& machine = machines_[event.who];
      if (machine.protocol == nullptr || machine.life != event.life || held_back(machine, event)) return;
      return step(node_at(event.who), MembershipAsked{event.what != 0});
    }
    case Event::Kind::fault_begins: return faults_.begin(event.who);
    case Event::Kind::fault_ends: return faults_.end(event.who);
    case Event::Kind::heal: return heal();
    case Event::Kind::wake_session: return driver_.woken(now_, session_at(event.who), event.life);
    case Event::Kind::next_operation:
      if (event.life == next_operations_[event.who]) driver_.next_operation(now_, session_at(event.who));
      return;
    case Event::Kind::end_of_link:
    case Event::Kind::release_link:
    case Event::Kind::end_of_sync:
    case Event::Kind::wake_rounds:
    case Event::Kind::end_of_rounds: return handle_in_rounds(event);
  }
}

// Machines.

bool Simulation::held_back(Machine& machine, const Event& event) {
  if (!machine.paused && !machine.syncing && now_ >= machine.busy_until) return false;
  machine.waiting.push_back(event);
  return true;
}

void Simulation::work_off(Node node) {
  Machine& machine = machines_[index(node)];
  while (!machine.waiting.empty() && !machine.paused && !machine.syncing && now_ >= machine.busy_until && !stopped()) {
    const Event event = machine.waiting.front();
    machine.waiting.pop_front();
    handle(event);
  }
}

void Simulation::start(Node node) {
  Machine& machine = machines_[index(node)];
  const bool manager = index(node) >= config_.nodes;
  machine.protocol = manager ? make_manager(config_.protocol_options()) : config_.protocol->replica(node, config_.protocol_options());
  if (!manager) protocols_[index(node)] = machine.protocol.get();
  ++machine.life;
  if (config_.trace) trace({.at = now_, .what = TraceEvent::What::started, .node = node, .text = manager ? "manager" : ""});
  step(node, Started{&machine.durable, machine.life, machine.member});
}

void Simulation::crash(Node node, const Fault& fault, std::size_t number) {
  const bool wipe = fault.kind == Fault::Kind::replace;
  Machine& machine = machines_[index(node)];
  if (machine.protocol == nullptr) return;
  if (config_.trace) trace({.at = now_, .what = TraceEvent::What::stopped, .node = node});
  // A node that is a quorum by itself decides before its sync is over. The invariants have seen a decision that may now be undone,
  // although nobody has heard of it. So from here on only the history judges the run.
  const std::size_t members_min = config_.options.members_min != 0 ? config_.options.members_min : (config_.nodes + 1) / 2;
  if (machine.syncing && (config_.nodes == 1 || (config_.protocol->managed && members_min == 1))) invariants_.reset();
  if (fault.torn && !machine.unsynced.empty()) {  // a first part of what was being written is whole on the disk; the record behind it is torn, and so absent
    Random disk = random_.fork(run::kDisks).fork(number);
    machine.unsynced.resize(disk.below(machine.unsynced.size() + 1));
    make_durable(machine);
  }
  if (wipe) machine.durable.clear();
  lose_messages(node, fault.lost_to);
  machine.protocol.reset();
  if (index(node) < protocols_.size()) protocols_[index(node)] = nullptr;
  machine.unsynced.clear();
  machine.deferred.clear();
  machine.timers.clear();
  machine.syncing = machine.flush_planned = machine.paused = false;
  machine.busy_until = 0;
  ++machine.life;
  for (const Event& event : std::exchange(machine.waiting, {})) {
    if (event.kind == Event::Kind::message) arrive(event);  // and is lost
  }
  if (config_.replay.hold_answers) {
    std::erase_if(held_answers_, [&](const auto& held) { return held.first == node; });
    if (wipe) {
      std::erase_if(has_got_, [&](const auto& got) { return got.first.first == node; });
      for (auto& [token, held] : held_by_) held.by.erase(node);
    }
    release_answers();
  }
}

void Simulation::lose_messages(Node from, NodeSet to) {
  for (MessageUnderWay& message : pool_) {
    const bool is_to_peer = message.to < machines_.size() && to.contains(node_at(message.to));
    if (message.from == index(from) && is_to_peer && message.arrives_at >= now_) message.is_lost = true;
  }
  for (const Node peer : to) drop_queue({index(from), index(peer)}, "the sender crashed");
}

void Simulation::step(Node node, const Input& input) {
  Machine& machine = machines_[index(node)];
  effects_.clear();
  effects_.explanation = config_.explanation;
  effects_.traces_explanations = config_.trace || rounds_.has_value();
  effects_.goals = &run_.goals;
  effects_.wall_clock = machine.clock(now_) + machine.jump;
  machine.protocol->step(machine.clock(now_), input, effects_);
  ++run_.count.steps;
  if (machine.step_time > 0) {
    machine.busy_until = now_ + machine.step_time;
    events_.add({.at = machine.busy_until, .kind = Event::Kind::free, .who = static_cast<std::uint32_t>(index(node))});
  }
  perform(node, effects_.list(), 0);
  if (config_.watch_nodes) config_.watch_nodes(node, *machine.protocol, run_.trace.size());
  if (config_.watch_states) config_.watch_states(now_, node, *machine.protocol);
  check(node);
}

void Simulation::check(Node stepped) {
  if (!invariants_ || index(stepped) >= protocols_.size()) return;
  std::string broken = invariants_->broken(protocols_, stepped);
  if (broken.empty() || !run_.broken.empty()) return;
  run_.broken = "at " + in_seconds(now_) + ", after a step of n" + std::to_string(index(stepped)) + ": " + broken;
  run_.invariant = broken;
  run_.broken_at = now_;
}

void Simulation::perform(Node node, std::vector<Effect>& effects, std::size_t from) {
  Machine& machine = machines_[index(node)];
  const auto who = static_cast<std::uint32_t>(index(node));
  const auto on_disk = [](const Effect& effect) { return std::holds_alternative<Persist>(effect) || std::holds_alternative<Forget>(effect); };
  for (std::size_t i = from; i < effects.size(); ++i) {
    Effect& effect = effects[i];
    if (on_disk(effect)) {
      bool sync = false;  // one sync for all records that stand together
      for (; i < effects.size() && on_disk(effects[i]); ++i) {
        if (const auto* persist = std::get_if<Persist>(&effects[i])) sync = sync || persist->sync;
        machine.unsynced.push_back(std::move(effects[i]));
      }
      --i;
      if (sync) {
        ++run_.count.syncs;
        Random disk = random_.fork(run::kDisks).fork((static_cast<std::uint64_t>(who) << 32) + run_.count.syncs);
        const Time takes = disk.waiting(faults_.healed() ? config_.faults.sync : slow_sync_of(config_.faults, config_.seed, node));
        if (takes == 0) {
          make_durable(machine);
          continue;
        }
        machine.syncing = true;
        machine.deferred.assign(std::make_move_iterator(effects.begin() + static_cast<std::ptrdiff_t>(i) + 1), std::make_move_iterator(effects.end()));
        events_.add({.at = now_ + takes, .kind = Event::Kind::disk_done, .who = who, .life = machine.life});
        constexpr Time kBeforeEnd = 2;  // a crash then still comes in time to undo the sync
        if (rounds_) events_.add({.at = now_ + std::max<Time>(0, takes - kBeforeEnd), .kind = Event::Kind::end_of_sync, .who = who, .life = machine.life});
        return;
      }
      if (!machine.flush_planned) {
        machine.flush_planned = true;
        events_.add({.at = now_ + 50 * kMillisecond, .kind = Event::Kind::flush, .who = who, .life = machine.life});
      }
    } else if (auto* send = std::get_if<Send>(&effect)) {
      if (index(send->to) < machines_.size()) transmit(who, static_cast<run::Endpoint>(index(send->to)), std::move(send->bytes));
    } else if (const auto* timer = std::get_if<SetTimer>(&effect)) {
      const std::uint64_t number = ++machine.timers_set & 0xFFFFFFFFu;
      machine.timers[static_cast<std::uint64_t>(timer->timer)] = number;
      ++timers_set_;
      if (config_.protocol->script != nullptr && is_flooded()) fail_for_flood(*config_.protocol->script, node_at(who));
      Time delay = timer->delay;
      if (timer->jitter > 0) delay += random_.fork(run::kTimers).fork((static_cast<std::uint64_t>(who) << 32) + machine.timers_set).between(0, timer->jitter);
      events_.add({.at = now_ + machine.real(std::max<Time>(0, delay)), .kind = Event::Kind::timer, .who = who,
                   .what = static_cast<std::uint64_t>(timer->timer), .life = (machine.life << 32) | number});
    } else if (const auto* cancel = std::get_if<CancelTimer>(&effect)) {
      machine.timers.erase(static_cast<std::uint64_t>(cancel->timer));
    } else if (auto* reply = std::get_if<Reply>(&effect)) {
      if (index(reply->token.session) >= Driver::sessions_max(config_)) continue;
      if (config_.replay.hold_answers && reply->answer.outcome == Outcome::ok && reply->answer.success && !everybody_holds(reply->token)) {
        held_answers_.emplace_back(node, std::move(*reply));
        continue;
      }
      if (config_.trace) trace({.at = now_, .what = TraceEvent::What::answered, .node = node, .token = reply->token, .text = text_of(reply->answer), .is_ok = reply->answer.outcome == Outcome::ok});
      transmit(who, endpoint(reply->token.session), std::move(*reply));
    } else if (auto* note = std::get_if<Note>(&effect)) {
      if (config_.replay.hold_answers) note_held(node, *note);
      if (rounds_) note_in_rounds(node, *note);
      if (config_.trace) trace({.at = now_, .what = TraceEvent::What::noted, .node = node, .note = std::move(*note)});
    }
  }
}

// A replay in which nobody is told that a write is done before every replica that runs holds it: as if replication were synchronous.

void Simulation::note_held(Node node, const Note& note) {
  if (note.what != Note::What::applied && note.what != Note::What::invalidated) return;
  Version& version = has_got_[{node, note.key}];
  version = std::max(version, note.version);
  if (const auto held = held_by_.find(note.token); held != held_by_.end()) {
    held->second.by.insert(node);
    held->second.key = note.key, held->second.version = note.version;
  }
  release_answers();
}

bool Simulation::everybody_holds(const Token& token) const {
  const auto held = held_by_.find(token);
  if (held == held_by_.end()) return true;  // a read
  const auto holds = [&](Node node) {
    if (held->second.by.contains(node)) return true;
    const auto got = has_got_.find({node, held->second.key});
    return held->second.version != 0 && got != has_got_.end() && got->second >= held->second.version;
  };
  for (std::size_t i = 0; i < config_.nodes; ++i) {
    if (machines_[i].protocol != nullptr && !holds(node_at(i))) return false;
  }
  return true;
}

void Simulation::release_answers() {
  for (std::size_t i = 0; i < held_answers_.size();) {
    if (!everybody_holds(held_answers_[i].second.token)) {
      ++i;
      continue;
    }
    auto [node, reply] = std::move(held_answers_[i]);
    held_answers_.erase(held_answers_.begin() + static_cast<std::ptrdiff_t>(i));
    if (machines_[index(node)].protocol == nullptr) continue;  // it crashed before it could say so
    if (config_.trace) trace({.at = now_, .what = TraceEvent::What::answered, .node = node, .token = reply.token, .text = text_of(reply.answer), .is_ok = reply.answer.outcome == Outcome::ok});
    transmit(static_cast<run::Endpoint>(index(node)), endpoint(reply.token.session), std::move(reply));
  }
}

void Simulation::make_durable(Machine& machine) {
  for (Effect& effect : machine.unsynced) {
    if (auto* persist = std::get_if<Persist>(&effect)) {
      machine.durable[persist->slot] = std::move(persist->bytes);
    } else {
      const Forget& forget = std::get<Forget>(effect);
      machine.durable.erase(machine.durable.lower_bound(forget.first), machine.durable.upper_bound(forget.last));
    }
  }
  machine.unsynced.clear();
}

// Messages.

void Simulation::transmit(run::Endpoint from, run::Endpoint to, std::variant<std::string, ClientRequest, Reply> content) {
  constexpr Time kToItselfInScript = 100;  // so that a script that keeps sending to itself does not take a million steps a second
  run::Network::Fate fate{.delay = config_.protocol->script != nullptr ? kToItselfInScript : 1};
  if (from != to) fate = network_.fate(from, to, now_);
  if (!config_.replay.prompt.empty() && from < machines_.size() && to < machines_.size()) {
    const Replay::Link link{node_at(from), node_at(to), fate.number};
    if (std::find(config_.replay.prompt.begin(), config_.replay.prompt.end(), link) != config_.replay.prompt.end()) fate = {.delay = config_.faults.delay_min, .number = fate.number};
  }
  const auto* bytes = std::get_if<std::string>(&content);
  if (const auto* reply = std::get_if<Reply>(&content); aimed_ && reply != nullptr && reply->answer.outcome == Outcome::ok) aimed_->responded(now_, index(reply->token.session), node_at(from));
  if (bytes != nullptr) {
    if (aimed_ && from != to && to < config_.nodes) aimed_->sent_to_peer(now_, node_at(from));
    ++run_.count.sent;
    run_.count.bytes += bytes->size();
    if (config_.watch_messages) config_.watch_messages(*bytes);
    if (config_.trace) {
      trace({.at = now_, .what = TraceEvent::What::sent, .node = node_at(from), .peer = node_at(to), .message = fate.number,
             .text = machines_[from].protocol->describe(*bytes)});
    }
  }
  if (fate.loss != run::Network::Loss::none) {
    ++run_.count.lost;
    if (config_.trace && bytes != nullptr) {
      trace({.at = now_, .what = TraceEvent::What::dropped, .node = node_at(from), .peer = node_at(to), .message = fate.number,
             .text = fate.loss == run::Network::Loss::cut ? "the network is partitioned" : "lost"});
    }
    return;
  }
  const Event::Kind kind = queues_messages_ && bytes != nullptr && from != to ? Event::Kind::end_of_link : Event::Kind::message;
  const auto put = [&](MessageUnderWay message, Time delay) {
    message.arrives_at = now_ + delay;
    bytes_in_flight_ += message.weight();
    if (config_.protocol->script != nullptr && is_flooded()) fail_for_flood(*config_.protocol->script, node_at(from));
    std::uint64_t place = pool_.size();
    if (free_.empty()) {
      pool_.push_back(std::move(message));
    } else {
      place = free_.back();
      free_.pop_back();
      pool_[place] = std::move(message);
    }
    events_.add({.at = now_ + delay, .kind = kind, .who = to, .what = place});
  };
  if (fate.second_delay > 0) put({from, to, fate.number, true, content}, fate.second_delay);
  put({from, to, fate.number, false, std::move(content)}, fate.delay);
}

/// True if the messages in flight need too much memory, or if there have been far more messages and timers than any protocol needs.
bool Simulation::is_flooded() const {
  constexpr std::uint64_t kBytesInFlightMax = std::uint64_t{256} << 20, kMessagesAtFirst = 100'000, kMessagesOfALink = 10;
  const std::uint64_t occasions = run_.operations.size() + static_cast<std::uint64_t>(now_ / kMillisecond);
  return bytes_in_flight_ > kBytesInFlightMax || run_.count.sent + timers_set_ > kMessagesAtFirst + kMessagesOfALink * machines_.size() * machines_.size() * occasions;
}

MessageUnderWay Simulation::take_message(std::uint64_t place) {
  free_.push_back(place);
  bytes_in_flight_ -= pool_[place].weight();
  return std::move(pool_[place]);
}

void Simulation::drop(std::uint64_t place, const char* why) {
  const MessageUnderWay message = take_message(place);
  ++run_.count.lost;
  if (config_.trace && std::holds_alternative<std::string>(message.content))
    trace({.at = now_, .what = TraceEvent::What::dropped, .node = node_at(message.from), .peer = node_at(message.to), .message = message.number, .text = why});
}

void Simulation::arrive(const Event& event) {
  if (event.who < machines_.size()) {
    Machine& machine = machines_[event.who];
    const Node node = node_at(event.who);
    if (pool_[event.what].is_lost) return drop(event.what, "the sender crashed");
    if (machine.protocol == nullptr) return drop(event.what, "the receiver is down");
    if (held_back(machine, event)) return;
    const MessageUnderWay message = take_message(event.what);
    const auto* bytes = std::get_if<std::string>(&message.content);
    if (bytes == nullptr) {
      const auto& request = std::get<ClientRequest>(message.content);
      if (aimed_) aimed_->requested(index(request.token.session), node);
      if (config_.replay.hold_answers && request.command.operation != Operation::read) held_by_.try_emplace(request.token);
      if (config_.trace) trace({.at = now_, .what = TraceEvent::What::asked, .node = node, .token = request.token, .text = text_of(request.command)});
      return step(node, request);
    }
    ++run_.count.delivered;
    if (config_.trace) {
      trace({.at = now_, .what = TraceEvent::What::delivered, .node = node, .peer = node_at(message.from), .message = message.number,
             .text = machine.protocol->describe(*bytes)});
    }
    return step(node, Received{node_at(message.from), *bytes});
  }
  const MessageUnderWay message = take_message(event.what);
  const auto& reply = std::get<Reply>(message.content);
  if (traces_contexts()) contexts_[reply.token].second = context_text(reply.answer.context);
  driver_.answered(now_, node_at(message.from), reply.token, reply.answer);
}

// Clients.

void Simulation::ask(Session session, Node node, const ClientRequest& request) {
  if (traces_contexts()) contexts_[request.token].first = context_text(request.context);
  transmit(endpoint(session), static_cast<run::Endpoint>(index(node)), request);
  if (rounds_) rounds_->requested(now_, index(session), node);
}

void Simulation::wake(Session session, Time at, std::uint64_t number) {
  events_.add({.at = at, .kind = Event::Kind::wake_session, .who = static_cast<std::uint32_t>(index(session)), .life = number});
}

void Simulation::begin_at(Session session, Time at) {
  // Rounds start several sessions at once. Their replay schedules them earlier, and must keep their order.
  const std::uint64_t order = queues_messages_ ? (std::uint64_t{1} << 61) + index(session) : 0;
  events_.add({.at = at, .order = order, .kind = Event::Kind::next_operation, .who = static_cast<std::uint32_t>(index(session)), .life = ++next_operations_[index(session)]});
}

void Simulation::invoked(std::size_t operation, const Token& token) {
  if (aimed_ && run_.operations[operation].command.operation != Operation::read) aimed_->update_began(index(token.session));
  if (!config_.trace) return;
  trace({.at = now_, .what = TraceEvent::What::invoked, .token = token, .operation = operation, .text = text_of(run_.operations[operation].command)});
}

void Simulation::completed(std::size_t operation, const Token& token) {
  const Recorded& ended = run_.operations[operation];
  const bool succeeded = ended.status == Completed::Status::ok;
  if (aimed_) aimed_->update_ended(index(token.session), succeeded);
  // The end of a fixed plan heals the faults, so a fault in response to its last operation would have no time.
  const bool ends_plan = !ended.final_read && ++completed_calls_ == run_.plan.size();
  if (rounds_ && !ended.final_read && !ends_plan) {
    const Call call{.session = index(token.session), .operation = ended.command.operation, .key = ended.command.key};
    rounds_->call_ended(now_, call, succeeded, ended.node == kNobody ? NodeSet() : NodeSet().with(ended.node));
  }
  if (!config_.trace) return;
  trace({.at = now_, .what = TraceEvent::What::completed, .token = token, .operation = operation, .text = std::string(name_of(run_.operations[operation].status))});
  if (const auto contexts = contexts_.extract(token)) std::tie(run_.trace.back().token_sent, run_.trace.back().token_returned) = contexts.mapped();
}

// Faults.

/// Faults come before the other events of their time, and in the order of the schedule, whenever they were added to it.
void Simulation::due(Time at, std::size_t fault, bool begins) {
  events_.add({.at = at, .order = 2 * fault + (begins ? 1 : 2), .kind = begins ? Event::Kind::fault_begins : Event::Kind::fault_ends, .who = static_cast<std::uint32_t>(fault)});
}

void Simulation::announce(const Fault& fault, bool begins) {
  if (queues_messages_) announce_in_rounds(fault, begins);
  if (!config_.trace) return;
  TraceEvent event{.at = now_, .what = begins ? TraceEvent::What::fault : TraceEvent::What::healed, .text = text_of(fault, config_.naming())};
  if (begins) event.label = label_of(fault, config_.naming());
  trace(std::move(event));
}

void Simulation::restart(Node node) {
  if (machines_[index(node)].protocol) return;
  start(node);
}

void Simulation::set_paused(Node node, bool paused) {
  Machine& machine = machines_[index(node)];
  machine.paused = paused && machine.protocol != nullptr;
  if (!paused) work_off(node);
}

/// The operator wants the node to be a member, or not; it is told now, or when it runs again.
void Simulation::set_member(Node node, bool member) {
  Machine& machine = machines_[index(node)];
  machine.member = member;
  events_.add({.at = now_, .kind = Event::Kind::membership, .who = static_cast<std::uint32_t>(index(node)), .what = member ? 1U : 0U, .life = machine.life});
}

void Simulation::heal() {
  if (faults_.healed()) return;
  faults_.heal();
  healed_at_ = now_;
  for (std::size_t i = 0; i < machines_.size(); ++i) {
    if (!machines_[i].member) set_member(node_at(i), true);  // a spare whose time had not come
  }
  driver_.healed(now_);
}

RunResult simulate(const RunConfig& config) { return Simulation(config).run(); }

}  // namespace clio::store
