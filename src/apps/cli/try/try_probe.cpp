// Tested by tests/simulator/api/try_test.py.
#include "src/apps/cli/try/try_probe.hpp"

#include "base/text/shell_word.hpp"
#include "src/apps/cli/output/work_progress.hpp"
#include "src/apps/cli/record/asked_run.hpp"
#include "src/simulator/runtime/stop_on_signal.hpp"
#include "src/simulator/servers/run_secrets.hpp"
#include "src/simulator/servers/system_run.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/record/test_secrets.hpp"
#include "src/testing/subjects/fault_profiles.hpp"

namespace clio {
namespace {

/// Returns the test without its faults. Throws UsageError or WrongMember, which name the option that is wrong.
TestDescription validated_test(const TriedGate& gate, const api::Api& api) {
  expect_valid(api, api::Rules::optional, [](const std::string& field) {
    return field == "headers" ? "--header" : field == "token_field" ? "--token" : "--" + field;
  });
  ServersToRun servers = gate.servers;
  servers.api = json_of(api).dump();
  if (const auto objection = objection_to(servers, spelling_of_options())) throw UsageError(*objection);
  TestDescription test = description_of(servers, gate.runtime == "tcp" ? RuntimeKind::tcp : RuntimeKind::sim);
  if (!gate.nodes.empty()) set_option(test, *setting_named("nodes"), gate.nodes);
  if (!gate.liveness.empty()) set_option(test, *setting_named("liveness"), gate.liveness);
  TestDescription with_faults = test;
  set_option(with_faults, *setting_named("faults"), gate.faults);
  if (const auto objection = run::FaultProfiles(with_faults).objection(spelling_of_options())) throw UsageError(*objection);
  if (const auto mistake = mistake_in(servers, test.scenario)) throw UsageError(*mistake);
  return test;
}

std::string probe_arguments(const TestDescription& test, const api::Hints& hints) {
  std::string arguments = "--probe " + std::to_string(test.scenario.liveness / run::kMillisecond);
  if (hints.no_missing) arguments += " --no-missing";
  for (const std::string& field : hints.varying_fields) arguments += " --varies=" + shell_quoted(field);
  return arguments;
}

/// Some servers wait for CRLF, and others take CR for a part of the key.
std::vector<api::Api> with_each_line_ending(const api::Api& api) {
  if (api.protocol != api::Protocol::lines || (api.write + api.read).contains("\\n")) return {api};
  api::Api with_crlf = api;
  for (std::string* text : {&with_crlf.write, &with_crlf.read, &with_crlf.cas}) *text += text->empty() ? "" : "\\r\\n";
  return {api, with_crlf};
}

/// A run should take at most about 15 seconds. A unit of work takes about 20 microseconds on an idle machine.
std::optional<std::size_t> affordable_operations(std::uint64_t work_of_request) {
  if (work_of_request < 600) return std::nullopt;
  return work_of_request < 2000 ? 300 : 100;
}

}  // namespace

std::optional<Probed> probe_store(const TriedGate& gate, const api::Api& api, const api::Hints& hints, Console& console) try {
  const StopOnSignal stop;
  const TestDescription test = validated_test(gate, api);
  const Secrets secrets = secrets_of(test.servers());
  WorkProgress progress(console);
  const auto show = [&](const std::string& step) {
    progress.show([&](double) { return "probing the store's responses: " + printable(step); });
  };
  std::string question;
  for (const api::Api& candidate : with_each_line_ending(api)) {
    SystemRun run{.servers = test.servers(), .runtime = test.runtime};
    run.servers.api = json_of(candidate).dump();
    const Result<CommandBesideServers, std::string> ended = run_client_once(test.scenario, run, probe_arguments(test, hints), show);
    if (StopOnSignal::asked()) return std::nullopt;
    if (!ended) throw UsageError(secrets.hidden_in(ended.error()));
    const CommandBesideServers& probe = *ended;
    if (probe.output.empty()) throw UsageError("could not probe the store's responses; check --addresses");
    const nlohmann::ordered_json outcome = parsed(probe.output);
    if (outcome.contains("api")) {
      return Probed{.api = api::api_in(Members(outcome["api"], "api")),
                    .operations = affordable_operations(probe.work / outcome["requests"].get<std::uint64_t>()),
                    .warm_up = std::chrono::ceil<std::chrono::seconds>(std::chrono::milliseconds(outcome["formed_after_ms"])),
                    .likely_token = outcome["likely_token"],
                    .secrets = secrets_in(field_values(test))};
    }
    if (!question.empty() && outcome["has_read_back"] == false) break;
    question = outcome["question"];
    for (const Warning& remark : probe.remarks) question += "\n" + remark.text;
    if (outcome["has_read_back"] == true) break;
    question += "\nthe servers' logs are in " + probe.logs;
  }
  throw UsageError(printable_text(secrets.hidden_in(question)));
} catch (const WrongMember& wrong) {
  throw UsageError(wrong.message);
} catch (const nlohmann::json::type_error&) {
  throw UsageError("an option is not valid UTF-8");
}

}  // namespace clio
