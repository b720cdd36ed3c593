// Tested by tests/testing/gate/known_test.cpp.
#include "src/testing/gate/base/known_compare.hpp"

#include <algorithm>
#include <cmath>

#include "src/simulator/runtime/line_patterns.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/gate/known/known_entries.hpp"

namespace clio::gate {
namespace {

std::uint64_t runs_with(const CaseResult& one, const std::string& name) {
  const auto found = std::ranges::find(one.known, name, &KnownRuns::name);
  return found == one.known.end() ? 0 : found->runs;
}

std::uint64_t runs_with(const CaseResult& one, Grade grade) { return one.grades.contains(grade) ? one.grades.at(grade) : 0; }

/// By three standard errors of the difference of two shares.
bool is_clearly_more(double is, double runs_now, double was, double runs_before) {
  const double share = (is + was) / (runs_now + runs_before);
  return is / runs_now - was / runs_before > 3 * std::sqrt(share * (1 - share) * (1 / runs_now + 1 / runs_before));
}

bool has_all_of(const std::vector<std::string>& all, const std::vector<std::string>& some) {
  return std::ranges::all_of(some, [&](const std::string& one) { return std::ranges::count(all, one) > 0; });
}

/// A pattern as the gate prints it spells one whole line, so the other can be tried on that.
bool covers_log(const std::string& wide, const std::string& narrow) {
  if (!narrow.starts_with('/')) return !wide.starts_with('/') && narrow.find(wide) != std::string::npos;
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

void compare_known(const CaseResult& before, const CaseResult& now, GateResult& result) {
  const std::set<std::string> were = names_of_known(before.expect), are = names_of_known(now.expect);
  const auto about = [&](const std::string& name) { return now.name + ": the known failure \"" + name + "\" "; };
  for (const KnownFailure& entry : now.expect.known) compare_entry(entry, before.expect.known, now.name, result);
  // Without its entry, the base's runs of a failure were red, or were known by a name that is gone.
  std::uint64_t unnamed = before.runs - runs_with(before, Grade::passed) - runs_with(before, Grade::known);
  for (const std::string& name : were) {
    if (are.contains(name)) continue;
    result.changes.push_back(about(name) + "is no longer listed");
    unnamed = std::min(before.runs, unnamed + runs_with(before, name));
  }
  for (const std::string& name : are) {
    const bool is_new = !were.contains(name);
    const std::uint64_t was = is_new ? unnamed : runs_with(before, name), is = runs_with(now, name);
    if (is_new) result.changes.push_back(about(name) + "is new");
    if (!is_clearly_more(static_cast<double>(is), static_cast<double>(now.runs), static_cast<double>(was),
                         static_cast<double>(before.runs)))
      continue;
    result.weakenings.push_back(about(name) + "occurred in " + (is_new && was > 0 ? "at most " : "") + std::to_string(was) + " of " +
                                counted(before.runs, "run") + " before, in " + std::to_string(is) + " of " + std::to_string(now.runs) +
                                " now");
  }
}

}  // namespace clio::gate
