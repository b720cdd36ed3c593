// Most of a run is heartbeats, retries and periodic messages. A story leaves out those that change nothing.
//
// A message is shown if it says something new on its link, if a step that changed its sender sent it, or if it has an effect. A step has
// an effect if it changes a fact, answers a client or sends a message that is shown. So the episodes are judged from the last to the first,
// and every shown message is sent in one moment and ends in another.
//
// Tested by tests/apps/playground/story_test.cpp.
#include "src/apps/playground/story.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "src/simulator/scenario/time_units.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/record/history_of_run.hpp"

namespace clio {
namespace {

using EventKind = run::TraceEvent::What;
using FaultKind = run::Fault::Kind;

/// The fault that begins or heals with this event.
const run::Fault& fault_of(const run::TraceEvent& event, const store::RunResult& run, const run::Roles& naming) {
  return *std::ranges::find_if(run.schedule, [&](const run::Fault& fault) { return text_of(fault, naming) == event.text; });
}

std::string story_node(store::Node node, const store::RunConfig& config) {
  return store::index(node) < config.nodes ? store::node_name(node) : "the manager";
}

std::string story_nodes(store::NodeSet nodes, const store::RunConfig& config) {
  std::string text;
  std::size_t left = nodes.size();
  for (const store::Node node : nodes) {
    if (!text.empty()) text += left == 1 ? " and " : ", ";
    text += story_node(node, config);
    --left;
  }
  return text;
}

/// Empty where the node's own crash or restart says it all.
std::string fault_sentence(const run::Fault& fault, bool begins, const store::RunConfig& config) {
  const std::string node = story_node(fault.node(), config), side = story_nodes(fault.side, config);
  switch (fault.kind) {
    case FaultKind::partition:
      if (!begins) return "The partition heals";
      return fault.cut == run::Cut::symmetric ? "A partition isolates " + side
                                              : "A partition (" + std::string(name_of(fault.cut)) + ") begins";
    case FaultKind::hold:
      return (begins ? "Messages from " : "New messages from ") + node + " to " + side +
             (begins ? " now take " + milliseconds_text(fault.amount) + " longer" : " are fast again");
    case FaultKind::clog: return "The links of " + node + (begins ? " become slow" : " are fast again");
    case FaultKind::pause: return node + (begins ? " pauses" : " resumes");
    case FaultKind::slow: return node + (begins ? " becomes slow" : " is fast again");
    case FaultKind::leave: return node + (begins ? " asks to leave the cluster" : " asks to rejoin the cluster");
    case FaultKind::join: return begins ? node + " asks to join the cluster" : "";
    case FaultKind::replace: return begins ? node + " loses its disk" : "";
    default: break;  // a crash has events of its own, and the store has no other faults
  }
  return {};
}

std::string message_in_words(const RunTimeline::Message& message) {
  return message.gist.empty() ? message.name : message.name + " (" + message.gist + ")";
}

/// RunResult::broken begins with the time: "at 1250, after a step of ...".
store::Time broken_at(const std::string& broken) { return std::stoll(broken.substr(broken.find(' '))); }

}  // namespace

StoreStory::StoreStory(const store::RunConfig& config) : config_(config), timeline_(timeline_of(config)) { tell(choose()); }

const run::TraceEvent* StoreStory::event_of(std::size_t episode) const {
  const std::size_t event = timeline_.episodes[episode].event;
  return event == RunTimeline::kNone ? nullptr : &timeline_.run.trace[event];
}

bool StoreStory::is(std::size_t episode, EventKind what) const {
  const run::TraceEvent* event = event_of(episode);
  return event != nullptr && event->what == what;
}

std::vector<bool> StoreStory::choose() {
  const std::vector<RunTimeline::Episode>& episodes = timeline_.episodes;
  std::set<std::tuple<store::Node, store::Node, std::string, std::string>> said;
  for (const RunTimeline::Message& message : timeline_.messages) {
    const bool is_new = said.emplace(message.from, message.to, message.name, message.gist).second;
    shown_.push_back(!message.membership && (is_new || episodes[message.sent].facts));
  }
  std::vector<bool> chosen(episodes.size());
  for (std::size_t i = episodes.size(); i-- > 0;) {
    const RunTimeline::Episode& episode = episodes[i];
    const bool sends = std::ranges::any_of(episode.sent, [&](std::size_t message) { return shown_[message]; });
    chosen[i] = episode.facts || episode.answers || sends;
    if (chosen[i] && episode.message != RunTimeline::kNone) shown_[episode.message] = !timeline_.messages[episode.message].membership;
  }
  std::set<std::pair<store::Token, store::Node>> asked;
  for (std::size_t i = 0; i < episodes.size(); ++i) {
    const run::TraceEvent* event = event_of(i);
    if (event == nullptr || chosen[i]) continue;
    if (episodes[i].message != RunTimeline::kNone)
      chosen[i] = shown_[episodes[i].message];
    else if (event->what == EventKind::asked)
      chosen[i] = asked.emplace(event->token, event->node).second;
    else
      chosen[i] = !sentence(i).empty();
  }
  return chosen;
}

void StoreStory::tell(const std::vector<bool>& chosen) {
  const std::size_t count = timeline_.episodes.size();
  std::size_t first = 0;
  while (first < count && !is(first, EventKind::invoked) && !is(first, EventKind::fault)) ++first;
  over_.push_back(first);
  std::size_t skipped = 0;
  const auto add = [&](std::string text, std::size_t over) {
    if (text.starts_with("the ")) text.front() = 'T';
    sentences_.push_back((skipped == 0 ? "" : "The playback skips " + counted(skipped, "step") + ". ") + text + ".");
    over_.push_back(over);
    skipped = 0;
  };
  for (std::size_t i = first; i < count; ++i) {
    if (!chosen[i]) continue;
    const bool detail = !is(i, EventKind::started) && (timeline_.episodes[i].node != store::kNobody || is(i, EventKind::dropped));
    if (detail && sentences_.size() >= kMomentsInDetail) {
      ++skipped;
      continue;
    }
    // An operation begins and its request arrives in one moment, unless something comes between.
    const bool follows_call = is(i, EventKind::asked) && !sentences_.empty() && is(over_.back() - 1, EventKind::invoked) &&
                              event_of(over_.back() - 1)->token == event_of(i)->token;
    if (follows_call) sentences_.pop_back(), over_.pop_back();
    add(sentence(i), i + 1);
    for (const std::string& more : {timeline_.episodes[i].why, timeline_.episodes[i].chosen}) {
      if (!more.empty()) sentences_.back() += " " + more;
    }
  }
  add("The run ends", count);
}

std::string StoreStory::sentence(std::size_t number) const {
  const RunTimeline::Episode& episode = timeline_.episodes[number];
  const std::vector<store::Recorded>& operations = timeline_.run.operations;
  const run::TraceEvent* event = event_of(number);
  const std::string node = story_node(event != nullptr ? event->node : episode.node, config_);
  const bool from_manager = episode.message != RunTimeline::kNone && timeline_.messages[episode.message].membership;
  if (event == nullptr || from_manager) {
    const bool manager = store::index(episode.node) >= config_.nodes;
    if (episode.view) return node + (manager ? " creates view " : " learns of view ") + std::to_string(*episode.view);
    if (episode.leads && from_manager) return node + " gets its lease and serves as primary";
    if (event == nullptr) return "A timer fires at " + node;
    return node + " receives a message from " + story_node(event->peer, config_);
  }
  const std::string client = scene_client(event->token.session);
  switch (event->what) {
    case EventKind::delivered:
      return node + " receives " + message_in_words(timeline_.messages[episode.message]) + " from " + story_node(event->peer, config_);
    case EventKind::dropped:
      return "The message " + message_in_words(timeline_.messages[episode.message]) + " from " + node + " to " +
             story_node(event->peer, config_) + " is lost" + (event->text == "lost" ? "" : ": " + event->text);
    case EventKind::asked: {
      const auto call = std::ranges::find_if(
          timeline_.run.trace, [&](const run::TraceEvent& one) { return one.what == EventKind::invoked && one.token == event->token; });
      return client + " asks " + node + " to " + scene_request(operations[call->operation].command, config_);
    }
    case EventKind::invoked: return client + " begins to " + scene_request(operations[event->operation].command, config_);
    case EventKind::completed: {
      const store::Recorded& operation = operations[event->operation];
      if (operation.status == store::Completed::Status::unknown) return client + " gives up waiting";
      return client + " receives a response (" + scene_outcome(operation, config_) + ")";
    }
    case EventKind::fault:
    case EventKind::healed:
      return fault_sentence(fault_of(*event, timeline_.run, config_.naming()), event->what == EventKind::fault, config_);
    case EventKind::started: return node + " restarts";
    case EventKind::stopped: return node + " crashes";
    default: return {};
  }
}

void StoreStory::replay(std::size_t number, Scene& scene) const {
  const RunTimeline::Episode& episode = timeline_.episodes[number];
  if (episode.facts) scene.nodes[store::index(episode.node)].facts = *episode.facts;
  const run::TraceEvent* event = event_of(number);
  if (event == nullptr) return;
  const EventKind what = event->what;
  if (what == EventKind::started || what == EventKind::stopped) scene.nodes[store::index(event->node)].up = what == EventKind::started;
  if (what == EventKind::invoked) scene.clients[store::index(event->token.session)] = {.waits = event->operation};
  if (what == EventKind::completed) scene.clients[store::index(event->token.session)] = {};
  if (what == EventKind::asked) scene.clients[store::index(event->token.session)].at = event->node;
  if ((what != EventKind::fault && what != EventKind::healed) || !config_.protocol->managed) return;
  const run::Fault fault = fault_of(*event, timeline_.run, config_.naming());
  if (fault.kind != FaultKind::partition || fault.cut != run::Cut::symmetric) return;
  const bool manager_side = fault.side.contains(store::node_at(config_.nodes));
  for (const store::Node node : store::NodeSet::first(config_.nodes)) {
    if (fault.side.contains(node) != manager_side) scene.nodes[store::index(node)].isolated = what == EventKind::fault;
  }
}

store::RunResult StoreStory::run_until(std::size_t episodes) const {
  const store::RunResult& whole = timeline_.run;
  store::RunResult run;
  if (episodes == 0) return run;
  const RunTimeline::Episode& last = timeline_.episodes[episodes - 1];
  run.ended = last.at;
  run.trace.assign(whole.trace.begin(), whole.trace.begin() + static_cast<std::ptrdiff_t>(last.traced));
  for (const run::TraceEvent& event : run.trace) {
    if (event.what != EventKind::invoked && event.what != EventKind::completed) continue;
    const store::Recorded& operation = whole.operations[event.operation];
    if (event.what == EventKind::completed)
      run.operations[event.operation] = operation;
    else
      run.operations.push_back(
          {.session = operation.session, .command = operation.command, .call = operation.call, .final_read = operation.final_read});
  }
  run.schedule = faults_begun(whole, config_);
  std::erase_if(run.schedule, [&](const run::Fault& fault) { return fault.at > last.at; });
  if (!whole.broken.empty() && broken_at(whole.broken) <= last.at) run.broken = whole.broken;
  return run;
}

Scene StoreStory::scene(std::size_t position) const {
  const std::size_t over = over_[position], over_before = position == 0 ? 0 : over_[position - 1];
  Scene scene;
  scene.position = position;
  scene.story = sentences_;
  scene.nodes.resize(store::node_count(config_));
  std::size_t clients = config_.workload.sessions;  // final reads may need more
  for (const store::Recorded& operation : timeline_.run.operations) clients = std::max(clients, store::index(operation.session) + 1);
  scene.clients.resize(clients);
  for (std::size_t i = 0; i < over_before; ++i) replay(i, scene);
  for (Scene::Node& node : scene.nodes) node.facts_before = node.facts;
  for (std::size_t i = over_before; i < over; ++i) replay(i, scene);
  for (std::size_t i = 0; i < timeline_.messages.size(); ++i) {
    const RunTimeline::Message& message = timeline_.messages[i];
    if (shown_[i] && message.sent < over && message.ended >= over)
      scene.messages.push_back(
          {.from = message.from, .to = message.to, .number = message.number, .name = message.name, .gist = message.gist});
  }
  scene.run = position == length() ? timeline_.run : run_until(over);
  for (run::TraceEvent& event : scene.run.trace) {  // worded as in the history, or the page would draw each fault twice
    if (event.what == EventKind::fault || event.what == EventKind::healed)
      event.text = label_of(fault_of(event, timeline_.run, config_.naming()));
  }
  scene.stuck = scene.run.unavailable;
  return scene;
}

}  // namespace clio
