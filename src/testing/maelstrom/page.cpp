// A run as a page of the report: the judgement as `clio check --report` shows it, and before it what else the test has found.
//
// Tested by tests/testing/maelstrom/page_test.cpp, and in a browser by tests/browser/report_test.py.
#include "src/testing/maelstrom/page.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "base/json/shallow_json.hpp"
#include "src/analysis/report/html/page.hpp"
#include "src/support/text/words.hpp"

namespace clio::maelstrom {
namespace {

constexpr Time kHistoryStepsPerMicro = 1000;

/// Of the many operations of a finding, the last are where it showed.
template <class Operation>
std::vector<Operation> last_shown(std::vector<Operation> operations) {
  constexpr std::ptrdiff_t kShownMax = 200;
  if (std::ssize(operations) > kShownMax) operations.erase(operations.begin(), operations.end() - kShownMax);
  return operations;
}

std::string page_word(Validity validity) {
  return validity == Validity::valid ? "valid" : validity == Validity::invalid ? "invalid" : "unknown";
}

/// The line of history.edn in which each invocation stands.
std::vector<std::size_t> lines_of_invocations(std::string_view history) {
  std::vector<std::size_t> lines;
  for (std::size_t number = 1; !history.empty(); ++number) {
    const std::string_view line = history.substr(0, history.find('\n'));
    const std::size_t type = line.find(":type :");
    if (type != std::string_view::npos && line.substr(type).starts_with(":type :invoke")) lines.push_back(number);
    history.remove_prefix(std::min(line.size() + 1, history.size()));
  }
  return lines;
}

std::vector<OpId> operations_in_lines(const History& history, const std::set<std::size_t>& lines) {
  std::vector<OpId> operations;
  for (std::size_t i = 0; i < history.size() && !lines.empty(); ++i) {
    if (lines.contains(history.line(id_at<OpId>(i)))) operations.push_back(id_at<OpId>(i));
  }
  return operations;
}

/// The id of the violated model that a finding tells of; empty if there is none. The finding may have Elle's name for it.
std::string model_of_finding(const Finding& finding, const std::set<std::size_t>& lines, const Judgement& judgement) {
  for (const Verdict& verdict : judgement.verdicts) {
    if (!verdict.counterexample) continue;
    std::set<std::size_t> own;
    for (const OpId op : verdict.counterexample->operations) own.insert(judgement.history().line(op));
    if (verdict.model->id == finding.model || (!own.empty() && own == lines)) return std::string(verdict.model->id);
  }
  return {};
}

TestOutcome::Finding page_finding(const Finding& finding, const std::vector<std::size_t>& invocations, const Judgement& judgement) {
  TestOutcome::Finding shown{.weight = page_word(finding.validity), .label = finding.part, .text = finding.text};
  if (!finding.stricter.empty()) shown.remark = "Clio is stricter than Maelstrom here. " + finding.stricter;
  if (finding.at) shown.at = *finding.at * kHistoryStepsPerMicro;
  std::set<std::size_t> lines;
  for (const std::size_t place : finding.operations) {
    if (place < invocations.size()) lines.insert(invocations[place]);
  }
  shown.model = model_of_finding(finding, lines, judgement);
  shown.operations = last_shown(operations_in_lines(judgement.history(), lines));
  shown.requests = last_shown(finding.operations);
  return shown;
}

/// Those of the analysis, then the mistakes that change no verdict, then hints and remarks.
std::vector<TestOutcome::Finding> page_findings(const ShownRun& shown, const Judgement& judgement) {
  std::vector<TestOutcome::Finding> findings;
  const std::vector<std::size_t> invocations = lines_of_invocations(shown.run.history);
  for (const Finding& finding : shown.analysis.findings) findings.push_back(page_finding(finding, invocations, judgement));
  // A finding has only the first line of a mistake. The other lines quote the node.
  const std::vector<Finding>& analyzed = shown.analysis.findings;
  const auto add = [&](const char* label, const std::string& text, std::vector<Finding>::const_iterator told,
                       std::optional<Time> at = {}) -> TestOutcome::Finding& {
    if (told == analyzed.end())
      return findings.emplace_back(TestOutcome::Finding{.weight = "warning", .label = label, .text = text, .at = at});
    TestOutcome::Finding& known = findings[static_cast<std::size_t>(told - analyzed.begin())];
    known.text = text;
    return known;
  };
  const std::vector<std::string> sentences = sentences_of(shown.run.mistakes);
  for (std::size_t i = 0; i < sentences.size(); ++i) {
    const Mistake& mistake = shown.run.mistakes[i];
    const auto told = std::ranges::find(analyzed, std::optional(i), &Finding::mistake);
    TestOutcome::Finding& added = add("nodes", sentences[i], told, mistake.at * kHistoryStepsPerMicro);
    if (mistake.count > 1) added.remark = mistake.node + " did this " + std::to_string(mistake.count) + " times.";
  }
  if (!shown.run.abandoned.empty())
    add("run", "The run ended early: " + shown.run.abandoned, std::ranges::find(analyzed, "abandoned", &Finding::kind));
  if (shown.analysis.validity != Validity::valid) {
    for (const std::string& hint : shown.run.hints) add("hint", hint, analyzed.end());
  }
  for (const Warning& remark : shown.run.remarks) add("remark", remark.text, analyzed.end());
  return findings;
}

/// The figures that people are graded by, as far as the results have them.
std::vector<NumberText> graded_numbers(const std::string& results_json) {
  using Results = nlohmann::json;
  const auto results = parse_shallow<Results>(results_json, nullptr, false);
  const auto figure = [&](const std::string& path, double factor = 1) {
    const Results::json_pointer place(path);
    return results.contains(place) && results[place].is_number() ? short_decimals(results[place].get<double>() * factor, 2) : "";
  };
  std::vector<NumberText> numbers;
  if (figure("/stats/count") == "0") return numbers;
  if (const std::string all = figure("/stats/count"); !all.empty()) {
    numbers.push_back({"operations",
                       {all + ": " + figure("/stats/ok-count") + " ok, " + figure("/stats/fail-count") + " failed, " +
                        figure("/stats/info-count") + " unknown"}});
  }
  if (const std::string ok = figure("/availability/ok-fraction", 100); !ok.empty()) numbers.push_back({"availability", {ok + " %"}});
  if (const std::string servers = figure("/net/servers/msgs-per-op"); !servers.empty()) {
    numbers.push_back({"msgs-per-op", {servers + " between servers, " + figure("/net/all/msgs-per-op") + " in total"}});
  }
  if (const std::string median = figure("/workload/stable-latencies/0.5"); !median.empty()) {
    numbers.push_back({"stable latency", {"median " + median + " ms, maximum " + figure("/workload/stable-latencies/1") + " ms"}});
  }
  return numbers;
}

std::string what_was_run(const Test& test, const ShownRun& shown) {
  std::string text = std::string(name_of(test.workload));
  if (!shown.run.traffic) return text;  // Maelstrom made the run, and `test` does not know how
  text += " on " + counted(test.nodes.size(), "node") + " of " + test.bin + ", seed " + std::to_string(test.seed);
  return text + (test.runtime == RuntimeKind::sim ? ", simulated" : ", in real time");
}

/// Where the diagram can open, in the order of the findings.
std::vector<Time> moments_of_findings(const TestOutcome& outcome, const Judgement& judgement, const Model* promise) {
  const History& history = judgement.history();
  std::vector<Time> moments, violations = moments_of_violations(judgement, promise);
  const auto add_violations = [&] {
    moments.insert(moments.end(), violations.begin(), violations.end());
    violations.clear();
  };
  for (const TestOutcome::Finding& finding : outcome.findings) {
    if (!finding.model.empty()) {
      add_violations();
      continue;
    }
    if (finding.at) moments.push_back(*finding.at);
    for (const OpId op : finding.operations) {
      if (history.timed()) moments.push_back(history.call(op));
    }
  }
  add_violations();
  return moments;
}

void add_run_page(HtmlReport& report, const Test& test, const ShownRun& shown, const Judgement& judgement) {
  const TestOutcome outcome{.verdict = page_word(shown.analysis.validity),
                            .about = what_was_run(test, shown),
                            .findings = page_findings(shown, judgement),
                            .numbers = graded_numbers(shown.analysis.results_json)};
  PageExtras extras{.title = shown.title, .outcome = outcome};
  for (const TestOutcome::Finding& finding : outcome.findings) {
    if (extras.promise == nullptr) extras.promise = model_named(finding.model);
  }
  if (const std::string path = shown.folder.empty() ? "" : trace_beside((shown.folder / "history.edn").string()); !path.empty()) {
    Result<Trace, InputError> trace = trace_file(path, judgement.history(), moments_of_findings(outcome, judgement, extras.promise));
    if (trace)
      extras.trace = std::move(trace).value();
    else
      extras.trace_problem = "trace.jsonl" + in_line(trace.error().line) + ": " + trace.error().message;
  }
  extras.figures = figures_of(judgement, extras.trace);
  report.add(judgement, extras);
}

}  // namespace

void write_page(std::ostream& out, const Test& test, const std::vector<ShownRun>& runs) {
  HistoryBuilder builder;
  builder.set_timed(true);
  const History nothing = std::move(builder).build().value();
  Judgement unjudged;  // the page then shows the findings and the messages
  unjudged.path = "history.edn";
  unjudged.subject = &nothing;

  HtmlReport report(out);
  for (const ShownRun& shown : runs) {
    const std::optional<Judgement>& judgement = shown.analysis.judgement;
    add_run_page(report, test, shown, judgement && judgement->judged() ? *judgement : unjudged);
  }
  report.finish();
}

void store_page(const std::filesystem::path& folder, const Test& test, const JudgedRun& whole, const std::optional<JudgedRun>& smallest) {
  std::vector<ShownRun> runs;
  if (smallest) runs.push_back({"The smallest run that fails", smallest->run, smallest->analysis, folder / "smallest"});
  runs.push_back({"The whole run", whole.run, whole.analysis, folder});
  write_stored(folder / "report.html", [&](std::ostream& out) { write_page(out, test, runs); });
}

}  // namespace clio::maelstrom
