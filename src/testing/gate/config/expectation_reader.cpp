// Tested by tests/testing/gate/config_test.cpp.
#include "src/testing/gate/config/expectation_reader.hpp"

#include "checker/history/duration.hpp"
#include "checker/support/nearest.hpp"
#include "src/simulator/servers/server_file.hpp"
#include "src/store/run/settling.hpp"
#include "src/testing/gate/results/staleness.hpp"
#include "src/testing/record/description_rules.hpp"
#include "src/testing/subjects/fault_profiles.hpp"

namespace clio::gate {
namespace {

std::vector<const Model*> models_in(Members& subject, const std::string& member) {
  std::vector<const Model*> all;
  for (const std::string& id : subject.texts(member)) {
    const Model* model = model_named(id);
    if (model == nullptr) {
      std::vector<std::string_view> ids;
      for (const Model* known : catalogue()) ids.push_back(known->id);
      const std::string near = did_you_mean(id, ids);
      if (!near.empty()) throw WrongMember{subject.path(member) + " is " + nlohmann::json(id).dump() + "; " + near};
      expected(subject.path(member), id, "one of " + joined(catalogue(), ", ", &Model::id));
    }
    if (!contains(all, model)) all.push_back(model);
  }
  return all;
}

/// A mutant that is expected to fail promises nothing.
void take_promise(Members& subject, Case& one) {
  const bool is_named = subject.find("keeps") != nullptr;
  if (is_named && !one.is(kProtocol))
    expected(subject.path("keeps"), "promise", "a list of models; the value \"promise\" is allowed only for Clio's included protocols");
  if (!one.is(kProtocol)) return;
  const nlohmann::ordered_json* const invariants = subject.find("invariants");
  const bool has_to_fail = one.canary || subject.find("caught") != nullptr || (invariants != nullptr && *invariants == "broken");
  if (has_to_fail && !one.of_store().options.mutant.empty()) return;
  store::RunConfig original = run::FaultProfiles(one).of_seed(1).of_store();
  original.options.mutant.clear();
  const store::Promise said = store::promise_of(original);
  one.expect.keeps = models_called(said.keeps);
  if (is_named) one.expect.caught = models_called(said.caught);
  // Nobody has named eventual, so it must not fail a gate whose final reads may be missing, or too early on a busy machine.
  if (!one.simulated() || !subject.truth("available", true)) std::erase(one.expect.keeps, &kEventual);
}

/// The bound comes with bounded-staleness, and only with it.
std::string staleness_in(Members& subject, const Case& one) {
  const nlohmann::ordered_json* bound = subject.find("staleness");
  const std::string where = subject.path("staleness");
  const bool asked = one.expect.asks_about(&kBoundedStaleness);
  if (bound == nullptr && asked) throw WrongMember{where + " is missing; expected the bound of bounded-staleness, such as \"50ms\""};
  if (bound == nullptr) return {};
  if (!asked)
    throw WrongMember{where + " is " + shown(*bound) + ", but no model uses it; add \"bounded-staleness\" to " + subject.path("keeps")};
  std::string text = read_duration(*bound, where);
  if (!one.is(kCommand) && !duration_of(text)->in_seconds) expected(where, *bound, "a duration with its unit, such as \"50ms\"");
  return text;
}

void expect_final_reads(const Case& one) {
  const std::string lacking = "\"" + one.name() + "\" checks the model eventual, which requires final reads, but its runs have none; set ";
  if (!one.scenario.workload.final_reads) throw WrongMember{lacking + "\"final-reads\" to true"};
  if (one.is(kProtocol) && !one.scenario.faults.swarm && !store::has_final_reads(one.of_store()))
    throw WrongMember{lacking + "\"settle\" to at least " + std::to_string(store::settling_time(one.of_store())) + " (microseconds)"};
}

/// Servers have assertions in the place of invariants, and Maelstrom's runs have their validity.
void read_invariants(Members& subject, Case& one) {
  Expectation& expect = one.expect;
  const SourceTraits& source = traits_of(one.source());
  const bool has_invariants = source.has_invariants || one.has_script_invariant();  // perhaps in a runtime that cannot check them
  const bool only_has_to_fail = has_invariants && !one.of_store().options.mutant.empty() && (one.canary || expect.keeps.empty());
  expect.invariants = source.validates ? !one.canary : has_invariants && !only_has_to_fail;
  expect.breaks_invariant = source.validates && one.canary && expect.caught.empty();
  const nlohmann::ordered_json* const said = subject.find("invariants");
  if (said == nullptr) return;
  expect.invariants = *said == true;
  expect.breaks_invariant = *said == "broken";
  if (expect.breaks_invariant || (has_invariants && said->is_boolean())) return;
  expected(subject.path("invariants"), *said,
           has_invariants ? "true, false or \"broken\"" : "\"broken\". Otherwise remove the field: server assertions are always checked");
}

void read_availability(Members& subject, Case& one) {
  Expectation& expect = one.expect;
  expect.majority = one.scenario.majority_serves;
  const nlohmann::ordered_json* const said = subject.find("available");
  if (said != nullptr && !said->is_boolean() && !(*said == "majority" && expect.majority))
    expected(subject.path("available"), *said, takes(one, "majority-serves") ? "true, false or \"majority\"" : "true or false");
  expect.available = expect.majority || subject.truth("available", takes(one, "available"));
}

/// Whether commands or logs judge the servers. A server file that cannot be read is refused later, with the reason.
bool has_own_checks(const Case& one) {
  if (!one.is(kStartedServers)) return false;
  if (!one.servers().finally.empty() || !one.expect.fail_on.empty() || one.expect.rules != LogRules()) return true;
  if (!one.servers().has_file()) return false;
  const Result<ServerFileOutline, std::string> outline = outline_of_file(one.servers());
  return !outline || outline->has_checks;
}

}  // namespace

void read_expectation(Members& subject, Case& one) {
  Expectation& expect = one.expect;
  if (const nlohmann::ordered_json* keeps = subject.find("keeps"); keeps == nullptr || *keeps == "promise") {
    take_promise(subject, one);
  } else {
    expect.keeps = models_in(subject, "keeps");
  }
  if (subject.find("caught") != nullptr) expect.caught = models_in(subject, "caught");
  expect.staleness = staleness_in(subject, one);
  if (expect.asks_about(&kEventual)) expect_final_reads(one);
  read_invariants(subject, one);
  read_availability(subject, one);
  for (const Model* model : expect.keeps) {
    for (const Model* other : expect.caught) {
      if (implies(*model, *other))
        throw WrongMember{subject.path("caught") + " expects a violation of \"" + std::string(other->id) + "\", but \"keeps\" requires \"" +
                          std::string(model->id) + "\", which rules out that violation; remove one of the two"};
    }
  }
  if (expect.keeps.empty() && expect.caught.empty() && !expect.breaks_invariant && !one.is(kMaelstrom) && !has_own_checks(one))
    throw WrongMember{subject.path("keeps") + " and " + subject.path("caught") + " list no model, so nothing would be checked"};
}

}  // namespace clio::gate
