// The build that saved a simulated run reproduces it byte for byte. Another build may write other bytes, or produce another run from the
// same seed, so it looks for the saved failure instead.
//
// Tested by tests/compatibility/replay_test.py and tests/testing/gate/replay_inputs_test.cpp.
#include "src/testing/gate/replayer.hpp"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "adapters/text/shell_word.hpp"
#include "src/analysis/report/commit.hpp"
#include "src/simulator/runtime/client_process.hpp"
#include "src/simulator/runtime/scratch.hpp"
#include "src/support/text/request_text.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/testing/gate/checks.hpp"
#include "src/testing/gate/kept_secret.hpp"
#include "src/testing/gate/replay_plan.hpp"
#include "src/testing/maelstrom/stored_record.hpp"
#include "src/testing/search/file_text.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

constexpr int kReproduced = 1, kNotReproduced = 2, kMaelstromBadArguments = 254, kMaelstromCrash = 255;

/// Compares two files, or the files in two directories.
bool has_same_bytes(const fs::path& saved, const fs::path& replayed) {
  if (!fs::exists(saved) || !fs::exists(replayed)) return false;
  if (!fs::is_directory(saved)) return run::file_text(saved) == run::file_text(replayed);
  std::set<fs::path> names;
  for (const fs::path& folder : {saved, replayed}) {
    for (const fs::path& entry : fs::directory_iterator(folder)) names.insert(entry.filename());
  }
  return std::ranges::all_of(names, [&](const fs::path& name) { return has_same_bytes(saved / name, replayed / name); });
}

std::string meta_field(const fs::path& folder, const char* name, const std::string& otherwise = "") {
  const nlohmann::json meta = nlohmann::json::parse(run::file_text(folder / "meta.json"), nullptr, false);
  return meta.contains(name) && meta[name].is_string() ? meta[name].get<std::string>() : otherwise;
}

class Replayer {
 public:
  Replayer(const fs::path& folder, std::string program, std::ostream& out)
      : plan_(read_plan(folder)), here_(fs::canonical(folder)), project_(find_project()), program_(std::move(program)), out_(out) {}

  int replay(ReplayedRuns runs, std::ostream& err) {
    restore_secrets();
    if (const std::string why = refusal(); !why.empty()) {
      err << "clio: " << why << '\n';
      return plan_.mode == Mode::maelstrom ? kMaelstromBadArguments : kNotReproduced;
    }
    if (plan_.mode == Mode::new_run) return check_new_run();
    if (plan_.mode == Mode::maelstrom && runs == ReplayedRuns::only_smallest) plan_.runs = {ReplayPlan::Run(plan_.runs.back())};

    const std::string build = meta_field(here_, "program", "not recorded");  // `clio maelstrom test` did not before 0.8.0
    const bool is_same_build = build == version_and_commit();
    const bool seeks_failure = !is_same_build && plan_.failure.identity != SavedFailure::Identity::none;
    if (plan_.mode == Mode::maelstrom && !seeks_failure) become_maelstrom_test();
    if (is_same_build) {
      out_ << "This build of Clio saved the run, so Clio compares bytes.\n";
    } else {
      out_ << "Another build of Clio saved the run (" << build << "; this is " << version_and_commit() << ").\n";
      if (!seeks_failure) out_ << "The saved run has no failure that Clio can look for, so Clio compares bytes.\n";
    }

    const Scratch scratch;
    const TemporaryFolder temporary;
    write_into(temporary.path());
    return seeks_failure ? seek_failure() : compare_bytes();
  }

 private:
  using Mode = ReplayPlan::Mode;

  /// If the saved run is still at the same place in its project, the two may have been moved together.
  [[nodiscard]] fs::path find_project() const {
    if (plan_.project.empty()) return here_;
    if (const char* const given = std::getenv("CLIO_PROJECT"); given != nullptr && *given != '\0') return fs::absolute(given);
    const std::string here = here_.string();
    if (!plan_.below.empty() && here.ends_with("/" + plan_.below)) return here.substr(0, here.size() - plan_.below.size());
    return plan_.project;
  }

  void restore_secrets() {
    const std::string source = meta_field(here_, "secrets_in");
    if (source.empty() || !fs::is_directory(project_)) return;
    const fs::path before = fs::current_path();
    fs::current_path(project_);  // the gate file names other files
    for (ReplayPlan::Run& one : plan_.runs) one.command = command_with_secrets(one.command, source, meta_field(here_, "case"));
    fs::current_path(before);
  }

  [[nodiscard]] std::string refusal() const {
    const auto lacks_password = [](const ReplayPlan::Run& one) { return one.command.find("***") != std::string::npos; };
    if (plan_.hides_password && std::ranges::any_of(plan_.runs, lacks_password)) {
      const fs::path file = here_ / (fs::exists(here_ / kReplayPlanFile) ? kReplayPlanFile : kReplayScript);
      return "the password was removed from the saved run; replace *** with the password in " + file.string();
    }
    for (const auto& [name, value] : variables_in(plan_.runs.front().command)) {
      if (!value) return "the run's requests contain {env." + name + "}; set that environment variable";
    }
    if (fs::is_directory(project_)) return "";
    return "the run's commands must run in " + project_.string() + ", which is not a directory; set CLIO_PROJECT to the project's path";
  }

  void write_into(const fs::path& folder) {
    again_ = fs::absolute(folder);
    fs::permissions(again_, fs::perms::group_exec | fs::perms::others_exec, fs::perm_options::add);  // servers may run as another user
  }

  /// Returns a script that runs a command of the plan in `folder`.
  [[nodiscard]] std::string script_for(const std::string& command, const fs::path& folder) const {
    std::string text =
        "clio=" + shell_quoted(program_) + " here=" + shell_quoted(here_.string()) + " again=" + shell_quoted(again_.string());
    if (fs::exists(here_ / run::kInputsFile)) text += "\nexport CLIO_INPUTS=\"$here\"/" + std::string(run::kInputsFile);
    return text + "\ncd " + shell_quoted(folder.string()) + " || exit 2\n" + command;
  }

  /// Runs a command and returns its exit status. std::system() ignores Ctrl-C, and the command may catch it. The final `exit` keeps the
  /// shell alive, so that the signal kills the shell and can be raised again here.
  int shell(const std::string& command, const fs::path& folder) const {
    out_.flush();
    const run::Ending ending = ending_of(std::system(script_for(command + "\nexit", folder).c_str()));
    if (ending.kind == run::Ending::Kind::exited) return ending.number;
    (void)std::raise(ending.number);
    throw UsageError("the replay " + ending.text());
  }

  [[noreturn]] void become_maelstrom_test() const {
    out_.flush();
    ::execl("/bin/sh", "sh", "-c", script_for("exec " + plan_.runs.front().command, project_).c_str(), nullptr);
    throw std::system_error(errno, std::generic_category(), "/bin/sh");
  }

  int check_new_run() {
    std::string folder = (fs::temp_directory_path() / "again-XXXXXX").string();
    if (::mkdtemp(folder.data()) == nullptr) throw std::system_error(errno, std::generic_category(), folder);
    write_into(folder);
    out_ << "The saved run cannot be reproduced exactly, so Clio starts a new one; the new run is in " << again_.string() << '\n';
    const std::string variables = "export CLIO_SEED=" + std::to_string(plan_.seed) + " CLIO_RUN=" + again_.filename().string();
    const int status = shell(variables + "\n" + plan_.runs.front().command, project_);
    if (status == 0) return shell(plan_.runs.front().check, here_);
    if (!plan_.tests_maelstrom_nodes()) return status;
    if (status == 1 || status == kMaelstromCrash) return exit_status(ExitStatus::violated);
    return exit_status(status == 2 ? ExitStatus::undecided : ExitStatus::unusable);
  }

  /// Executes a simulated run, prints its output, and returns its findings and remarks.
  run::RunRecord execute(const ReplayPlan::Run& one) const {
    const fs::path folder = again_ / one.name, record_file = again_ / (one.name + ".json"), said = again_ / "said";
    fs::create_directory(folder);
    std::string command = one.command;
    if (!plan_.tests_maelstrom_nodes()) command += " --record " + shell_quoted(record_file.string());
    if (plan_.mode == Mode::maelstrom) {
      fs::create_directory(folder / "latest");
      command.insert(kMaelstromTest.size(), "--shrink-limit 0 --into " + shell_quoted((folder / "latest").string()) + " ");
    }
    const int status = shell("(" + command + "\n) >" + shell_quoted(said.string()), project_);
    std::istringstream lines(run::file_text(said));
    for (std::string line; std::getline(lines, line);) {
      if (line.find((folder / "logs").string()) == std::string::npos) out_ << line << '\n';  // these logs are not kept
    }
    if (plan_.tests_maelstrom_nodes()) return maelstrom::stored_record(folder / "latest", "");
    const std::optional<run::RunRecord> record = run::read_record(record_file);
    if (record && status != exit_status(ExitStatus::unusable)) return *record;
    return run::RunRecord::unfinished(Grade::not_run, "it exited with status " + std::to_string(status));
  }

  /// Completes the sentence "The replay ...".
  [[nodiscard]] std::string verdict(const ReplayPlan::Run& one, const run::RunRecord& record) const {
    ExitStatus status = ExitStatus::holds;
    for (const run::Finding& finding : record.findings) status = worse(status, exit_status_of(finding.grade));
    if (status == ExitStatus::holds && !one.check.empty()) status = static_cast<ExitStatus>(shell(one.check, here_));
    if (status == ExitStatus::holds) return "passes";
    if (status == ExitStatus::violated) return "fails";
    return status == ExitStatus::undecided ? "is undecided" : "ended with an error";
  }

  int compare_bytes() const {
    std::string differences;
    std::set<std::string> causes;
    for (const ReplayPlan::Run& one : plan_.runs) {
      const run::RunRecord record = execute(one);
      const auto is_same = [&](const auto& pair) { return has_same_bytes(here_ / pair.first, again_ / one.name / pair.second); };
      const auto differing = std::ranges::find_if_not(one.files, is_same);
      if (differing == one.files.end()) continue;
      differences +=
          "The replay of the " + one.name + " run " + verdict(one, record) + ", and differs from the kept " + differing->first + ".\n";
      add_likely_causes(record, causes);
    }
    if (!differences.empty()) return report_not_reproduced(differences, causes);
    out_ << "The replay has the same bytes.\n";
    const int status = shell(plan_.check, here_);
    if (plan_.message.empty()) return status;
    out_ << plan_.message << '\n';
    return plan_.status;
  }

  [[nodiscard]] bool has_saved_failure(const ReplayPlan::Run& one, const run::RunRecord& record) const {
    if (plan_.failure.identity != SavedFailure::Identity::model) return find_same(record.findings, plan_.failure) != nullptr;
    if (record.why_unfinished() != nullptr) return false;
    if (plan_.tests_maelstrom_nodes() && record.find(Grade::server_exited) != nullptr) return false;  // as in a gate, only the crash counts
    const fs::path history = again_ / one.name / one.files.front().second;
    return shell(plan_.failure.key + shell_quoted(history.string()), here_) == exit_status(ExitStatus::violated);
  }

  int seek_failure() const {
    out_ << "A seed may now produce a different run, so Clio does not compare bytes. It looks for this failure: " << plan_.failure.what
         << ".\n";
    std::string outcomes;
    std::set<std::string> causes;
    for (const ReplayPlan::Run& one : std::vector(plan_.runs.rbegin(), plan_.runs.rend())) {
      const run::RunRecord record = execute(one);
      if (has_saved_failure(one, record)) {
        out_ << "\nThe replay of the " << one.name << " run reproduces the failure.\n";
        return kReproduced;
      }
      const std::string outcome = verdict(one, record);
      outcomes += "The replay of the " + one.name + " run " + (outcome == "fails" ? "has a failure, but not the saved one" : outcome);
      outcomes += (record.findings.empty() ? "" : ": " + record.findings.front().what) + ".\n";
      add_likely_causes(record, causes);
    }
    return report_not_reproduced(outcomes, causes);
  }

  static void add_likely_causes(const run::RunRecord& record, std::set<std::string>& causes) {
    constexpr std::string_view kEnd = ", so this run may differ";
    for (const Warning& remark : record.remarks) {
      if (remark.text.ends_with(kEnd)) causes.insert(remark.text.substr(0, remark.text.size() - kEnd.size()));
    }
  }

  int report_not_reproduced(const std::string& outcomes, const std::set<std::string>& causes) const {
    out_ << '\n' << outcomes;
    for (const std::string& cause : causes) out_ << "A likely cause: " << cause << ".\n";
    if (std::ranges::any_of(causes, [](const std::string& cause) { return cause.starts_with("the processor is "); })) {
      out_ << "The same seed produces a different run on a different processor. Replay it on the original processor model, or run the "
              "gate here.\n";
    } else {
      out_ << "That is expected if you have changed what is tested, but it does not prove a fix. Run the test again with all seeds.\n";
    }
    out_ << "The exit status is 2, because the kept run was not reproduced.\n";
    return kNotReproduced;
  }

  ReplayPlan plan_;
  const fs::path here_, project_;
  fs::path again_;
  const std::string program_;
  std::ostream& out_;
};

}  // namespace

int replay_saved_run(const fs::path& folder, ReplayedRuns runs, const std::string& program, std::ostream& out, std::ostream& err) try {
  return Replayer(folder, program, out).replay(runs, err);
} catch (const std::system_error& error) {
  throw UsageError(error.what());
}

}  // namespace clio::gate
