// Tested by tests/apps/playground/playground_test.cpp.
#include "src/apps/playground/open_reads.hpp"

#include <chrono>
#include <sstream>
#include <vector>

#include "adapters/formats/lecture/program.hpp"
#include "base/files/input_text.hpp"
#include "checker/check.hpp"
#include "src/analysis/report/outcomes_report.hpp"

namespace clio {
namespace {

// The reasons for forbidden outcomes have no time limit, so the diagram must be small.
constexpr std::size_t kProgramOperationsMax = 40;
constexpr std::size_t kListedOutcomesMax = 5000;
constexpr std::chrono::milliseconds kOutcomesTimeMax{500};

}  // namespace

std::string outcomes_of_open_reads(std::string_view text) {
  const Result<InputText, InputError> input = InputText::of(text);
  if (!input) return {};
  const Result<lecture::Program, std::vector<InputError>> program = lecture::read_program(input->text());
  if (!program || program->open_reads.empty() || program->history.object() != Object::register_) return {};
  const History& history = program->history;
  const char* const too_many =
      "This history is too large for this page to list the possible results of its reads. Fill in the results of some reads, or save the "
      "history and run clio outcomes.";
  if (history.size() > kProgramOperationsMax || program->open_reads.size() > kOpenReadsMax) return too_many;
  const OutcomeSpace space(history, program->open_reads);
  if (space.size() > kListedOutcomesMax) return too_many;

  std::vector<const Model*> models{&kLinearizable, &kSequential, &kCausal};
  if (history.transactional()) models = {&kSerializable, &kSnapshotIsolation};
  std::erase_if(models, [&](const Model* model) { return !not_applicable(history, *model).empty(); });
  const Result<OutcomeTable, std::string> table = decide_outcomes(space, models, kOutcomesTimeMax);
  if (!table) return table.error();
  std::ostringstream out;
  print_outcomes(space, *table, {.path = {}, .initial_spelling = program->initial_spelling, .palette = Palette()}, out);
  const std::string printed = std::move(out).str();
  return printed.substr(printed.find('\n') + 1);  // the first line names the file
}

}  // namespace clio
