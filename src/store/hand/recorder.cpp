#include "src/store/hand/recorder.hpp"

#include <algorithm>
#include <utility>

#include "src/store/client/driver.hpp"
#include "src/store/manager/managed.hpp"
#include "src/store/protocols/fact_words.hpp"

namespace clio::store {
namespace {

/// Within a step's millisecond, what a node does comes this much later than what has caused it.
constexpr Time kReaction = kMillisecond / 2;

std::string answer_words(const Command& command, const Answer& answer, const Entry& protocol) {
  if (answer.outcome == Outcome::uncertain) return "is told that the outcome is unknown";
  if (answer.outcome != Outcome::ok)
    return answer.redirect == kNobody ? "receives a rejection" : "is rejected and redirected to " + node_name(answer.redirect);
  if (command.operation == Operation::read) return answer.value ? "reads " + value_words(answer.value) : "finds no value";
  if (command.operation == Operation::write) return "is told that its write of " + value_words(command.value) + " is done";
  if (storing_step(protocol) != Step::What::propose)
    return "is told that its compare-and-set " +
           (answer.success ? "succeeded" : "found " + (answer.value ? value_words(answer.value) : "no value"));
  return "is told that " + value_words(answer.success ? command.value : answer.value) + " is decided";
}

}  // namespace

std::string message_words(const HandRun::Message& message) {
  return message.gist.empty() ? message.name : message.name + " (" + message.gist + ")";
}

std::string client_name(Session client) { return "c" + std::to_string(index(client)); }

HandRun::Recorder::Recorder(HandRun& run) : run_(run), now_(static_cast<Time>(run.steps_.size()) * kMillisecond) {}

void HandRun::Recorder::trace(TraceEvent event) {
  event.at += now_;
  run_.result_.trace.push_back(std::move(event));
}

void HandRun::Recorder::tell(const std::string& sentence) { add_sentence(story_, sentence); }

void HandRun::Recorder::sent(Node from, const Send& message) {
  const Protocol& sender = *run_.cluster_.host(from).protocol;
  const std::string text = sender.describe(message.bytes);
  put_in_flight({.from = from,
                 .to = message.to,
                 .bytes = message.bytes,
                 .name = text.substr(0, text.find(' ')),
                 .gist = sender.gist(message.bytes),
                 .text = text});
}

void HandRun::Recorder::put_in_flight(Message message) {
  message.number = ++run_.sent_on_link_[index(message.from) * run_.cluster_.size() + index(message.to)];
  ++run_.result_.count.sent;
  run_.result_.count.bytes += message.bytes.size();
  trace({.at = kReaction,
         .what = TraceEvent::What::sent,
         .node = message.from,
         .peer = message.to,
         .message = message.number,
         .text = message.text});
  run_.in_flight_.push_back(std::move(message));
}

void HandRun::Recorder::delivered(const Message& message) {
  ++run_.result_.count.delivered;
  trace({.what = TraceEvent::What::delivered, .node = message.to, .peer = message.from, .message = message.number, .text = message.text});
}

void HandRun::Recorder::dropped(const Message& message, const std::string& why) {
  ++run_.result_.count.lost;
  trace({.what = TraceEvent::What::dropped, .node = message.from, .peer = message.to, .message = message.number, .text = why});
}

ClientRequest HandRun::Recorder::begin(const Step& step) {
  const std::size_t operation = run_.clients_.operations().size();
  ClientRequest request = run_.clients_.begin(step, now_);
  trace({.what = TraceEvent::What::invoked, .token = request.token, .operation = operation, .text = text_of(request.command)});
  trace({.what = TraceEvent::What::asked, .node = step.node, .token = request.token, .text = text_of(request.command)});
  return request;
}

void HandRun::Recorder::replied(Node from, const Reply& reply) {
  trace({.at = kReaction,
         .what = TraceEvent::What::answered,
         .node = from,
         .token = reply.token,
         .text = text_of(reply.answer),
         .is_ok = reply.answer.outcome == Outcome::ok});
  const Session client = reply.token.session;
  const std::optional<std::size_t> operation = run_.clients_.waiting(client);
  if (!operation || !run_.clients_.hear(from, reply, now_ + kReaction)) return;
  tell(client_name(client) + ' ' + answer_words(run_.clients_.operations()[*operation].command, reply.answer, *run_.config_.protocol));
  completed(client, *operation);
}

void HandRun::Recorder::give_up(Session client) {
  const std::size_t operation = run_.clients_.waiting(client).value_or(0);
  run_.clients_.give_up(client, now_ + kReaction);
  tell(client_name(client) + " stops waiting for a response");
  completed(client, operation);
}

void HandRun::Recorder::completed(Session client, std::size_t operation) {
  trace({.at = kReaction,
         .what = TraceEvent::What::completed,
         .token = run_.clients_.token(client),
         .operation = operation,
         .text = std::string(name_of(run_.clients_.operations()[operation].status))});
}

void HandRun::Recorder::noted(Node node, const Note& note) {
  trace({.at = kReaction, .what = TraceEvent::What::noted, .node = node, .note = note});
  run_.chosen_.watch(node, note, story_);
  if (note.what == Note::What::leads) tell(node_name(node) + " now serves as primary");
  if (index(node) < run_.cluster_.replicas()) return;
  if (note.what == Note::What::waits) tell("The manager cannot create a view: " + note.text);
  if (note.what != Note::What::view) return;
  for (const Node one : NodeSet::first(run_.cluster_.replicas())) {
    const Cluster::Host& host = run_.cluster_.host(one);
    const auto* replica = dynamic_cast<const Managed*>(host.protocol.get());
    const NodeSet silent = replica == nullptr || host.isolated ? NodeSet() : replica->inner().unreachable(host.clock);
    if (!silent.empty()) tell(node_name(one) + " tells the manager that it timed out waiting for " + list_words(silent, node_name));
  }
  const View view = run_.cluster_.view();
  tell("The manager creates view " + std::to_string(view.number) + ", which contains " + list_words(view.members, node_name) + ", with " +
       node_name(view.primary) + " as primary");
}

void HandRun::Recorder::stepped(Node node) {
  const Cluster& cluster = run_.cluster_;
  RunResult& result = run_.result_;
  ++result.count.steps;
  if (run_.config_.watch_nodes) run_.config_.watch_nodes(node, *cluster.host(node).protocol, result.trace.size());
  if (index(node) < cluster.replicas()) check_invariants(node);
}

void HandRun::Recorder::check_invariants(Node stepped) {
  if (!run_.invariants_ || !run_.result_.broken.empty()) return;
  const std::string broken = run_.cluster_.broken(*run_.invariants_, stepped);
  if (!broken.empty()) run_.result_.broken = "after step " + std::to_string(run_.steps_.size()) + ": " + broken;
}

bool HandRun::Recorder::crashes_before_sync(Node node) {
  const Step::Crash crash = run_.steps_.back().crash;
  if (node != crash.node || ++syncs_ != crash.sync) return false;
  crashed(node, syncs_ == 1 ? " before it has persisted anything in this step"
                            : " after it has persisted only " + std::to_string(syncs_ - 1) + " of this step's records");
  return true;
}

void HandRun::Recorder::crashed(Node node, const std::string& when) {
  const Time delay = run_.steps_.back().crash.sync == 0 ? 0 : kReaction;
  tell(node_name(node) + " crashes" + when);
  trace({.at = delay, .what = TraceEvent::What::stopped, .node = node});
  run_.result_.schedule.push_back({.kind = Fault::Kind::crash, .at = now_ + delay, .until = now_, .nodes = {node}});
  for (const Session one : run_.clients_.waiting_at(node)) give_up(one);
}

void HandRun::Recorder::started(Node node) { trace({.what = TraceEvent::What::started, .node = node}); }

void HandRun::Recorder::finish() {
  if (run_.config_.protocol->script != nullptr) check_invariants(kNobody);  // also after a crash, as the search does
  RunResult& result = run_.result_;
  result.operations = run_.clients_.operations();
  const Time ended_before = std::exchange(result.ended, now_ + kMillisecond);
  for (Fault& crash : result.schedule) {  // it lasts until the restart
    if (crash.until == ended_before && !run_.cluster_.runs(crash.node())) crash.until = result.ended;
  }
  if (!run_.steps_.empty()) run_.story_.push_back(story_);
}

}  // namespace clio::store
