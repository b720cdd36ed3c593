// clio gate: runs what a configuration names under many seeds, judges every run, and says whether a change keeps the promise.

#include <algorithm>
#include <atomic>
#include <chrono>
#include <csignal>
#include <ctime>
#include <filesystem>
#include <functional>
#include <limits>
#include <nlohmann/json.hpp>
#include <ostream>

#include "base/json/configuration_text.hpp"
#include "base/text/shell_word.hpp"
#include "checker/platform/platform.hpp"
#include "src/apps/cli/command.hpp"
#include "src/apps/cli/gate/gate_session.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/apps/cli/options/parsed_command.hpp"
#include "src/testing/gate/results/evidence.hpp"
#include "src/testing/gate/gate.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr const char* kGateFooter = R"(Examples:
  clio gate gate.json                           run the gate; save evidence in clio-gate/latest
  clio gate gate.json --base main/result.json   also fail on any regression from main
  clio gate gate.json --shard 3/8               run one of eight shards on this machine
  clio gate --merge shards/                     combine the shards into one result
  clio gate --self-test                         test the included store

Exit status (if several apply, the order of precedence is 4, 2, 1, 3, 0):
  0  every expectation is met; with --shard, all of the shard's runs finished, even if some failed
  1  a guarantee is violated, the result is weaker than --base, or a deliberate bug was not caught
  2  bad usage, or a run could not be executed
  3  a run is undecided, or the gate was interrupted
  4  internal error)";

class GateCommand final : public Command {
 public:
  explicit GateCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("gate", "Test your servers or a protocol in CI: run many seeds under faults and check each");
    command_ = &command;
    const gate::Config usual;
    command.add_option("CONFIG", path_, "A JSON file that defines what to run and which guarantees to check (docs/gate.md)")->type_name("");
    command.add_option("--base", base_, "Compare with this result.json from an earlier gate, and fail if the guarantees or the test have become weaker")->type_name("FILE");
    command.add_option("--out", out_, "Save the evidence (results, histories, logs and reports) in a new subdirectory of DIR")->type_name("DIR")->default_str(out_);
    command.add_flag("--json", json_, "Print the result as JSON");
    command.add_flag("--verbose", verbose_, "Print everything that was tested and measured, and how to debug each failure");
    command.add_option("--seeds", seeds_, "Number of seeds")->default_str(kConfigured + std::to_string(usual.seeds.count))->type_name("N");
    command.add_option("--from", from_, "The first seed")->default_str(kConfigured + std::to_string(usual.seeds.from))->type_name("S");
    command.add_option("--only", only_, "Run only the subject (system under test) or the case with this name")->type_name("NAME");
    add_shrink_option(command, shrink_);
    command.add_flag("--pcap", captures_, "Also save the traffic of failing runs, for Wireshark. Secrets in the traffic are not hidden");
    command.add_option("--shard", shard_, "Split the seeds into N shards and run only shard K, as in --shard 3/8")->type_name("K/N");
    colour_.add(command);
    command.add_flag("--self-test", self_test_, "Test every protocol of the included store, and check that each of its deliberate bugs is caught")->group(kInstead);
    command.add_option("--recheck", recheck_, "Recheck the runs that a gate saved in this directory")->type_name("FOLDER")->group(kInstead);
    command.add_option("--merge", merge_, "Combine the shards in these directories into one result")->type_name("DIR...")->group(kInstead);
    limits_.add(command);
    command.get_option("--timeout")->default_str(kConfigured + std::to_string(std::chrono::duration_cast<std::chrono::seconds>(TestLimits().timeout).count()));
    command.get_option("--memory")->default_str(kConfigured + std::to_string(TestLimits().memory_mib));
    command.footer(kGateFooter);
  }

  ExitStatus run(Console& console) override {
    const bool configured = !path_.empty();
    if (configured + self_test_ + !recheck_.empty() + !merge_.empty() != 1) throw UsageError("expected exactly one of CONFIG, --self-test, --recheck FOLDER or --merge DIR");
    std::optional<gate::GateResult> base;
    if (!base_.empty()) base = base_result();
    if (base && !recheck_.empty()) throw UsageError("--base cannot be used with --recheck, because the comparison needs all runs, and a gate saves only some of them");
    if (only_ && (base || !shard_.empty() || !merge_.empty() || !recheck_.empty())) throw UsageError("--only cannot be used with --base, --shard, --merge or --recheck");
    if (shrink_ && !configured && !self_test_) throw UsageError("--shrink requires CONFIG or --self-test");
    rerun_.has_summary = recheck_.empty();
    if (!shard_.empty()) return run_shard(console);
    const gate::GateResult result = !merge_.empty() ? merged(console, base ? &*base : nullptr) : recheck_.empty() ? gated(console, base ? &*base : nullptr) : rechecked();
    console.out << (json_ ? gate::result_json(result) + "\n" : gate::text_report(result, 100, colour_.palette(console), gate::Caught::hidden, verbose_ ? gate::Detail::all : gate::Detail::brief, rerun_));
    return exit_status_of(result);
  }

 private:
  static constexpr const char* kDefaultOut = "clio-gate";
  static constexpr const char* kInstead = "Instead of CONFIG";
  static constexpr const char* kConfigured = "from CONFIG, else ";

  /// --base names a result.json, its folder, or the folder that --out named.
  [[nodiscard]] gate::GateResult base_result() const {
    std::error_code error;
    const std::filesystem::path given = base_;
    std::string file = base_;
    if (std::filesystem::is_directory(given, error)) {
      file = (given / (std::filesystem::exists(given / "result.json", error) ? "result.json" : "latest/result.json")).string();
      if (!std::filesystem::exists(file, error)) throw UsageError("--base " + base_ + ": this directory has no result.json or latest/result.json");
    } else if (!std::filesystem::exists(given, error) && !error) {
      throw UsageError("--base " + base_ + ": no such file or directory. --base takes the result of an earlier gate, not a commit.\n" +
                       "Run the gate in a checkout of that commit, then pass --base CHECKOUT/clio-gate/latest");
    }
    gate::GateResult base = usable(gate::read_result(usable(configuration_text(file))), file + ": ");
    add_missing_descriptions(base, std::filesystem::path(file).replace_filename("configuration.json"));
    return base;
  }

  /// Derives each missing description from the configuration beside the result. The files that it names are today's.
  static void add_missing_descriptions(gate::GateResult& base, const std::filesystem::path& configuration) {
    const Result<std::string, std::string> text = configuration_text(configuration.string());
    const Result<gate::Config, std::string> config = gate::read_config(text ? *text : "");
    for (gate::CaseResult& known : base.cases) {
      if (!config || !known.description.empty()) continue;
      const auto one = std::ranges::find(config->cases, known.name, &gate::Case::name);
      if (one != config->cases.end()) known.description = gate::described_test(*one);
    }
  }

  gate::GateResult rechecked() {
    try {
      return gate::recheck(recheck_, limits_.jobs());
    } catch (const gate::UnwritableEvidence& unusable) {
      throw UsageError(unusable.what());
    }
  }

  static void keep_only(const std::string& subject, gate::Config& config) {
    std::vector<std::string> names;
    for (const gate::Case& one : config.cases) {
      if (names.empty() || names.back() != one.subject) names.push_back(one.subject);
    }
    std::erase_if(config.cases, [&](const gate::Case& one) { return one.subject != subject && one.name() != subject; });
    if (config.cases.empty()) throw UsageError("--only is \"" + subject + "\"; " + expected_word(subject, {names.begin(), names.end()}));
  }

  /// Empty if the configuration cannot be read a second time.
  [[nodiscard]] std::string own_command() const {
    std::error_code unknown;
    if (!self_test_ && !std::filesystem::is_regular_file(path_, unknown)) return "";
    return command_for_other_seeds(parsed_command(*command_));
  }

  /// What is to be run, with the options that go before the configuration.
  struct Asked {
    gate::Config config;
    std::string text, path;
  };
  Asked asked() {
    const auto number = [](const char* option, std::optional<std::int64_t> given, std::int64_t least, std::int64_t most) {
      if (given && (*given < least || *given > most)) throw UsageError(std::string(option) + " is " + std::to_string(*given) + "; expected a number from " + std::to_string(least) + " to " + std::to_string(most));
    };
    number("--seeds", seeds_, 1, std::numeric_limits<std::int32_t>::max());
    number("--from", from_, 0, std::numeric_limits<std::int64_t>::max() / 2);
    Asked all{.path = self_test_ ? "--self-test" : path_};
    if (self_test_) {
      all.config = gate::self_test(static_cast<std::uint64_t>(seeds_.value_or(100)));
    } else {
      all.text = usable(configuration_text(path_));
      all.config = usable(gate::read_config(all.text), path_ + ": ");
    }
    gate::Config& config = all.config;
    if (from_) config.seeds.from = static_cast<std::uint64_t>(*from_);
    if (seeds_) config.seeds.count = static_cast<std::uint64_t>(*seeds_), config.seeds.budget.reset();
    if (only_) keep_only(*only_, config);
    apply_limits(limits_.limits(), shrink_, out_of_time_, config);
    if (const std::optional<std::string> refusal = gate::refusal(config, platform::own_program())) throw UsageError(path_ + ": " + *refusal);
    return all;
  }

  /// Calls run(options) where signals stop a gate and a terminal shows how far it is.
  template <class Run>
  auto running(Console& console, const gate::GateResult* base, const Run& run) {
    GateSession session(console, out_of_time_);
    gate::GateOptions options = session.options(out_, limits_.jobs());
    options.base = base;
    options.captures = captures_;
    try {
      auto result = run(options);
      rerun_ = session.rerun(own_command());
      rerun_.base = base_;
      rerun_.has_only = only_.has_value();
      return result;
    } catch (const gate::UnwritableEvidence& unwritable) {
      throw UsageError(unwritable.what());
    }
  }

  gate::GateResult gated(Console& console, const gate::GateResult* base) {
    const Asked all = asked();
    return running(console, base, [&](const gate::GateOptions& options) { return gate::run_gate(all.config, all.text, all.path, options); });
  }

  gate::GateResult merged(Console& console, const gate::GateResult* base) {
    if (seeds_ || from_) throw UsageError("--merge takes the seeds from the shards; omit --seeds and --from");
    return usable(running(console, base, [&](const gate::GateOptions& options) { return gate::merge_shards(merge_, options); }));
  }

  ExitStatus run_shard(Console& console) {
    if (!merge_.empty() || !recheck_.empty()) throw UsageError("--shard requires CONFIG or --self-test");
    if (!base_.empty()) throw UsageError("--base cannot be used with --shard, because a shard is only part of the result; pass --base together with --merge");
    const Shard shard = usable(shard_named(shard_), "--shard: ");
    const Asked all = asked();
    if (all.config.seeds.budget) throw UsageError(path_ + ": seeds.seconds cannot be used with --shard, because the set of seeds would depend on timing; set seeds.count, or pass --seeds N");
    if (all.config.stop_at_first) throw UsageError(path_ + ": \"stop\": \"first\" cannot be used with --shard, because a shard cannot see failures in other shards; set it to \"never\"");
    const gate::SharePart part = running(console, nullptr, [&](const gate::GateOptions& options) { return gate::run_shard(all.config, all.text, all.path, options, shard); });
    const std::string folder = part.folder.string();
    if (json_) {
      console.out << nlohmann::ordered_json{{"schema", gate::kResultSchema}, {"shard", text_of(shard)}, {"folder", folder}, {"runs", part.runs}, {"failing", part.failing}, {"interruption", part.interruption}}.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) << "\n";
    } else {
      console.out << "shard " << text_of(shard) << ": " << counted(part.runs, "run") << ", " << part.failing << " failing; saved in " << folder << "\n";
      if (part.interruption.empty()) console.out << "When all shards have finished, run clio gate --merge DIR... with their directories.\n";
      else console.out << "The shard was interrupted by " << part.interruption << " and has to be run again.\n";
    }
    return part.interruption.empty() ? ExitStatus::holds : ExitStatus::undecided;
  }

  const CLI::App* command_ = nullptr;
  std::string path_, recheck_, shard_, base_, out_ = kDefaultOut;
  bool captures_ = false;
  std::vector<std::string> merge_;
  bool self_test_ = false, json_ = false, verbose_ = false;
  std::optional<std::int64_t> seeds_, from_;
  std::optional<int> shrink_;
  std::optional<std::string> only_;
  gate::Rerun rerun_;
  LimitOptions limits_;
  std::atomic<bool> out_of_time_{false};  ///< a second after a signal
  ColourOption colour_;
};

}  // namespace

std::unique_ptr<Command> add_gate(CLI::App& program) { return std::make_unique<GateCommand>(program); }

}  // namespace clio
