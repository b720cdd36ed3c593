// Tested by tests/testing/gate/known_test.cpp.
#include "src/testing/gate/known/known_entries.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "src/analysis/judgement/violations.hpp"
#include "src/simulator/runtime/line_patterns.hpp"
#include "src/support/text/joined.hpp"
#include "src/testing/gate/known/mechanism.hpp"

namespace clio::gate {
namespace {

using Json = nlohmann::ordered_json;

/// What `as` calls the findings that are no violations.
constexpr std::string_view kOtherKinds[] = {"exit", "assertion", "no-recovery", "invariant", "invalid"};
constexpr Grade kGradesOfOtherKinds[] = {Grade::server_exited, Grade::assertion_failed, Grade::not_available, Grade::invariant_broken,
                                         Grade::invalid};

}  // namespace

std::string kind_in_entries(Grade grade) {
  const auto* const found = std::ranges::find(kGradesOfOtherKinds, grade);
  return found == std::end(kGradesOfOtherKinds) ? "" : std::string(kOtherKinds[found - kGradesOfOtherKinds]);
}

std::vector<KnownFailure> read_known(Members& subject, const Case& one) {
  std::vector<KnownFailure> all;
  const Json* const list = subject.find("known");
  if (list == nullptr) return all;
  if (!list->is_array()) expected(subject.path("known"), *list, R"(a list, such as [{"name": "#412", "log": "is past the snapshot"}])");
  for (const Json& json : *list) {
    const std::string where = subject.path("known") + "[" + std::to_string(all.size()) + "]";
    Members members(json, where);
    KnownFailure entry{members.text("name"),
                       members.text("log"),
                       read_anomalies(members, "as", kOtherKinds),
                       read_kinds_of_faults(members, "by", one),
                       members.truth("only", false),
                       members.texts("stack")};
    members.nothing_else();
    if (entry.name.empty()) throw WrongMember{members.path("name") + R"( is missing; expected a name for reports, such as "#412")"};
    if (const std::optional<std::string> wrong = wrong_pattern(entry.log)) throw WrongMember{members.path("log") + ": " + *wrong};
    if (entry.log.empty() && entry.as.empty() && entry.by.empty() && entry.stack.empty())
      throw WrongMember{where + R"( would match every failure; expected at least one of "log", "stack", "as" and "by")"};
    if (entry.only && !one.simulated())
      throw WrongMember{members.path("only") +
                        " works only with a simulated subject, because Clio must replay a run to find out which faults cause its failure"};
    if (std::ranges::count(entry.stack, "") > 0)
      expected(members.path("stack"), entry.stack, "non-empty names of stack frames, the innermost first");
    const auto is_other_kind = [](const std::string& kind) { return std::ranges::count(kOtherKinds, kind) > 0; };
    if (!entry.log.empty() && !entry.as.empty() && std::ranges::none_of(entry.as, is_other_kind) && !one.is(kMaelstrom))
      throw WrongMember{where +
                        R"( can never match: "as" lists only anomalies, and an anomaly has no log line to match; remove "log" or "as")"};
    all.push_back(std::move(entry));
  }
  return all;
}

std::set<std::string> names_of_known(const Expectation& expect) {
  std::set<std::string> names;
  for (const KnownFailure& entry : expect.known) names.insert(entry.name);
  return names;
}

std::string entry_text(const KnownFailure& entry) {
  const auto quoted = [](const std::string& text) { return Json(text).dump(-1, ' ', false, Json::error_handler_t::replace); };
  std::string text = R"({"name": )" + quoted(entry.name);
  if (!entry.as.empty())
    text += R"(, "as": [)" + joined(entry.as, ", ", [&](const std::string& id) { return quoted(anomaly_in_words(id)); }) + "]";
  if (entry.needs_replays()) text += R"(, "by": [)" + joined(entry.by, ", ", quoted) + (entry.only ? R"(], "only": true)" : "]");
  if (!entry.stack.empty()) text += R"(, "stack": [)" + joined(entry.stack, ", ", quoted) + "]";
  return text + (entry.log.empty() ? "" : R"(, "log": )" + quoted(entry.log)) + "}";
}

}  // namespace clio::gate
