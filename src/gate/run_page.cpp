// A kept run as a page: what `clio check --report` shows, with the cause that the gate has found.
//
// The small run comes first: it is what one looks at. Both are judged for the whole table, whatever the case asks: the lattice then says how far the run fell. What the case asks and is not so comes first on each.
//
// Tested by tests/gate/gate_test.cpp.

#include "src/gate/run_page.hpp"

#include <sstream>

#include "src/judgement/judgement.hpp"
#include "src/report/html/page.hpp"

namespace clio::gate {
namespace {

/// Classifies the history. That leaves regular out, so a case that asks about it names all models.
Judgement classified(std::string path, const History& history, const Case& one, const Config& config) {
  Question question{.options = check_options(config, true), .measure_staleness = true};
  if (one.expect.asks_about(&kRegular) && not_applicable(history, kRegular).empty()) {
    for (const std::span<const Model* const> table : {operation_models(), asynchronous_models()}) {
      for (const Model* model : table) {
        if (not_applicable(history, *model).empty()) question.models.push_back(model);
      }
    }
  }
  Judgement judgement = judge(std::move(path), history, question);
  judgement.classified = true;
  return judgement;
}

void add_trace(PageExtras& extras, Result<Trace, InputError> trace) {
  if (trace) extras.trace = std::move(trace).value();
  else extras.trace_problem = "line " + std::to_string(trace.error().line) + ": " + trace.error().message;
}

}  // namespace

void write_page(const Case& one, const Run& run, const Config& config, Evidence& evidence, const std::string& run_folder, const Failure* failure, const SmallRun* small) {
  if (!run.history || one.source == Source::maelstrom) return;  // that has the page of `clio maelstrom test`
  const std::string name = one.name() + ", seed " + std::to_string(run.seed);
  std::ostringstream page;
  HtmlReport report(page);
  const auto extras_of_failure = [&] {
    PageExtras extras;
    if (failure != nullptr) extras.failed = failure->what, extras.promise = failure->model;
    return extras;
  };
  if (small != nullptr) {
    PageExtras extras = extras_of_failure();
    extras.title = name + ": the smallest run that fails like it";
    extras.account = small->account;
    const Judgement judgement = classified("smallest.jsonl", small->history, one, config);
    if (!small->trace.empty()) add_trace(extras, read_trace(small->trace, small->history, moments_of_violations(judgement, extras.promise)));
    report.add(judgement, extras);
  }
  PageExtras extras = extras_of_failure();
  extras.title = name;
  if (failure != nullptr && !failure->difference.empty()) extras.account = {failure->difference};
  const History kept = as_kept(*run.history);
  const Judgement judgement = classified("history.jsonl", kept, one, config);
  const std::vector<Time> moments = moments_of_violations(judgement, extras.promise);
  if (run.store_run) {
    if (!run.store_run->trace.empty()) add_trace(extras, read_trace(store::json_lines(run.store_run->trace), *run.history, moments));
  } else if (const std::string beside = trace_beside((evidence.folder() / run_folder / "history.jsonl").string()); !beside.empty()) {
    add_trace(extras, trace_file(beside, *run.history, moments));
  }
  extras.figures = figures_of(judgement, extras.trace);
  report.add(judgement, extras);
  report.finish();
  evidence.write(run_folder + "/report.html", page.view());
}

}  // namespace clio::gate
