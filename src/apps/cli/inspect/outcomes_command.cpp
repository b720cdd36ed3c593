// clio outcomes: which answers a model allows for the reads of a small program.

#include "src/apps/cli/inspect/outcomes_command.hpp"

#include <algorithm>
#include <limits>
#include <ostream>

#include "adapters/formats/lecture/program.hpp"
#include "base/files/input_text.hpp"
#include "src/analysis/report/outcomes_report.hpp"
#include "src/analysis/report/text.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr const char* kOutcomesFooter = R"(A program is a history of registers in lecture notation, in which some reads have no result:
  A: W(x)1 R(y)
  B: W(y)1 R(x)
Such a read may return the initial value or any value that is written to its key. An outcome is one
combination of results. A program may have up to 16 such reads, and up to 1000000 outcomes.

Examples:
  clio outcomes program.txt                       compare the lecture's main models in a table
  clio outcomes -m sequential program.txt         list allowed outcomes, and explain forbidden ones
  clio outcomes -m causal --json program.txt      print a line for each outcome that causal allows

Exit status:
  0  every outcome was decided
  1  a model passed with -m allows no outcome
  2  bad usage, unreadable input, too many outcomes, or a model that does not apply
  3  some outcomes are undecided within the limits, or out of memory
  4  internal error)";

/// The models that a course compares, as far as they apply.
std::vector<const Model*> models_of_a_course(const History& history) {
  std::vector<const Model*> models{&kLinearizable, &kSequential, &kCausal, &kPram};
  if (history.transactional()) models = {&kSerializable, &kSnapshotIsolation, &kReadCommitted};
  std::erase_if(models, [&](const Model* model) { return !not_applicable(history, *model).empty(); });
  return models;
}

class OutcomesCommand final : public Command {
 public:
  explicit OutcomesCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("outcomes", "List the results that a model allows for the reads of a small program");
    command.add_option("PATH", path_, "A program in lecture notation, or - for standard input")->type_name("")->required();
    command.add_option("-m,--model", models_, "Use these models, separated by commas; 'clio models' lists them")
        ->default_str("linearizable, sequential, causal and pram")
        ->type_name("MODEL")
        ->allow_extra_args(false)
        ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
    CLI::Option* json = command.add_flag("--json", json_, "Print one line of JSON for each allowed outcome");
    command.add_flag("--all", all_, "Print all outcomes and all explanations, even if there are many")->excludes(json);
    command.add_option("--timeout", timeout_, "Stop checking after this time; the remaining outcomes are then unknown")
        ->default_str("no limit")
        ->type_name("SECONDS");
    colour_.add(command);
    command.footer(kOutcomesFooter);
  }

  ExitStatus run(Console& console) override {
    const Palette palette = colour_.palette(console);
    std::vector<const Model*> models = models_named(models_);
    const std::optional<std::chrono::nanoseconds> time = time_limit();
    const auto refuse = [&](const InputError& error) {
      console.err << error_text(path_, error) << '\n';
      return ExitStatus::unusable;
    };
    const Result<InputText, InputError> input = path_ == "-" ? InputText::standard_input() : InputText::file(path_);
    if (!input) return refuse(input.error());
    const Result<lecture::Program, std::vector<InputError>> program = lecture::read_program(input->text());
    if (!program) return refuse(program.error().front());
    if (const std::string why = why_no_program(*program); !why.empty()) return refuse({.message = why});
    const OutcomeSpace space(program->history, program->open_reads);
    if (space.size() > kOutcomesMax) {
      const bool counts = space.size() < std::numeric_limits<std::size_t>::max();
      return refuse({.message = beyond_limit((counts ? "" : "more than ") + counted(space.size(), "outcome"), kOutcomesMax)});
    }
    if (models.empty()) models = models_of_a_course(program->history);
    const Result<OutcomeTable, std::string> table = decide_outcomes(space, models, time);
    if (!table) return refuse({.message = table.error()});
    if (json_) {
      print_outcomes_json(space, *table, console.out);
      console.out << std::flush;
      tell_beside_json(space, *table, console.err);
    } else {
      print_outcomes(space, *table, {.path = path_, .initial_spelling = program->initial_spelling, .palette = palette, .all = all_},
                     console.out);
    }
    return status_of(*table);
  }

 private:
  [[nodiscard]] std::optional<std::chrono::nanoseconds> time_limit() const {
    if (!timeout_) return std::nullopt;
    if (!(*timeout_ > 0)) throw UsageError("--timeout: expected a number greater than 0");
    return std::chrono::nanoseconds(static_cast<std::int64_t>(std::min(*timeout_, 1e9) * 1e9));
  }

  static std::string beyond_limit(const std::string& found, std::size_t limit) {
    return "the program has " + found + ", and the limit is " + std::to_string(limit) +
           "; fill in the results of some reads, as in R(x)1, or check a single outcome with 'clio check'";
  }

  static std::string why_no_program(const lecture::Program& program) {
    if (program.history.object() != Object::register_) {
      return "outcomes are listed only for registers, not for a " + std::string(name_of(program.history.object())) +
             "; fill in the results and check the history with 'clio check'";
    }
    const std::size_t reads = program.open_reads.size();
    if (reads == 0)
      return "every read already has a result; omit some results, as in \"A: W(x)1 R(y)\", or check this history with 'clio check'";
    return reads > kOpenReadsMax ? beyond_limit(counted(reads, "read") + " without a result", kOpenReadsMax) : std::string();
  }

  static void tell_beside_json(const OutcomeSpace& space, const OutcomeTable& table, std::ostream& err) {
    if (const std::string note = note_on_columns(space, table); !note.empty()) err << "note: " << note << '\n';
    for (const ModelOutcomes& column : table.columns) {
      const auto unknown = static_cast<std::size_t>(std::count(column.answers.begin(), column.answers.end(), Answer::unknown));
      if (unknown > 0) err << column.model->id << " is unknown for " << counted(unknown, "outcome") << ": " << column.why_unknown << '\n';
    }
  }

  [[nodiscard]] ExitStatus status_of(const OutcomeTable& table) const {
    ExitStatus status = ExitStatus::holds;
    for (const ModelOutcomes& column : table.columns) {
      const bool none = std::ranges::all_of(column.answers, [](Answer answer) { return answer == Answer::violated; });
      if (none && !models_.empty()) status = worse(status, ExitStatus::violated);
      if (!column.why_unknown.empty()) status = worse(status, ExitStatus::undecided);
    }
    return status;
  }

  std::string path_;
  std::vector<std::string> models_;
  bool json_ = false, all_ = false;
  std::optional<double> timeout_;
  ColourOption colour_;
};

}  // namespace

std::unique_ptr<Command> add_outcomes(CLI::App& program) { return std::make_unique<OutcomesCommand>(program); }

}  // namespace clio
