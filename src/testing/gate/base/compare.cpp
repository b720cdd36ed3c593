// One commit's result against another's.
//
// What a gate asks for is compared exactly. What its runs did is compared statistically (significance.cpp), and all tests of a gate share
// one allowance for false alarms (Bonferroni's correction). A check that fails now fails the gate by itself, so it is only listed here.
//
// What is compared is said in sentences, because a gate that fails has to say why; numbers carry both sides. Where the two results cannot
// be compared at all, that is a weakening too: nothing that was not judged is green.
//
// Tested by tests/testing/gate/compare_test.cpp.

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <set>

#include "src/testing/gate/base/case_comparison.hpp"
#include "src/testing/gate/base/known_compare.hpp"
#include "src/testing/gate/base/maelstrom_compare.hpp"
#include "src/testing/gate/reports/report_words.hpp"
#include "src/testing/gate/run.hpp"
#include "src/simulator/scenario/fault_table.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/support/text/secrets.hpp"
#include "src/support/text/words.hpp"

namespace clio::gate {
namespace {

constexpr double kFalseAlarms = 0.001;  // the probability that a harmless change fails a gate

/// Seeds [from, to).
struct Range {
  std::uint64_t from = 0, to = 0;
  [[nodiscard]] std::uint64_t size() const { return to > from ? to - from : 0; }
};

Range range_of(const GateResult& result, const CaseResult& one) { return {result.seeds.from, result.seeds.from + one.runs}; }

std::string text_of(const Range& range) { return seeds_text({.from = range.from, .count = range.size()}); }

/// Those of a member of the server file.
std::vector<std::string> values_below(const Described& parts, const std::string& member) {
  std::vector<std::string> values;
  for (const auto& [name, value] : parts) {
    if (name.starts_with("server_file/" + member)) values.push_back(value);
  }
  return values;
}

class Comparison {
 public:
  Comparison(GateResult& result, const GateResult& base, const Tolerances& tolerances, const SaveRun& save)
      : result_(result), base_(base), tolerances_(tolerances), save_(save) {}

  void run() {
    result_.weakenings.clear();
    result_.weakened_cases.clear();
    result_.changes.clear();
    if (base_.interrupted)
      changed("the base was interrupted" + (base_.interruption.empty() ? "" : " by " + base_.interruption) +
              ", so its results may be incomplete");
    bool common = false, ran = false;
    for (const CaseResult& before : base_.cases) {
      const CaseResult* now = find(result_, before.name);
      now == nullptr ? weakened(before.name + ": is in the base, but is missing now") : compare(before, *now);
      result_.weakened_cases.resize(result_.weakenings.size(), before.name);
      if (now == nullptr) continue;
      ran = ran || (before.runs > 0 && now->runs > 0);
      common = common || common_range(before, *now).size() > 0;
    }
    for (const CaseResult& now : result_.cases) {
      if (find(base_, now.name) == nullptr) changed(now.name + ": is new, so there is nothing to compare it with");
    }
    if (result_.interrupted) changed("the gate stopped early, so its runs are not compared with the base");
    else if (ran && !common)
      weakened("no seed in common: " + seeds_text(base_.seeds) + " before, " + seeds_text(result_.seeds) +
               " now; run the base again with the same seeds");
  }

 private:
  void weakened(std::string text) { result_.weakenings.push_back(std::move(text)); }
  void changed(std::string text) { result_.changes.push_back(std::move(text)); }

  /// A bug of the subject fails the gate already, and probably explains the regression.
  void regressed(const CaseResult& now, const std::string& what, const ShownBy& run) {
    const auto has_bug = [&](const CaseResult& one) { return one.subject == now.subject && !one.bugs.empty(); };
    if (std::ranges::any_of(result_.cases, has_bug)) return changed(now.name + ": " + what);
    const std::string folder = save_ ? save_(now, run) : "";
    weakened(now.name + ": " + what + "; see seed " + std::to_string(run.seed) + (folder.empty() ? "" : " in " + folder_of(result_, {.folder = folder})));
  }

  static const CaseResult* find(const GateResult& result, const std::string& name) {
    const auto found = std::find_if(result.cases.begin(), result.cases.end(), [&](const CaseResult& one) { return one.name == name; });
    return found == result.cases.end() ? nullptr : &*found;
  }
  [[nodiscard]] Range common_range(const CaseResult& before, const CaseResult& now) const {
    const Range a = range_of(base_, before), b = range_of(result_, now);
    return {std::max(a.from, b.from), std::min(a.to, b.to)};
  }

  void compare(const CaseResult& before, const CaseResult& now) {
    const bool has_same_load = descriptions(before, now) && has_same_swarm(before, now);
    promises(before, now);
    if (before.is().validates && now.is().validates) compare_maelstrom_promises(before, now, result_);
    if (now.canary && !before.canary) weakened(now.name + ": is now a canary (expected to fail), so the gate checks less than before");
    if (!now.canary || !before.canary) compare_known_entries(before, now, result_);
    if (result_.interrupted) return;
    if (now.runs == 0 && before.runs > 0) return weakened(now.name + ": was run in the base, but not this time");
    if (before.runs == 0) return changed(now.name + ": was not run in the base, so there is nothing to compare it with");
    expectations(before, now);
    if (now.canary && before.canary) return canary(before, now);
    if (now.complete && !now.canary) runs(before, now, has_same_load);
  }

  void runs(const CaseResult& before, const CaseResult& now, bool has_same_load) {
    const Range a = range_of(base_, before), b = range_of(result_, now), common = common_range(before, now);
    const bool has_same_seeds = a.from == b.from && a.to == b.to;
    if (!has_same_seeds) {
      changed(now.name + ": " + text_of(a) + " before, " + text_of(b) + " now; the comparison uses " +
              (common.size() == 0 ? "no seeds" : counted(common.size(), "common seed")));
    }
    lost_faults(before, now, common.size() == a.size());
    const double level = kFalseAlarms / static_cast<double>(std::ranges::count(result_.cases, false, &CaseResult::canary));
    const CaseComparison cases{.before = before,
                               .now = now,
                               .levels = {.figures = 0.6 * level, .models = 0.2 * level, .known = 0.2 * level},
                               .has_same_seeds = has_same_seeds,
                               .has_same_load = has_same_load,
                               .changed = [&](const std::string& text) { changed(now.name + ": " + text); },
                               .regressed = [&](const std::string& text, const ShownBy& run) { regressed(now, text + remark_on_scale(before, now), run); }};
    compare_models(cases);
    compare_known_runs(cases);
    if (common.size() > 0) compare_figures(cases, tolerances_);
    if (before.staleness && now.staleness) staleness(*before.staleness, *now.staleness, now);
  }

  /// A swarm adapts its workloads to the models in `keeps`.
  bool has_same_swarm(const CaseResult& before, const CaseResult& now) {
    const bool is_swarm = now.scale_us != 0 || !now.coverage.values.empty();
    if (!is_swarm || std::ranges::is_permutation(before.expect.keeps, now.expect.keeps)) return true;
    changed(now.name + ": the swarm generates other runs, so only the checks can fail the gate; \"keeps\" has changed");
    return false;
  }

  /// The store's own timing sets the scale, so a new scale does not excuse a regression.
  static std::string remark_on_scale(const CaseResult& before, const CaseResult& now) {
    if (before.scale_us == now.scale_us) return "";
    const auto text = [](const CaseResult& one) { return milliseconds_text(static_cast<run::Time>(one.scale_us)); };
    return "; the swarm's time scale was " + text(before) + " before, is " + text(now) +
           " now (to compare equal faults, set the subject's \"calibration\" in both commits)";
  }

  /// Lists how the tests differ. Returns whether they put the same load on the store, as far as that is known.
  bool descriptions(const CaseResult& before, const CaseResult& now) {
    if (before.description.empty() || now.description.empty()) {
      const std::string options_before = Secrets(before.options).command();  // an old result may hold a password
      if (options_before != now.options) changed(now.name + ": is now run with different options: " + now.options + "; before: " + options_before);
      return true;
    }
    const auto quoted = [](const std::string& value) { return value.empty() ? "not set" : "\"" + value + "\""; };
    const std::vector<Difference> all = differences(before.description, now.description);
    for (const Difference& one : all) changed(now.name + ": " + one.name + " was " + quoted(one.before) + " before, is " + quoted(one.now) + " now");
    if (before.description.contains("invariant") && !now.description.contains("invariant")) weakened(now.name + ": no longer checks the invariant of its script");
    for (const char* member : {"fail_on", "agree", "never_falls"}) {
      const std::vector<std::string> are = values_below(now.description, member);
      for (const std::string& was : values_below(before.description, member)) {
        if (std::ranges::count(are, was) == 0) weakened(now.name + ": its server file no longer has the \"" + member + "\" pattern " + quoted(was));
      }
    }
    return std::none_of(all.begin(), all.end(), std::mem_fn(&Difference::changes_the_load));
  }

  /// A kind that is still asked for has an entry, even if it never came. But a swarm chooses among its kinds by seed and by calibration.
  void lost_faults(const CaseResult& before, const CaseResult& now, bool has_all_seeds) {
    const bool is_same_test = !now.description.empty() && differences(before.description, now.description).empty();
    for (const auto& [kind, effect] : before.coverage.faults) {
      const run::FaultType* const type = run::fault_type_named(kind);
      const bool can_be_asked = type != nullptr ? !type->about.empty() : !run::is_word_of_swarm(kind);
      if (!can_be_asked || effect.came == 0 || now.coverage.runs == 0 || now.coverage.faults.contains(kind)) continue;
      if (is_same_test || !has_all_seeds) changed(now.name + ": no run had the fault \"" + kind + "\", which the base had");
      else weakened(now.name + ": no longer injects the fault \"" + kind + "\"");
    }
  }

  /// What is asked: less is a weakening of the gate.
  void promises(const CaseResult& before, const CaseResult& now) {
    const auto kept = [&](const CaseResult& one, const Model* model) {
      return std::any_of(one.expect.keeps.begin(), one.expect.keeps.end(), [&](const Model* other) { return implies(*other, *model); });
    };
    for (const Model* model : before.expect.keeps) {
      if (!kept(now, model)) weakened(now.name + ": no longer has to satisfy " + std::string(model->id));
    }
    for (const Model* model : now.expect.keeps) {
      if (!kept(before, model)) changed(now.name + ": now has to satisfy " + std::string(model->id));
    }
    for (const Model* model : before.expect.caught) {
      if (contains(now.expect.caught, model)) continue;
      const std::string text = now.name + ": is no longer expected to violate " + std::string(model->id);
      kept(now, model) ? changed(text + ", and must now satisfy that model") : weakened(text);
    }
    for (const Model* model : now.expect.caught) {
      if (!contains(before.expect.caught, model))
        changed(now.name + ": is now expected to violate " + std::string(model->id));
    }
    if (!before.expect.staleness.empty() && !now.expect.staleness.empty()) {
      const std::optional<double> ratio = bound_ratio(before.expect.staleness, now.expect.staleness);
      const std::string text = now.name + ": the bound of bounded-staleness was " + before.expect.staleness + " before, is " + now.expect.staleness + " now";
      const bool looser = ratio.value_or(1) > 1 && contains(before.expect.keeps, &kBoundedStaleness) && !kept(now, &kLinearizable);
      if (ratio != 1.0) looser ? weakened(text) : changed(text);
    }
    const auto flag = [&](bool was, bool is, bool instead, const std::string& what) {
      if (was && !is && !instead) weakened(now.name + ": no longer has to " + what);
      if (is && !was) changed(now.name + ": now has to " + what);
    };
    flag(before.expect.invariants, now.expect.invariants, now.expect.breaks_invariant, std::string((before.expect.invariants ? before : now).is().kept));
    flag(before.expect.breaks_invariant, now.expect.breaks_invariant, now.expect.invariants, "violate " + std::string(invariant_name(now)));
    flag(before.expect.available, now.expect.available, false, "respond to every request after the faults are healed");
    flag(before.expect.majority, now.expect.majority, false, "serve requests while a minority of its nodes is disconnected");
    const auto flags = [&](const std::vector<std::string>& were, const std::vector<std::string>& are, const std::string& what) {
      std::set<std::string> all(were.begin(), were.end());
      all.insert(are.begin(), are.end());
      for (const std::string& text : all) flag(std::ranges::count(were, text) > 0, std::ranges::count(are, text) > 0, false, what + " \"" + text + "\"");
    };
    for (const auto& [check, runs] : before.coverage.finally)
      flag(!result_.interrupted && now.coverage.runs > 0 && !now.coverage.finally.contains(check), false, false, "pass the check \"" + check + "\"");
    flags(before.expect.fail_on, now.expect.fail_on, "avoid log lines that match the fail_on pattern");
    for (const auto& [name, kind] : kLogRuleKinds) flags(before.expect.rules.*kind, now.expect.rules.*kind, "satisfy the \"" + std::string(name) + "\" rule");
  }

  void canary(const CaseResult& before, const CaseResult& now) {
    const std::uint64_t was = seeds_until_caught(before, base_.seeds), is = seeds_until_caught(now, result_.seeds);
    if (was > 0 && is > 0 && was != is)
      changed(now.name + ": the canary was caught after " + counted(was, "seed") + " in the base, and after " + std::to_string(is) + " now");
    if (was == 0 && is > 0) changed(now.name + ": the canary was not caught in the base, but is now caught after " + counted(is, "seed"));
  }

  static std::string words(CheckStanding standing) {
    return standing == CheckStanding::met ? "met" : standing == CheckStanding::failed ? "not met" : "inconclusive";
  }

  void expectations(const CaseResult& before, const CaseResult& now) {
    const std::vector<Check> were = checks_of(before);
    for (const Check& check : checks_of(now)) {
      const auto was = std::find_if(were.begin(), were.end(), [&](const Check& one) { return one.name == check.name; });
      if (was == were.end() || was->standing == check.standing) continue;
      changed(now.name + ": the check \"" + check.name + "\" was " + words(was->standing) + " before, is " + words(check.standing) + " now");
    }
  }

  /// The bound of all runs is that of the stalest one, so it varies by chance. Only the bounds of single runs can show a regression.
  void staleness(const LeastBound& was, const LeastBound& is, const CaseResult& now) {
    using Kind = LeastBound::Kind;
    std::optional<double> ratio = bound_ratio(was.bound, is.bound);
    if (was.kind == Kind::none) ratio = is.kind == Kind::none ? 1 : 0;
    else if (is.kind == Kind::none) ratio = std::numeric_limits<double>::infinity();
    const bool simulated = now.repeatable();
    if (ratio && std::abs(*ratio - 1) <= (simulated ? 0 : tolerances_.staleness)) return;
    const bool grown = ratio.value_or(1) > 1 && was.kind != Kind::at_least, shrunk = ratio.value_or(1) < 1 && is.kind != Kind::at_least;
    std::string change = grown ? "has grown" : shrunk ? "has shrunk" : "may have changed";
    if ((grown || shrunk) && bound_text(was) == bound_text(is)) change += " by less than 1 %";
    changed(now.name + ": the least staleness bound " + change + ": " + bound_text(was) + " before, now " + bound_and_read_text(is));
  }

  GateResult& result_;
  const GateResult& base_;
  const Tolerances& tolerances_;
  const SaveRun& save_;
};

}  // namespace

void compare_to_base(GateResult& result, const GateResult& base, const Tolerances& tolerances, const SaveRun& save) { Comparison(result, base, tolerances, save).run(); }

}  // namespace clio::gate
