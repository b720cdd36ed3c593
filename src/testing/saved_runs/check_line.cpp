// Tested by tests/testing/gate/only_what_was_run_test.cpp.
#include "src/testing/saved_runs/check_line.hpp"

#include <algorithm>
#include <chrono>
#include <nlohmann/json.hpp>

#include "base/text/shell_word.hpp"
#include "checker/kafka/kafka.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"

namespace clio {

std::string check_arguments(const TestDescription& one, const CheckLine& line) {
  const run::Reading& reading = one.reading;
  std::string text = "check";
  if (reading.object) text += " --object " + shell_quoted(line.object);
  if (line.as_the_subject_wrote) text += " --complete";  // a test logs all of its writes
  if (line.as_the_subject_wrote && !reading.format.empty()) text += " --format " + shell_quoted(reading.format);
  if (line.as_the_subject_wrote && !reading.columns.empty()) text += " --columns " + shell_quoted(nlohmann::json(reading.columns).dump());
  if (line.as_the_subject_wrote && !reading.settled_after.empty()) text += " --settled-after " + shell_quoted(reading.settled_after);
  if (reading.version_order && line.as_the_subject_wrote && !one.scenario.workload.version_order) text += " --version-order";
  const bool bounded = !one.expect.staleness.empty() && (line.models.empty() || std::ranges::count(line.models, &kBoundedStaleness) > 0);
  const bool in_header = !one.simulated() && !line.as_the_subject_wrote;
  if (bounded && !in_header) text += " --staleness " + shell_quoted(one.expect.staleness);
  if (bounded && one.is(kMaelstrom)) text += " --columns time_ns=time";  // a short history does not show its unit
  if (line.limits != nullptr) {
    text += " --timeout " + short_decimals(std::chrono::duration<double>(line.limits->timeout).count(), 3) + " --memory " +
            std::to_string(line.limits->memory_mib) + " --allow-untested";  // a gate judges coverage over all of its runs
  }
  const auto ignores_times = [](const Model* model) { return !model->needs_times && model->change == Change::none && *model != kKafka; };
  if (one.is_timed_by_clio() && std::ranges::any_of(line.models, ignores_times)) text += " --no-future-reads";
  if (!line.models.empty()) text += " -m " + joined(line.models, ",", &Model::id);
  return text + " " + line.history;
}

CheckOptions check_options(const TestDescription& one, bool explain) {
  CheckOptions options;
  options.explain = explain;
  options.limits.time = options.limits.explain_time = one.limits.timeout;
  options.limits.clock = one.limits.clock;
  options.limits.memory_bytes = one.limits.memory_mib << 20;
  options.future_reads = one.is_timed_by_clio() ? FutureReads::forbidden : FutureReads::told;
  return options;
}

}  // namespace clio
