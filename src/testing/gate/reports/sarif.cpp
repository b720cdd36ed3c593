// The gate's result as SARIF 2.1.0 (OASIS, 2020): a result for each kept run that failed, for each check that no kept run shows, for each
// weakening.
//
// A result stands at its subject in the configuration, which is what a reviewer can change; the operations of the core in the kept history
// are its related locations. Everything that fails the gate is an error, also what could not be judged: SARIF's kinds "open" and "review"
// would be shown as if nothing were.
//
// What identifies a result is the case and what is wrong with it, not the seed: the same trouble found by another seed is the same alert,
// and a second run of the case with the same trouble is the second of its kind. GitHub's code scanning looks at primaryLocationLineHash
// alone. Its upload would make a missing one from the text of the line, which all cases of a subject share: then one of them would be
// shown. With ours in place the upload notes that it is not the line's, and keeps it.
//
// Tested by tests/testing/gate/sarif_test.cpp.

#include <boost/algorithm/string/replace.hpp>
#include <cctype>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "base/text/percent.hpp"
#include "src/testing/gate/reports/report_words.hpp"
#include "src/testing/gate/reports/repository.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/version.hpp"
#include "src/support/text/words.hpp"

namespace clio::gate {
namespace {

using Json = nlohmann::ordered_json;

constexpr const char* kRoot = "%SRCROOT%";  // the name that code scanning services know

struct Rule {
  std::string id, title, meaning, help;
};

const std::vector<Rule>& rules() {
  static const std::vector<Rule> kRules = [] {
    std::vector<Rule> all;
    for (const Model* model : catalogue()) {
      const std::string id(model->id);
      const std::string means = std::string(model->meaning) + " Source: " + std::string(model->cite) + ".";
      all.push_back({"violated/" + id, "A run violates " + id, means + " A subject is required to satisfy this model, but violates it.",
                     means + " The message contains the smallest history that violates the model, and the command that replays the run."});
    }
    const auto add = [&](std::string id, std::string title, std::string help) {
      all.push_back({std::move(id), std::move(title), help, help});
    };
    for (const Grade grade : {Grade::violated, Grade::invariant_broken, Grade::not_available, Grade::undecided,
                                  Grade::nothing_done, Grade::not_the_same, Grade::cut_short, Grade::not_run}) {
      const std::string title(meaning_of(grade));
      add(std::string(name_of(grade)), static_cast<char>(std::toupper(static_cast<unsigned char>(title[0]))) + title.substr(1),
          exit_status_of(grade) == ExitStatus::violated
              ? "To reproduce the failure, use the run's seed and configuration."
              : "This run has no verdict, which does not count as a pass. Give it more time or memory, or find out why it failed.");
    }
    add("not-caught", "An expected failure was not caught",
        "A subject with a deliberate bug or a weaker guarantee passed with every seed. The gate would therefore also miss a real "
        "bug of this kind. Run more seeds, or add faults that expose the bug.");
    add("not-judged", "A case is inconclusive", "The gate ended before all runs of the case were done. This does not count as a pass.");
    add("weakened", "Weaker than the base", "Compared with the result of another commit on the same seeds, the subject guarantees less or performs worse.");
    add(std::string(name_of(Grade::server_exited)), "A server exited unexpectedly", "The run's directory contains the logs of all servers.");
    add(std::string(name_of(Grade::assertion_failed)), "A server assertion failed", "The run's directory contains the logs of all servers.");
    add(std::string(name_of(Grade::invalid)), "A run is not valid", "clio maelstrom test rejects the run. The run's directory contains report.html.");
    return all;
  }();
  return kRules;
}

std::size_t rule_index(const std::string& id) {
  std::size_t i = 0;
  while (rules()[i].id != id) ++i;
  return i;
}

/// A plain message of SARIF: braces would be placeholders, and "[...](...)" a link.
std::string message(const std::string& text) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '[' && text.find("](", i) != std::string::npos) result += '\\';
    result += c;
    if (c == '{' || c == '}') result += c;
  }
  return result;
}

/// A path as a URI reference.
std::string uri(const std::string& path) { return boost::replace_all_copy(percent_encoded(path), "%2F", "/"); }

Json artifact(const std::string& path, const char* base) {
  if (path.starts_with('/')) return {{"uri", "file://" + uri(path)}};
  return {{"uri", uri(path.starts_with("./") ? path.substr(2) : path)}, {"uriBaseId", base}};
}

Json place(Json file, std::uint64_t line) {
  Json physical{{"artifactLocation", std::move(file)}};
  if (line > 0) physical["region"] = {{"startLine", line}};
  return {{"physicalLocation", std::move(physical)}};
}

class Report {
 public:
  Report(const GateResult& gate, const std::filesystem::path& root) : gate_(gate), root_(root) {}

  Json document() {
    for (const CaseResult& one : gate_.cases) {
      for (const Failure* failure : failures_of(one)) add(one, *failure);
      std::set<std::string> said;  // "there was no run" once is enough
      for (const Check& check : checks_of(one)) {
        if (check.standing != CheckStanding::met && check.failures.empty() && said.insert(check.message).second) add(one, check);
      }
    }
    for (std::size_t i = 0; i < gate_.weakenings.size(); ++i)
      add("weakened", gate_.weakenings[i], 0, "weakened: " + (i < gate_.weakened_cases.size() ? gate_.weakened_cases[i] : ""));
    if (!gate_.untested.empty()) add("not-judged", untested_text(gate_), 0, "untested");
    const ExitStatus outcome = exit_status_of(gate_);
    Json invocation{{"executionSuccessful", !gate_.interrupted && outcome != ExitStatus::internal && outcome != ExitStatus::unusable},
                    {"exitCode", exit_status(outcome)}};
    if (gate_.interrupted || gate_.cases.empty()) {
      invocation["toolExecutionNotifications"] =
          Json::array({Json{{"level", "error"}, {"message", {{"text", message(conclusion(gate_))}}}}});
    }
    Json driver{{"name", "clio"},
                {"fullName", "clio gate" + (gate_.program.empty() ? "" : ", " + gate_.program)},
                {"version", kVersion},
                {"rules", Json::array()}};
    for (const Rule& rule : rules()) {
      driver["rules"].push_back({{"id", rule.id},
                                 {"shortDescription", {{"text", rule.title}}},
                                 {"fullDescription", {{"text", rule.title + ". " + rule.meaning}}},
                                 {"help", {{"text", rule.help}}},
                                 {"defaultConfiguration", {{"level", "error"}}},
                                 {"properties", {{"tags", {"consistency"}}, {"precision", "very-high"}, {"problem.severity", "error"}}}});
    }
    Json run{{"tool", {{"driver", std::move(driver)}}},
             {"automationDetails", {{"id", "clio-gate/" + (gate_.name.empty() ? "" : gate_.name + "/")}}},
             {"invocations", Json::array({std::move(invocation)})},
             {"originalUriBaseIds", bases()},
             {"results", std::move(results_)}};
    for (const CaseResult& one : gate_.cases) {
      // A known failure is no result, because GitHub ignores `suppressions` and would open an alert (codeql-action issue 1230).
      for (const KnownRuns& seen : one.known)
        run["properties"]["known"][one.name][seen.name] = {{"runs", seen.runs}, {"first_seed", seen.first_seed}};
      if (one.staleness) run["properties"]["staleness"][one.name] = least_bound_json(*one.staleness);
      if (one.losing > 0) run["properties"]["lost_writes"][one.name] = {{"runs", one.losing}, {"first_seed", one.first_losing}};
    }
    return {{"$schema", "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json"},
            {"version", "2.1.0"},
            {"runs", Json::array({std::move(run)})}};
  }

 private:
  [[nodiscard]] std::string in_repository(const std::string& path) const { return root_.empty() ? path : path_in_repository(root_, path); }

  [[nodiscard]] Json bases() const {
    Json gate{{"description", {{"text", "The gate's directory, which contains the kept runs"}}}};
    if (!gate_.folder.empty()) {
      const std::string path = in_repository(gate_.folder);
      Json folder = artifact(path + (path.ends_with('/') ? "" : "/"), kRoot);
      folder.update(gate);
      gate = std::move(folder);
    }
    return {{kRoot, {{"description", {{"text", "The root of the repository"}}}}}, {"GATE", std::move(gate)}};
  }

  Json& add(const std::string& rule, const std::string& text, std::size_t line, const std::string& fingerprint) {
    Json result{{"ruleId", rule}, {"ruleIndex", rule_index(rule)}, {"level", "error"}, {"message", {{"text", message(text)}}}};
    if (!gate_.configuration.empty()) result["locations"] = Json::array({place(artifact(in_repository(gate_.configuration), kRoot), line)});
    const std::string hash = hex_text(hash_of(fingerprint)) + ":" + std::to_string(++alike_[fingerprint]);
    result["partialFingerprints"] = {{"clioGate/v1", fingerprint}, {"primaryLocationLineHash", hash}};
    results_.push_back(std::move(result));
    return results_.back();
  }

  void add(const CaseResult& one, const Failure& failure) {
    const bool modelled = failure.grade == Grade::violated && failure.model != nullptr;
    const std::string rule = modelled ? "violated/" + std::string(failure.model->id) : std::string(name_of(failure.grade));
    std::string text = one.name + ", seed " + std::to_string(failure.seed) + ": " + violation_text(gate_, failure) + ".";
    const bool repeats = modelled && failure.what == std::string(failure.model->id) + " is violated";
    if (!failure.what.empty() && !repeats) text += "\n" + failure.what;
    if (!failure.explanation.empty()) text += "\n" + failure.explanation;
    for (const std::string& cause : cause_paragraphs(failure)) text += "\n" + cause;
    if (!picture_text(failure).empty()) text += "\n\n" + indented(picture_text(failure), "  ") + "\n";
    if (!failure.command.empty()) text += "\nreplay: " + failure.command;
    Json& result = add(rule, text, one.line, one.name + ": " + rule);
    if (!failure.folder.empty()) result["relatedLocations"] = history(failure);
    result["properties"] = {{"case", one.name},     {"seed", failure.seed},   {"replay", failure.command},
                            {"core", failure.core}, {"cause", failure.cause}, {"chain", failure.chain}};
    if (!failure.recorded_cause.empty()) result["properties"]["recorded_cause"] = failure.recorded_cause;
    if (!failure.meanwhile.empty()) result["properties"]["meanwhile"] = failure.meanwhile;
  }

  static Json history(const Failure& failure) {
    const Json file = artifact(failure.folder + "/" + failure.history, "GATE");
    Json places = Json::array();
    for (std::size_t i = 0; i < failure.lines.size() && failure.lines.size() == failure.operations.size(); ++i) {
      Json one = place(file, failure.lines[i]);
      one["message"] = {{"text", "operation " + std::to_string(failure.operations[i])}};
      places.push_back(std::move(one));
    }
    if (places.empty()) {
      Json one = place(file, 0);
      one["message"] = {{"text", "the run's history"}};
      places.push_back(std::move(one));
    }
    for (std::size_t i = 0; i < places.size(); ++i) places[i]["id"] = i + 1;
    return places;
  }

  void add(const CaseResult& one, const Check& check) {
    std::string rule = check.standing == CheckStanding::failed ? "not-caught" : "not-judged";
    if (check.grade == Grade::violated && check.model != nullptr) {
      rule = "violated/" + std::string(check.model->id);
    } else if (check.grade != Grade::passed) {
      rule = name_of(check.grade);
    }
    add(rule, one.name + " (" + check.name + "): " + check.message + ".", one.line, one.name + ": " + check.name);
  }

  const GateResult& gate_;
  const std::filesystem::path& root_;
  std::map<std::string, std::size_t> alike_;  ///< results by fingerprint
  Json results_ = Json::array();
};

}  // namespace

std::string sarif_report(const GateResult& result, const std::filesystem::path& root) {
  return Report(result, root).document().dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace clio::gate
