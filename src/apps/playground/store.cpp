// Tested by tests/apps/playground/store_test.cpp and compare.mjs.
#include "src/apps/playground/store.hpp"

#include <algorithm>
#include <exception>
#include <memory>

#include "checker/support/assert.hpp"
#include "src/analysis/report/json.hpp"
#include "src/apps/playground/goals.hpp"
#include "src/apps/playground/scene.hpp"
#include "src/apps/playground/story.hpp"
#include "src/store/hand/hand_run.hpp"
#include "src/support/json/members.hpp"

namespace clio {
namespace {

using StepKind = store::Step::What;

std::string first_word(const std::string& text) { return text.substr(0, text.find(' ')); }

void offer_steps(const store::HandRun& run, Scene& scene) {
  if (run.steps().size() == store::kHandStepsMax) return;
  for (const store::Step& step : run.possible()) {
    const std::string text = store::text_of(step), word = first_word(text);
    switch (step.what) {
      case StepKind::write:
      case StepKind::propose:
      case StepKind::cas:
      case StepKind::read: {
        const std::string key = run.config().workload.keys == 1 ? "" : " k" + std::to_string(step.key);
        Scene::Steps& at_replicas = scene.clients[store::index(step.client)].steps[word + key];
        if (at_replicas.is_null()) at_replicas = Scene::Steps(run.cluster().replicas(), nullptr);
        at_replicas[store::index(step.node)] = text;
        break;
      }
      case StepKind::give_up: scene.clients[store::index(step.client)].steps[word] = text; break;
      case StepKind::deliver:
      case StepKind::drop:
      case StepKind::duplicate: break;  // below, message by message
      case StepKind::timer:
      case StepKind::crash:
      case StepKind::restart:
      case StepKind::isolate:
      case StepKind::reconnect: scene.nodes[store::index(step.node)].steps[word] = text; break;
      case StepKind::wait: scene.nodes.back().steps[word] = text; break;
    }
  }
  for (std::size_t i = 0; i < scene.messages.size(); ++i) {
    for (const StepKind what : {StepKind::deliver, StepKind::drop, StepKind::duplicate}) {
      const std::string text = store::text_of(run.step_on(i, what));
      scene.messages[i].steps[first_word(text)] = text;
    }
  }
  if (const std::optional<store::Step> next = run.next()) scene.next = store::text_of(*next);
}

/// Nodes that are down keep the facts that the scene has of them.
void look_at_nodes(const store::Cluster& cluster, Scene& scene) {
  for (const store::Node name : store::NodeSet::first(cluster.size())) {
    Scene::Node& node = scene.nodes[store::index(name)];
    node.up = cluster.runs(name);
    node.isolated = cluster.host(name).isolated;
    node.facts_before = node.facts;
    if (node.up) node.facts = cluster.host(name).protocol->facts();
  }
}

/// A step-by-step run begins with an active view, which its trace omits. Without that view, a later one is not recognised as a failover.
void trace_first_view(const store::View& first, std::vector<run::TraceEvent>& trace) {
  using enum run::TraceEvent::What;
  const auto is_new_view = [&](const run::TraceEvent& event) {
    return event.what == noted && event.note.what == view && first.members.contains(event.node);
  };
  if (std::ranges::none_of(trace, is_new_view)) return;  // some scripts do not trace views
  for (const auto what : {leads, view}) {
    const store::Note note{.what = what, .version = first.number, .node = first.primary};
    trace.insert(trace.begin(), {.what = noted, .node = first.primary, .note = note});
  }
}

Scene scene_by_hand(const store::RunConfig& config, const std::vector<store::Step>& steps, std::size_t position) {
  store::HandRun run(config);
  const store::View first_view = config.protocol->managed ? run.cluster().view() : store::View();
  ExerciseGoals goals;
  Scene scene;
  scene.position = position;
  scene.nodes.resize(run.cluster().size());
  scene.clients.resize(config.workload.sessions);
  for (std::size_t i = 0; i < position; ++i) {
    const store::Step& step = steps[i];
    if (step.what == StepKind::crash || i + 1 == position) look_at_nodes(run.cluster(), scene);
    CLIO_ASSERT(run.take(step).empty());  // read_scenario() has tried them
    goals.watch(run);
    if (store::begins_operation(step.what)) scene.clients[store::index(step.client)].at = step.node;
  }
  look_at_nodes(run.cluster(), scene);
  for (std::size_t i = 0; i < scene.clients.size(); ++i) scene.clients[i].waits = run.waiting(store::session_at(i));
  for (const store::HandRun::Message& message : run.in_flight())
    scene.messages.push_back(
        {.from = message.from, .to = message.to, .number = message.number, .name = message.name, .gist = message.gist});
  offer_steps(run, scene);
  scene.run = run.result();
  trace_first_view(first_view, scene.run.trace);
  scene.stuck = run.stuck();
  scene.reached = goals.reached();
  if (!scene.stuck.empty()) scene.reached.emplace_back("stuck");

  for (std::size_t i = position; i < steps.size(); ++i) CLIO_ASSERT(run.take(steps[i]).empty());
  scene.story = run.story();
  return scene;
}

/// The page asks for one moment after the other, so the last story is kept.
const StoreStory& story_of(const std::string& text, const store::RunConfig& config) {
  static std::string kept_text;
  static std::unique_ptr<StoreStory> kept;
  if (!kept || kept_text != text) {
    kept = std::make_unique<StoreStory>(config);
    kept_text = text;
  }
  return *kept;
}

std::string answer_about_store(std::string_view question) {
  const nlohmann::ordered_json json = parsed(question);
  Members members(json, "", "the question");
  const std::string text = members.required("scenario").dump();
  const Result<ScenarioFile, std::string> scenario = read_scenario(text);
  if (!scenario) throw WrongMember{scenario.error()};
  const auto position_within = [&](std::size_t length) {
    const auto end = static_cast<std::int64_t>(length);
    const auto position = static_cast<std::size_t>(members.number("position", 0, end, end));
    members.nothing_else();
    return position;
  };
  if (const auto& steps = scenario->steps)
    return scene_json(scene_by_hand(scenario->config, *steps, position_within(steps->size())), *scenario);
  const StoreStory& story = story_of(text, scenario->config);
  return scene_json(story.scene(position_within(story.length())), *scenario);
}

std::string store_problem(std::string_view message) { return json_line({{"problem", {{"message", message}}}}); }

}  // namespace

std::string playground_store(std::string_view question) try { return answer_about_store(question); } catch (const WrongMember& wrong) {
  return store_problem(wrong.message);
} catch (const std::exception& failure) {
  return store_problem(failure.what());
}

}  // namespace clio
