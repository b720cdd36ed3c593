// The releases 0.3.0 to 0.7.0 saved the commands of a replay only in repro.sh. All of them generated the script with the same structure,
// so the commands can be found by the fixed text around them. tests/compatibility/saved_runs has examples.
//
// Tested by tests/compatibility/replay_test.py.
#include <nlohmann/json.hpp>

#include "checker/models/catalogue.hpp"
#include "checker/support/number_text.hpp"
#include "src/migrations/saved_run.hpp"
#include "src/migrations/shell_words.hpp"

namespace clio::migrations {
namespace {

/// Returns the text between the first `begin` and the next `end`. An empty `end` stands for the end of the text. Returns an empty string
/// if a delimiter is missing.
std::string text_between(const std::string& text, std::string_view begin, std::string_view end = "") {
  const std::size_t found = text.find(begin);
  if (found == std::string::npos) return "";
  const std::size_t first = found + begin.size();
  const std::size_t last = end.empty() ? text.size() : text.find(end, first);
  return last == std::string::npos ? "" : text.substr(first, last - first);
}

std::string first_word(const std::string& text) { return text.empty() ? "" : shell_words(text).front(); }

constexpr std::string_view kBeforeCommand = "(cd \"$project\" || exit 2\n";

/// Each of these returns false if the script is incomplete.
bool read_compared_run(const std::string& script, nlohmann::json& plan) {
  const std::string whole = text_between(script, "\nmkdir -p \"$again\"/whole\n");
  const std::string end = text_between(script, "\necho 'The replay has the same bytes.'\n");
  const std::string message = first_word(text_between(end, "\nprintf '%s\\n' ", "\n"));
  const std::string check = text_between(end, "", message.empty() ? "\n" : " || true\n");
  int status = 0;
  const bool has_status = message.empty() || read_number_text(text_between(end, "\nexit ", "\n"), status);
  plan.update({{"mode", "compare"}, {"message", message}, {"check", check}, {"status", status}});
  plan["runs"][0] = {{"command", text_between(whole, kBeforeCommand, "\n) >\"$again\"/said")},
                     {"check", text_between(whole, "\n  [ $status -ne 0 ] || ", " || status=$?\n")}};
  return !check.empty() && has_status;
}

bool read_new_run(const std::string& script, nlohmann::json& plan) {
  const std::string check = text_between(script, "\n[ $status -eq 0 ] || exit $status\n", "\n");
  plan["mode"] = "new-run";
  plan["runs"][0] = {{"command", text_between(script, kBeforeCommand, "\n) || status=$?\n")}, {"check", check}};
  return !check.empty();
}

/// The script does not say what failed. An empty sentence stands for the first finding in Maelstrom's files.
bool read_maelstrom_run(const std::string& script, nlohmann::json& plan) {
  const std::string command = text_between(script, "\nexec ");
  plan["mode"] = "maelstrom";
  plan["runs"][0] = {{"command", command.substr(0, command.find_last_not_of('\n') + 1)}, {"check", ""}};
  if (text_between(command, " --runtime ", " ") == "sim") plan["failure"]["identity"] = "sentence";
  return true;
}

/// The title of a gate's script is "CASE, seed N: WHAT.". A canary's title lacks WHAT, and its script checks only the violated model.
void read_failure(const std::string& script, const nlohmann::json& meta, nlohmann::json& plan) {
  std::string what = text_between(text_between(script, ", seed ", ".\n"), ": ");
  if (what.starts_with("known failure ")) what.erase(0, what.find(": ") + 2);
  const std::string checked = text_between(plan["check"], " -m ", " ");
  const bool is_violated = std::ranges::count(meta.value("violated", std::vector<std::string>()), checked) > 0;
  const std::string model = what.empty() && is_violated ? checked : text_between(what, "", " is violated");
  if (model_named(model) != nullptr) {
    plan["failure"] = {{"identity", "model"}, {"key", " -m " + model}, {"what", model + " is violated"}};
  } else if (!what.empty() && plan["status"] == 1) {
    plan["failure"] = {{"identity", "sentence"}, {"key", ""}, {"what", what}};
  }
}

}  // namespace

Result<nlohmann::json, std::string> replay_1_from_script(const std::string& script, const nlohmann::json& meta) {
  const std::string project = text_between(script, "\nhere=$(pwd -P)\nproject=", "\n");
  std::uint64_t seed = meta.value("seed", std::uint64_t{0});
  (void)read_number_text(text_between(script, "\nexport CLIO_SEED=", " "), seed);
  nlohmann::json plan{{"clio_replay", 1},
                      {"seed", seed},
                      {"project", project == "$here" ? "" : first_word(project)},
                      {"below", first_word(text_between(script, "\nbelow=", "\ncase $here in "))},
                      {"hides_password", text_between(script, "", "\nset -e\n").contains("\necho ")},
                      {"check", ""},
                      {"message", ""},
                      {"status", 0},
                      {"failure", {{"identity", "none"}, {"key", ""}, {"what", ""}}}};
  const auto contains = [&](std::string_view text) { return script.contains(text); };
  bool is_whole = false;
  if (contains("\ndifferences=\n")) {
    is_whole = read_compared_run(script, plan);
    read_failure(script, meta, plan);
  } else if (contains("\nagain=$(mktemp -d)\n")) {
    is_whole = read_new_run(script, plan);
  } else if (contains("\nexec \"$clio\" maelstrom test ")) {
    is_whole = read_maelstrom_run(script, plan);
  }
  if (is_whole && plan["runs"][0]["command"] != "") return plan;
  return Unexpected(std::string("it has no replay.json, and its repro.sh is not a script that Clio 0.3.0 to 0.7.0 generated"));
}

}  // namespace clio::migrations
