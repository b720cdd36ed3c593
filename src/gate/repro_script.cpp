// Tested by tests/gate/gate_test.cpp and tests/gate/servers_test.cpp.
#include "src/gate/repro_script.hpp"

#include "adapters/text/shell_word.hpp"
#include "checker/history/user_object.hpp"
#include "src/gate/check_line.hpp"
#include "src/gate/evidence.hpp"
#include "src/gate/external.hpp"
#include "src/gate/maelstrom_run.hpp"
#include "src/gate/server_run.hpp"
#include "src/record/settings.hpp"
#include "src/text/secrets.hpp"
#include "src/text/words.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

/// Sets $project to the folder that the gate ran in. If that holds the evidence, the script finds it by its own path, so both can move.
std::string finding_the_project(const fs::path& folder) {
  std::error_code unknown;
  const fs::path project = fs::current_path(), below = fs::weakly_canonical(fs::absolute(folder), unknown).lexically_relative(project);
  std::string text = "here=$(pwd -P)\nproject=" + shell_quoted(project.string()) + "\n";
  if (!below.empty() && *below.begin() != "..") {
    text += "below=" + shell_quoted(below.string()) + "\ncase $here in */\"$below\") project=${here%\"$below\"} ;; esac\n";
  }
  return text + "project=${CLIO_PROJECT:-$project}\n";
}

/// The lines that replay one run of simulated servers and compare its files, whose names begin with `prefix`.
std::string replay_lines(const std::string& arguments, const fs::path& folder, const std::string& history, const std::string& prefix) {
  const std::string data = "\"$again\"/" + prefix + "nodes";
  std::string text = "(cd \"$project\" && \"$clio\" " + arguments + " -o \"$again\"/" + history + " --trace \"$again\"/" + prefix +
                     "trace.jsonl --folder " + data + ") || true\n";
  for (const std::string& file : {history, prefix + "trace.jsonl"}) {
    if (fs::exists(folder / file)) text += "cmp " + file + " \"$again\"/" + file + " || exit 2\n";
  }
  if (!fs::exists(folder / (prefix + "logs"))) return text;
  return text + "for log in " + prefix + "logs/*; do cmp \"$log\" " + data + "/logs/\"${log##*/}\" || exit 2; done\n";
}

std::string replay_of_servers(const Case& shown, const Run& run, const fs::path& folder, CheckLine& line) {
  std::string text = "trap 'rm -rf \"$again\"' EXIT\n" + finding_the_project(folder);
  if (!run.history) return text + "cd \"$project\"\n\"$clio\" " + record_arguments(shown, run.seed) + " -o \"$again\"/history.jsonl\n";
  text += "# The run as it was found, byte for byte. The exit status is 2 if it comes out otherwise.\n" +
          replay_lines(record_arguments(shown, run.seed), folder, "history.jsonl", "");
  if (fs::exists(folder / "smallest.json")) {
    text += "# The smallest run that fails like it.\n" +
            replay_lines(record_arguments(shown, run.seed, "\"$here\"/smallest.json"), folder, "smallest.jsonl", "smallest-");
    line.history = "smallest.jsonl";
  }
  return text + "echo 'The replay has the same bytes.'\n";
}

/// Defines `compare KEPT_FOLDER STORE NAME`. It adds a sentence to $differences if the new run is not the kept one.
constexpr const char* kCompareMaelstromRuns = R"sh(differences=
compare() {
  case $status in
    0) verdict='is valid' ;;
    1) verdict='is invalid' ;;
    2) verdict='has an unknown verdict' ;;
    *) verdict='ended with an error' ;;
  esac
  for file in "$1"history.edn "$1"trace.jsonl "$1"node-logs/*; do
    cmp -s "$file" "$again/$2/latest/${file#"$1"}" && continue
    differences="${differences}The replay of $3 $verdict, and differs from the kept $file.
"
    return
  done
}
)sh";

/// The lines that make a run of Maelstrom's nodes in $again/`store`, and compare it with the `kept` one if it is simulated.
std::string maelstrom_lines(const Case& shown, const Run& run, const std::string& store, const std::string& kept) {
  std::string more = "--shrink-limit 0 --store \"$again\"/" + store;
  if (!kept.empty()) more += " --scenario \"$here\"/" + kept + "scenario.json";
  std::string text = "status=0\n(cd \"$project\" && \"$clio\" " + maelstrom_arguments(shown, run.seed, more) + "\n) || status=$?\n";
  if (!shown.simulated_servers || run.hash == 0) return text;
  return text + "compare '" + kept + "' " + store + " 'the " + store + " run'\n";
}

std::string replay_of_maelstrom(const Case& shown, const Run& run, const fs::path& folder, CheckLine line) {
  const bool compared = shown.simulated_servers && run.hash != 0;
  std::string text = compared ? "trap 'rm -rf \"$again\"' EXIT\n" : "echo \"the new run is in $again\"\n";
  text += finding_the_project(folder);
  if (compared) text += kCompareMaelstromRuns;
  if (fs::exists(folder / "smallest"))
    text += "# The smallest run that fails like it.\n" + maelstrom_lines(shown, run, "smallest", "smallest/");
  text += compared ? "# The run as it was found, byte for byte. The exit status is 2 if it comes out otherwise.\n" : "# Another run.\n";
  text += maelstrom_lines(shown, run, "whole", "");
  line.history = "\"$again\"/whole/latest/history.edn";
  line.as_the_subject_wrote = true;
  const std::string check = line.models.empty() ? "" : "\"$clio\" " + check_arguments(shown, line);
  if (compared) {
    text += "if [ -n \"$differences\" ]; then\n";
    if (!check.empty()) text += "  [ $status -ne 0 ] || " + check + " || true\n";
    text +=
        "  printf '\\n%s' \"$differences\"\n"
        "  echo 'That is expected if you have changed the node. Run the gate again to test it with all seeds.'\n"
        "  echo 'The exit status is 2, because the kept run was not reproduced.'\n"
        "  exit 2\nfi\necho 'The replay has the same bytes.'\n";
  }
  text += "case $status in 0) ;; 1 | 255) exit 1 ;; 2) exit 3 ;; *) exit 2 ;; esac\n";
  return check.empty() ? text : text + check + "\n";
}

std::string replay_of_protocol(const Case& one, const Run& run, const fs::path& folder) {
  store::RunConfig config = one.config;
  config.seed = run.seed;
  const std::string text =
      "trap 'rm -r \"$again\"' EXIT\n# The run as it was found, byte for byte; exit status 2 where it comes out otherwise:\n"
      "\"$clio\" record " +
      options_of(config) +
      " -o \"$again/history.jsonl\" --trace \"$again/trace.jsonl\" || [ $? -eq 1 ]\n"
      "cmp history.jsonl \"$again/history.jsonl\" || exit 2\ncmp trace.jsonl \"$again/trace.jsonl\" || exit 2\n";
  return fs::exists(folder / "smallest.json") ? text + "# The smallest that fails like it:\n\"$clio\" record --scenario smallest.json\n"
                                              : text;
}

std::string another_real_run(const Case& shown, const Run& run, const std::string& program, const fs::path& folder, CheckLine& line) {
  const std::string kept = run.history ? "# To judge the kept run instead: clio " + printable(check_arguments(shown, line)) + "\n" : "";
  line.history = "\"$again\"/" + history_name(shown);
  line.as_the_subject_wrote = true;
  for (const Model* model : shown.expect.keeps) {
    if (!contains(line.models, model)) line.models.push_back(model);
  }
  return kept + "# A real run cannot be had again: this makes another one, beside the kept one.\necho \"the new run is in $again\"\n" +
         "export CLIO_SEED=" + std::to_string(run.seed) + " CLIO_RUN=\"again-${again##*.}\"\n" + finding_the_project(folder) +
         "( cd \"$project\"\n" + command_of(shown, run.seed, program, "\"$again\"") + "\n)\n";
}

}  // namespace

std::string object_file(const Case& one) { return one.object ? folder_name(one.object->name()) + ".lua" : ""; }

std::string repro_script(const Case& one, const Run& run, const Config& limits, const std::string& program,
                         const std::vector<const Model*>& models, const fs::path& folder) {
  const std::string title = one.name() + ", seed " + std::to_string(run.seed) + (run.what.empty() ? "" : ": " + run.what);
  std::string script = "#!/bin/sh\n# " + printable(title) + ".\nset -e\ncd \"$(dirname \"$0\")\"\n";
  script += "clio=${CLIO:-" + shell_quoted(program) + "}\n";
  Case shown = one;
  shown.command = Secrets(one.command).command();
  shown.client = Secrets(one.client).command();
  if (shown.command != one.command || shown.client != one.client)
    script += "echo 'This script holds no password: put it in place of *** and remove this line.' >&2; exit 2\n";
  script += "again=$(mktemp -d)\n";

  CheckLine line{.models = models, .history = "history.jsonl", .object = "./" + object_file(one), .limits = &limits};
  if (one.source == Source::maelstrom) return script + replay_of_maelstrom(shown, run, folder, line);
  if (one.source == Source::simulated) {
    script += replay_of_protocol(one, run, folder);
  } else if (one.simulated_servers) {
    script += replay_of_servers(shown, run, folder, line);
    if (!run.history) return script;
  } else {
    script += another_real_run(shown, run, program, folder, line);
  }
  script += "\"$clio\" " + check_arguments(one, line) + "\n";
  const bool servers_failed = one.simulated_servers && (run.grade == Grade::server_exited || run.grade == Grade::not_available);
  return servers_failed ? script + "echo " + shell_quoted(printable(run.what)) + "\nexit 1\n" : script;
}

}  // namespace clio::gate
