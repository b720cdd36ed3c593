// Basic Paxos: one value is chosen once, for each key by itself; proposer and acceptor in every machine.
//
// The idea. A proposer chooses a ballot above all that it has seen and asks the acceptors to promise it (phase 1): they accept nothing
// lower from then on, and tell what they have accepted so far. With promises of a majority it proposes (phase 2) the value accepted in the
// highest ballot that it was told of, and its own only if there was none. A value that a majority has accepted in one ballot is chosen.
//
// Source. Lamport, "Paxos made simple" (ACM SIGACT News 32(4), 2001), section 2; "The part-time parliament" (ACM TOCS 16(2), 1998).
// Impossibility: Fischer, Lynch and Paterson (J. ACM 32(2), 1985).
//
// Why at most one value is chosen. Ballots are unique: they hold the node, which makes its own promise durable before it asks. Say v is
// chosen in ballot b by a majority A. Any higher ballot c gets promises from a majority, which meets A in some acceptor: it accepted v in b
// before it promised c, since afterwards it refuses b. So c's proposer was told of a ballot b or higher; by induction on ballots all of
// these have v, and it proposes v. Promises and accepted values are durable before they are told.
//
// How clients use it. A key is a register that is written once: cas(key, null -> v) proposes v, and succeeds exactly if the chosen value is
// the one of this very command (values carry the token of their command, so that a retry, also at another node, proposes the same and gets
// the same answer). Writes are refused, as are cas of a chosen value to another: certainly not done. A read asks the acceptors: if a
// majority tells of the same ballot, that value is chosen; if a majority has accepted nothing, nothing was chosen when the read began;
// otherwise the reader completes what it was told of, as a proposer without a value of its own. Hence linearizable: every answer after the
// choice tells the chosen value, and an answer `null` is true of the moment when the operation began (requests that come later than the
// question are not answered by it).
//
// It is safe, not live: two proposers that outbid each other between the other's phases go on for ever (tests/store/paxos_test.cpp drives
// such a schedule as long as it likes, and histories/lecture/scenarios/paxos_not_live.json has one that arises by itself). With `back_off` whoever loses waits a random time, longer after each loss, and someone gets
// through: with probability 1, not certainly.
//
// Cost: 4(n-1) messages and two round trips to choose; 2(n-1) to read; none where the node knows the decision. A sync at each acceptor in
// each phase.
//
// Tested by: tests/store/paxos_test.cpp, tests/store/transcripts/paxos.
#include "src/store/protocols/paxos.hpp"

#include <algorithm>
#include <utility>

#include "src/store/core/wire.hpp"
#include "src/store/protocols/explain.hpp"

namespace clio::store::paxos {
namespace {

constexpr unsigned kBackOffDoublings = 4;
constexpr std::uint64_t kQuestionsALife = 1'000'000'000;

}  // namespace

Answer ConsensusReplica::answer_of(const ClientRequest& request, const Choice& decided) {
  const Command& command = request.command;
  Answer answer{.value = decided.value, .version = 1};
  if (command.operation == Operation::read) return answer;
  if (!command.expected) {
    answer.success = decided.token == request.token;
    if (answer.success) answer.value.reset();
    return answer;
  }
  answer.success = false;
  if (command.expected == decided.value) answer.outcome = Outcome::refused, answer.value.reset();
  return answer;
}

Answer ConsensusReplica::answer_undecided(const ClientRequest& request) { return {.success = request.command.operation == Operation::read}; }

bool ConsensusReplica::proposes(const ClientRequest& request) { return request.command.operation == Operation::cas && !request.command.expected; }

bool ConsensusReplica::takes(const ClientRequest& request) {
  return request.command.operation == Operation::read || (request.command.operation == Operation::cas && request.command.value);
}

std::size_t deciders_of(const Options& options) {
  return options.has("quorum-of-f") ? std::max<std::size_t>(1, options.nodes - majority(options.nodes)) : majority(options.nodes);
}

Replica::Replica(Node self, const Options& options) : self_(self), options_(options), all_(NodeSet::first(options.nodes)), deciders_(deciders_of(options)) {}

void Replica::step(Time, const Input& input, Effects& effects) {
  changed_.clear();
  if (const auto* received = std::get_if<Received>(&input)) {
    const auto message = wire::decode<Message>(received->bytes);
    if (message && all_.contains(received->from)) return std::visit([&](const auto& one) { receive(received->from, one, effects); }, *message);
    return effects.note({.what = Note::What::rejected, .token = {}, .key = 0, .value = {}, .version = 0, .node = received->from, .text = "not a message of this protocol"});
  }
  if (const auto* asked = std::get_if<ClientRequest>(&input)) return request(*asked, effects);
  if (const auto* timer = std::get_if<TimerFired>(&input)) return fired(static_cast<Key>(timer->timer), effects);
  if (const auto* started = std::get_if<Started>(&input)) start(*started, effects);
}

void Replica::start(const Started& started, Effects&) {
  life_ = started.life;
  questions_ = life_ * kQuestionsALife;
  for (const auto& [slot, bytes] : *started.durable) {
    const Key key = static_cast<Key>(slot);
    const Acceptor acceptor = wire::decode<Acceptor>(bytes).value_or(Acceptor{});
    acceptors_[key] = acceptor;
    if (acceptor.decided) decided_[key] = acceptor.choice;
  }
}

void Replica::request(const ClientRequest& request, Effects& effects) {
  if (!takes(request)) return effects.reply(request.token, {.outcome = Outcome::refused, .success = false});
  const Key key = request.command.key;
  if (const auto decided = decided_.find(key); decided != decided_.end()) {
    explain(effects, self_, " has already decided ", decided->second.value, ", so it contacts no other node");
    return effects.reply(request.token, answer_of(request, decided->second));
  }
  Proposer& proposer = proposers_[key];
  for (const ClientRequest& waiting : proposer.waiting) {
    if (waiting.token == request.token) return;  // under way
  }
  proposer.waiting.push_back(request);
  if (proposer.phase == Phase::idle) return begin(key, proposer, effects);
  explain(effects, self_, " is busy with an earlier request, so the new request must wait");
}

void Replica::fired(Key key, Effects& effects) {
  Proposer& proposer = proposers_[key];
  if (proposer.phase == Phase::idle) return;
  if (proposer.phase == Phase::backing_off) return begin(key, proposer, effects);
  explain(effects, self_, " resends its request to the nodes that have not responded");
  send_phase(key, proposer, effects);
}

// Proposer.

void Replica::begin(Key key, Proposer& proposer, Effects& effects) {
  proposer.covered = proposer.waiting.size();
  if (proposer.waiting.empty()) {
    proposer.phase = Phase::idle;
    return effects.cancel_timer(Timer{key});
  }
  const bool own = std::any_of(proposer.waiting.begin(), proposer.waiting.end(), proposes);
  own ? prepare(key, proposer, effects) : ask(key, proposer, effects);
}

/// Takes in what an acceptor has accepted, itself included. Precondition: it has not answered yet.
void Replica::told(Proposer& proposer, Node from, const Ballot& accepted, const Choice& choice) {
  proposer.answered.insert(from);
  if (accepted > proposer.highest) proposer.highest = accepted, proposer.choice = choice, proposer.agreeing = 0;
  if (accepted == proposer.highest) ++proposer.agreeing;
}

void Replica::ask(Key key, Proposer& proposer, Effects& effects) {
  proposer.phase = Phase::asking;
  proposer.question = ++questions_;
  explain(effects, self_, " asks the acceptors what they have accepted");
  proposer.answered.clear();
  proposer.highest = {}, proposer.agreeing = 0;
  told(proposer, self_, acceptors_[key].accepted, acceptors_[key].choice);
  send_phase(key, proposer, effects);
  conclude_asking(key, proposer, effects);
}

void Replica::conclude_asking(Key key, Proposer& proposer, Effects& effects) {
  if (proposer.answered.size() < deciders_) return explain(effects, self_, " has ", proposer.answered.size(), " of the ", deciders_, " responses that it needs");
  if (proposer.highest.round == 0) {
    explain(effects, self_, " has heard from ", Majority{proposer.answered, all_.size()}, ", and none of them reports an accepted value");
    return conclude_undecided(key, proposer, effects);
  }
  if (proposer.agreeing >= deciders_) return announce(key, proposer, effects);
  explain(effects, "The responses differ, so ", self_, " cannot tell whether ", proposer.choice.value, " is chosen");
  prepare(key, proposer, effects);  // completes it
}

/// Nothing was chosen when the phase began: that answers what was waiting then, but for proposals.
void Replica::conclude_undecided(Key key, Proposer& proposer, Effects& effects) {
  std::vector<ClientRequest> left;
  for (std::size_t i = 0; i < proposer.waiting.size(); ++i) {
    const ClientRequest& request = proposer.waiting[i];
    if (i < proposer.covered && !proposes(request)) effects.reply(request.token, answer_undecided(request));
    else left.push_back(request);
  }
  proposer.waiting = std::move(left);
  begin(key, proposer, effects);
}

void Replica::prepare(Key key, Proposer& proposer, Effects& effects) {
  Acceptor& acceptor = acceptors_[key];
  proposer.phase = Phase::preparing;
  proposer.ballot = {std::max(acceptor.promised.round, proposer.outbid.round) + 1, self_};
  proposer.answered.clear();
  proposer.highest = {}, proposer.agreeing = 0;
  explain(effects, self_, " picks ", proposer.ballot, ", records its own promise, and asks the other nodes for their promises");
  promise(key, acceptor, proposer.ballot, effects);
  told(proposer, self_, acceptor.accepted, acceptor.choice);
  send_phase(key, proposer, effects);
  if (proposer.answered.size() >= deciders_) propose(key, proposer, effects);
}

/// Phase 2.
void Replica::propose(Key key, Proposer& proposer, Effects& effects) {
  const auto own = std::find_if(proposer.waiting.begin(), proposer.waiting.end(), proposes);
  const bool has_own = own != proposer.waiting.end(), reported = proposer.highest.round != 0;
  explain(effects, self_, " has promises from ", Majority{proposer.answered, all_.size()});
  if (reported) explain(effects, "The highest accepted proposal in their responses has ", proposer.highest, " and value ", proposer.choice.value);
  else explain(effects, "None of them reports an accepted value");
  if (!reported && !has_own) return conclude_undecided(key, proposer, effects);
  if (has_own && (!reported || options_.has("adopted-value-ignored"))) {
    explain(effects, reported ? "Because of a bug, " : "So ", self_, " is free to propose its own value ", own->command.value);
    proposer.choice = {own->token, own->command.value};
  } else if (has_own && own->command.value != proposer.choice.value) {
    explain(effects, "That value may have been chosen, so ", self_, " must adopt ", proposer.choice.value, " instead of its own ", own->command.value);
  } else {
    explain(effects, "That value may have been chosen, so ", self_, " must propose ", proposer.choice.value);
  }
  Acceptor& acceptor = acceptors_[key];
  if (acceptor.promised > proposer.ballot) return lose(key, proposer, acceptor.promised, effects);
  proposer.phase = Phase::accepting;
  proposer.answered = NodeSet().with(self_);
  if (options_.has("lies-about-completion")) effects.reply(proposer.choice.token, {});
  explain(effects, self_, " accepts ", proposer.choice.value, " itself, and asks the others to accept it");
  accept(key, acceptor, proposer.ballot, proposer.choice, effects);
  send_phase(key, proposer, effects);
  if (proposer.answered.size() >= deciders_) announce(key, proposer, effects);
}

/// Precondition: enough acceptors have accepted the proposer's choice in one ballot.
void Replica::announce(Key key, const Proposer& proposer, Effects& effects) {
  explain(effects, self_, " now knows that ", Majority{proposer.answered, all_.size()}, " has accepted ", proposer.choice.value, ", and tells the others");
  send_to_others(Decided{key, proposer.choice}, effects);
  decide(key, Choice(proposer.choice), effects);
}

void Replica::lose(Key key, Proposer& proposer, const Ballot& to, Effects& effects) {
  proposer.outbid = std::max(proposer.outbid, to);
  explain(effects, self_, " gives up ", proposer.ballot, ", because the higher ", to, " has been promised");
  if (!options_.back_off) return begin(key, proposer, effects);
  explain(effects, "It waits for its timer before it tries again");
  proposer.phase = Phase::backing_off;
  const Time unit = options_.timing.retry / 8;
  effects.set_timer(Timer{key}, unit, unit << std::min(proposer.losses++, kBackOffDoublings));
}

/// Sends, or sends again, what the phase asks of those who have not answered.
void Replica::send_phase(Key key, const Proposer& proposer, Effects& effects) {
  Message message;
  if (proposer.phase == Phase::asking) message = Ask{key, proposer.question};
  else if (proposer.phase == Phase::preparing) message = Prepare{key, proposer.ballot};
  else message = Accept{key, proposer.ballot, proposer.choice};
  const std::string bytes = wire::encode(message);
  for (const Node node : all_.without(self_)) {
    if (!proposer.answered.contains(node)) effects.send(node, bytes);
  }
  effects.set_timer(Timer{key}, options_.timing.retry);
}

/// Says why an answer comes too late.
void Replica::ignore(Key key, Effects& effects) const {
  explain(effects, self_, " ignores the response, because ", decided_.contains(key) ? "it has already decided" : "that attempt has already ended");
}

bool Replica::is_repeated(const Proposer& proposer, Node from, Effects& effects) const {
  if (!proposer.answered.contains(from)) return false;
  explain(effects, self_, " ignores the message, because it has already counted a response from ", from);
  return true;
}

void Replica::receive(Node from, const Promised& promised, Effects& effects) {
  Proposer& proposer = proposers_[promised.key];
  if (proposer.phase == Phase::accepting && promised.ballot == proposer.ballot) return explain(effects, self_, " ignores the message, because it already has enough promises");
  if (proposer.phase != Phase::preparing || promised.ballot != proposer.ballot) return ignore(promised.key, effects);
  if (is_repeated(proposer, from, effects)) return;
  told(proposer, from, promised.accepted, promised.choice);
  if (proposer.answered.size() >= deciders_) return propose(promised.key, proposer, effects);
  explain(effects, self_, " has ", proposer.answered.size(), " of the ", deciders_, " promises that it needs");
}

void Replica::receive(Node from, const Accepted& accepted, Effects& effects) {
  Proposer& proposer = proposers_[accepted.key];
  if (proposer.phase != Phase::accepting || accepted.ballot != proposer.ballot) return ignore(accepted.key, effects);
  if (is_repeated(proposer, from, effects)) return;
  proposer.answered.insert(from);
  if (proposer.answered.size() >= deciders_) return announce(accepted.key, proposer, effects);
  explain(effects, self_, " has ", proposer.answered.size(), " of the ", deciders_, " acceptances that it needs");
}

void Replica::receive(Node, const Rejected& rejected, Effects& effects) {
  Proposer& proposer = proposers_[rejected.key];
  const bool proposing = proposer.phase == Phase::preparing || proposer.phase == Phase::accepting;
  if (!proposing || rejected.ballot != proposer.ballot) return ignore(rejected.key, effects);
  lose(rejected.key, proposer, rejected.promised, effects);
}

void Replica::receive(Node from, const Told& message, Effects& effects) {
  Proposer& proposer = proposers_[message.key];
  if (proposer.phase != Phase::asking || message.question != proposer.question) return ignore(message.key, effects);
  if (is_repeated(proposer, from, effects)) return;
  told(proposer, from, message.accepted, message.choice);
  conclude_asking(message.key, proposer, effects);
}

// Acceptor.

/// Tells who asks about a decided key what was decided.
bool Replica::knows(Node from, Key key, Effects& effects) const {
  const auto decided = decided_.find(key);
  if (decided == decided_.end()) return false;
  explain(effects, self_, " has already decided ", decided->second.value, ", and responds with that value");
  effects.send(from, wire::encode(Message(Decided{key, decided->second})));
  return true;
}

void Replica::reject(Node from, const Rejected& rejected, Effects& effects) const {
  explain(effects, self_, " rejects the proposal, because it has promised the higher ", rejected.promised);
  effects.send(from, wire::encode(Message(rejected)));
}

void Replica::receive(Node from, const Prepare& prepare, Effects& effects) {
  if (prepare.ballot.node != from || knows(from, prepare.key, effects)) return;
  Acceptor& acceptor = acceptors_[prepare.key];
  if (prepare.ballot < acceptor.promised) return reject(from, {prepare.key, prepare.ballot, acceptor.promised}, effects);
  explain(effects, self_, " promises not to accept a lower ProposalSN");
  if (acceptor.accepted.round != 0) explain(effects, "It reports that it has accepted ", acceptor.choice.value, " with ", acceptor.accepted);
  promise(prepare.key, acceptor, prepare.ballot, effects);
  effects.send(from, wire::encode(Message(Promised{prepare.key, prepare.ballot, acceptor.accepted, acceptor.choice})));
  // A proposer that does not back off is impatient, too: it bids higher as soon as its own acceptor has heard of a higher bid.
  const auto own = proposers_.find(prepare.key);
  if (options_.back_off || own == proposers_.end()) return;
  const bool proposing = own->second.phase == Phase::preparing || own->second.phase == Phase::accepting;
  if (proposing && own->second.ballot < acceptor.promised) lose(prepare.key, own->second, acceptor.promised, effects);
}

void Replica::receive(Node from, const Accept& message, Effects& effects) {
  if (message.ballot.node != from || knows(from, message.key, effects)) return;
  Acceptor& acceptor = acceptors_[message.key];
  const bool outbid = message.ballot < acceptor.promised;
  if (outbid && !options_.has("forgotten-promise")) return reject(from, {message.key, message.ballot, acceptor.promised}, effects);
  if (message.ballot == acceptor.accepted) explain(effects, self_, " has already accepted this ProposalSN, and confirms it again");
  else explain(effects, self_, " accepts ", message.choice.value, outbid ? ", although it has promised a" : ", because it has not promised a", " higher ProposalSN");
  accept(message.key, acceptor, message.ballot, message.choice, effects);
  effects.send(from, wire::encode(Message(Accepted{message.key, message.ballot})));
}

void Replica::receive(Node from, const Ask& ask, Effects& effects) {
  if (knows(from, ask.key, effects)) return;
  const Acceptor& acceptor = acceptors_[ask.key];
  explain(effects, self_, " reports what it has accepted, and promises nothing");
  effects.send(from, wire::encode(Message(Told{ask.key, ask.question, acceptor.accepted, acceptor.choice})));
}

void Replica::promise(Key key, Acceptor& acceptor, const Ballot& ballot, Effects& effects) {
  if (ballot == acceptor.promised) return;
  acceptor.promised = ballot;
  changed_.push_back(key);
  if (!options_.has("forgotten-promise")) effects.persist(key, wire::encode(acceptor));
}

void Replica::accept(Key key, Acceptor& acceptor, const Ballot& ballot, const Choice& choice, Effects& effects) {
  if (ballot == acceptor.accepted) return;
  acceptor.promised = acceptor.accepted = ballot;
  acceptor.choice = choice;
  changed_.push_back(key);
  effects.persist(key, wire::encode(acceptor));
  effects.note({.what = Note::What::acknowledged, .token = choice.token, .key = key, .value = choice.value, .version = ballot.round, .node = ballot.node, .text = {}});
}

// Learner.

void Replica::receive(Node, const Decided& message, Effects& effects) {
  if (decided_.contains(message.key)) return ignore(message.key, effects);
  decide(message.key, message.choice, effects);
}

/// Learns what is chosen. That the disk remembers it is convenient, not necessary.
void Replica::decide(Key key, const Choice& choice, Effects& effects) {
  explain(effects, self_, " decides ", choice.value);
  decided_[key] = choice;
  Acceptor& acceptor = acceptors_[key];
  if (acceptor.choice == choice) {
    acceptor.decided = true;
    effects.persist_lazily(key, wire::encode(acceptor));
  }
  effects.note({.what = Note::What::applied, .token = choice.token, .key = key, .value = choice.value, .version = 1, .node = kNobody, .text = {}});
  const auto proposer = proposers_.find(key);
  if (proposer == proposers_.end()) return;
  for (const ClientRequest& request : proposer->second.waiting) effects.reply(request.token, answer_of(request, choice));
  if (proposer->second.phase != Phase::idle) effects.cancel_timer(Timer{key});
  proposers_.erase(proposer);
}

void Replica::send_to_others(const Message& message, Effects& effects) const {
  const std::string bytes = wire::encode(message);
  for (const Node node : all_.without(self_)) effects.send(node, bytes);
}

std::string Replica::describe(std::string_view bytes) const { return wire::text_of_bytes<Message>(bytes); }

std::string Replica::state() const {
  std::string text;
  for (const auto& [key, acceptor] : acceptors_) {
    const auto number = [](const Ballot& ballot) { return std::to_string(ballot.round) + '.' + std::to_string(index(ballot.node)); };
    text += (text.empty() ? "key " : ", key ") + std::to_string(key) + ": promised " + number(acceptor.promised);
    if (acceptor.accepted.round != 0) text += ", accepted " + std::to_string(acceptor.choice.value.value_or(0)) + " in " + number(acceptor.accepted);
    if (const auto decided = decided_.find(key); decided != decided_.end()) text += ", decided " + std::to_string(decided->second.value.value_or(0));
  }
  return text.empty() ? "nothing" : text;
}

}  // namespace clio::store::paxos
