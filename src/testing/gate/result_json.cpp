// A gate's result as JSON and back. Members that follow from others (outcome, exit, passed, availability, percentiles, shortfalls) are written for
// whoever reads with other tools, and not read.
//
// Tested by tests/testing/gate/result_json_test.cpp.

#include <limits>

#include "src/testing/gate/checks.hpp"
#include "src/testing/gate/coded_texts.hpp"
#include "src/testing/gate/known_entries.hpp"
#include "src/testing/gate/result.hpp"
#include "src/support/json/members.hpp"
#include "src/analysis/report/json.hpp"
#include "src/simulator/run/coverage_json.hpp"
#include "src/simulator/run/ending_json.hpp"

namespace clio::gate {
namespace {

using Json = nlohmann::ordered_json;
using Counts = std::map<std::string, std::uint64_t, std::less<>>;

constexpr std::int64_t kMost = std::numeric_limits<std::int64_t>::max();

std::string_view word_of(ExitStatus outcome) {
  switch (outcome) {
    case ExitStatus::holds: return "holds";
    case ExitStatus::violated: return "violated";
    case ExitStatus::unusable: return "unusable";
    case ExitStatus::undecided: return "undecided";
    case ExitStatus::internal: return "internal";
  }
  return {};
}

// Writing.

Json object_of(const Counts& counts) {
  Json json = Json::object();
  for (const auto& [name, count] : counts) json[name] = count;
  return json;
}

Json failure_json(const Failure& failure) {
  Json json{{"seed", failure.seed},
            {"finding", name_of(failure.grade)},
            {"what", failure.what},
            {"folder", failure.folder},
            {"history", failure.history}};
  if (!failure.output.empty()) json["output"] = failure.output;
  if (failure.model != nullptr) json["model"] = failure.model->id;
  json.update({{"anomaly", failure.anomaly},
               {"key", failure.key},
               {"operations", failure.operations},
               {"lines", failure.lines},
               {"explanation", failure.explanation},
               {"core", failure.core},
               {"cause", failure.cause},
               {"chain", failure.chain},
               {"asynchronous", failure.asynchronous},
               {"command", failure.command},
               {"operations_before", failure.operations_before},
               {"operations_after", failure.operations_after},
               {"faults_before", failure.faults_before},
               {"faults_after", failure.faults_after},
               {"shrinking", failure.shrinking}});
  if (!failure.title.empty()) json["title"] = failure.title;
  if (!failure.picture.empty()) json["picture"] = failure.picture;
  if (!failure.shown_lines.empty()) json["shown_lines"] = failure.shown_lines;
  if (!failure.recorded_cause.empty()) json["recorded_cause"] = failure.recorded_cause;
  if (!failure.meanwhile.empty()) json["meanwhile"] = failure.meanwhile;
  if (!failure.remarks.empty()) json["remarks"] = failure.remarks;
  if (!failure.rounds.empty()) json["rounds"] = failure.rounds, json["near_rounds"] = failure.near_rounds;
  if (!failure.needed_faults.empty()) json["needed_faults"] = failure.needed_faults;
  if (!failure.difference.empty()) json["difference"] = failure.difference;
  if (!failure.bug.empty()) json["bug"] = failure.bug;
  if (!failure.advice.empty()) json["advice"] = failure.advice;
  if (!failure.needed_holds.empty()) json["needed_holds"] = failure.needed_holds;
  if (!failure.needed_kinds.empty()) json["needed_kinds"] = failure.needed_kinds;
  if (!failure.entries.empty()) json["entries"] = entries_json(failure.entries);
  if (!failure.entry_notes.empty()) json["entry_notes"] = failure.entry_notes;
  if (!failure.anomaly_title.empty()) json["anomaly_title"] = failure.anomaly_title;
  if (!failure.further.empty()) json["further"] = failure.further;
  if (failure.model != nullptr) json["names_model"] = failure.names_model;
  if (!failure.also.empty()) json["also"] = failure.also;
  if (!failure.timeline.empty()) json["timeline"] = failure.timeline;
  if (!failure.injected.empty()) json["injected"] = failure.injected;
  if (!failure.untested_kinds.empty()) json["untested_kinds"] = failure.untested_kinds;
  run::add_ending(json, failure.ending);
  return json;
}

Json latency_json(const Distribution& latency) {
  Json json{{"count", latency.count()},
            {"p50", latency.percentile(0.50)},
            {"p95", latency.percentile(0.95)},
            {"p99", latency.percentile(0.99)},
            {"buckets", Json::array()}};
  for (const auto& [upper, count] : latency.buckets()) json["buckets"].push_back(Json::array({upper, count}));
  return json;
}

Json run_figures_json(const RunFigures& run) {
  Json json{{"seed", run.seed}, {"operations", run.operations}, {"answered", run.answered}, {"messages", run.messages}};
  json.update({{"p50", run.latency_us[0]}, {"p95", run.latency_us[1]}, {"p99", run.latency_us[2]}});
  if (run.stable.runs > 0) json.update({{"stable_median_ms", run.stable.median_ms}, {"stable_greatest_ms", run.stable.greatest_ms}});
  return json;
}

Json case_json(const CaseResult& one) {
  Json json{{"name", one.name},
            {"subject", one.subject},
            {"workload", one.workload},
            {"faults", one.faults},
            {"source", name_of(one.source)},
            {"canary", one.canary},
            {"line", one.line},
            {"options", one.options},
            {"expect",
             {{"keeps", ids_of(one.expect.keeps)},
              {"caught", ids_of(one.expect.caught)},
              {"invariants", one.expect.invariants},
              {"breaks_invariant", one.expect.breaks_invariant},
              {"available", one.expect.available}}},
            {"outcome", word_of(exit_status_of(one))},
            {"complete", one.complete},
            {"runs", one.runs},
            {"findings", Json::object()},
            {"violated", object_of(one.violated)},
            {"undecided", object_of(one.undecided)},
            {"first_violated", object_of(one.first_violated)},
            {"broken", one.broken},
            {"first_broken", one.first_broken},
            {"strongest", object_of(one.strongest)},
            {"weaker", Json::array()},
            {"run_twice", one.run_twice},
            {"latency", latency_json(one.latency)},
            {"operations", one.operations},
            {"answered", one.answered},
            {"availability", one.availability()},
            {"availability_least", one.availability_least},
            {"messages", one.messages},
            {"bytes", one.bytes},
            {"failures", Json::array()},
            {"complaints", one.complaints}};
  if (!one.expect.staleness.empty()) json["expect"]["staleness"] = one.expect.staleness;
  if (one.staleness) json["staleness"] = least_bound_json(*one.staleness);
  if (one.losing > 0) json["lost_writes"] = {{"runs", one.losing}, {"first_seed", one.first_losing}};
  if (one.expect.majority) json["expect"]["majority"] = true;
  if (!one.expect.fail_on.empty()) json["expect"]["fail_on"] = one.expect.fail_on;
  for (const auto& [name, kind] : kLogRuleKinds) {
    if (!(one.expect.rules.*kind).empty()) json["expect"][std::string(name)] = one.expect.rules.*kind;
  }
  if (!one.expect.caught_as.empty()) json["expect"]["caught_as"] = one.expect.caught_as;
  if (!one.expect.caught_by.empty()) json["expect"]["caught_by"] = one.expect.caught_by;
  if (!one.expect.known.empty()) json["expect"]["known"] = entries_json(one.expect.known);
  for (const KnownRuns& seen : one.known)
    json["known"].push_back({{"name", seen.name}, {"runs", seen.runs}, {"first_seed", seen.first_seed}, {"folder", seen.folder}, {"excused", seen.excused}});
  if (one.ended_early > 0) json["ended_early"] = one.ended_early;
  if (one.mechanism_seed) json["mechanism_seed"] = *one.mechanism_seed;
  for (const Bug& bug : one.bugs)
    json["bugs"].push_back({{"reason", bug.reason}, {"runs", bug.runs}, {"first_seed", bug.first_seed}, {"clean_runs", one.clean_runs(bug)},
                            {"starts", bug.starts}, {"last_seed", bug.last_seed}});
  if (one.starts != one.runs || one.seeds_per_start != 1) json.update({{"starts", one.starts}, {"seeds_per_start", one.seeds_per_start}});
  if (!one.survey_failure.empty()) json["survey_failure"] = one.survey_failure;
  if (!one.description.empty()) json["description"] = one.description;
  if (!one.calibration.empty()) json["calibration"] = calibration_text(one.calibration);
  if (one.scale_us != 0) json["scale_us"] = one.scale_us;
  if (one.stable.runs > 0)
    json["stable_latencies"] = {{"runs", one.stable.runs}, {"median_ms_sum", one.stable.median_ms}, {"greatest_ms_sum", one.stable.greatest_ms}};
  for (const RunFigures& run : one.figures) json["figures"].push_back(run_figures_json(run));
  add_coded_texts(json, "warning", one.warnings);
  if (one.simulated_servers) json["simulated_servers"] = true;
  add_coded_texts(json, "remark", one.remarks);
  if (one.coverage.runs > 0) json["tested"] = nlohmann::json(one.coverage);
  add_coded_texts(json, "shortfall", shortfalls_of(one));
  for (const auto& [grade, count] : one.grades) json["findings"][std::string(name_of(grade))] = count;
  for (const auto& [seed, model] : one.weaker) json["weaker"].push_back(Json::array({seed, model}));
  for (const Failure& failure : one.failures) json["failures"].push_back(failure_json(failure));
  return json;
}

// Reading.

/// Members that all have to be there.
class Required : public Members {
 public:
  using Members::Members;
  std::string words(const std::string& name) {
    (void)required(name);
    return text(name);
  }
  bool yes(const std::string& name) {
    (void)required(name);
    return truth(name, false);
  }
  std::uint64_t count(const std::string& name) { return static_cast<std::uint64_t>(number(name, 0, kMost)); }
  double share(const std::string& name) {
    (void)required(name);
    return ratio(name, 0);
  }
  std::vector<std::string> list(const std::string& name) {
    (void)required(name);
    return texts(name);
  }
  const Json& array(const std::string& name) {
    const Json& value = required(name);
    if (!value.is_array()) expected(path(name), value, "an array");
    return value;
  }
  const Json& object(const std::string& name) {
    const Json& value = required(name);
    if (!value.is_object()) expected(path(name), value, "an object");
    return value;
  }
  Counts counts(const std::string& name) {
    Counts all;
    for (const auto& [key, value] : object(name).items()) all[key] = count_of(value, path(name) + "." + key);
    return all;
  }
  std::vector<std::uint64_t> numbers(const std::string& name) {
    std::vector<std::uint64_t> all;
    for (const Json& one : array(name)) all.push_back(count_of(one, path(name)));
    return all;
  }
  std::vector<const Model*> models(const std::string& name) {
    std::vector<const Model*> all;
    for (const std::string& id : list(name)) all.push_back(model(id, path(name)));
    return all;
  }

  static std::uint64_t count_of(const Json& value, const std::string& where) {
    if (!value.is_number_integer() || (!value.is_number_unsigned() && value.get<std::int64_t>() < 0) ||
        (value.is_number_unsigned() && value.get<std::uint64_t>() > kMost)) {
      expected(where, value, "a whole number from 0 to " + std::to_string(kMost));
    }
    return value.get<std::uint64_t>();
  }
  static const Model* model(const std::string& id, const std::string& where) {
    const Model* found = model_named(id);
    if (found == nullptr) expected(where, id, "a model that this version of Clio knows");
    return found;
  }
  /// An array of two: a number and something.
  static const Json& pair(const Json& value, const std::string& where, const char* what) {
    if (!value.is_array() || value.size() != 2) expected(where, value, what);
    return value;
  }
};

std::string place(const std::string& name, std::size_t i) { return name + "[" + std::to_string(i) + "]"; }

Failure read_failure(const Json& json, const std::string& where) {
  Required members(json, where);
  Failure failure;
  failure.seed = members.count("seed");
  const std::string grade = members.words("finding");
  const std::optional<Grade> named = grade_named(grade);
  if (!named) expected(members.path("finding"), grade, "a finding that this version of Clio knows");
  failure.grade = *named;
  failure.what = members.words("what");
  if (members.find("output") != nullptr) failure.output = members.words("output");
  failure.folder = members.words("folder");
  failure.history = members.words("history");
  if (members.find("model") != nullptr) failure.model = Required::model(members.words("model"), members.path("model"));
  failure.anomaly = members.words("anomaly");
  failure.key = members.words("key");
  failure.operations = members.numbers("operations");
  failure.lines = members.numbers("lines");
  failure.explanation = members.words("explanation");
  failure.core = members.words("core");
  if (members.find("title") != nullptr) failure.title = members.words("title");
  if (members.find("picture") != nullptr) failure.picture = members.words("picture");
  if (members.find("shown_lines") != nullptr) failure.shown_lines = members.numbers("shown_lines");
  if (members.find("recorded_cause") != nullptr) failure.recorded_cause = members.words("recorded_cause");
  if (members.find("meanwhile") != nullptr) failure.meanwhile = members.words("meanwhile");
  if (members.find("remarks") != nullptr) failure.remarks = members.list("remarks");
  failure.cause = members.words("cause");
  failure.chain = members.list("chain");
  failure.asynchronous = members.yes("asynchronous");
  failure.command = members.words("command");
  failure.operations_before = members.count("operations_before");
  failure.operations_after = members.count("operations_after");
  failure.faults_before = members.count("faults_before");
  failure.faults_after = members.count("faults_after");
  failure.shrinking = members.words("shrinking");
  failure.rounds = members.texts("rounds");
  if (members.find("near_rounds") != nullptr) failure.near_rounds = members.numbers("near_rounds");
  failure.needed_faults = members.texts("needed_faults");
  failure.difference = members.text("difference");
  failure.bug = members.text("bug");
  failure.advice = members.text("advice");
  failure.needed_holds = members.texts("needed_holds");
  failure.needed_kinds = members.texts("needed_kinds");
  failure.entries = entries_in(members.find("entries"), members.path("entries"));
  failure.entry_notes = members.texts("entry_notes");
  if (members.find("anomaly_title") != nullptr) failure.anomaly_title = members.words("anomaly_title");
  if (members.find("further") != nullptr) failure.further = members.words("further");
  if (failure.model != nullptr)  // results of version 0.6 have only the sentence
    failure.names_model = members.find("names_model") != nullptr ? members.yes("names_model") : failure.what.empty() || failure.what.starts_with(std::string(failure.model->id) + " is violated");
  failure.also = members.texts("also");
  failure.timeline = members.texts("timeline");
  failure.injected = members.texts("injected");
  failure.untested_kinds = members.texts("untested_kinds");
  failure.ending = run::ending_in(json);
  return failure;
}

Distribution read_latency(const Json& json, const std::string& where) {
  Required members(json, where);
  Distribution latency;
  const Json& buckets = members.array("buckets");
  for (std::size_t i = 0; i < buckets.size(); ++i) {
    const std::string at = place(members.path("buckets"), i);
    const Json& bucket = Required::pair(buckets[i], at, "[upper end, count]");
    latency.add(static_cast<std::int64_t>(Required::count_of(bucket[0], at)), Required::count_of(bucket[1], at));
  }
  if (const std::uint64_t count = members.count("count"); count != latency.count()) {
    expected(members.path("count"), count, "the sum of the buckets, " + std::to_string(latency.count()));
  }
  return latency;
}

Expectation read_expectation(const Json& json, const std::string& where) {
  Required members(json, where);
  const Json* bound = members.find("staleness");
  return {.keeps = members.models("keeps"),
          .caught = members.models("caught"),
          .invariants = members.yes("invariants"),
          .breaks_invariant = members.yes("breaks_invariant"),
          .available = members.yes("available"),
          .staleness = bound == nullptr ? "" : read_duration(*bound, members.path("staleness")),
          .majority = members.find("majority") != nullptr && members.yes("majority"),
          .fail_on = members.find("fail_on") == nullptr ? std::vector<std::string>() : members.texts("fail_on"),
          .rules = {members.texts("agree"), members.texts("never_falls")},
          .caught_as = members.texts("caught_as"),
          .caught_by = members.texts("caught_by"),
          .known = entries_in(members.find("known"), members.path("known"))};
}

RunFigures read_run_figures(const Json& json, const std::string& where) {
  Required members(json, where);
  RunFigures run{members.count("seed"), members.count("operations"), members.count("answered"), members.count("messages")};
  run.latency_us = {members.count("p50"), members.count("p95"), members.count("p99")};
  if (members.find("stable_median_ms") != nullptr)
    run.stable = {.runs = 1, .median_ms = members.count("stable_median_ms"), .greatest_ms = members.count("stable_greatest_ms")};
  return run;
}

CaseResult read_case(const Json& json, const std::string& where) {
  Required members(json, where);
  CaseResult one;
  one.name = members.words("name");
  one.subject = members.words("subject");
  one.workload = members.words("workload");
  one.faults = members.words("faults");
  one.source = members.choice<Source>("source", std::array{Source::simulated, Source::processes, Source::command, Source::client, Source::system, Source::server, Source::maelstrom});
  one.simulated_servers = members.truth("simulated_servers", false);
  one.remarks = with_codes(members.texts("remarks"), members.texts("remark_codes"));
  one.canary = members.yes("canary");
  one.line = members.count("line");
  one.options = members.words("options");
  one.expect = read_expectation(members.required("expect"), members.path("expect"));
  one.complete = members.yes("complete");
  one.runs = members.count("runs");
  for (const auto& [name, count] : members.counts("findings")) {
    const std::optional<Grade> grade = grade_named(name);
    if (!grade) expected(members.path("findings"), name, "findings that this version of Clio knows");
    one.grades[*grade] = count;
  }
  one.violated = members.counts("violated");
  one.undecided = members.counts("undecided");
  one.first_violated = members.counts("first_violated");
  one.broken = members.count("broken");
  one.first_broken = members.count("first_broken");
  one.strongest = members.counts("strongest");
  const Json& weaker = members.array("weaker");
  for (std::size_t i = 0; i < weaker.size(); ++i) {
    const std::string at = place(members.path("weaker"), i);
    const Json& pair = Required::pair(weaker[i], at, "[seed, model]");
    if (!pair[1].is_string()) expected(at, pair[1], "a model");
    one.weaker.emplace_back(Required::count_of(pair[0], at), pair[1].get<std::string>());
  }
  one.run_twice = members.count("run_twice");
  if (const Json* least = members.find("staleness")) one.staleness = read_least_bound(*least, members.path("staleness"));
  if (const Json* lost = members.find("lost_writes")) {
    Required losses(*lost, members.path("lost_writes"));
    one.losing = losses.count("runs");
    one.first_losing = losses.count("first_seed");
  }
  if (members.find("mechanism_seed") != nullptr) one.mechanism_seed = members.count("mechanism_seed");
  if (members.find("scale_us") != nullptr) one.scale_us = members.count("scale_us");
  if (const auto calibration = calibration_named(members.text("calibration"))) one.calibration = *calibration;
  if (const Json* bugs = members.find("bugs")) {
    for (const Json& bug : *bugs) {
      Required of_bug(bug, members.path("bugs"));
      Bug& read = one.bugs.emplace_back(Bug{of_bug.text("reason"), of_bug.count("runs"), of_bug.count("first_seed")});
      read.starts = of_bug.find("starts") != nullptr ? of_bug.count("starts") : read.runs;
      read.last_seed = of_bug.find("last_seed") != nullptr ? of_bug.count("last_seed") : read.first_seed;
    }
  }
  if (members.find("known") != nullptr) {
    for (const Json& seen : members.array("known")) {
      Required runs(seen, members.path("known"));
      one.known.push_back({runs.words("name"), runs.count("runs"), runs.count("first_seed"), runs.words("folder")});
      const Json* const excused = runs.find("excused");
      if (excused == nullptr) continue;
      Required counts(*excused, runs.path("excused"));
      for (const auto& [identity, count] : excused->items()) {
        if (!count.is_number_unsigned()) expected(counts.path(identity), count, "a number of runs");
        one.known.back().excused[identity] = count;
      }
    }
  }
  if (members.find("ended_early") != nullptr) one.ended_early = members.count("ended_early");
  one.starts = members.find("starts") != nullptr ? members.count("starts") : one.runs;
  if (members.find("seeds_per_start") != nullptr) one.seeds_per_start = std::max<std::uint64_t>(1, members.count("seeds_per_start"));
  one.survey_failure = members.text("survey_failure");
  if (const Json* description = members.find("description")) {
    Required parts(*description, members.path("description"));
    for (const auto& part : description->items()) one.description[part.key()] = parts.words(part.key());
  }
  if (const Json* stable = members.find("stable_latencies")) {
    Required sums(*stable, members.path("stable_latencies"));
    one.stable = {.runs = sums.count("runs"), .median_ms = sums.count("median_ms_sum"), .greatest_ms = sums.count("greatest_ms_sum")};
  }
  if (members.find("figures") != nullptr) {
    for (const Json& run : members.array("figures"))
      one.figures.push_back(read_run_figures(run, place(members.path("figures"), one.figures.size())));
  }
  one.latency = read_latency(members.required("latency"), members.path("latency"));
  one.operations = members.count("operations");
  one.answered = members.count("answered");
  one.availability_least = members.share("availability_least");
  one.messages = members.count("messages");
  one.bytes = members.count("bytes");
  const Json& failures = members.array("failures");
  for (std::size_t i = 0; i < failures.size(); ++i) one.failures.push_back(read_failure(failures[i], place(members.path("failures"), i)));
  if (members.find("warnings") != nullptr) one.warnings = with_codes(members.list("warnings"), members.texts("warning_codes"));
  one.complaints = members.list("complaints");
  if (const Json* tested = members.find("tested")) {
    try {
      one.coverage = nlohmann::json(*tested);
    } catch (const nlohmann::json::exception&) {
      expected(members.path("tested"), *tested, "the coverage data of the runs");
    }
  }
  return one;
}

Seeds read_seeds(const Json& json) {
  Required members(json, "seeds");
  Seeds seeds{.from = members.count("from"), .count = members.count("count")};
  if (members.find("budget_ms") != nullptr) seeds.budget = std::chrono::milliseconds(members.count("budget_ms"));
  return seeds;
}

}  // namespace

std::string result_json(const GateResult& result) {
  Json json{{"schema", kResultSchema},
            {"name", result.name},
            {"configuration", result.configuration},
            {"folder", result.folder},
            {"program", result.program},
            {"outcome", word_of(exit_status_of(result))},
            {"exit", exit_status(exit_status_of(result))},
            {"seeds", {{"from", result.seeds.from}, {"count", result.seeds.count}}},
            {"elapsed_ms", result.elapsed_ms},
            {"runs", result.runs},
            {"interrupted", result.interrupted},
            {"interruption", result.interruption},
            {"cases", Json::array()},
            {"weakenings", result.weakenings},
            {"weakened_cases", result.weakened_cases},
            {"changes", result.changes}};
  add_coded_texts(json, "warning", with_codes(result.warnings, std::vector<std::string>(result.warnings.size(), "no-effect")));
  if (!result.project.empty()) json["project"] = result.project;
  if (result.seeds.budget) json["seeds"]["budget_ms"] = result.seeds.budget->count();
  for (const CaseResult& one : result.cases) json["cases"].push_back(case_json(one));
  return json_line(json) + "\n";
}

Result<GateResult, std::string> read_result(std::string_view text) {
  try {
    const Json json = parsed(text);
    Required members(json, "", "the result");
    if (const Json& schema = members.required("schema"); schema != kResultSchema)
      expected("schema", schema, std::to_string(kResultSchema) + ", the version of this format");
    GateResult result;
    result.name = members.words("name");
    result.configuration = members.words("configuration");
    result.folder = members.words("folder");
    if (members.find("project") != nullptr) result.project = members.words("project");
    result.program = members.words("program");
    result.seeds = read_seeds(members.required("seeds"));
    result.elapsed_ms = members.count("elapsed_ms");
    result.runs = members.count("runs");
    result.interrupted = members.yes("interrupted");
    result.interruption = members.words("interruption");
    const Json& cases = members.array("cases");
    for (std::size_t i = 0; i < cases.size(); ++i) result.cases.push_back(read_case(cases[i], place("cases", i)));
    result.weakenings = members.list("weakenings");
    result.weakened_cases = members.texts("weakened_cases");
    result.changes = members.list("changes");
    if (members.find("warnings") != nullptr) result.warnings = members.list("warnings");
    return result;
  } catch (const WrongMember& wrong) {
    return Unexpected(wrong.message);
  }
}

}  // namespace clio::gate
