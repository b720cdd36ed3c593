// Tested by tests/store/explore_test.cpp.
#include "src/store/hand/successors.hpp"

#include <algorithm>
#include <array>
#include <iterator>

#include "src/store/hand/hand_run.hpp"
#include "src/store/script/script.hpp"

namespace clio::store {
namespace {

bool asks(Transitions::Move move) { return begins_operation(move.what); }

Node crashed_by(Transitions::Move move) {
  if (move.what == Step::What::crash) return node_at(move.node);
  return move.crash.sync > 0 ? move.crash.node : kNobody;
}

}  // namespace

Step Past::request_of(Transitions::Move move) const {
  Step step = std::ranges::find_if(requests, [&](const auto& one) { return one.second == move.item; })->first;
  step.node = node_at(move.node);
  return step;
}

std::vector<std::uint32_t> Successors::first_state() {
  const auto word = [](std::size_t bound) { return static_cast<std::uint32_t>(std::min(bound, kHandStepsMax)); };
  std::vector<std::uint32_t> row{
      number_of(HandClients(config_), 0), 0, word(bounds_.crashes), word(bounds_.timeouts), word(bounds_.waits), word(bounds_.isolations)};
  row.insert(row.end(), transitions_.first().begin(), transitions_.first().end());
  return row;
}

Expansion Successors::expand(std::span<const RowNumbers::Row> states) {
  made_.successors.clear(), made_.words.clear();
  made_.transitions = 0;
  made_.error = nullptr;
  try {
    for (origin_ = 0; origin_ < states.size(); ++origin_) {
      state_ = states[origin_];
      expand_state();
    }
  } catch (...) {  // an earlier successor may fail first
    made_.error = std::current_exception();
  }
  return made_;
}

void Successors::expand_state() {
  const Transitions::Hosts hosts = state_.subspan(kHosts, size_);
  const NodeSet replicas = NodeSet::first(config_.nodes);
  const auto at = [](Node node) { return static_cast<std::uint8_t>(index(node)); };
  ranked_.assign(state_.begin() + static_cast<std::ptrdiff_t>(kHosts + size_), state_.end());
  std::ranges::sort(ranked_, {}, [&](std::uint32_t message) { return transitions_.message(message).rank; });
  const Past& past = pasts_[state_[kPast]];
  for (const auto& [step, request] : past.requests) {
    const std::optional<Node> home = past.clients.home(step);
    for (const Node node : home ? NodeSet().with(*home) : replicas) {
      if (transitions_.runs(hosts, node)) follow({step.what, at(node), request});
    }
  }
  for (const std::uint32_t message : ranked_) {
    const Node to = transitions_.message(message).to;
    if (transitions_.runs(hosts, to)) follow({Step::What::deliver, at(to), message});
  }
  const auto offer = [&](Step::What what, Node node, std::optional<Word> bound) {
    if ((!bound || state_[*bound] > 0) && transitions_.cluster(hosts).allows(what, node)) follow({what, at(node), 0}, bound);
  };
  for (const Node node : replicas) {
    const std::size_t timers = state_[kTimeouts] == 0 ? 0 : transitions_.cluster(hosts).timers_to_fire(node);
    for (std::uint32_t timer = 0; timer < timers; ++timer) follow({Step::What::timer, at(node), timer}, kTimeouts);
    offer(Step::What::crash, node, kCrashes);
    offer(Step::What::isolate, node, kIsolations);
    if (!transitions_.runs(hosts, node)) offer(Step::What::restart, node, {});
    if (state_[kIsolations] < bounds_.isolations) offer(Step::What::reconnect, node, {});
  }
  offer(Step::What::wait, {}, kWaits);
}

/// Takes a move: whole, and with each crash that can interrupt it.
void Successors::follow(Move move, std::optional<Word> bound) {
  const Transitions::Hosts hosts = state_.subspan(kHosts, size_);
  const Transitions::Outcome& whole = transitions_.outcome(hosts, move);
  arrive(move, whole, bound);
  for (std::size_t i = 0; i < whole.crashes.size() && state_[kCrashes] > 0; ++i) {
    move.crash = whole.crashes[i];
    arrive(move, transitions_.outcome(hosts, move), bound);
  }
}

/// Adds the state that a move leads to, unless the move has no effect.
void Successors::arrive(Move move, const Transitions::Outcome& outcome, std::optional<Word> bound) {
  ++made_.transitions;
  const auto known = [&](std::uint32_t message) {
    return std::ranges::binary_search(state_.subspan(kHosts + size_), message) || is_useless(state_, message);
  };
  const bool same_hosts = move.what == Step::What::timer ? outcome.only_clocks : outcome.changed.empty();
  if (same_hosts && !asks(move) && outcome.replies.empty() && std::ranges::all_of(outcome.sent, known)) return;
  if (asks(move) && is_idle_redirection(move, outcome)) return;

  row_.assign(state_.begin(), state_.end());
  if (bound) --row_[*bound];
  if (move.crash.sync > 0) --row_[kCrashes];
  for (const auto& [node, host] : outcome.changed) row_[kHosts + index(node)] = host;
  update_messages(outcome);
  if (asks(move) || crashed_by(move) != kNobody || !outcome.replies.empty()) row_[kPast] = past_after(state_[kPast], move, outcome);
  if (outcome.decided) row_[kDecided] = static_cast<std::uint32_t>(*outcome.decided);
  const Exploration::End verdict = verdict_on_row(outcome);
  if (verdict == Exploration::End::disagreed) row_[kDecided] = ~std::uint32_t{0};  // so the state is new

  const auto append = [&](const std::vector<std::uint32_t>& words) {
    made_.words.insert(made_.words.end(), words.begin(), words.end());
    return static_cast<std::uint32_t>(made_.words.size());
  };
  made_.successors.push_back({.origin = origin_,
                              .move = move,
                              .transition = made_.transitions,
                              .hash = RowNumbers::hash_of(row_),
                              .begin = static_cast<std::uint32_t>(made_.words.size()),
                              .added = append(row_),
                              .end = append(added_),
                              .verdict = verdict});
}

Exploration::End Successors::verdict_on_row(const Transitions::Outcome& outcome) {
  using enum Exploration::End;
  const Past& past = pasts_[row_[kPast]];
  const Transitions::Hosts hosts(row_.data() + kHosts, size_);
  if (state_[kDecided] != 0 && state_[kDecided] != row_[kDecided]) return disagreed;
  if (!past.acceptable) return violated;
  if (outcome.changed.empty() && row_[kPast] == state_[kPast]) return confirmed;
  if (transitions_.breaks_invariant(hosts)) return broken;
  return transitions_.waits_for_ever(hosts, past.clients.awaited()) ? stuck : confirmed;
}

/// True if the node only sends the client to another node, where the client might as well have begun.
bool Successors::is_idle_redirection(Move move, const Transitions::Outcome& outcome) {
  if (outcome.replies.size() != 1 || outcome.replies[0].second.answer.outcome != store::Outcome::redirected) return false;
  const Past& past = pasts_[state_[kPast]];
  return outcome.changed.empty() && outcome.sent.empty() && !past.clients.home(past.request_of(move));
}

/// True if delivering the message, in this state or in a later one, cannot change what the clients see.
bool Successors::is_useless(RowNumbers::Row row, std::uint32_t message) {
  if (row[kTimeouts] == 0 && transitions_.message(message).only_affects_timers) return true;
  return transitions_.is_spent(row.subspan(kHosts, size_), message);
}

/// Brings the messages of row_ up to date; its hosts are.
void Successors::update_messages(const Transitions::Outcome& outcome) {
  constexpr std::size_t kMessagesMax = 5000;
  const auto hosts = [&] { return Transitions::Hosts(row_.data() + kHosts, size_); };
  const auto first = [&] { return row_.begin() + static_cast<std::ptrdiff_t>(kHosts + size_); };
  const auto spent = [&](std::uint32_t message) { return is_useless(row_, message); };
  const auto add = [&](const std::vector<std::uint32_t>& sent) {
    for (const std::uint32_t message : sent) {
      const auto place = std::lower_bound(first(), row_.end(), message);
      if ((place != row_.end() && *place == message) || spent(message)) continue;
      row_.insert(place, message);
      added_.push_back(message);
      untried_.push_back(message);
    }
  };
  row_.erase(std::remove_if(first(), row_.end(), spent), row_.end());
  added_.clear(), untried_.clear();
  if (space_.answers == SearchSpace::Answers::as_steps) return add(outcome.sent);
  for (const auto& changed : outcome.changed) {
    std::ranges::copy_if(ranked_, std::back_inserter(untried_),
                         [&](std::uint32_t one) { return transitions_.message(one).to == changed.first && !spent(one); });
  }
  add(outcome.sent);
  while (!untried_.empty()) {
    const Move move{Step::What::deliver, static_cast<std::uint8_t>(index(transitions_.message(untried_.back()).to)), untried_.back()};
    untried_.pop_back();
    if (!transitions_.runs(hosts(), node_at(move.node))) continue;
    const Transitions::Outcome& arrival = transitions_.outcome(hosts(), move);
    if (arrival.changed.empty() && arrival.replies.empty()) add(arrival.sent);
    if (config_.protocol->script != nullptr && row_.size() > kMessagesMax) fail_for_flood(*config_.protocol->script, node_at(move.node));
  }
}

std::uint32_t Successors::past_after(std::uint32_t before, Move move, const Transitions::Outcome& outcome) {
  return pasts_after_.get(std::array{before, outcome.number}, [&] {
    const Past& past = pasts_[before];
    HandClients clients = past.clients;
    const Time now = past.now + 2;
    if (asks(move)) static_cast<void>(clients.begin(past.request_of(move), now - 1));
    for (const auto& [from, reply] : outcome.replies) clients.hear(from, reply, now);
    for (const Session client : clients.waiting_at(crashed_by(move))) clients.give_up(client, now);
    return number_of(clients, now);
  });
}

std::uint32_t Successors::number_of(const HandClients& clients, Time now) {
  return pasts_.number_of(clients.fingerprint(bounds_.ordering), [&] { return past_of(clients, now); });
}

Past Successors::past_of(const HandClients& clients, Time now) {
  Past past{clients, now, clients.operations().empty() || space_.acceptable({.operations = clients.operations()}), {}};
  std::int64_t value = 0;
  for (std::size_t i = 0; i < bounds_.clients.size(); ++i) {
    const Session client = session_at(i);
    for (std::size_t place = 0; place < bounds_.clients[i].size(); ++place) {
      const Access access = bounds_.clients[i][place];
      value += access.operation == Operation::read ? 0 : 1;
      if (clients.waiting(client) || place != clients.finished(client)) continue;
      // Clients that ask the same differ only in their names and values, so they may as well begin in order. But a script may compare
      // names or values.
      const bool is_like_previous = config_.protocol->script == nullptr && i > 0 && bounds_.clients[i] == bounds_.clients[i - 1];
      if (is_like_previous && clients.token(session_at(i - 1)).request == 0) continue;
      for (const Step& step : steps_for(client, access, value))
        past.requests.emplace_back(step, transitions_.number_of(HandClients(clients).begin(step, now)));
    }
  }
  return past;
}

/// The requests that the client may send for this operation, without their node.
std::vector<Step> Successors::steps_for(Session client, Access access, std::int64_t value) const {
  if (access.operation == Operation::read) return {{.what = Step::What::read, .client = client, .key = access.key}};
  const bool is_cas = access.operation == Operation::cas && takes_cas(*config_.protocol);
  std::vector<Step> steps{
      {.what = is_cas ? Step::What::cas : storing_step(*config_.protocol), .client = client, .key = access.key, .value = value}};
  std::int64_t values = 0;  // how many the clients store
  for (const std::vector<Access>& accesses : bounds_.clients)
    values += std::ranges::count_if(accesses, [](Access one) { return one.operation != Operation::read; });
  for (std::int64_t other = 1; is_cas && other <= std::max<std::int64_t>(values, 2); ++other) {
    if (other != value) steps.emplace_back(Step(steps.front())).expected = other;
  }
  return steps;
}

}  // namespace clio::store
