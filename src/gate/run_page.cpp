// A kept run as a page: what `clio check --report` shows, with the cause that the gate has found.
//
// The small run comes first: it is what one looks at. Both are judged for the whole table, whatever the case asks: the lattice then says how far the run fell. What the case asks and is not so comes first on each.
//
// Tested by tests/gate/gate_test.cpp.

#include "src/gate/run_page.hpp"

#include <sstream>

#include "src/gate/report_words.hpp"
#include "src/judgement/judgement.hpp"
#include "src/report/html/page.hpp"
#include "src/text/joined.hpp"

namespace clio::gate {
namespace {

/// Classifies the history. That leaves regular out, so a case that asks about it names all models.
Judgement classified(std::string path, const History& history, const KeptRun& of) {
  Question question{.options = options_to_explain(of), .measure_staleness = true};
  if (of.one.expect.asks_about(&kRegular) && not_applicable(history, kRegular).empty()) {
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

void add_trace(PageExtras& extras, const std::filesystem::path& file, const Judgement& judgement) {
  if (!std::filesystem::exists(file)) return;
  Result<Trace, InputError> trace = trace_file(file.string(), judgement.history(), moments_of_violations(judgement, extras.promise));
  if (trace) extras.trace = std::move(trace).value();
  else extras.trace_problem = "line " + std::to_string(trace.error().line) + ": " + trace.error().message;
}

}  // namespace

void write_page(const KeptRun& of, const Failure* failure, const History* smallest) {
  const auto& [one, config, evidence, run, run_folder, site, shrunk_under, watch, may_run_again] = of;
  const run::Subject::Traits& traits = one.runs->traits();
  if (!run.history || traits.validates) return;
  const std::string name = one.name() + ", seed " + std::to_string(run.seed);
  std::ostringstream page;
  HtmlReport report(page);
  const auto extras_of_failure = [&] {
    PageExtras extras;
    if (failure != nullptr) extras.failed = failure->what, extras.promise = failure->model;
    return extras;
  };
  if (smallest != nullptr) {
    PageExtras extras = extras_of_failure();
    extras.title = name + ": the smallest run that fails like it";
    extras.account = failure->rounds.empty() ? failure->chain : failure->rounds;
    if (!failure->cause.empty()) extras.account.insert(extras.account.begin(), failure->cause);
    if (one.simulated_servers()) extras.commands = debug_commands(".");
    const Judgement judgement = classified(traits.smallest.history, *smallest, of);
    add_trace(extras, site.folder / traits.smallest.trace, judgement);
    report.add(judgement, extras);
  }
  PageExtras extras = extras_of_failure();
  extras.title = name;
  if (failure != nullptr && !failure->difference.empty()) extras.account = {failure->difference};
  const History kept = as_kept(*run.history);
  const Judgement judgement = classified("history.jsonl", kept, of);
  add_trace(extras, trace_beside((site.folder / "history.jsonl").string()), judgement);
  extras.figures = figures_of(judgement, extras.trace);
  report.add(judgement, extras);
  report.finish();
  evidence.write(run_folder + "/report.html", page.view());
}

}  // namespace clio::gate
