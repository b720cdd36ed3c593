// Tested by tests/gate/known_test.cpp.
#include "src/gate/known_compare.hpp"

#include <algorithm>
#include <cmath>

#include "src/gate/known.hpp"
#include "src/text/words.hpp"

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

}  // namespace

void compare_known(const CaseResult& before, const CaseResult& now, GateResult& result) {
  const std::set<std::string> were = names_of_known(before.expect), are = names_of_known(now.expect);
  const auto about = [&](const std::string& name) { return now.name + ": the known failure \"" + name + "\" "; };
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
    result.weakenings.push_back(about(name) + "came in " + (is_new && was > 0 ? "at most " : "") + std::to_string(was) + " of " +
                                counted(before.runs, "run") + " before, in " + std::to_string(is) + " of " + std::to_string(now.runs) +
                                " now");
  }
}

}  // namespace clio::gate
