// Each finding of a run is matched by itself, so a known crash does not excuse a lost write in the same run. A violation is one finding for
// each weakest model that is kept and violated.
//
// Tested by tests/gate/known_test.cpp.
#include "src/gate/known.hpp"

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>
#include <utility>

#include "src/gate/checks.hpp"
#include "src/gate/investigate.hpp"
#include "src/gate/mechanism.hpp"
#include "src/judgement/violations.hpp"
#include "src/runtime/line_patterns.hpp"
#include "src/text/joined.hpp"

namespace clio::gate {
namespace {

using Json = nlohmann::ordered_json;

/// What `as` calls the findings that are no violations.
constexpr std::string_view kOtherKinds[] = {"exit", "assertion", "no-recovery", "invariant", "invalid"};
constexpr Grade kGradesOfOtherKinds[] = {Grade::server_exited, Grade::assertion_failed, Grade::not_available, Grade::invariant_broken,
                                         Grade::invalid};

/// The anomaly of a finding about a model, or its other kind. Empty if that is not known.
std::string kind_of(const run::Finding& finding, const Run& run, const Case& one, const Config& config) {
  if (const Model* const model = model_named(finding.model); model != nullptr && contains(run.violated, model)) {
    const Verdict verdict = check(*run.history, *model, check_options(one, config, true));
    return verdict.counterexample ? std::string(name_of(verdict.counterexample->anomaly)) : "";
  }
  if (finding.grade == Grade::invalid && finding.code.find("assertion-failed") != std::string::npos) return "assertion";
  const auto* const found = std::ranges::find(kGradesOfOtherKinds, finding.grade);
  return found == std::end(kGradesOfOtherKinds) ? "" : std::string(kOtherKinds[found - kGradesOfOtherKinds]);
}

/// Whether the finding would fail the case, or catch it.
bool counts(const run::Finding& finding, const Expectation& expect) {
  if (finding.grade == Grade::invariant_broken) return expect.invariants || expect.breaks_invariant;
  return finding.grade == Grade::not_available ? expect.available : exit_status_of(finding.grade) == ExitStatus::violated;
}

/// The line that names a finding, after how the server has ended. Where a log has no such line, Clio's own words stand in.
std::string line_of(const run::Finding& finding) {
  if (finding.ending) return finding.ending->text() + (finding.line.empty() ? "" : ": " + finding.line);
  if (!finding.line.empty()) return finding.line;
  return finding.code.empty() ? finding.what : finding.code + ": " + finding.what;
}

bool has_line(const std::filesystem::path& folder, const LinePatterns& patterns) {
  std::error_code none;
  for (const std::filesystem::path& log : std::filesystem::directory_iterator(folder, none)) {
    std::ifstream lines(log, std::ios::binary);
    for (std::string line; std::getline(lines, line);) {
      if (patterns.match(line)) return true;
    }
  }
  return false;
}

bool logs(const KnownFailure& entry, const run::Finding& finding, const Case& one, const Origin* origin) {
  const LinePatterns patterns = LinePatterns::of({entry.log}).value();
  if (finding.grade == Grade::violated) return false;
  if (patterns.match(line_of(finding)) || (!finding.line.empty() && patterns.match(finding.line))) return true;
  return finding.grade == Grade::not_available && origin != nullptr &&
         has_line(origin->site.folder / one.runs->traits().files.logs, patterns);
}

/// The names of the entries that match. Those with `by` are tried last, because they shrink the run.
std::vector<std::string> matches_of(run::Finding finding, const Run& run, const run::RunRecord& record, const Case& one,
                                    const Config& config, const Origin* origin) {
  const std::string kind = kind_of(finding, run, one, config);
  std::vector<KnownFailure> entries = one.expect.known;
  std::erase_if(entries, [&](const KnownFailure& entry) {
    return (!entry.as.empty() && std::ranges::count(entry.as, kind) == 0) || (!entry.log.empty() && !logs(entry, finding, one, origin));
  });
  std::vector<std::string> names;
  for (const KnownFailure& entry : entries) {
    if (entry.by.empty()) names.push_back(entry.name);
  }
  if (!names.empty() || entries.empty() || origin == nullptr || !run.cut_short.empty()) return names;
  const run::ShrinkOptions options = shrink_options(one, config, origin->site);
  NeededFaults faults(*one.runs, origin->scenario, record, options);
  for (const KnownFailure& entry : entries) {
    if (finding.grade == Grade::violated) finding.anomalies = entry.as;
    if (faults.includes(finding, entry.by).all) return {entry.name};
  }
  return {};
}

/// An entry for "errno 28" must not excuse a later "errno 5". So a repeat becomes a finding if it matches a new set of entries.
void unfold_repeats(std::vector<run::Finding>& findings, const Case& one) {
  const auto entries_of = [&](const run::Finding& finding) {
    std::vector<bool> matching;
    for (const KnownFailure& entry : one.expect.known) matching.push_back(!entry.log.empty() && logs(entry, finding, one, nullptr));
    return matching;
  };
  for (std::size_t i = 0, count = findings.size(); i < count; ++i) {
    std::set<std::vector<bool>> seen{entries_of(findings[i])};
    for (run::Finding& repeat : std::exchange(findings[i].repeats, {})) {
      if (seen.insert(entries_of(repeat)).second) findings.push_back(std::move(repeat));
    }
  }
}

/// The kept models that are violated, without those that imply another one of them.
std::vector<const Model*> weakest_violated(const Run& run, const Case& one) {
  std::vector<const Model*> weakest;
  for (auto model = run.violated.rbegin(); model != run.violated.rend(); ++model) {
    const auto is_weaker = [&](const Model* other) { return implies(**model, *other); };
    if (contains(one.expect.keeps, *model) && std::ranges::none_of(weakest, is_weaker)) weakest.push_back(*model);
  }
  return weakest;
}

std::string pattern_for(const run::Finding& finding) {
  if (finding.ending)
    return "^" + plain_pattern(finding.ending->text()) + (finding.line.empty() ? "" : ": " + pattern_of_line(finding.line)) + "$";
  const std::string line = line_of(finding);
  if (line != finding.code && !finding.code.empty() && line.find(finding.code) != std::string::npos) return plain_pattern(finding.code);
  return finding.line.empty() ? pattern_of_line(line.substr(0, line.find(';'))) : "^" + pattern_of_line(line) + "$";
}

}  // namespace

std::vector<KnownFailure> read_known(Members& subject, const Case& one) {
  std::vector<KnownFailure> all;
  const Json* const list = subject.find("known");
  if (list == nullptr) return all;
  if (!list->is_array()) expected(subject.path("known"), *list, R"(a list, such as [{"name": "#412", "log": "is past the snapshot"}])");
  for (const Json& json : *list) {
    const std::string where = subject.path("known") + "[" + std::to_string(all.size()) + "]";
    Members members(json, where);
    KnownFailure entry{members.text("name"), members.text("log"), read_anomalies(members, "as", kOtherKinds),
                       read_kinds_of_faults(members, "by", one)};
    members.nothing_else();
    if (entry.name.empty()) throw WrongMember{members.path("name") + R"( is missing; expected what reports call it, such as "#412")"};
    if (const std::optional<std::string> wrong = wrong_pattern(entry.log)) throw WrongMember{members.path("log") + ": " + *wrong};
    if (entry.log.empty() && entry.as.empty() && entry.by.empty())
      throw WrongMember{where + " would match every failure; expected log, as or by"};
    const auto is_other_kind = [](const std::string& kind) { return std::ranges::count(kOtherKinds, kind) > 0; };
    if (!entry.log.empty() && !entry.as.empty() && std::ranges::none_of(entry.as, is_other_kind) && !one.is(kMaelstrom))
      throw WrongMember{where + " can match nothing, because no line of a log names a violation; expected log or as, but not both"};
    all.push_back(std::move(entry));
  }
  return all;
}

std::set<std::string> names_of_known(const Expectation& expect) {
  std::set<std::string> names;
  for (const KnownFailure& entry : expect.known) names.insert(entry.name);
  return names;
}

std::string set_known_aside(Run& run, const run::RunRecord& record, const Case& one, const Config& config, const Origin* origin) {
  std::vector<std::string> told;  // Maelstrom tells a crash twice
  const auto is_known = [&](const run::Finding& finding) {
    if (one.expect.known.empty() || !counts(finding, one.expect)) return false;
    if (std::ranges::count(told, finding.what) > 0 && finding.grade == Grade::invalid) return true;
    const std::vector<std::string> names = matches_of(finding, run, record, one, config, origin);
    for (const std::string& name : names) {
      if (std::ranges::count(run.known, name) == 0) run.known.push_back(name);
    }
    if (!names.empty()) told.push_back(finding.what), run.ended_early = run.ended_early || finding.ends_run;
    return !names.empty();
  };
  unfold_repeats(run.findings, one);
  std::erase_if(run.findings, is_known);
  std::vector<const Model*> open = weakest_violated(run, one);
  if (std::erase_if(open, [&](const Model* model) { return is_known(run::violation_of(*model)); }) > 0) {
    std::erase_if(run.violated, [&](const Model* model) {
      return std::ranges::none_of(open, [&](const Model* other) { return implies(*model, *other); });
    });
    run.strength_known = false;
    run.staleness.reset();
  }
  return told.empty() ? "" : "known failure " + run.known.front() + ": " + told.front();
}

std::vector<KnownFailure> entries_for(const Run& run, std::optional<Anomaly> anomaly, const Case& one, const Config& config) {
  std::vector<KnownFailure> entries;
  std::set<std::string> names = names_of_known(one.expect);
  const auto add = [&](const std::string& kind, std::string log) {
    const auto name = [&](int number) {
      return anomaly_in_words(kind) + (number == 1 ? "" : " " + std::to_string(number)) + " of seed " + std::to_string(run.seed);
    };
    int number = 1;
    while (!names.insert(name(number)).second) ++number;
    entries.push_back({name(number), std::move(log), {kind}});
  };
  if (anomaly) add(std::string(name_of(*anomaly)), "");
  for (const run::Finding& finding : run.findings) {
    const std::string kind = counts(finding, one.expect) ? kind_of(finding, run, one, config) : "";
    const auto matches = [&](const KnownFailure& entry) {
      return entry.as.front() == kind && (entry.log.empty() || logs(entry, finding, one, nullptr));
    };
    const auto is_its_crash = [&](const run::Finding& other) { return other.ending && other.what == finding.what; };
    const bool is_told_twice = finding.grade == Grade::invalid && std::ranges::any_of(run.findings, is_its_crash);
    if (!kind.empty() && !is_told_twice && std::ranges::none_of(entries, matches)) add(kind, "/" + pattern_for(finding) + "/");
  }
  return entries;
}

Json entries_json(const std::vector<KnownFailure>& entries) {
  Json json = Json::array();
  for (const KnownFailure& entry : entries) json.push_back({{"name", entry.name}, {"log", entry.log}, {"as", entry.as}, {"by", entry.by}});
  return json;
}

std::vector<KnownFailure> entries_in(const Json* json, const std::string& where) {
  std::vector<KnownFailure> entries;
  for (const Json& entry : json != nullptr ? *json : Json::array()) {
    Members members(entry, where);
    entries.push_back({members.text("name"), members.text("log"), members.texts("as"), members.texts("by")});
  }
  return entries;
}

std::string entry_text(const KnownFailure& entry) {
  const auto quoted = [](const std::string& text) { return Json(text).dump(-1, ' ', false, Json::error_handler_t::replace); };
  std::string text = R"({"name": )" + quoted(entry.name);
  if (!entry.as.empty())
    text += R"(, "as": [)" + joined(entry.as, ", ", [&](const std::string& id) { return quoted(anomaly_in_words(id)); }) + "]";
  if (!entry.by.empty()) text += R"(, "by": [)" + joined(entry.by, ", ", quoted) + "]";
  return text + (entry.log.empty() ? "" : R"(, "log": )" + quoted(entry.log)) + "}";
}

}  // namespace clio::gate
