// A breadth-first search through the states of a run by hand.
//
// A state is the hosts, what the clients have seen, what is left of the bounds, and the set of all messages sent so far. Delivering a
// message does not take it out of the set. So one state stands for every choice of lost, late and duplicated messages, and neither loss nor
// duplication needs a step or a bound. (Lamport's specifications of Paxos model the network in the same way.)
//
// Tested by tests/store/explore_test.cpp.
#include "src/store/hand/explore.hpp"

#include <algorithm>
#include <deque>
#include <iterator>
#include <unordered_map>
#include <utility>

#include "checker/support/assert.hpp"
#include "src/store/hand/hand_run.hpp"
#include "src/store/hand/transitions.hpp"
#include "src/store/script/script.hpp"

namespace clio::store {
namespace {

using Move = Transitions::Move;
using End = Exploration::End;

constexpr std::uint32_t kStatesBetweenQuestions = 4096;
constexpr std::size_t kPastBytes = 2048, kMessagesMax = 5000;

/// A state is a row of words: these, then the hosts, then the messages in ascending order.
enum Word : std::uint8_t { kPast, kDecided, kCrashes, kTimeouts, kWaits, kIsolations, kHosts };

/// What the clients have seen, and what they can ask next.
struct Past {
  HandClients clients;
  Time now = 0;
  bool acceptable = true;
  std::vector<std::pair<Step, std::uint32_t>> requests;  ///< with their numbers; the node is still to be chosen
};

/// A step of a schedule, before it is known where its message is in flight.
struct Planned {
  Step step;
  std::string bytes;
};

class Search {
 public:
  /// If `eager`, a message that only causes answers arrives at once and counts as no step.
  Search(const RunConfig& config, const Bounds& bounds, bool eager, const std::function<bool(const RunResult&)>& acceptable)
      : config_(config),
        bounds_(bounds),
        eager_(eager),
        acceptable_(acceptable),
        transitions_(*config.protocol, config.protocol_options()),
        size_(transitions_.first().size()) {
    const auto word = [](std::size_t bound) { return static_cast<std::uint32_t>(std::min(bound, kHandStepsMax)); };
    for (const std::vector<Access>& accesses : bounds.clients) {
      result_.succeeded.emplace_back(accesses.size());
      values_ += std::count_if(accesses.begin(), accesses.end(), [](Access one) { return one.operation != Operation::read; });
    }
    row_ = {number_of(HandClients(config), 0), 0, word(bounds.crashes), word(bounds.timeouts), word(bounds.waits), word(bounds.isolations)};
    row_.insert(row_.end(), transitions_.first().begin(), transitions_.first().end());
    states_.add(row_);
    origins_.emplace_back();
    if (transitions_.breaks_invariant(transitions_.first())) result_.end = End::broken;
  }

  Exploration run(const std::function<bool(const Exploration&)>& go_on) {
    for (std::uint32_t state = 0, level_end = 1; state < states_.size() && result_.end == End::confirmed; ++state) {
      if (state == level_end) {
        ++result_.depth;
        level_end = static_cast<std::uint32_t>(states_.size());
      }
      if (result_.depth >= bounds_.steps) {
        result_.cut_by_steps = true;
        break;
      }
      if (state % kStatesBetweenQuestions == 0 && !go_on(counted()))
        result_.end = End::stopped;
      else
        expand(state);
    }
    return counted();
  }

  /// The way to the newest state.
  [[nodiscard]] std::vector<Planned> schedule() const {
    std::vector<Planned> steps;
    for (auto state = static_cast<std::uint32_t>(states_.size() - 1); state != 0; state = origins_[state].first) {
      const auto& [before, move] = origins_[state];
      Planned planned;
      planned.step.what = move.what;
      if (asks(move)) planned.step = request_of(pasts_[states_[before][kPast]], move);
      planned.step.node = node_at(move.node);
      planned.step.crash = move.crash;
      if (move.what == Step::What::timer) planned.step.nth = move.item + 1;
      if (move.what == Step::What::deliver) {
        const Transitions::Message& message = transitions_.message(move.item);
        planned.step.node = message.from;
        planned.step.to = message.to;
        planned.bytes = message.bytes;
      }
      steps.push_back(std::move(planned));
    }
    std::ranges::reverse(steps);
    return steps;
  }

 private:
  static bool asks(Move move) { return begins_operation(move.what); }
  static Step request_of(const Past& past, Move move) {
    Step step = std::ranges::find_if(past.requests, [&](const auto& one) { return one.second == move.item; })->first;
    step.node = node_at(move.node);
    return step;
  }

  const Exploration& counted() {
    result_.states = states_.size();
    result_.histories = pasts_.size();
    result_.bytes =
        states_.bytes() + origins_.size() * sizeof(origins_[0]) + transitions_.bytes() + pasts_.size() * kPastBytes + events_.bytes();
    return result_;
  }

  void expand(std::uint32_t state) {
    const RowNumbers::Row row = states_[state];
    const Transitions::Hosts hosts = row.subspan(kHosts, size_);
    const NodeSet replicas = NodeSet::first(config_.nodes);
    const auto at = [](Node node) { return static_cast<std::uint8_t>(index(node)); };
    for (const auto& [step, request] : pasts_[row[kPast]].requests) {
      const std::optional<Node> home = pasts_[row[kPast]].clients.home(step);
      for (const Node node : home ? NodeSet().with(*home) : replicas) {
        if (transitions_.runs(hosts, node)) follow(state, {step.what, at(node), request});
      }
    }
    for (const std::uint32_t message : row.subspan(kHosts + size_)) {
      const Node to = transitions_.message(message).to;
      if (transitions_.runs(hosts, to)) follow(state, {Step::What::deliver, at(to), message});
    }
    const auto offer = [&](Step::What what, Node node, std::optional<Word> bound) {
      if ((!bound || row[*bound] > 0) && transitions_.cluster(hosts).allows(what, node)) follow(state, {what, at(node), 0}, bound);
    };
    for (const Node node : replicas) {
      const std::size_t timers = row[kTimeouts] == 0 ? 0 : transitions_.cluster(hosts).timers_to_fire(node);
      for (std::uint32_t timer = 0; timer < timers; ++timer) follow(state, {Step::What::timer, at(node), timer}, kTimeouts);
      offer(Step::What::crash, node, kCrashes);
      offer(Step::What::isolate, node, kIsolations);
      if (!transitions_.runs(hosts, node)) offer(Step::What::restart, node, {});
      if (row[kIsolations] < bounds_.isolations) offer(Step::What::reconnect, node, {});
    }
    offer(Step::What::wait, {}, kWaits);
  }

  /// Takes a move from a state: whole, and with each crash that can interrupt it.
  void follow(std::uint32_t state, Move move, std::optional<Word> bound = {}) {
    if (result_.end != End::confirmed) return;
    const RowNumbers::Row row = states_[state];
    const Transitions::Outcome& whole = transitions_.outcome(row.subspan(kHosts, size_), move);
    arrive(state, move, whole, bound);
    for (std::size_t i = 0; i < whole.crashes.size() && row[kCrashes] > 0 && result_.end == End::confirmed; ++i) {
      move.crash = whole.crashes[i];
      arrive(state, move, transitions_.outcome(row.subspan(kHosts, size_), move), bound);
    }
  }

  static Node crashed_by(Move move) {
    if (move.what == Step::What::crash) return node_at(move.node);
    return move.crash.sync > 0 ? move.crash.node : kNobody;
  }

  /// Judges the state that a move leads to, if that state is new.
  void arrive(std::uint32_t state, Move move, const Transitions::Outcome& outcome, std::optional<Word> bound) {
    ++result_.transitions;
    const RowNumbers::Row row = states_[state];
    const auto known = [&](std::uint32_t message) {
      return std::binary_search(row.begin() + static_cast<std::ptrdiff_t>(kHosts + size_), row.end(), message) || is_useless(row, message);
    };
    const bool same_hosts = move.what == Step::What::timer ? outcome.only_clocks : outcome.changed.empty();
    if (same_hosts && !asks(move) && outcome.replies.empty() && std::ranges::all_of(outcome.sent, known)) return;
    if (asks(move) && is_idle_redirection(pasts_[row[kPast]], move, outcome)) return;

    row_.assign(row.begin(), row.end());
    if (bound) --row_[*bound];
    if (move.crash.sync > 0) --row_[kCrashes];
    for (const auto& [node, host] : outcome.changed) row_[kHosts + index(node)] = host;
    update_messages(outcome);
    if (asks(move) || crashed_by(move) != kNobody || !outcome.replies.empty()) row_[kPast] = past_after(row[kPast], move, outcome);
    if (outcome.decided) row_[kDecided] = static_cast<std::uint32_t>(*outcome.decided);
    const bool disagreed = row[kDecided] != 0 && row[kDecided] != row_[kDecided];
    if (disagreed) row_[kDecided] = ~std::uint32_t{0};
    if (!states_.add(row_).second) return;
    origins_.emplace_back(state, move);

    const Past& past = pasts_[row_[kPast]];
    if (disagreed)
      result_.end = End::disagreed;
    else if (!past.acceptable)
      result_.end = End::violated;
    else if (transitions_.breaks_invariant({row_.data() + kHosts, size_}))
      result_.end = End::broken;
    else if (transitions_.waits_for_ever({row_.data() + kHosts, size_}, past.clients.awaited()))
      result_.end = End::stuck;
  }

  /// True if the node only sends the client to another node, where the client might as well have begun.
  static bool is_idle_redirection(const Past& past, Move move, const Transitions::Outcome& outcome) {
    if (outcome.replies.size() != 1 || outcome.replies[0].second.answer.outcome != store::Outcome::redirected) return false;
    return outcome.changed.empty() && outcome.sent.empty() && !past.clients.home(request_of(past, move));
  }

  /// True if delivering the message, in this state or in a later one, cannot change what the clients see.
  bool is_useless(RowNumbers::Row row, std::uint32_t message) {
    if (row[kTimeouts] == 0 && transitions_.message(message).only_affects_timers) return true;
    return transitions_.is_spent(row.subspan(kHosts, size_), message);
  }

  /// Brings the messages of row_ up to date; its hosts are.
  void update_messages(const Transitions::Outcome& outcome) {
    const auto hosts = [&] { return Transitions::Hosts(row_.data() + kHosts, size_); };
    const auto first = [&] { return row_.begin() + static_cast<std::ptrdiff_t>(kHosts + size_); };
    const auto spent = [&](std::uint32_t message) { return is_useless(row_, message); };
    const auto add = [&](const std::vector<std::uint32_t>& sent) {
      for (const std::uint32_t message : sent) {
        const auto place = std::lower_bound(first(), row_.end(), message);
        if ((place != row_.end() && *place == message) || spent(message)) continue;
        row_.insert(place, message);
        untried_.push_back(message);
      }
    };
    row_.erase(std::remove_if(first(), row_.end(), spent), row_.end());
    untried_.clear();
    for (const auto& changed : outcome.changed) {
      std::copy_if(first(), row_.end(), std::back_inserter(untried_),
                   [&](std::uint32_t one) { return transitions_.message(one).to == changed.first; });
    }
    add(outcome.sent);
    while (eager_ && !untried_.empty()) {
      const Move move{Step::What::deliver, static_cast<std::uint8_t>(index(transitions_.message(untried_.back()).to)), untried_.back()};
      untried_.pop_back();
      if (!transitions_.runs(hosts(), node_at(move.node))) continue;
      const Transitions::Outcome& arrival = transitions_.outcome(hosts(), move);
      if (arrival.changed.empty() && arrival.replies.empty()) add(arrival.sent);
      if (config_.protocol->script != nullptr && row_.size() > kMessagesMax) fail_for_flood(*config_.protocol->script, node_at(move.node));
    }
  }

  std::uint32_t past_after(std::uint32_t before, Move move, const Transitions::Outcome& outcome) {
    const auto [event, fresh] = events_.add({before, outcome.number});
    if (!fresh) return after_event_[event];
    HandClients clients = pasts_[before].clients;
    const Time now = pasts_[before].now + 2;
    if (asks(move)) static_cast<void>(clients.begin(request_of(pasts_[before], move), now - 1));
    for (const auto& [from, reply] : outcome.replies) clients.hear(from, reply, now);
    for (const Session client : clients.waiting_at(crashed_by(move))) clients.give_up(client, now);
    return after_event_.emplace_back(number_of(clients, now));
  }

  std::uint32_t number_of(const HandClients& clients, Time now) {
    const auto [known, fresh] = past_numbers_.try_emplace(clients.fingerprint(bounds_.ordering), pasts_.size());
    if (!fresh) return known->second;
    Past& past =
        pasts_.emplace_back(Past{clients, now, clients.operations().empty() || acceptable_({.operations = clients.operations()}), {}});
    std::int64_t value = 0;
    for (std::size_t i = 0; i < bounds_.clients.size(); ++i) {
      const Session client = session_at(i);
      for (std::size_t place = 0; place < bounds_.clients[i].size(); ++place) {
        const Access access = bounds_.clients[i][place];
        value += access.operation == Operation::read ? 0 : 1;
        if (place < clients.finished(client) && clients.has_succeeded(client, place)) result_.succeeded[i][place] = true;
        if (clients.waiting(client) || place != clients.finished(client)) continue;
        // Clients that ask the same differ only in their names and values, so they may as well begin in order. But a script may compare
        // names or values.
        const bool is_like_previous = config_.protocol->script == nullptr && i > 0 && bounds_.clients[i] == bounds_.clients[i - 1];
        if (is_like_previous && clients.token(session_at(i - 1)).request == 0) continue;
        for (const Step& step : steps_for(client, access, value))
          past.requests.emplace_back(step, transitions_.number_of(HandClients(clients).begin(step, now)));
      }
    }
    return known->second;
  }

  /// The requests that the client may send for this operation, without their node.
  [[nodiscard]] std::vector<Step> steps_for(Session client, Access access, std::int64_t value) const {
    if (access.operation == Operation::read) return {{.what = Step::What::read, .client = client, .key = access.key}};
    const bool is_cas = access.operation == Operation::cas && takes_cas(*config_.protocol);
    std::vector<Step> steps{
        {.what = is_cas ? Step::What::cas : storing_step(*config_.protocol), .client = client, .key = access.key, .value = value}};
    for (std::int64_t other = 1; is_cas && other <= std::max<std::int64_t>(values_, 2); ++other) {
      if (other != value) steps.emplace_back(Step(steps.front())).expected = other;
    }
    return steps;
  }

  const RunConfig& config_;
  const Bounds& bounds_;
  bool eager_;
  const std::function<bool(const RunResult&)>& acceptable_;
  Transitions transitions_;
  std::size_t size_;         ///< of the cluster
  std::int64_t values_ = 0;  ///< how many the clients store
  RowNumbers states_;        ///< in the order of the search, so also its queue
  std::deque<std::pair<std::uint32_t, Move>> origins_;
  std::vector<std::uint32_t> row_, untried_;
  std::deque<Past> pasts_;
  std::unordered_map<std::string, std::uint32_t> past_numbers_;
  RowNumbers events_;  ///< a past and an outcome
  std::vector<std::uint32_t> after_event_;
  Exploration result_;
};

void must_take(HandRun& run, const Step& step) {
  const std::string objection = run.take(step);
  CLIO_ASSERT(objection.empty());
}

/// Takes the planned steps. A message is duplicated before it arrives if a later step needs it again.
void play(HandRun& run, const std::vector<Planned>& plan) {
  for (auto planned = plan.begin(); planned != plan.end(); ++planned) {
    Step step = planned->step;
    if (step.what == Step::What::deliver) {
      const auto is_it = [&](const HandRun::Message& one) {
        return one.from == step.node && one.to == step.to && one.bytes == planned->bytes;
      };
      const auto needs_it = [&](const Planned& one) {
        return one.step.what == step.what && is_it({.from = one.step.node, .to = one.step.to, .bytes = one.bytes});
      };
      const std::vector<HandRun::Message>& in_flight = run.in_flight();
      const auto position = static_cast<std::size_t>(std::ranges::find_if(in_flight, is_it) - in_flight.begin());
      CLIO_ASSERT(position < in_flight.size());
      if (std::count_if(in_flight.begin(), in_flight.end(), is_it) == 1 && std::any_of(planned + 1, plan.end(), needs_it)) {
        must_take(run, run.step_on(position, Step::What::duplicate));
      }
      step = run.step_on(position, Step::What::deliver);
      step.crash = planned->step.crash;
    }
    must_take(run, step);
  }
}

/// A client is seen to be stuck once the network is empty. The messages in flight arrive if it stays stuck then, and else are lost.
std::vector<Step> steps_until_stuck(const RunConfig& config, const std::vector<Planned>& plan) {
  constexpr std::size_t kDeliveriesMax = 20;
  for (const Step::What what : {Step::What::deliver, Step::What::drop}) {
    HandRun run(config);
    play(run, plan);
    for (std::size_t count = 0; run.stuck().empty() && !run.in_flight().empty(); ++count) {
      if (what == Step::What::deliver && count == kDeliveriesMax) break;
      must_take(run, run.step_on(0, what));
    }
    if (what == Step::What::drop || !run.stuck().empty()) return run.steps();
  }
  return {};
}

}  // namespace

Exploration explore(const RunConfig& config, const Bounds& bounds, const std::function<bool(const RunResult&)>& acceptable,
                    const std::function<bool(const Exploration&)>& go_on) {
  // The eager search sees far fewer states and misses no failure, but it does not know which schedule is shortest.
  Exploration eager = Search(config, bounds, true, acceptable).run(go_on);
  if (eager.end == End::confirmed || eager.end == End::stopped) return eager;
  Search search(config, bounds, false, acceptable);
  Exploration result = search.run(go_on);
  if (result.end == End::stuck) {
    result.steps = steps_until_stuck(config, search.schedule());
  } else if (result.end != End::confirmed && result.end != End::stopped) {
    HandRun run(config);
    play(run, search.schedule());
    result.steps = run.steps();
  }
  return result;
}

}  // namespace clio::store
