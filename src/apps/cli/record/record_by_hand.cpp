// clio record --scenario, for a scenario with steps.
//
// Tested by tests/apps/cli/transcripts/record_by_hand.txt.

#include "src/apps/cli/record/record_by_hand.hpp"

#include <ostream>

#include "adapters/formats/native/native.hpp"
#include "src/apps/cli/output/output_file.hpp"
#include "src/apps/cli/record/record_output.hpp"
#include "src/store/hand/hand_run.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/record/by_hand.hpp"
#include "src/testing/record/expectations.hpp"
#include "src/testing/record/history_of_run.hpp"

namespace clio {
namespace {

void refuse_options_of_timed_runs(const RecordRequest& request) {
  const auto refuse = [&](const std::string& option) {
    throw UsageError(option + " does not apply to " + request.scenario + ", whose steps define the whole run; omit it");
  };
  if (request.runtime == "tcp") refuse("--runtime tcp");
  if (!request.outputs.folder.empty()) refuse("--folder");
  for (const auto& [name, value] : request.settings) {
    if (!value.empty() && !means_something_by_hand(name)) refuse("--" + name);
  }
}

void take_all(store::HandRun& run, std::span<const store::Step> steps, const std::string& path) {
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const std::string wrong = run.take(steps[i]);
    if (wrong.empty()) continue;
    std::string message = path + ": steps[" + std::to_string(i) + "] is \"" + store::text_of(steps[i]);
    throw UsageError(message.append("\", but the options on the command line make this step impossible: ").append(wrong));
  }
}

}  // namespace

std::string numbered_story(std::span<const std::string> story) {
  const std::size_t indent = std::to_string(story.size()).size() + 6;
  std::string text;
  for (std::size_t i = 0; i < story.size(); ++i) {
    const std::string number = std::to_string(i + 1) + ". ";
    text += wrapped(story[i], 100, std::string(indent, ' ')).replace(indent - number.size(), number.size(), number) + '\n';
  }
  return text;
}

ExitStatus record_by_hand(const RecordRequest& request, const ScenarioFile& scenario, Console& console) {
  refuse_options_of_timed_runs(request);
  if (const std::string wrong = store::HandRun::refusal(scenario.config); !wrong.empty()) throw UsageError(wrong);
  Outputs outputs(console, {request.scenario});
  OutputFile* const out = request.outputs.history.empty() ? nullptr : &outputs.open({"-o", request.outputs.history, Derived::recorded});
  OutputFile* const trace = request.outputs.trace.empty() ? nullptr : &outputs.open({"--trace", request.outputs.trace, Derived::trace});

  store::HandRun run(scenario.config);
  take_all(run, *scenario.steps, request.scenario);
  const store::RunResult& result = run.result();
  Header header = header_by_hand(scenario.config);
  const std::string settings = header.about;
  if (!scenario.about.empty()) header.about = scenario.about;
  add_expectations(header, scenario);
  const History history = history_of(result, scenario.config, header);
  if (out != nullptr) {
    CLIO_ASSERT(write_native(history, out->stream()).empty());
    out->commit();
  }
  if (trace != nullptr) {
    for (const run::TraceEvent& event : result.trace) trace->stream() << json_of(event) << '\n';
    trace->commit();
  }

  std::ostream& told = request.outputs.history == "-" || request.outputs.trace == "-" ? console.err : console.out;
  if (!scenario.name.empty()) told << scenario.name << '\n';
  if (!scenario.about.empty()) told << wrapped(scenario.about, 100, "  ") << '\n';
  told << wrapped(settings, 100, scenario.name.empty() ? "" : "  ") << '\n' << numbered_story(run.story());
  told << "  " << counted(result.operations.size(), "operation") << ": " << statuses_of(result) << '\n';
  const std::string stuck = run.stuck();
  if (!result.broken.empty()) told << wrapped("an invariant broke " + result.broken, 100, "  ") << '\n';
  if (!stuck.empty()) told << wrapped(stuck, 100, "  ") << '\n';
  return compare_with(scenario, {.intact = result.broken.empty(), .available = stuck.empty()}, history, told);
}

}  // namespace clio
