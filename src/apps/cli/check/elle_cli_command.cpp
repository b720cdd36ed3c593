// clio elle-cli: takes the options that scripts pass to elle-cli and prints its line for each file, so that a CI job replaces it by
// changing one word.
//
// What elle-cli asks of a history becomes a question to the engines: a file is loaded, seen as elle-cli's checker sees it
// (src/analysis/jepsen/elle_history.hpp), and judged for the rows that its model's name stands for (src/analysis/jepsen/elle_models.hpp).
// Jepsen's checkers of single workloads are in src/analysis/jepsen/checkers.hpp. The exit status is Clio's: `unknown` is never 0. Tested
// by: tests/apps/cli/elle_cli_test.cpp and tests/apps/cli/transcripts/elle_cli.txt. What users need to know: docs/elle-cli.md.

#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>
#include <ostream>

#include "adapters/formats/elle/elles_reading.hpp"
#include "adapters/formats/jepsen/read_maps.hpp"
#include "adapters/lint/gaps.hpp"
#include "base/files/input_text.hpp"
#include "checker/history/parts.hpp"
#include "checker/history/scan.hpp"
#include "src/analysis/jepsen/checkers.hpp"
#include "src/analysis/jepsen/elle_anomalies.hpp"
#include "src/analysis/jepsen/elle_history.hpp"
#include "src/analysis/report/html/page.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/text.hpp"
#include "src/apps/cli/check/elle_cli_names.hpp"
#include "src/apps/cli/command.hpp"
#include "src/apps/cli/options/known_words.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/apps/cli/output/output_file.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr const char* kElleCliFooter = R"(Examples:
  clio elle-cli --model list-append history.edn
  clio elle-cli --model rw-register --consistency-models snapshot-isolation runs/*.json
  clio elle-cli --model set-full --verbose history.edn

Exit status:
  0  the result is true for every file
  1  the result is false for at least one file
  2  bad usage or unreadable input
  3  no result is false, but at least one is unknown
  4  internal error)";

constexpr const char* kNoResult = "no operation returned a result; with --allow-untested, Clio prints true as elle-cli does";

/// One of elle-cli's checkers: the object that its histories hold.
struct ElleChecker {
  std::string_view name;
  Object object;
  bool of_elle;  ///< it takes --consistency-models; the others look for linearizability
};
constexpr std::array kElleCheckers{
    ElleChecker{"list-append", Object::list, true},
    ElleChecker{"rw-register", Object::register_, true},
    ElleChecker{"cas-register", Object::register_, false},
    ElleChecker{"mutex", Object::mutex, false},
};

/// One of Jepsen's checkers of a single workload.
struct WorkloadChecker {
  std::string_view name;
  jepsen::CheckerResult (*check)(const jepsen::CheckerInput&);
  std::string_view update;  ///< the workload's operation besides :read; empty: the checker does not look at :f
};
constexpr std::array kWorkloadCheckers{
    WorkloadChecker{"set", jepsen::check_set, "add"},          WorkloadChecker{"set-full", jepsen::check_set_full, "add"},
    WorkloadChecker{"counter", jepsen::check_counter, "add"},  WorkloadChecker{"bank", jepsen::check_bank, "transfer"},
    WorkloadChecker{"long-fork", jepsen::check_long_fork, ""},
};

const ElleChecker& elle_checker_named(const std::string& name) {
  const auto found = std::ranges::find_if(kElleCheckers, [&](const ElleChecker& checker) { return checker.name == name; });
  if (found != kElleCheckers.end()) return *found;
  if (name == "comments" || name == "sequential")
    throw UsageError("--model " + name + " is not supported: it checks the tables of one specific Jepsen test");
  std::vector<std::string_view> names;
  for (const ElleChecker& checker : kElleCheckers) names.push_back(checker.name);
  for (const WorkloadChecker& checker : kWorkloadCheckers) names.push_back(checker.name);
  throw UsageError("unknown --model \"" + name + "\"; " + expected_word(name, names));
}

/// What elle-cli prints.
std::string_view elle_word(Answer answer) {
  switch (answer) {
    case Answer::satisfied: return "true";
    case Answer::violated: return "false";
    case Answer::unknown: return "unknown";
  }
  return "unknown";
}

/// The start of what --verbose prints.
std::string validity_json(Answer answer) {
  const std::string word(elle_word(answer));
  return R"({"valid?":)" + (answer == Answer::unknown ? '"' + word + '"' : word);
}

std::string checker_result_json(const std::string& file, const jepsen::CheckerResult& result) {
  std::string json = validity_json(result.answer);
  for (const auto& [name, value] : result.fields) json.append(",\"").append(name).append("\":").append(value.to_json());
  Value::Members ours{{"path", file}};
  if (!result.explanation.empty()) ours.emplace_back("explanation", result.explanation);
  return json + R"(,"clio":)" + Value::object(std::move(ours)).to_json() + "}\n";
}

ExitStatus elle_status(Answer answer) {
  return answer == Answer::satisfied ? ExitStatus::holds : answer == Answer::violated ? ExitStatus::violated : ExitStatus::undecided;
}

/// Jepsen's checkers ignore operations with other names, so the wrong checker may find nothing wrong. Empty if there are none.
std::string ignored_operations(const WorkloadChecker& checker, const jepsen::CheckerInput& input) {
  const auto is_other = [&](const jepsen::Recorded& operation) {
    return !input.is(operation, "read") && !input.is(operation, checker.update);
  };
  const std::vector<jepsen::Recorded>& all = input.log.operations;
  const auto first = std::ranges::find_if(all, is_other);
  if (checker.update.empty() || first == all.end()) return {};
  return "--model " + std::string(checker.name) + " checks only 'read' and '" + std::string(checker.update) + "', so it ignores " +
         counted(static_cast<std::uint64_t>(std::count_if(first, all.end(), is_other)), "operation") + "; the first is on line " +
         std::to_string(first->line);
}

class ElleCliCommand final : public Command {
 public:
  explicit ElleCliCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("elle-cli", "Check Jepsen histories with the options and output of elle-cli");
    command.add_option("FILE", files_, "Histories in EDN or JSON")->type_name("")->required();
    command.add_option("-m,--model", model_, "The checker to run")
        ->type_name("list-append|rw-register|cas-register|mutex|set|set-full|counter|bank|long-fork")
        ->option_text("CHECKER")
        ->required()
        ->take_last();
    command
        .add_option("-c,--consistency-models", consistency_models_,
                    "For list-append and rw-register, the consistency models that must hold. Use Elle's names, separated by commas")
        ->type_name("MODELS")
        ->capture_default_str()
        ->take_last();
    command
        .add_option("-a,--anomalies", anomalies_,
                    "For list-append and rw-register, anomalies that must not occur. You can list only anomalies that --consistency-models "
                    "already forbids")
        ->type_name("ANOMALIES")
        ->take_last();
    add_choice(command, "-f,--format", format_, {"edn", "json"}, "The format of the files")->default_str("detected")->take_last();
    command.add_flag("-v,--verbose", verbose_, "Print a JSON object for each file, with the reasons for its result");
    command.add_option("-d,--directory", directory_, "Write the evidence to report.html or report.json in this directory")
        ->type_name("DIRECTORY")
        ->take_last();
    command.add_option("-g,--group-size", group_size_, "For long-fork, the number of keys in each read (required)")
        ->type_name("N")
        ->take_last();
    command.add_flag("-n,--allow-negative-balances", negative_balances_, "For bank, allow balances below zero");
    command.add_option("-o,--total-amount", total_amount_, "For bank, the sum of all balances")
        ->default_str("the sum in the first read")
        ->type_name("N")
        ->take_last();
    command.add_flag("--allow-untested", allow_untested_, "Print true even if no operation returned a result, as elle-cli does");
    limits_.add(command);
    for (const char* name : {"-s,--cycle-search-timeout", "-t,--plot-timeout", "-b,--max-plot-bytes"}) {
      command.add_option(name, without_effect_, "Ignored")->type_name("N")->take_last()->group(kAccepted);
    }
    command.add_option("-p,--plot-format", without_effect_, "Ignored")->type_name("NAME")->take_last()->group(kAccepted);
    command.add_option("--max-transfer", without_effect_, "Ignored")->type_name("N")->take_last()->group(kAccepted);
    command.footer(kElleCliFooter);
  }

  ExitStatus run(Console& console) override {
    for (const WorkloadChecker& checker : kWorkloadCheckers) {
      if (checker.name == model_) return run_workload_checker(checker, console);
    }
    const ElleChecker& checker = elle_checker_named(model_);
    if (checker.of_elle) {
      asked_ = elle_models_named(consistency_models_);
      require_ruled_out(anomalies_, asked_);
    }
    Outputs outputs(console, files_);
    OutputFile* page = nullptr;
    std::optional<HtmlReport> html;
    if (!directory_.empty()) {
      page = &open_in_directory(outputs, "report.html", Derived::page);
      html.emplace(page->stream());
    }
    ExitStatus outcome = ExitStatus::holds;
    for (const std::string& file : files_) {
      const Judged judged = judge_file(file, checker, console);
      outcome = worse(outcome, report(judged, console));
      if (html) html->add(judged.judgement);
    }
    if (html) {
      html->finish();
      page->commit();
    }
    return outcome;
  }

 private:
  static constexpr const char* kAccepted = "Accepted for compatibility with elle-cli";

  struct Judged {
    Judgement judgement;
    Answer answer = Answer::unknown;
    std::set<std::string> anomaly_types = {};  ///< only with --verbose
  };

  OutputFile& open_in_directory(Outputs& outputs, const std::string& name, Derived kind) const {
    std::error_code failed;
    std::filesystem::create_directories(directory_, failed);  // open() says what is wrong
    return outputs.open({"--directory", directory_ + "/" + name, kind});
  }

  ExitStatus run_workload_checker(const WorkloadChecker& checker, Console& console) const {
    Outputs outputs(console, files_);
    OutputFile* const evidence = directory_.empty() ? nullptr : &open_in_directory(outputs, "report.json", Derived::validity);
    ExitStatus outcome = ExitStatus::holds;
    for (const std::string& file : files_) {
      const Result<jepsen::CheckerResult, InputError> result = check_workload(file, checker, console);
      outcome = worse(outcome, result ? elle_status(result->answer) : ExitStatus::unusable);
      if (!result) {
        console.err << error_text(file, result.error()) << '\n';
        continue;
      }
      if (result->answer == Answer::unknown) console.err << file << ": unknown, because " << result->explanation << '\n';
      if (evidence != nullptr) evidence->stream() << checker_result_json(file, *result);
      console.out << (verbose_ ? checker_result_json(file, *result) : file + " \t " + std::string(elle_word(result->answer)) + "\n")
                  << std::flush;
    }
    if (evidence != nullptr) evidence->commit();
    return outcome;
  }

  [[nodiscard]] Result<jepsen::CheckerResult, InputError> check_workload(const std::string& file, const WorkloadChecker& checker,
                                                                         Console& console) const {
    const Result<InputText, InputError> input = file == "-" ? InputText::standard_input() : InputText::file(file);
    if (!input) return Unexpected(input.error());
    const std::string_view text = input->text();
    const bool is_json =
        format_.empty() ? recognise(file, text.substr(0, kBeginningBytes)) == format_named("jepsen-json") : format_ == "json";
    const edn::Syntax syntax = is_json ? edn::Syntax::json : edn::Syntax::edn;
    ReadOptions reading;
    reading.file = file;
    const Result<jepsen::Log, std::vector<InputError>> log = jepsen::read_maps(text, syntax, reading);
    if (!log) return Unexpected(log.error().front());
    const jepsen::CheckerInput events{.log = *log,
                                      .text = text,
                                      .syntax = syntax,
                                      .group_size = group_size_,
                                      .negative_balances = negative_balances_,
                                      .total_amount = total_amount_};
    if (const std::string ignored = ignored_operations(checker, events); !ignored.empty())
      console.err << file << ": warning: " << ignored << '\n';
    try {
      jepsen::CheckerResult result = checker.check(events);
      const auto counts_no_read = [](const auto& field) { return field.first == "reads-count" && field.second.to_json() == "0"; };
      const bool is_untested = checker.update.empty() ? std::ranges::any_of(result.fields, counts_no_read) : events.ok_reads().empty();
      if (result.answer == Answer::satisfied && is_untested && !allow_untested_) throw jepsen::Unjudgeable(kNoResult);
      return result;
    } catch (const jepsen::Unjudgeable& reason) {
      return jepsen::CheckerResult{.answer = Answer::unknown, .fields = {}, .explanation = reason.what()};
    }
  }

  [[nodiscard]] Result<elle::Readings, std::vector<InputError>> read_file(const std::string& file, const ElleChecker& checker) const {
    ReadOptions reading;
    reading.jobs = limits_.jobs();
    reading.allow_untested = true;  // judge_file() applies the rule
    reading.file = file;
    if (!checker.of_elle) {  // Knossos: a read of nil says nothing, a failed compare-and-set did not happen
      reading.read_nil = ReadOptions::ReadNil::unknown;
      reading.fail_cas = ReadOptions::FailCas::none;
    }
    const auto one_reading = [](Result<Loaded, std::vector<InputError>> loaded) -> Result<elle::Readings, std::vector<InputError>> {
      if (!loaded) return Unexpected(std::move(loaded).error());
      return elle::Readings{.history = std::move(loaded->history), .as_elle = std::nullopt};
    };
    const Format* format = format_.empty() ? nullptr : format_named("jepsen-" + format_);
    if (std::error_code unknown; std::filesystem::is_directory(file, unknown)) return one_reading(load(file, format, reading));
    const Result<InputText, InputError> input = file == "-" ? InputText::standard_input() : InputText::file(file);
    if (!input) return Unexpected(std::vector{input.error()});
    if (format == nullptr) format = recognise(file, input->text().substr(0, kBeginningBytes));
    if (const bool is_edn = format == format_named("jepsen-edn"); is_edn || format == format_named("jepsen-json")) {
      ReadOptions of_model = reading;
      if (!checker.of_elle) of_model.initial = Value();  // Knossos's models begin as nil, so the reader need not ask
      auto readings = elle::read_both_ways(input->text(), is_edn ? edn::Syntax::edn : edn::Syntax::json, of_model);
      if (readings || !format_.empty()) return readings;  // otherwise load_bytes() can say what else the file is
    }
    return one_reading(load_bytes(file, input->text(), reading));
  }

  /// A file is `true` only if it holds both as Clio reads it and as Elle does.
  [[nodiscard]] Judged judge_file(const std::string& file, const ElleChecker& checker, Console& console) const {
    Result<elle::Readings, std::vector<InputError>> readings = read_file(file, checker);
    if (!readings) return {.judgement = judge(file, Unexpected(std::move(readings).error()), {})};
    const bool is_untested = !allow_untested_ && !has_result(readings->history);
    Judged judged = judge_with_anomalies(file, std::move(readings->history), checker);
    if (judged.answer == Answer::satisfied && is_untested) {
      console.err << file << ": unknown, because " << kNoResult << '\n';
      judged.answer = Answer::unknown;
    }
    if (judged.answer != Answer::satisfied || !readings->as_elle) return judged;
    HistoryOrErrors& other = *readings->as_elle;
    if (other && judge_history(file, std::move(other).value(), checker, asked_, false).answer == Answer::satisfied) return judged;
    console.err << file
                << ": unknown, because Clio finds the history valid but elle-cli may not. Unlike 'clio check', elle-cli derives real-time "
                   "order from "
                << "the order of the events instead of :time, and trusts the reads of :info transactions.\n";
    judged.answer = Answer::unknown;
    return judged;
  }

  /// Judges further models if an anomaly may settle an unknown answer, or if --verbose has to list the anomalies.
  [[nodiscard]] Judged judge_with_anomalies(const std::string& file, History history, const ElleChecker& checker) const {
    const bool explains = verbose_ || !directory_.empty(), may_refute = std::ranges::any_of(asked_, forbids_g_single);
    if (!checker.of_elle || (!verbose_ && !may_refute)) return judge_history(file, std::move(history), checker, asked_, explains);
    const auto copy = [&] { return copy_with_header(history, all_operations(history), history.header()); };
    const JudgeElleModel judge_one = [&](const ElleModel& model) { return judge_history(file, copy(), checker, {model}, true).judgement; };
    Judged judged = judge_history(file, copy(), checker, asked_, explains);
    if (!judged.judgement.judged()) return judged;
    if (judged.answer == Answer::unknown && may_refute) {
      if (std::optional<Judgement> refutation = find_g_single(judge_one)) judged = {*std::move(refutation), Answer::violated};
    }
    if (judged.answer == Answer::violated && verbose_) judged.anomaly_types = elle_anomaly_types(asked_, judged.judgement, judge_one);
    return judged;
  }

  /// Models without sessions get a history of their own. The evidence is that of the worse answer.
  [[nodiscard]] Judged judge_history(const std::string& file, History history, const ElleChecker& checker,
                                     const std::vector<ElleModel>& asked, bool explains) const {
    std::vector<ElleModel> models = models_for(history, asked), sessionless = models;
    std::erase_if(models, [](const ElleModel& model) { return !model.sessions; });
    std::erase_if(sessionless, [](const ElleModel& model) { return model.sessions; });
    if (sessionless.empty()) return judge_models(file, std::move(history), checker, models, explains);
    Judged judged = judge_models(file, without_sessions(history), checker, sessionless, explains);
    if (models.empty() || judged.answer == Answer::violated || !judged.judgement.judged()) return judged;
    Judged other = judge_models(file, std::move(history), checker, models, explains);
    return other.answer == Answer::satisfied ? std::move(judged) : std::move(other);
  }

  [[nodiscard]] Judged judge_models(const std::string& file, History history, const ElleChecker& checker,
                                    const std::vector<ElleModel>& models, bool explains) const {
    Judged judged;
    if (history.object() != checker.object && !reads_nothing(history)) {
      judged.judgement.path = file;
      judged.judgement.error = InputError{.line = 0,
                                          .message = "found operations of a " + std::string(name_of(history.object())) + "; --model " +
                                                     model_ + " expects operations of a " + std::string(name_of(checker.object))};
      return judged;
    }
    if (history.has_scans()) {
      judged.judgement.path = file;
      judged.judgement.error =
          InputError{.line = history.line(first_scan(history)), .message = "found a scan, which only 'clio check' supports"};
      return judged;
    }
    Question question;
    question.models = checker.of_elle ? rows_of(models) : std::vector{&kLinearizable};
    question.options.limits = limits_.limits();
    question.options.explain = question.options.keep_witnesses = question.warn = explains;
    const std::optional<ElleDependencies> dependencies = checker.of_elle ? std::optional(ElleDependencies(history)) : std::nullopt;
    if (checker.object == Object::mutex) history = mutex_as_register(history);
    if (question.models.front() == &kReadUncommitted)
      history = write_orders_alone(history);
    else if (checker.of_elle && checker.object == Object::register_)
      history = with_unseen_writes(std::move(history));
    else if (checker.object == Object::list && below_snapshots(question.models))
      history = with_own_appends_read(std::move(history));
    judged.judgement = judge(file, Loaded{.history = std::move(history), .format = nullptr}, question);
    if (judged.judgement.judged())
      judged.answer = dependencies ? answer_of(models, judged.judgement, *dependencies) : judged.judgement.verdicts.front().answer;
    return judged;
  }

  /// Whether all that was done is reading, without finding anything: that may be any object.
  static bool reads_nothing(const History& history) {
    for (std::size_t i = 0; i < history.size(); ++i) {
      if (history.kind(id_at<OpId>(i)) != Kind::read || history.value(id_at<OpId>(i)) != kNull) return false;
    }
    return true;
  }

  /// The models that were asked, with the rows that can judge this history.
  static std::vector<ElleModel> models_for(const History& history, std::vector<ElleModel> models) {
    for (ElleModel& model : models) {
      if (model.holds_with == &kReadUncommitted && appends_twice(history)) model = {model.name, &kAdyaReadCommitted, nullptr};
      for (const Model** row : {&model.holds_with, &model.violated_with}) {
        // Where nobody knows when operations were called, Elle looks for cycles in the data alone.
        if (*row == nullptr || !(*row)->needs_times || history.timed()) continue;
        *row = *row == &kStrongSnapshotIsolation ? &kAdyaSnapshotIsolation : &kAdyaSerializable;
      }
    }
    return models;
  }

  static Answer answer_for(const ElleModel& model, const Judgement& judgement, const ElleDependencies& dependencies) {
    const Answer answer = answer_by_rows(model, judgement.verdicts);
    if (answer == Answer::unknown && forbids_lost_updates(model) && has_lost_update(judgement.history())) return Answer::violated;
    return answer == Answer::satisfied && !dependencies.exist_in(*model.holds_with) ? Answer::unknown : answer;
  }

  /// Violated where one model is; satisfied where all are.
  static Answer answer_of(std::span<const ElleModel> models, const Judgement& judgement, const ElleDependencies& dependencies) {
    Answer worst = Answer::satisfied;
    for (const ElleModel& model : models) {
      const Answer answer = answer_for(model, judgement, dependencies);
      if (answer == Answer::violated) return answer;
      if (answer == Answer::unknown) worst = answer;
    }
    return worst;
  }

  ExitStatus report(const Judged& judged, Console& console) const {
    const auto& [judgement, answer, anomaly_types] = judged;
    if (!judgement.judged()) {
      console.out << std::flush;
      console.err << (judgement.error ? error_text(judgement.path, *judgement.error)
                                      : judgement.path + ": internal error: " + judgement.internal_error)
                  << '\n';
      return exit_status_of(judgement);
    }
    const std::string types = Value(Value::Array(anomaly_types.begin(), anomaly_types.end())).to_json();
    if (verbose_)
      console.out << validity_json(answer) << (anomaly_types.empty() ? "" : R"(,"anomaly-types":)" + types) << R"(,"clio":)"
                  << judgement_json(judgement) << "}\n";
    else
      console.out << judgement.path << " \t " << elle_word(answer) << '\n';
    console.out << std::flush;
    return elle_status(answer);
  }

  std::vector<std::string> files_;
  std::string model_, consistency_models_ = "strict-serializable", anomalies_, format_, directory_;
  std::string without_effect_;
  bool verbose_ = false, negative_balances_ = false, allow_untested_ = false;
  std::size_t group_size_ = 0;
  std::optional<std::int64_t> total_amount_;
  LimitOptions limits_;
  std::vector<ElleModel> asked_;
};

}  // namespace

std::unique_ptr<Command> add_elle_cli(CLI::App& program) { return std::make_unique<ElleCliCommand>(program); }

}  // namespace clio
