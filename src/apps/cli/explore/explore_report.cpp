// Tested by tests/apps/cli/transcripts/explore.txt and tests/apps/cli/explore_test.cpp.

#include "src/apps/cli/explore/explore_report.hpp"

#include <nlohmann/json.hpp>

#include "checker/models/catalogue.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/violation_text.hpp"
#include "src/apps/cli/record/record_by_hand.hpp"
#include "src/store/hand/cluster.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/record/by_hand.hpp"

namespace clio {
namespace {

std::string explore_paragraph(const std::string& text) { return wrapped(text, 100, "  ") + '\n'; }

/// "paxos (nodes 3, approach accept-every)".
std::string explored_subject(const store::RunConfig& config) {
  auto named = settings_by_hand(config);
  std::erase_if(named, [](const auto& one) { return one.first == "protocol" || one.first == "clients"; });
  return std::string(config.protocol->id) + " (" + joined(named, ", ", [](const auto& one) { return one.first + " " + one.second; }) + ")";
}

/// "c0 writes 1, then reads; c1 reads", or with several keys "c0 writes 1 to k0, then reads k1".
std::string explored_clients(const ExploreRequest& request) {
  const std::string writes = decides_once(*request.config.protocol) ? "proposes " : "writes ";
  std::vector<std::string> clients;
  int value = 0;
  const auto verb = [&](store::Access one) {
    const bool reads = one.operation == store::Operation::read;
    std::string words = reads ? "reads" : writes + std::to_string(++value);
    if (request.config.workload.keys > 1) words += (reads ? " k" : " to k") + std::to_string(one.key);
    return compares(one, *request.config.protocol) ? words + " with a compare-and-set" : words;
  };
  for (const std::vector<store::Access>& operations : request.bounds.clients) {
    clients.push_back("c" + std::to_string(clients.size()) + " " + joined(operations, ", then ", verb));
  }
  return joined(clients, "; ");
}

std::string explored_bounds(const ExploreRequest& request) {
  const store::Bounds& bounds = request.bounds;
  std::vector<std::string> parts{std::to_string(bounds.crashes) + (bounds.crashes == 1 ? " crash" : " crashes"),
                                 counted(bounds.timeouts, "timeout")};
  if (request.config.protocol->managed) {
    parts.push_back(counted(bounds.waits, "manager timeout"));
    parts.push_back(counted(bounds.isolations, "disconnection") + " from the manager");
  }
  parts.push_back(counted(bounds.steps, "step"));
  return "at most " + listed(parts) + "." +
         (bounds.crashes > 0 ? " A node may crash between two effects of a step, and may restart or stay down." : "") +
         " Messages may be delayed, lost or duplicated any number of times." +
         (request.config.protocol->script != nullptr ? " Timers fire in any order." : "") +
         (request.config.protocol->managed ? " Heartbeats arrive immediately, unless the node is disconnected." : "");
}

std::string explored_without_failure(const ExploreRequest& request, const store::Exploration& search) {
  const store::Entry& protocol = *request.config.protocol;
  std::vector<std::string> checked{"the clients' history satisfies " + listed_ids(request.models)};
  if (protocol.script != nullptr && protocol.invariants(request.config.protocol_options())) checked.emplace_back("the invariant holds");
  if (decides_once(protocol)) checked.emplace_back("at most one value is decided");
  if (!store::may_wait_for_one_node(protocol)) checked.emplace_back("no client appears to be stuck while a majority is running");
  std::string text = explore_paragraph("Checked in every state: " + listed(checked) + ".");
  const auto sends_cas = [&](const std::vector<store::Access>& client) {
    return std::ranges::any_of(client, [&](store::Access one) { return compares(one, protocol); });
  };
  if (protocol.script != nullptr && protocol.cas && std::ranges::none_of(request.bounds.clients, sends_cas))
    text += explore_paragraph("No compare-and-set was sent; add the letter C to --operations, or omit that option.");
  if (search.cut_by_steps)
    text += explore_paragraph("Schedules of more than " + counted(request.bounds.steps, "step") + " were not tried; raise --steps.");
  if (const store::Mutant* mutant = enabled_mutant(request.config); mutant != nullptr && mutant->breaks == kEventual.id) {
    text += explore_paragraph("The bug " + std::string(mutant->name) +
                              " violates eventual, which no schedule can show: in a finite schedule, a write that never arrives looks like "
                              "one that is late. Use clio record, whose runs end with final reads.");
  }
  return text + explore_paragraph("This does not prove that every operation terminates, and says nothing about larger runs.");
}

std::string explored_link(const ScenarioFile& scenario) { return playground_fragment(scenario.config, *scenario.steps); }

std::string explored_failure(const FailingSchedule& failure, const Palette& palette) {
  std::string text = "\n  A shortest failing schedule:\n" + numbered_story(failure.story) + '\n';
  if (!failure.stuck.empty()) text += explore_paragraph(failure.stuck + ".");
  if (!failure.broken.empty()) text += explore_paragraph("An invariant broke " + failure.broken + ".");
  for (const Verdict& verdict : failure.verdicts) {
    if (verdict.counterexample) {
      text += violation_text(failure.history, *verdict.model, {}, *verdict.counterexample, {.palette = palette, .offers_proof = false});
    } else if (verdict.answer == Answer::satisfied) {
      text += explore_paragraph("The clients' history so far satisfies " + std::string(verdict.model->id) + ".");
    }
  }
  if (failure.scenario.config.protocol->script != nullptr)
    return text + "\n  To step through this schedule, open the file that -o writes in the playground.\n";
  return text + "\n  Step through this schedule in the playground:\n    clio.html" + explored_link(failure.scenario) + '\n';
}

nlohmann::ordered_json explored_bounds_json(const ExploreRequest& request) {
  const store::Bounds& bounds = request.bounds;
  nlohmann::ordered_json json;
  const auto letters = [&](store::Access one) {
    const std::string letter = one.operation == store::Operation::read ? "R" : compares(one, *request.config.protocol) ? "C" : "W";
    return request.config.workload.keys == 1 ? letter : letter + std::to_string(one.key);
  };
  for (const std::vector<store::Access>& operations : bounds.clients) json["operations"].push_back(joined(operations, "", letters));
  json["crashes"] = bounds.crashes;
  json["timeouts"] = bounds.timeouts;
  if (request.config.protocol->managed) {
    json["waits"] = bounds.waits;
    json["isolations"] = bounds.isolations;
  }
  json["steps"] = bounds.steps;
  return json;
}

nlohmann::ordered_json explored_failure_json(const FailingSchedule& failure, store::Exploration::End end) {
  using End = store::Exploration::End;
  nlohmann::ordered_json json;
  json["kind"] = end == End::violated ? "model" : end == End::disagreed ? "agreement" : end == End::broken ? "invariant" : "stuck";
  json["explanation"] = end == End::disagreed || end == End::broken ? failure.broken : failure.stuck;
  for (const Verdict& verdict : failure.verdicts) {
    if (end != End::violated || !verdict.counterexample) continue;
    json["model"] = verdict.model->id;
    json["explanation"] = verdict.counterexample->explanation;
    break;
  }
  json["story"] = failure.story;
  json["scenario"] = nlohmann::ordered_json::parse(scenario_json(failure.scenario));
  if (failure.scenario.config.protocol->script == nullptr) json["link"] = explored_link(failure.scenario);
  return json;
}

}  // namespace

std::string exploration_text(const ExploreRequest& request, const Explored& explored, const Palette& palette) {
  const store::Exploration& search = explored.search;
  const Answer answer = explored.answer();
  std::string text = explored_subject(request.config) + ": ";
  if (explored.failure) text += palette.bad(explored.failure->what);
  if (answer == Answer::satisfied) text += palette.good("no schedule within the bounds fails");
  if (answer == Answer::unknown) text += palette.doubtful("unknown");
  const char* const staying = request.config.protocol->any_writer ? "Each may choose any node, and stays there."
                                                                  : "They may write at any node, but each reads at only one.";
  const char* const nodes = store::clients_stay(request.config) ? staying : "They may contact any node.";
  text += '\n' + explore_paragraph("Clients: " + explored_clients(request) + ". " + nodes);
  if (!request.passed.empty())
    text += explore_paragraph("Also searched, without a failure: --operations " + joined(request.passed, " and ") + ".");
  text += explore_paragraph("Bounds: " + explored_bounds(request));
  text += explore_paragraph("Searched: " + counted(search.states, "state") + " and " + counted(search.histories, "history") + " in " +
                            duration_text(explored.spent) + ".");
  if (explored.failure) return text + explored_failure(*explored.failure, palette);
  if (answer == Answer::satisfied) return text + explored_without_failure(request, search);
  text += explore_paragraph("The search was stopped: " + explored.reason + ".");
  if (search.depth > 0) text += explore_paragraph("No schedule of fewer than " + counted(search.depth, "step") + " fails.");
  return text;
}

std::string exploration_json(const ExploreRequest& request, const Explored& explored) {
  const store::Exploration& search = explored.search;
  nlohmann::ordered_json json{{"schema", kJsonSchema}, {"verdict", name_of(explored.answer())}};
  if (!explored.reason.empty()) json["reason"] = explored.reason;
  for (const auto& [name, value] : settings_by_hand(request.config)) json["settings"][name] = value;
  for (const Model* model : request.models) json["models"].push_back(model->id);
  json["bounds"] = explored_bounds_json(request);
  if (!request.passed.empty()) json["also_passed"] = request.passed;
  json["states"] = search.states;
  json["transitions"] = search.transitions;
  json["histories"] = search.histories;
  json["depth"] = search.depth;
  json["cut_by_steps"] = search.cut_by_steps;
  json["seconds"] = std::chrono::duration<double>(explored.spent).count();
  if (explored.failure) json["failure"] = explored_failure_json(*explored.failure, search.end);
  return json_line(json);
}

}  // namespace clio
