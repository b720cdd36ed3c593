// Tested by tests/gate/only_what_was_run_test.cpp.
#include "src/gate/check_line.hpp"

#include <chrono>
#include <nlohmann/json.hpp>

#include "adapters/text/shell_word.hpp"
#include "src/text/joined.hpp"
#include "src/text/words.hpp"

namespace clio::gate {

std::string check_arguments(const Case& one, const CheckLine& line) {
  std::string text = "check";
  if (one.object) text += " --object " + shell_quoted(line.object);
  if (line.as_the_subject_wrote && !one.format.empty()) text += " --format " + shell_quoted(one.format);
  if (line.as_the_subject_wrote && !one.columns.empty()) text += " --columns " + shell_quoted(nlohmann::json(one.columns).dump());
  if (line.as_the_subject_wrote && !one.settled_after.empty()) text += " --settled-after " + shell_quoted(one.settled_after);
  const bool bounded = !one.expect.staleness.empty() && (line.models.empty() || contains(line.models, &kBoundedStaleness));
  const bool in_header = !one.repeatable() && !line.as_the_subject_wrote;
  if (bounded && !in_header) text += " --staleness " + shell_quoted(one.expect.staleness);
  if (line.limits != nullptr) {
    text += " --timeout " + short_decimals(std::chrono::duration<double>(line.limits->timeout).count(), 3) + " --memory " +
            std::to_string(line.limits->memory_mib);
  }
  if (!line.models.empty()) text += " -m " + joined(line.models, ",", &Model::id);
  return text + " " + line.history;
}

}  // namespace clio::gate
