// clio watch: judges a recording while it is written, and says what is wrong as soon as that is certain.

#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <nlohmann/json.hpp>
#include <ostream>

#include "adapters/objects/shipped.hpp"
#include "checker/platform/platform.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/text.hpp"
#include "src/analysis/report/violation_text.hpp"
#include "src/analysis/watch/growing_file.hpp"
#include "src/analysis/watch/watch.hpp"
#include "src/apps/cli/command.hpp"
#include "src/apps/cli/grace_after_signal.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/apps/cli/output/output_file.hpp"
#include "src/simulator/runtime/stop_on_signal.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr const char* kWatchFooter = R"(Examples:
  clio watch run.rec                          check linearizability until a violation or Ctrl-C
  clio watch -m cache --keep-going run.rec    report every violation
  my-test | clio watch -                      check until the pipe closes
  clio watch --checkpoint run.watch run.rec   resume after an interruption

Exit status:
  0  every line was checked, and the models hold
  1  a model is violated
  2  bad usage, or the recording is unreadable, malformed or was replaced
  3  a model is undecided, some lines were not checked, or the recording could not have violated
     a model (for example, because every read failed)
  4  internal error)";

using Clock = std::chrono::steady_clock;

std::string memory_in_use() {
  const std::uint64_t bytes = platform::resident_memory().bytes;
  return bytes == 0 ? "" : std::to_string(bytes >> 20) + " MiB in use, ";
}

/// Checks an option's value.
auto number_from(double least) {
  return [least](const std::string& text) {
    char* end = nullptr;
    const double number = std::strtod(text.c_str(), &end);
    const bool right = end != text.c_str() && *end == '\0' && number >= least && number <= 1e9;
    return right ? std::string() : "\"" + text + "\" is not a number from " + short_decimals(least, 3) + " to 1000000000";
  };
}

std::string model_id(const watch::Standing& standing) { return std::string(standing.model->id); }

class WatchCommand final : public Command {
 public:
  explicit WatchCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("watch", "Check a recording while it is being written");
    command.add_option("RECORDING", path_, "A file that a recorder appends to, or - for standard input")->type_name("")->required();
    command
        .add_option("-m,--model", models_,
                    "Check these models, separated by commas: linearizable, cache, causal-convergent or a session guarantee")
        ->default_str(std::string(kLinearizable.id))
        ->type_name("MODEL")
        ->allow_extra_args(false)
        ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
    command
        .add_option("--object", object_,
                    "The type of object that the operations act on: a name from 'clio models', or a Lua script that describes it")
        ->default_str("from the recording")
        ->type_name("FILE|NAME");
    command.add_flag("--keep-going", keep_going_, "Continue after a violation, and report all of them");
    command.add_option("--idle", idle_, "Stop when the file has not grown for this long; 0 checks only the current contents")
        ->default_str("wait forever")
        ->type_name("SECONDS")
        ->check(number_from(0));
    command.add_option("--checkpoint", checkpoint_, "Save the progress in this file, and resume from it if it exists")->type_name("OUT");
    command.add_option("--status", status_every_, "Print a status line on standard error at this interval")
        ->default_str(short_decimals(kStatusSeconds, 3) + " on a terminal, else never")
        ->type_name("SECONDS")
        ->check(number_from(0.001));
    command.add_flag("--allow-untested", allow_untested_, "Pass even if the recording could not have violated the model");
    command.add_flag("--proof", proof_, "Also print each step of the reasoning behind a violation");
    command.add_flag("--json", json_, "Print one line of JSON for each event");
    colour_.add(command);
    command
        .add_option("--memory", memory_mib_,
                    "Use about this much memory. If Clio must discard old operations to stay within the limit, a verdict may be unknown")
        ->default_str(std::to_string(memory_mib_))
        ->type_name("MIB")
        ->group("Limits")
        ->check(number_from(64));
    command
        .add_option(
            "--timeout", timeout_,
            "Give up on a model if a single check takes longer than this. Each check covers the operations that are still in memory")
        ->default_str(std::to_string(kDefaultTime.count()) + " seconds of CPU time")
        ->type_name("SECONDS")
        ->group("Limits")
        ->check(number_from(0.001));
    command.footer(kWatchFooter);
  }

  ExitStatus run(Console& console) override {
    text_ = {.palette = colour_.palette(console), .proof = proof_};
    watch::Watch watch = begun(console);
    Result<watch::GrowingFile, std::string> file = watch::GrowingFile::open(path_);
    if (!file) throw UsageError(path_ + ": " + file.error());
    if (watch.position() > 0) {
      const Result<bool, std::string> skipped = file->skip(watch.position(), watch.saved_digest());
      if (!skipped) throw UsageError(path_ + ": " + skipped.error() + ". To start over with this recording, remove " + checkpoint_);
      console.err << printable(path_) << ": resuming after line " << watch.lines() << '\n';
    }
    const StopOnSignal stop;
    const GraceAfterSignal grace(out_of_time_);
    const ExitStatus outcome = follow(watch, *file, console);
    clear_status(console);
    return outcome;
  }

 private:
  static constexpr std::chrono::milliseconds kPatience{50};
  static constexpr std::chrono::seconds kBetweenCheckpoints{10};
  static constexpr std::chrono::seconds kDefaultTime{60};
  static constexpr double kStatusSeconds = 0.5;
  static constexpr std::uint64_t kExplainedMax = 10;  ///< violations of each model; the others get one line each
  static constexpr int kPiecesAfterSignal = 16;       ///< read to catch up; with a longer backlog the answer is unknown
  static constexpr std::size_t kMemoryOfText = 6;     ///< bytes in use at most for one of the text that is held

  [[nodiscard]] watch::Settings settings(Console& console) const {
    watch::Settings settings;
    settings.models = models_.empty() ? std::vector<const Model*>{&kLinearizable} : models_named(models_);
    settings.keep_going = keep_going_;
    if (!json_) settings.explained_max = kExplainedMax;
    if (keep_going_) settings.report = [this, &console](watch::Violation violation) { print(std::move(violation), console); };
    if (!object_.empty()) {
      Result<std::shared_ptr<const UserObject>, InputError> object = object_at(object_);
      if (!object) throw UsageError("--object: " + object.error().message);
      settings.object = std::move(object).value();
    }
    settings.text_max = (static_cast<std::size_t>(memory_mib_) << 20) / kMemoryOfText;
    settings.limits.time = kDefaultTime;
    if (timeout_) settings.limits.set_timeout(std::chrono::nanoseconds(static_cast<std::int64_t>(*timeout_ * 1e9)));
    settings.limits.memory_bytes = static_cast<std::size_t>(memory_mib_) << 20;
    settings.limits.interrupted = &out_of_time_;
    for (const Model* model : settings.models) {
      if (!watch::can_watch(*model)) {
        throw UsageError(std::string(model->id) + " can be checked only on a complete recording (use 'clio check'). " +
                         "'clio watch' can check linearizable, cache, causal-convergent or a session guarantee");
      }
    }
    return settings;
  }

  /// From the beginning, or from the checkpoint if there is one.
  [[nodiscard]] watch::Watch begun(Console& console) const {
    if (checkpoint_.empty()) return watch::Watch(settings(console));
    if (checkpoint_ == "-") throw UsageError("--checkpoint needs the name of a file");
    Outputs(console, {path_}).open({"--checkpoint", checkpoint_});  // whether it can be written, and is not the recording
    std::ifstream file(checkpoint_, std::ios::binary);
    const std::string saved{std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
    if (saved.empty()) return watch::Watch(settings(console));
    watch::Watch resumed = usable(watch::Watch::resume(settings(console), saved), checkpoint_ + ": ");
    if (!resumed.saved_digest().empty()) return resumed;
    if (resumed.position() > 0) {
      console.err << printable(checkpoint_) << ": this checkpoint is from an older Clio and does not say which recording it belongs to, so "
                  << printable(path_) << " is checked from its first line\n";
    }
    return watch::Watch(settings(console));
  }

  void save(const watch::Watch& watch, const watch::GrowingFile& recording, Console& console) {
    if (checkpoint_.empty() || out_of_time_.load()) return;  // a judgement that the signal has cut short is repeated by the next run
    OutputFile file(checkpoint_, console.out);
    watch.save(file.stream(), recording.digest_of_lines());
    file.commit();
    saved_ = Clock::now();
  }

  ExitStatus follow(watch::Watch& watch, watch::GrowingFile& file, Console& console) {
    using State = watch::GrowingFile::State;
    std::string_view piece;
    Clock::time_point grew = Clock::now(), judged = grew;
    Clock::duration judging{0};
    saved_ = grew;
    int pieces_after_signal = 0;
    bool postponed = true;  // the last judgement, perhaps by an earlier run, has left answers open because of a backlog
    while (true) {
      const bool stopped = StopOnSignal::asked().load();  // before reading, so that all that was written before the signal is seen
      const Result<State, std::string> state = file.read(piece, stopped ? std::chrono::milliseconds(0) : kPatience);
      if (!state) {
        if (const std::optional<ExitStatus> over = tell(watch, watch.judge(), console)) return *over;
        throw UsageError(path_ + ": " + state.error());
      }
      watch.feed(piece);
      const Clock::time_point now = Clock::now();
      const bool behind = *state == State::data;
      if (behind) grew = now;
      if (*state == State::ended || (idle_ && !behind && now - grew >= std::chrono::duration<double>(*idle_)))
        return conclude(watch, file, "ended", watch::Backlog::none, console);
      if (stopped && behind && ++pieces_after_signal < kPiecesAfterSignal) continue;
      if (stopped) return conclude(watch, file, "interrupted", behind ? watch::Backlog::some : watch::Backlog::none, console);
      // What is there is judged at once when the writer pauses; but what is held is not judged again and again for a few lines.
      const bool pause = !behind && now - judged >= judging;
      if ((pause && postponed) || (watch.anything_new() && (pause || watch.due()))) {
        postponed = behind;
        const std::optional<ExitStatus> over = tell(watch, watch.judge(behind ? watch::Backlog::some : watch::Backlog::none), console);
        judged = Clock::now();
        judging = judged - now;
        if (over) return *over;
        if (judged - saved_ >= kBetweenCheckpoints) save(watch, file, console);
      }
      if (std::none_of(watch.standings().begin(), watch.standings().end(), [](const watch::Standing& standing) { return standing.judged; }))
        return summary(watch, out_of_time_.load() ? "interrupted" : "given up", console);
      show_status(watch, file, console);
    }
  }

  /// Judges all that was read as `clio check` would. With a backlog the answer is unknown, unless a violation is certain already.
  ExitStatus conclude(watch::Watch& watch, const watch::GrowingFile& file, const std::string& how, watch::Backlog backlog,
                      Console& console) {
    if (!checkpoint_.empty() || backlog == watch::Backlog::some) {
      if (const std::optional<ExitStatus> over = tell(watch, watch.judge(watch::Backlog::some), console)) return *over;
      save(watch, file, console);
    }
    if (backlog == watch::Backlog::some) {
      watch.abandon("interrupted before the rest of the recording was read");
      tell_unknown(watch, console);
    } else if (const std::optional<ExitStatus> over = tell(watch, watch.finish(), console)) {
      return *over;
    } else {
      if (!allow_untested_) watch.doubt_untested();
      tell_unknown(watch, console);
    }
    if (const std::optional<std::string> wrong = file.rewritten(out_of_time_)) throw UsageError(path_ + ": " + *wrong);
    return summary(watch, how, console);
  }

  /// Tells what a judgement found; the exit status if that is the end.
  std::optional<ExitStatus> tell(const watch::Watch& watch, Result<std::vector<watch::Violation>, InputError> found, Console& console) {
    clear_status(console);
    if (!found) {
      console.out << std::flush;
      console.err << error_text(path_, found.error()) << '\n';
      return ExitStatus::unusable;
    }
    for (watch::Violation& violation : *found) print(std::move(violation), console);
    tell_unknown(watch, console);
    if (found->empty()) return std::nullopt;
    return ExitStatus::violated;
  }

  void print(watch::Violation violation, Console& console) const {
    clear_status(console);
    violation.judgement.path = path_;
    const Verdict& verdict = violation.judgement.verdicts.front();
    const std::string message = "violates " + std::string(verdict.model->id);
    if (!violation.operation.empty()) {
      console.out << error_text(path_, {.line = violation.line, .message = message + ": " + printable(violation.operation)});
    } else if (json_) {
      nlohmann::ordered_json event{{"event", "violation"}, {"line", violation.line}};
      event.update(nlohmann::ordered_json::parse(judgement_json(violation.judgement)));
      console.out << json_line(event);
    } else {
      console.out << error_text(path_, {.line = violation.line, .message = message}) << '\n';
      if (verdict.counterexample) {
        console.out << violation_text(violation.judgement.history(), *verdict.model, {}, *verdict.counterexample, text_);
      }
    }
    console.out << '\n' << std::flush;
  }

  void tell_unknown(const watch::Watch& watch, Console& console) {
    told_unknown_.resize(watch.standings().size(), false);
    for (std::size_t i = 0; i < told_unknown_.size(); ++i) {
      const watch::Standing& standing = watch.standings()[i];
      if (standing.unknown_from == 0 || told_unknown_[i]) continue;
      told_unknown_[i] = true;
      if (json_) {
        console.out << json_line({{"event", "unknown"},
                                  {"line", standing.unknown_from},
                                  {"model", standing.model->id},
                                  {"reason", standing.why},
                                  {"violations_are_told", standing.judged}})
                    << '\n';
      } else {
        console.out << error_text(path_,
                                  {.line = standing.unknown_from,
                                   .message = "from this line on, the verdict for " + model_id(standing) + " is unknown: " + standing.why +
                                              (standing.judged ? ". Clio still reports any violation that it finds" : "")})
                    << '\n';
      }
    }
    console.out << std::flush;
  }

  ExitStatus summary(const watch::Watch& watch, const std::string& how, Console& console) {
    clear_status(console);
    ExitStatus outcome = ExitStatus::holds;
    nlohmann::ordered_json models = nlohmann::ordered_json::array();
    std::string text = printable(path_) + "  " + how + " at line " + std::to_string(watch.lines()) + ", " +
                       counted(watch.operations(), "operation") + "\n";
    for (const watch::Standing& standing : watch.standings()) {
      const Answer answer = standing.answer();
      if (answer != Answer::satisfied) outcome = worse(outcome, answer == Answer::violated ? ExitStatus::violated : ExitStatus::undecided);
      models.push_back({{"id", standing.model->id},
                        {"answer", name_of(answer)},
                        {"violations", standing.violations},
                        {"unknown_from", standing.unknown_from},
                        {"reason", standing.why}});
      text += "  " + text_.palette.sign(answer) + " " + model_id(standing) + "  " + text_.palette.of(answer, name_of(answer));
      if (standing.violations != 0) text += ", " + counted(standing.violations, "time");
      if (standing.unknown_from != 0)
        text += standing.violations != 0 ? "; unknown from line " + std::to_string(standing.unknown_from)
                                         : " from line " + std::to_string(standing.unknown_from);
      text += "\n";
    }
    nlohmann::ordered_json event{
        {"event", how}, {"line", watch.lines()}, {"operations", watch.operations()}, {"models", std::move(models)}};
    if (!watch.cut_off().empty()) {
      event["warnings"].push_back(watch.cut_off());
      event["warning_codes"].push_back("cut-off");
      text += "  warning: " + watch.cut_off() + "\n";
    }
    if (const Need* const need = outcome == ExitStatus::holds ? watch.lack() : nullptr) {
      const Warning warning = warning_of(*need);
      event["warnings"].push_back(warning.text);
      event["warning_codes"].push_back(warning.code);
      text += "  warning: " + warning.text + "\n";
    }
    console.out << (json_ ? json_line(event) + "\n" : text);
    return outcome;
  }

  void show_status(const watch::Watch& watch, const watch::GrowingFile& file, Console& console) {
    const Clock::time_point now = Clock::now();
    const std::chrono::duration<double> every(status_every_.value_or(kStatusSeconds));
    if ((!console.err_is_terminal && !status_every_) || now - status_shown_ < every) return;
    status_shown_ = now;
    const std::string text = "line " + std::to_string(watch.lines()) + "  " + counted(watch.operations(), "operation") + "  " +
                             std::to_string(file.bytes_behind() >> 10) + " KiB behind  " + memory_in_use() +
                             std::to_string(watch.operations_held()) + " operations in memory";
    if (console.err_is_terminal)
      console.raw->err << kWipe << text << std::flush;
    else
      console.err << text << '\n' << std::flush;
  }
  void clear_status(Console& console) const {
    if (console.err_is_terminal) console.raw->err << kWipe << std::flush;
  }
  static constexpr const char* kWipe = "\r\033[K";

  ColourOption colour_;
  std::string path_, object_, checkpoint_;
  std::vector<std::string> models_;
  std::atomic<bool> out_of_time_{false};
  bool keep_going_ = false, allow_untested_ = false, proof_ = false, json_ = false;
  std::optional<double> idle_, status_every_;
  std::uint64_t memory_mib_ = 1024;
  std::optional<double> timeout_;

  ViolationForm text_;
  std::vector<bool> told_unknown_;
  Clock::time_point saved_, status_shown_;
};

}  // namespace

std::unique_ptr<Command> add_watch(CLI::App& program) { return std::make_unique<WatchCommand>(program); }

}  // namespace clio
