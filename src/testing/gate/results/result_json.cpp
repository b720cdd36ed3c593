// A gate's result as JSON and back (docs/schema/gate-result.schema.json).
//
// Tested by tests/testing/gate/result_json_test.cpp.

#include "src/analysis/report/json.hpp"
#include "src/migrations/results.hpp"
#include "src/simulator/run/coverage_json.hpp"
#include "src/testing/gate/results/checks.hpp"
#include "src/testing/gate/results/result_fields.hpp"

namespace clio {

static void convert(const JsonSlot& slot, gate::Source& source) {
  using enum gate::Source;
  constexpr std::array kSources{simulated, processes, command, client, system, server, maelstrom};
  std::string name(name_of(source));
  convert(slot, name);
  const auto* const found = std::ranges::find(kSources, name, &gate::name_of);
  slot.require(found != kSources.end(), "one of " + joined(kSources, ", ", &gate::name_of));
  source = *found;
}

static void convert(const JsonSlot& slot, std::map<run::Grade, std::uint64_t>& grades) {
  JsonFields json(slot);
  if (json.is_reading()) {
    for (const auto& member : slot.in->items()) {
      const std::optional<run::Grade> grade = run::grade_named(member.key());
      if (!grade) expected(slot.where, member.key(), "findings that this version of Clio knows");
      grades.try_emplace(*grade);
    }
  }
  for (auto& [grade, count] : grades) json.required(std::string(name_of(grade)), count);
}

static void fields(JsonFields& json, Expectation& expect) {
  json.required("keeps", expect.keeps);
  json.required("caught", expect.caught);
  json.required("invariants", expect.invariants);
  json.required("breaks_invariant", expect.breaks_invariant);
  json.required("available", expect.available);
  json.optional("staleness", expect.staleness);
  if (json.is_reading() && !expect.staleness.empty()) (void)gate::read_duration(expect.staleness, json.slot().where + ".staleness");
  json.optional("majority", expect.majority);
  json.optional("fail_on", expect.fail_on);
  for (const auto& [name, kind] : kLogRuleKinds) json.optional(std::string(name), expect.rules.*kind);
  json.optional("caught_as", expect.caught_as);
  json.optional("caught_by", expect.caught_by);
  json.optional("known", expect.known);
}

static void fields(JsonFields& json, run::Seeds& seeds) {
  json.required("from", seeds.from);
  json.required("count", seeds.count);
  std::optional<std::uint64_t> budget;
  if (seeds.budget) budget = seeds.budget->count();
  json.optional("budget_ms", budget);
  if (budget) seeds.budget = std::chrono::milliseconds(*budget);
}

}  // namespace clio

namespace clio::gate {

static std::string_view word_of(ExitStatus outcome) {
  switch (outcome) {
    case ExitStatus::holds: return "holds";
    case ExitStatus::violated: return "violated";
    case ExitStatus::unusable: return "unusable";
    case ExitStatus::undecided: return "undecided";
    case ExitStatus::internal: return "internal";
  }
  return {};
}

static void fields(JsonFields& json, Failure& failure) {
  json.required("seed", failure.seed);
  json.required("finding", failure.grade);
  json.required("what", failure.what);
  json.required("folder", failure.folder);
  json.required("history", failure.history);
  json.optional("output", failure.output);
  json.optional("model", failure.model);
  json.required("anomaly", failure.anomaly);
  json.required("key", failure.key);
  json.required("operations", failure.operations);
  json.required("lines", failure.lines);
  json.required("explanation", failure.explanation);
  json.required("core", failure.core);
  json.required("cause", failure.cause);
  json.required("chain", failure.chain);
  json.required("asynchronous", failure.asynchronous);
  json.required("command", failure.command);
  json.required("operations_before", failure.operations_before);
  json.required("operations_after", failure.operations_after);
  json.required("faults_before", failure.faults_before);
  json.required("faults_after", failure.faults_after);
  json.required("shrinking", failure.shrinking);
  json.optional("title", failure.title);
  json.optional("picture", failure.picture);
  json.optional("shown_lines", failure.shown_lines);
  json.optional("recorded_cause", failure.recorded_cause);
  json.optional("meanwhile", failure.meanwhile);
  json.optional("remarks", failure.remarks);
  json.optional("rounds", failure.rounds);
  json.optional("near_rounds", failure.near_rounds, !failure.rounds.empty());
  json.optional("needed_faults", failure.needed_faults);
  json.optional("difference", failure.difference);
  json.optional("bug", failure.bug);
  json.optional("advice", failure.advice);
  json.optional("needed_holds", failure.needed_holds);
  json.optional("needed_kinds", failure.needed_kinds);
  json.optional("entries", failure.entries);
  json.optional("entry_notes", failure.entry_notes);
  json.optional("anomaly_title", failure.anomaly_title);
  json.optional("further", failure.further);
  json.optional("names_model", failure.names_model, failure.model != nullptr);
  json.optional("also", failure.also);
  json.optional("timeline", failure.timeline);
  json.optional("injected", failure.injected);
  json.optional("untested_kinds", failure.untested_kinds);
  ending_field(json, failure.ending);
}

static void fields(JsonFields& json, Distribution& latency) {
  std::uint64_t count = latency.count();
  json.required("count", count);
  json.derived("p50", [&] { return latency.percentile(0.50); });
  json.derived("p95", [&] { return latency.percentile(0.95); });
  json.derived("p99", [&] { return latency.percentile(0.99); });
  bucket_field(json, "buckets", latency);
  if (count != latency.count()) expected(json.slot().where + ".count", count, "the sum of the buckets, " + std::to_string(latency.count()));
}

static void fields(JsonFields& json, RunFigures& run) {
  json.required("seed", run.seed);
  json.required("operations", run.operations);
  json.required("answered", run.answered);
  json.required("messages", run.messages);
  json.required("p50", run.latency_us[0]);
  json.required("p95", run.latency_us[1]);
  json.required("p99", run.latency_us[2]);
  if (json.is_reading() && json.slot().in->contains("stable_median_ms")) run.stable.runs = 1;
  json.optional("stable_median_ms", run.stable.median_ms, run.stable.runs > 0);
  json.optional("stable_greatest_ms", run.stable.greatest_ms, run.stable.runs > 0);
  json.optional("anomalous", run.anomalous);
  json.optional("staleness_us", run.staleness_us);
}

static void fields(JsonFields& json, KnownRuns& seen) {
  json.required("name", seen.name);
  json.required("runs", seen.runs);
  json.required("first_seed", seen.first_seed);
  json.required("folder", seen.folder);
  json.optional("excused", seen.excused, true);
}

static void fields(JsonFields& json, Bug& bug) {
  json.required("reason", bug.reason);
  json.required("runs", bug.runs);
  json.required("first_seed", bug.first_seed);
  json.required("starts", bug.starts);
  json.required("last_seed", bug.last_seed);
}

static void fields(JsonFields& json, CaseResult& one) {
  json.required("name", one.name);
  json.required("subject", one.subject);
  json.required("workload", one.workload);
  json.required("faults", one.faults);
  json.required("source", one.source);
  json.required("canary", one.canary);
  json.required("line", one.line);
  json.required("options", one.options);
  json.required("expect", one.expect);
  json.derived("outcome", [&] { return word_of(exit_status_of(one)); });
  json.required("complete", one.complete);
  json.required("runs", one.runs);
  json.required("findings", one.grades);
  json.required("violated", one.violated);
  json.required("undecided", one.undecided);
  json.required("first_violated", one.first_violated);
  json.required("broken", one.broken);
  json.required("first_broken", one.first_broken);
  json.required("strongest", one.strongest);
  json.required("weaker", one.weaker);
  json.required("run_twice", one.run_twice);
  json.required("latency", one.latency);
  json.required("operations", one.operations);
  json.required("answered", one.answered);
  json.derived("availability", [&] { return one.availability(); });
  json.required("availability_least", one.availability_least);
  json.required("messages", one.messages);
  json.required("bytes", one.bytes);
  json.required("failures", one.failures);
  json.required("complaints", one.complaints);
  json.optional("staleness", one.staleness);
  json.nested("lost_writes", one.losing > 0, [&](JsonFields& lost) {
    lost.required("runs", one.losing);
    lost.required("first_seed", one.first_losing);
  });
  json.optional("known", one.known);
  json.optional("ended_early", one.ended_early);
  json.optional("mechanism_seed", one.mechanism_seed);
  json.optional("bugs", one.bugs);
  for (std::size_t i = 0; i < one.bugs.size() && !json.is_reading(); ++i) (*json.slot().out)["bugs"][i]["clean_runs"] = one.clean_runs(one.bugs[i]);
  const bool shares_starts = one.starts != one.runs || one.seeds_per_start != 1;
  if (json.is_reading()) one.starts = one.runs;
  json.optional("starts", one.starts, shares_starts);
  json.optional("seeds_per_start", one.seeds_per_start, shares_starts);
  one.seeds_per_start = std::max<std::uint64_t>(1, one.seeds_per_start);
  json.optional("survey_failure", one.survey_failure);
  json.optional("description", one.description);
  std::string calibration = calibration_text(one.calibration);
  json.optional("calibration", calibration);
  if (const auto named = calibration_named(calibration)) one.calibration = *named;
  json.optional("scale_us", one.scale_us);
  json.nested("stable_latencies", one.stable.runs > 0, [&](JsonFields& sums) {
    sums.required("runs", one.stable.runs);
    sums.required("median_ms_sum", one.stable.median_ms);
    sums.required("greatest_ms_sum", one.stable.greatest_ms);
  });
  json.optional("figures", one.figures);
  warning_fields(json, "warning", one.warnings);
  json.optional("simulated_servers", one.simulated_servers);
  warning_fields(json, "remark", one.remarks);
  json.as_is("tested", one.coverage, one.coverage.runs > 0);
  if (json.is_reading()) return;
  std::vector<Warning> coverage_warnings = coverage_warnings_of(one);
  warning_fields(json, "shortfall", coverage_warnings);
}

static void fields(JsonFields& json, GateResult& result) {
  std::uint64_t schema = kResultSchema;
  json.required("schema", schema);
  if (schema != kResultSchema) expected("schema", schema, std::to_string(kResultSchema) + ", the version of this format");
  json.required("name", result.name);
  json.required("configuration", result.configuration);
  json.required("folder", result.folder);
  json.required("program", result.program);
  json.derived("outcome", [&] { return word_of(exit_status_of(result)); });
  json.derived("exit", [&] { return exit_status(exit_status_of(result)); });
  json.required("seeds", result.seeds);
  json.required("elapsed_ms", result.elapsed_ms);
  json.required("runs", result.runs);
  json.required("interrupted", result.interrupted);
  json.required("interruption", result.interruption);
  json.required("cases", result.cases);
  json.required("weakenings", result.weakenings);
  json.optional("weakened_cases", result.weakened_cases, true);
  json.required("changes", result.changes);
  json.optional("warnings", result.warnings);
  if (!result.warnings.empty()) json.derived("warning_codes", [&] { return std::vector<std::string>(result.warnings.size(), "no-effect"); });
  json.optional("untested", result.untested);
  json.optional("project", result.project);
}

std::string result_json(const GateResult& result) { return json_line(written_json(result)) + "\n"; }

Result<GateResult, std::string> read_result(std::string_view text) try {
  nlohmann::ordered_json json = parsed(text);
  if (!json.is_object()) expected("the result", json, "an object");
  migrations::complete_gate_result(json);
  return read_from_json<GateResult>(json);
} catch (const WrongMember& wrong) {
  return Unexpected(wrong.message);
}

}  // namespace clio::gate
