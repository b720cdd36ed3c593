// One commit's result against another's.
//
// Under the same seed a simulated run meets the same faults and is asked the same things, so what a run was before and is now can be set
// side by side. A case holds, of each seed, how strong its run was: the strongest class that any run has, but for the seeds listed as
// weaker. So the comparison looks only at the seeds that either result lists, and the others count as one group: its cost does not grow
// with the seeds that passed.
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

#include "src/testing/gate/base/figures_compare.hpp"
#include "src/testing/gate/base/known_compare.hpp"
#include "src/testing/gate/base/maelstrom_compare.hpp"
#include "src/testing/gate/reports/report_words.hpp"
#include "src/testing/gate/run.hpp"
#include "src/simulator/scenario/fault_table.hpp"
#include "src/support/text/secrets.hpp"
#include "src/support/text/words.hpp"

namespace clio::gate {
namespace {

constexpr std::size_t kNamedSeeds = 2;
constexpr std::uint64_t kAll = std::numeric_limits<std::uint64_t>::max();
constexpr std::string_view kNone = "none", kUndecided = "undecided";

bool is_class(std::string_view strength) { return strength != kUndecided && strength != kKnownStrength; }

/// Seeds [from, to).
struct Range {
  std::uint64_t from = 0, to = 0;
  [[nodiscard]] bool contains(std::uint64_t seed) const { return seed >= from && seed < to; }
  [[nodiscard]] std::uint64_t size() const { return to > from ? to - from : 0; }
};

Range range_of(const GateResult& result, const CaseResult& one) { return {result.seeds.from, result.seeds.from + one.runs}; }

std::string text_of(const Range& range) { return seeds_text({.from = range.from, .count = range.size()}); }

/// How strong a case's runs were, by seed.
struct Strengths {
  explicit Strengths(const CaseResult& one) : weaker(one.weaker.begin(), one.weaker.end()) {
    for (const auto& [strength, runs] : one.strongest) {
      if (runs > 0 && is_class(strength) && (usual.empty() || weakness(strength) < weakness(usual))) usual = strength;
    }
    std::map<std::string_view, std::pair<std::uint64_t, std::uint64_t>> listed;  // by strength: how many seeds, and the last
    for (const auto& [seed, strength] : weaker) listed[strength] = {listed[strength].first + 1, seed};
    for (const auto& [strength, runs] : one.strongest) {
      if (strength == usual || listed[strength].first >= runs) continue;
      known_to = std::min(known_to, listed[strength].first == 0 ? 0 : listed[strength].second + 1);
    }
  }
  /// Precondition: seed < known_to.
  [[nodiscard]] const std::string& of(std::uint64_t seed) const {
    const auto found = weaker.find(seed);
    return found == weaker.end() ? usual : found->second;
  }

  std::string usual;  ///< of every seed that is not listed; empty: nothing is known
  std::map<std::uint64_t, std::string> weaker;
  std::uint64_t known_to = kAll;  ///< from here on seeds may be weaker and not listed
};

/// Seeds with the same change.
struct Group {
  std::uint64_t count = 0;
  std::set<std::uint64_t> named;  ///< the first few
  void add(std::uint64_t seed) {
    ++count;
    named.insert(seed);
    if (named.size() > kNamedSeeds) named.erase(std::prev(named.end()));
  }
  [[nodiscard]] std::string text() const {
    std::string text = count == 1 ? "seed " : "seeds ";
    for (const std::uint64_t seed : named) {
      const bool last = seed == *named.rbegin() && count == named.size();
      text += (seed == *named.begin() ? "" : last ? " and " : ", ") + std::to_string(seed);
    }
    return count == named.size() ? text : text + " and " + std::to_string(count - named.size()) + " more";
  }
};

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
  Comparison(GateResult& result, const GateResult& base, const Tolerances& tolerances)
      : result_(result), base_(base), tolerances_(tolerances) {}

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
    if (ran && !common)
      weakened("no seed in common: " + seeds_text(base_.seeds) + " before, " + seeds_text(result_.seeds) +
               " now; run the base again with the same seeds");
  }

 private:
  void weakened(std::string text) { result_.weakenings.push_back(std::move(text)); }
  /// Where the gate was interrupted, that is why, and fails on its own.
  void not_judged(std::string text) { result_.interrupted ? changed(std::move(text)) : weakened(std::move(text)); }
  void changed(std::string text) { result_.changes.push_back(std::move(text)); }

  /// A Maelstrom node may keep a model that nobody asked for by luck, so only its expectations count.
  static bool classes_count(const CaseResult& now) { return !now.is().validates; }
  void class_lost(const CaseResult& now, std::string text) { classes_count(now) ? weakened(std::move(text)) : changed(std::move(text)); }

  static const CaseResult* find(const GateResult& result, const std::string& name) {
    const auto found = std::find_if(result.cases.begin(), result.cases.end(), [&](const CaseResult& one) { return one.name == name; });
    return found == result.cases.end() ? nullptr : &*found;
  }
  [[nodiscard]] Range common_range(const CaseResult& before, const CaseResult& now) const {
    const Range a = range_of(base_, before), b = range_of(result_, now);
    return {std::max(a.from, b.from), std::min(a.to, b.to)};
  }

  void compare(const CaseResult& before, const CaseResult& now) {
    const bool has_same_load = descriptions(before, now);
    promises(before, now);
    if (before.is().validates && now.is().validates) compare_maelstrom_promises(before, now, result_);
    if (now.runs == 0 && before.runs > 0) return not_judged(now.name + ": was run in the base, but not this time");
    if (before.runs == 0) return changed(now.name + ": was not run in the base, so there is nothing to compare it with");
    if (now.canary && !before.canary) weakened(now.name + ": is now a canary (expected to fail), so the gate checks less than before");
    if (now.canary && before.canary) {
      canary(before, now);
      return expectations(before, now, {});
    }
    const Range a = range_of(base_, before), b = range_of(result_, now), common = common_range(before, now);
    const bool has_same_seeds = a.from == b.from && a.to == b.to;
    if (!has_same_seeds) {
      changed(now.name + ": " + text_of(a) + " before, " + text_of(b) + " now; the comparison uses " +
              (common.size() == 0 ? "no seeds" : counted(common.size(), "common seed")));
    }
    lost_faults(before, now);
    compare_known(before, now, result_);
    const std::set<std::string> weaker = strengths(before, now, common);
    models(before, now, common, weaker);
    expectations(before, now, classes_count(now) ? weaker : std::set<std::string>());
    if (common.size() > 0) compare_figures({before, now, has_same_seeds, has_same_load}, tolerances_, result_);
    if (before.staleness && now.staleness) staleness(*before.staleness, *now.staleness, now, common);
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

  /// A kind that is still asked for has an entry, even if it never came.
  void lost_faults(const CaseResult& before, const CaseResult& now) {
    for (const auto& [kind, effect] : before.coverage.faults) {
      const run::FaultType* const type = run::fault_type_named(kind);
      const bool can_be_asked = type != nullptr ? !type->about.empty() : !run::is_word_of_swarm(kind);
      if (can_be_asked && effect.came > 0 && now.coverage.runs > 0 && !now.coverage.faults.contains(kind))
        weakened(now.name + ": no longer injects the fault \"" + kind + "\"");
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
      flag(now.coverage.runs > 0 && !now.coverage.finally.contains(check), false, false, "pass the check \"" + check + "\"");
    flags(before.expect.fail_on, now.expect.fail_on, "avoid log lines that match the fail_on pattern");
    for (const auto& [name, kind] : kLogRuleKinds) flags(before.expect.rules.*kind, now.expect.rules.*kind, "satisfy the \"" + std::string(name) + "\" rule");
  }

  void canary(const CaseResult& before, const CaseResult& now) {
    const std::uint64_t was = seeds_until_caught(before, base_.seeds), is = seeds_until_caught(now, result_.seeds);
    if (was > 0 && is > 0 && was != is)
      changed(now.name + ": the canary was caught after " + counted(was, "seed") + " in the base, and after " + std::to_string(is) + " now");
    if (was == 0 && is > 0) changed(now.name + ": the canary was not caught in the base, but is now caught after " + counted(is, "seed"));
  }

  /// Classes seed by seed. Answers what runs have come down to.
  std::set<std::string> strengths(const CaseResult& before, const CaseResult& now, Range common) {
    const Strengths was(before), is(now);
    std::set<std::string> down;
    if (was.usual.empty() || is.usual.empty() || common.size() == 0) return down;
    const std::uint64_t known_to = std::min(was.known_to, is.known_to);
    if (known_to < common.to) {
      if (before.weaker != now.weaker || before.strongest != now.strongest) {
        changed(now.name + ": there are too many runs with weaker consistency to record each one, so the seed-by-seed comparison covers " +
                (known_to > common.from ? "only seeds below " + std::to_string(known_to) : "no seed") +
                (before.runs == now.runs ? "; the totals are compared for all seeds" : ""));
      }
      if (before.runs == now.runs && common.size() == now.runs) sizes(before, now, down);
      common.to = std::max(known_to, common.from);
    }
    std::map<std::pair<std::string, std::string>, Group> groups;
    std::set<std::uint64_t> listed;
    for (const auto* weaker : {&was.weaker, &is.weaker}) {
      for (const auto& [seed, strength] : *weaker) {
        if (common.contains(seed)) listed.insert(seed);
      }
    }
    for (const std::uint64_t seed : listed) groups[{was.of(seed), is.of(seed)}].add(seed);
    if (common.size() > listed.size()) {
      Group& rest = groups[{was.usual, is.usual}];
      std::uint64_t left = common.size() - listed.size(), named = 0;
      for (std::uint64_t seed = common.from; named < kNamedSeeds && left > named; ++seed) {
        if (listed.contains(seed)) continue;
        rest.add(seed);
        ++named;
      }
      rest.count += left - named;
    }
    for (const auto& [change, group] : groups) {
      const auto& [from, to] = change;
      if (from == to) continue;
      const std::string text = now.name + ": " + words(from) + " before, " + words(to) + " now (" + group.text() + ")";
      const bool known = is_class(from) && is_class(to);
      if (!known || weakness(to) < weakness(from)) {
        changed(text);
      } else {
        class_lost(now, text);
        down.insert(to);
      }
    }
    return down;
  }
  /// Classes by their sizes, over the same seeds.
  void sizes(const CaseResult& before, const CaseResult& now, std::set<std::string>& down) {
    const auto at_most = [](const CaseResult& one, std::size_t weak) {
      std::uint64_t count = 0;
      for (const auto& [strength, runs] : one.strongest) count += is_class(strength) && weakness(strength) >= weak ? runs : 0;
      return count;
    };
    std::set<std::string> all;
    for (const auto* strongest : {&before.strongest, &now.strongest}) {
      for (const auto& [strength, runs] : *strongest) all.insert(strength);
    }
    std::erase_if(all, std::not_fn(is_class));
    for (const std::string& strength : all) {
      const std::uint64_t was = at_most(before, weakness(strength)), is = at_most(now, weakness(strength));
      if (was == is) continue;
      const std::string text = now.name + ": " + (strength == kNone ? "no model held in " : "the strongest model that held was " + strength + " or weaker in ") +
                               std::to_string(was) + " of " + counted(before.runs, "run") + " before, in " + std::to_string(is) + " now";
      if (is < was) {
        changed(text);
      } else {
        class_lost(now, text);
        down.insert(strength);
      }
    }
  }
  static std::string words(const std::string& strength) { return strength == kNone ? "no model" : strength == kKnownStrength ? "a known failure" : strength; }
  static std::string words(CheckStanding standing) {
    return standing == CheckStanding::met ? "met" : standing == CheckStanding::failed ? "not met" : "inconclusive";
  }

  /// Whether a class that runs have come down to says already that the model is violated.
  static bool explained(const std::set<std::string>& down, const Model& model) {
    if (model.change != Change::none) return false;  // it stands beside the classes
    return std::any_of(down.begin(), down.end(), [&](const std::string& strength) {
      const Model* left = model_named(strength);
      return left == nullptr || !implies(*left, model);
    });
  }

  /// Models violated that never were, beside the chain that classes are made of.
  void models(const CaseResult& before, const CaseResult& now, const Range& common, const std::set<std::string>& down) {
    for (const auto& [id, count] : now.violated) {
      const Model* model = model_named(id);
      const auto was = before.violated.find(id);
      if (count == 0 || was == before.violated.end() || was->second > 0 || model == nullptr || explained(down, *model)) continue;
      const auto first = now.first_violated.find(id);
      const std::string text = now.name + ": " + id + " was never violated before, but is violated in " + std::to_string(count) + " of " +
                               counted(now.runs, "run") + " now" +
                               (first == now.first_violated.end() ? "" : " (first under seed " + std::to_string(first->second) + ")");
      const bool same_seeds = first == now.first_violated.end() || common.contains(first->second);
      const bool counts = model->change == Change::none || contains(now.expect.keeps, model);
      same_seeds && counts ? class_lost(now, text) : changed(same_seeds ? text : text + "; the base did not run that seed");
    }
  }

  void expectations(const CaseResult& before, const CaseResult& now, const std::set<std::string>& down) {
    const std::vector<Check> were = checks_of(before);
    for (const Check& check : checks_of(now)) {
      const auto was = std::find_if(were.begin(), were.end(), [&](const Check& one) { return one.name == check.name; });
      if (was == were.end() || was->standing == check.standing) continue;
      const std::string text = now.name + ": the check \"" + check.name + "\" was " + words(was->standing) + " before, is " + words(check.standing) +
                               " now" + (check.message.empty() ? "" : ": " + check.message);
      if (was->standing != CheckStanding::met) {
        changed(text);
      } else if (check.standing == CheckStanding::not_judged) {
        not_judged(text);
      } else if (check.grade != Grade::violated || check.model == nullptr || !explained(down, *check.model)) {
        weakened(text);
      }
    }
  }

  /// Growth fails the gate only where it is certain and somebody cares: the case is simulated and keeps a bound, and the base ran that seed.
  void staleness(const LeastBound& was, const LeastBound& is, const CaseResult& now, const Range& common) {
    using Kind = LeastBound::Kind;
    std::optional<double> ratio = bound_ratio(was.bound, is.bound);
    if (was.kind == Kind::none) ratio = is.kind == Kind::none ? 1 : 0;
    else if (is.kind == Kind::none) ratio = std::numeric_limits<double>::infinity();
    const bool simulated = now.repeatable();
    if (ratio && std::abs(*ratio - 1) <= (simulated ? 0 : tolerances_.staleness)) return;
    const bool grown = ratio.value_or(1) > 1 && was.kind != Kind::at_least, shrunk = ratio.value_or(1) < 1 && is.kind != Kind::at_least;
    std::string change = grown ? "has grown" : shrunk ? "has shrunk" : "may have changed";
    if ((grown || shrunk) && bound_text(was) == bound_text(is)) change += " by less than 1 %";
    const std::string text =
        now.name + ": the least staleness bound " + change + ": " + bound_text(was) + " before, now " + bound_and_read_text(is);
    const bool counts = simulated && classes_count(now) && contains(now.expect.keeps, &kBoundedStaleness) && common.contains(is.seed);
    grown && counts && ratio.value_or(1) > 1 + tolerances_.staleness ? weakened(text) : changed(text);
  }

  GateResult& result_;
  const GateResult& base_;
  const Tolerances& tolerances_;
};

}  // namespace

void compare_to_base(GateResult& result, const GateResult& base, const Tolerances& tolerances) { Comparison(result, base, tolerances).run(); }

}  // namespace clio::gate
