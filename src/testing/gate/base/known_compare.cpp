// Tested by tests/testing/gate/known_test.cpp.
#include "src/testing/gate/base/known_compare.hpp"

#include <algorithm>

#include "src/simulator/runtime/line_patterns.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/gate/base/case_comparison.hpp"
#include "src/testing/gate/base/significance.hpp"
#include "src/testing/gate/known/known_entries.hpp"

namespace clio::gate {
namespace {

std::uint64_t runs_with(const CaseResult& one, const std::string& name) {
  const auto found = std::ranges::find(one.known, name, &KnownRuns::name);
  return found == one.known.end() ? 0 : found->runs;
}

std::uint64_t runs_with(const CaseResult& one, Grade grade) { return one.grades.contains(grade) ? one.grades.at(grade) : 0; }

std::string about_known(const std::string& name) { return "the known failure \"" + name + "\" "; }

bool has_all_of(const std::vector<std::string>& all, const std::vector<std::string>& some) {
  return std::ranges::all_of(some, [&](const std::string& one) { return std::ranges::count(all, one) > 0; });
}

/// A pattern as the gate prints it spells one whole line, so the other can be tried on that.
bool covers_log(const std::string& wide, const std::string& narrow) {
  if (!narrow.starts_with('/')) return !wide.starts_with('/') && narrow.contains(wide);
  if (!narrow.starts_with("/^") || !narrow.ends_with("$/") || wrong_pattern(wide)) return false;
  const std::string line = narrow.substr(2, narrow.size() - 4);
  return plain_pattern(line) == line && LinePatterns::of({wide})->match(line).has_value();
}

/// Whether the text of two entries shows that `wide` matches all that `narrow` does.
bool covers(const KnownFailure& wide, const KnownFailure& narrow) {
  const bool log = wide.log.empty() || wide.log == narrow.log || covers_log(wide.log, narrow.log);
  const bool as = wide.as.empty() || (!narrow.as.empty() && has_all_of(wide.as, narrow.as));
  const bool by = has_all_of(narrow.by, wide.by) && (!wide.only || (narrow.only && has_all_of(wide.by, narrow.by)));
  return log && as && by && std::ranges::mismatch(wide.stack, narrow.stack).in1 == wide.stack.end();
}

/// An entry that has certainly become wider is a weakening. Any other new text under an old name is a change.
void compare_entry(const KnownFailure& entry, std::vector<KnownFailure> were, const std::string& name, GateResult& result) {
  std::erase_if(were, [&](const KnownFailure& was) { return was.name != entry.name; });
  if (were.empty() || std::ranges::any_of(were, [&](const KnownFailure& was) { return covers(was, entry); })) return;
  const auto narrower = std::ranges::find_if(were, [&](const KnownFailure& was) { return covers(entry, was); });
  if (narrower != were.end())
    result.weakenings.push_back(name + ": a \"known\" entry was widened from " + entry_text(*narrower) + " to " + entry_text(entry));
  else
    result.changes.push_back(name + ": a \"known\" entry has changed, and may now suppress more failures; before: " +
                             joined(were, " and ", entry_text) + "; now: " + entry_text(entry));
}

}  // namespace

void compare_known_entries(const CaseResult& before, const CaseResult& now, GateResult& result) {
  const std::set<std::string> were = names_of_known(before.expect), are = names_of_known(now.expect);
  for (const KnownFailure& entry : now.expect.known) compare_entry(entry, before.expect.known, now.name, result);
  for (const std::string& name : were) {
    if (!are.contains(name)) result.changes.push_back(now.name + ": " + about_known(name) + "is no longer listed");
  }
  for (const std::string& name : are) {
    if (!were.contains(name)) result.changes.push_back(now.name + ": " + about_known(name) + "is new");
  }
}

void compare_known_runs(const CaseComparison& cases) {
  const CaseResult &before = cases.before, &now = cases.now;
  const std::set<std::string> were = names_of_known(before.expect), are = names_of_known(now.expect);
  // Without its entry, the base's runs of a failure were red, or were known by a name that is gone.
  std::uint64_t unnamed = before.runs - runs_with(before, Grade::passed) - runs_with(before, Grade::known);
  for (const std::string& name : were) {
    if (!are.contains(name)) unnamed = std::min(before.runs, unnamed + runs_with(before, name));
  }
  for (const KnownRuns& seen : now.known) {
    const bool is_new = !were.contains(seen.name);
    const std::uint64_t was = is_new ? unnamed : runs_with(before, seen.name);
    const double level = cases.levels.known / static_cast<double>(std::max(are.size(), now.known.size()));
    const std::string text = about_known(seen.name) + "occurred in " + (is_new && was > 0 ? "at most " : "") + std::to_string(was) +
                             " of " + counted(before.runs, "run") + " before, in " + std::to_string(seen.runs) + " of " +
                             std::to_string(now.runs) + " now";
    if (is_more_frequent({was, before.runs, before.seeds_per_start}, {seen.runs, now.runs, now.seeds_per_start}, level))
      cases.regressed(text, {seen.first_seed});
    else if (seen.runs * before.runs > was * now.runs)
      cases.changed(text);
  }
}

}  // namespace clio::gate
