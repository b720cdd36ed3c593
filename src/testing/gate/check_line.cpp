// Tested by tests/testing/gate/only_what_was_run_test.cpp.
#include "src/testing/gate/check_line.hpp"

#include <algorithm>
#include <chrono>
#include <nlohmann/json.hpp>

#include "adapters/text/shell_word.hpp"
#include "checker/kafka/kafka.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"

namespace clio::gate {

std::string check_arguments(const Case& one, const CheckLine& line) {
  const run::Reading& reading = one.runs->reading();
  std::string text = "check";
  if (reading.object) text += " --object " + shell_quoted(line.object);
  if (line.as_the_subject_wrote && !reading.format.empty()) text += " --format " + shell_quoted(reading.format);
  if (line.as_the_subject_wrote && !reading.columns.empty()) text += " --columns " + shell_quoted(nlohmann::json(reading.columns).dump());
  if (line.as_the_subject_wrote && !reading.settled_after.empty()) text += " --settled-after " + shell_quoted(reading.settled_after);
  if (reading.version_order && line.as_the_subject_wrote && !one.scenario.workload.version_order) text += " --version-order";
  const bool bounded = !one.expect.staleness.empty() && (line.models.empty() || contains(line.models, &kBoundedStaleness));
  const bool in_header = !one.runs->traits().repeats && !line.as_the_subject_wrote;
  if (bounded && !in_header) text += " --staleness " + shell_quoted(one.expect.staleness);
  if (bounded && one.runs->traits().validates) text += " --columns time_ns=time";  // a short history does not show its unit
  if (line.limits != nullptr) {
    text += " --timeout " + short_decimals(std::chrono::duration<double>(line.limits->timeout).count(), 3) + " --memory " +
            std::to_string(line.limits->memory_mib);
  }
  const auto ignores_times = [](const Model* model) { return !model->needs_times && model->change == Change::none && *model != kKafka; };
  if (one.is_timed_by_clio() && std::ranges::any_of(line.models, ignores_times)) text += " --no-future-reads";
  if (!line.models.empty()) text += " -m " + joined(line.models, ",", &Model::id);
  return text + " " + line.history;
}

}  // namespace clio::gate
