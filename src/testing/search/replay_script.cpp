// Tested by tests/testing/gate/gate_test.cpp, servers_test.cpp and maelstrom_test.cpp, and tests/testing/maelstrom/command_test.cpp.
#include "src/testing/search/replay_script.hpp"

#include "adapters/text/shell_word.hpp"
#include "src/support/text/words.hpp"

namespace clio::run {
namespace {

namespace fs = std::filesystem;

/// Sets $project to the folder that Clio ran in. If that holds the evidence, the script finds it by its own path, so both can move.
std::string finding_the_project(const fs::path& folder) {
  std::error_code unknown;
  const fs::path project = fs::current_path(), below = fs::weakly_canonical(fs::absolute(folder), unknown).lexically_relative(project);
  std::string text = "here=$(pwd -P)\nproject=" + shell_quoted(project.string()) + "\n";
  if (!below.empty() && *below.begin() != "..") {
    text += "below=" + shell_quoted(below.string()) + "\ncase $here in */\"$below\") project=${here%\"$below\"} ;; esac\n";
  }
  return text + "project=${CLIO_PROJECT:-$project}\n";
}

constexpr const char* kComparing = R"sh(trap 'rm -rf "$again"' EXIT
differences=
same() { [ -n "$differs" ] || diff -r "$1" "$2" >/dev/null 2>&1 || differs=$1; }
verdict() { case $status in 0) echo passes ;; 1) echo fails ;; 3) echo 'is undecided' ;; *) echo 'ended with an error' ;; esac; }
)sh";

constexpr const char* kAfterComparing = R"sh(if [ -n "$differences" ]; then
  printf "\n$differences"
  sed -n 's/^ *note: \(.* the original run\), so this run may differ$/A likely cause: \1./p' "$again"/said | sort -u
  if grep -q 'note: the processor is ' "$again"/said; then
    echo 'The same seed produces a different run on a different processor. Replay it on the original processor model, or run the gate here.'
  else
    echo 'That is expected if you have changed what is tested. Run the gate again to test it with all seeds.'
  fi
  echo 'The exit status is 2, because the kept run was not reproduced.'
  exit 2
fi
echo 'The replay has the same bytes.'
)sh";

class ReplayScriptWriter {
 public:
  ReplayScriptWriter(const Subject& subject, const ReplayScript& script)
      : subject_(subject), script_(script), has_smallest_(fs::exists(script.folder / subject.traits().smallest.history)) {}

  [[nodiscard]] std::string text() const {
    const std::string error = "exit " + std::to_string(script_.error_status);
    std::string text = "#!/bin/sh\n# " + printable(script_.title) +
                       ".\n# Set CLIO to use a different clio, and CLIO_PROJECT to use a different working directory.\n";
    if (whole("").hides_password)
      text += "echo 'The password was removed from this script: replace *** with the password and delete this line.' >&2; " + error + "\n";
    text += "set -e\nCDPATH='' cd -- \"$(dirname -- \"$0\")\" || " + error + "\nclio=${CLIO:-" + shell_quoted(script_.program) + "}\n";
    text += subject_.traits().in_memory ? "here=$(pwd -P)\nproject=$here\n" : finding_the_project(script_.folder);
    if (fs::exists(script_.folder / kInputsFile)) text += "export CLIO_INPUTS=\"$here\"/" + std::string(kInputsFile) + "\n";
    if (!script_.judging) return text + "cd \"$project\" || " + error + "\n" + handing_over();
    text += "again=$(mktemp -d)\nchmod go+x \"$again\"  # servers may run as another user\n";
    return text + (subject_.traits().repeats && script_.judging->has_history ? replaying() : another_run());
  }

 private:
  [[nodiscard]] Replay whole(const std::string& folder) const {
    return subject_.replay(script_.scenario, script_.scenario.plan ? "\"$here\"/" + subject_.file_of(script_.scenario) : "", folder);
  }
  [[nodiscard]] Replay smallest(const std::string& folder) const {
    return subject_.replay(script_.scenario, "\"$here\"/" + subject_.traits().smallest.scenario, folder);
  }

  [[nodiscard]] std::string handing_over() const {
    std::string of_whole = "exec " + whole("").command + "\n";
    if (!has_smallest_) return of_whole;
    return "# \"repro.sh smallest\" replays the smallest run that fails in the same way.\nif [ \"$1\" = smallest ]; then\n  exec " +
           smallest("").command + "\nfi\n" + of_whole;
  }

  /// Runs the command, and sets $status.
  static std::string running(const Replay& replay, const std::string& redirection = "") {
    const std::string statuses = replay.statuses.value_or("*) status=0 ;;");
    return "status=0\n(cd \"$project\" || exit 2\n" + replay.command + "\n)" + redirection + " || status=$?\n" +
           (statuses.empty() ? "" : "case $status in " + statuses + " esac\n");
  }

  [[nodiscard]] std::string checking(const std::string& history, bool is_new) const {
    const std::string arguments = script_.judging->check(history, is_new);
    return arguments.empty() ? "true" : "\"$clio\" " + arguments;
  }

  /// Adds a line to $differences if the replay in `folder` is not the kept run.
  [[nodiscard]] std::string compared(const std::string& name, const Replay& replay, const std::string& folder, const RunFiles& kept) const {
    std::string text = "mkdir -p " + folder + "\n" + running(replay, " >\"$again\"/said");
    text += "grep -avF " + folder + "/logs \"$again\"/said || true  # these logs are not kept\ndiffers=\n";
    for (const auto file : {&RunFiles::history, &RunFiles::trace, &RunFiles::logs}) {
      if (fs::exists(script_.folder / (kept.*file))) text += "same " + kept.*file + " " + folder + "/" + replay.files.*file + "\n";
    }
    return text + "if [ -n \"$differs\" ]; then\n  [ $status -ne 0 ] || " + checking(folder + "/" + replay.files.history, true) +
           " || status=$?\n" + "  differences=\"${differences}The replay of " + name + (replay.statuses ? " $(verdict), and" : "") +
           " differs from the kept $differs.\\n\"\nfi\n";
  }

  [[nodiscard]] std::string replaying() const {
    const Subject::Traits& traits = subject_.traits();
    std::string text = kComparing + std::string("# Replay the original run. The exit status is 2 unless it matches byte for byte.\n") +
                       compared("the whole run", whole("\"$again\"/whole"), "\"$again\"/whole", traits.files);
    if (has_smallest_)
      text += "# Replay the smallest run that fails in the same way.\n" +
              compared("the smallest run", smallest("\"$again\"/smallest"), "\"$again\"/smallest", traits.smallest);
    text += kAfterComparing + checking((has_smallest_ ? traits.smallest : traits.files).history, false);
    const auto& own = script_.judging->own;
    return own ? text + " || true\nprintf '%s\\n' " + shell_quoted(printable(own->first)) + "\nexit " + std::to_string(own->second) + "\n"
               : text + "\n";
  }

  [[nodiscard]] std::string another_run() const {
    const Replay replay = whole("\"$again\"");
    const std::string kept = script_.judging->has_history ? script_.judging->check(subject_.traits().judged, false) : "";
    return (kept.empty() ? "" : "# To check the kept run instead: clio " + printable(kept) + "\n") +
           "# The kept run cannot be reproduced exactly, so this script starts a new run.\necho \"the new run is in $again\"\n" +
           "export CLIO_SEED=" + std::to_string(script_.scenario.seed) + " CLIO_RUN=\"again-${again##*.}\"\n" + running(replay) +
           "[ $status -eq 0 ] || exit $status\n" + checking("\"$again\"/" + replay.files.history, true) + "\n";
  }

  const Subject& subject_;
  const ReplayScript& script_;
  const bool has_smallest_;
};

}  // namespace

std::string replay_script(const Subject& subject, const ReplayScript& script) { return ReplayScriptWriter(subject, script).text(); }

}  // namespace clio::run
