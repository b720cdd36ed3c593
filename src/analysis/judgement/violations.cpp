#include "src/analysis/judgement/violations.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "checker/wording/describe.hpp"
#include "checker/models/judged_as.hpp"
#include "checker/relations/base_relations.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "checker/textbook/textbook.hpp"
#include "src/analysis/judgement/asynchrony.hpp"
#include "src/analysis/judgement/picture_check.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

/// The version order takes some implications away.
bool implies_here(const History& history, const Model& stronger, const Model& weaker) {
  return history.header().version_order ? implies_on(history, stronger, weaker, true) : implies(stronger, weaker);
}

bool has(const std::vector<OpId>& sorted, OpId op) { return std::binary_search(sorted.begin(), sorted.end(), op); }

/// True if `other` involves the operation that `told` blames, or blames one that `told` shows. Two reads of one doubled append have only
/// the append and the anomaly in common.
bool same_fault(const Counterexample& told, const Counterexample& other) {
  if (has(other.operations, told.blamed) || has(other.shown, told.blamed) || has(told.shown, other.blamed)) return true;
  return told.anomaly == other.anomaly && std::any_of(told.shown.begin(), told.shown.end(), [&](OpId op) { return has(other.shown, op); });
}

/// The models that people know by name. Of those over transactions the weakest says most.
constexpr std::array kKnownModels{&kCausal,       &kLinearizable,       &kSequential, &kReadCommitted,   &kSnapshotIsolation,
                                  &kSerializable, &kStrictSerializable, &kEventual,   &kBoundedStaleness};

/// True if a reader of both would hear the same twice.
bool same_reason(const Verdict& first, const Verdict& second, bool classified) {
  if (textbook::is_schedule_model(*first.model) || textbook::is_schedule_model(*second.model)) return false;
  const Counterexample &a = *first.counterexample, &b = *second.counterexample;
  const bool same_operations = a.operations == b.operations || (!a.shown.empty() && a.shown == b.shown);
  if (same_operations && !a.explanation.empty() && a.explanation == b.explanation) return true;
  // Only the explanation of bounded-staleness says how stale the read was.
  if (*first.model == kBoundedStaleness || *second.model == kBoundedStaleness) return false;
  // Whoever asked for a model wants its own operations. Otherwise one fault needs no second proof.
  return (same_operations && a.anomaly == b.anomaly) || (classified && same_fault(a, b));
}

bool is_about_causality(Anomaly anomaly) {
  return anomaly == Anomaly::causality_violation || anomaly == Anomaly::circular_causality ||
         anomaly == Anomaly::writes_follow_reads_violation || anomaly == Anomaly::monotonic_writes_violation;
}

/// True if the story of linearizable should come before that of a weakest violated model. Real time finds the faulty operation and tells a
/// lost write from a stale read. But "stale read" says less than a pattern that people know by name, such as a long fork.
bool real_time_says_more(const Counterexample& linearizable, const Verdict& weakest, const Judgement& judgement) {
  if (weakest.model->change != Change::none) return false;
  const Anomaly anomaly = weakest.counterexample->anomaly;
  const bool pattern = anomaly == Anomaly::divergence || anomaly == Anomaly::store_buffering || anomaly == Anomaly::long_fork ||
                       anomaly == Anomaly::other_cycle || (is_about_causality(anomaly) && verdict_on(judgement, kCausal) != nullptr);
  const bool other_fault = linearizable.anomaly == Anomaly::lost_write || linearizable.anomaly == Anomaly::aborted_read;
  return !pattern || (other_fault && same_fault(linearizable, *weakest.counterexample));
}

/// A process can miss its own write although read-your-writes holds, because that model may order the writes differently.
void rename_if_its_guarantee_holds(TellingViolation& violation, const Judgement& judgement) {
  const Anomaly anomaly = violation.counterexample->anomaly;
  if (anomaly != Anomaly::read_your_writes_violation && anomaly != Anomaly::non_monotonic_read) return;
  const Verdict* const guarantee = verdict_on(judgement, anomaly == Anomaly::non_monotonic_read ? kMonotonicReads : kReadYourWrites);
  if (guarantee == nullptr || guarantee->answer != Answer::satisfied) return;
  auto copy = std::make_shared<Counterexample>(*violation.counterexample);
  copy->anomaly = Anomaly::stale_read;
  violation.counterexample = copy.get();
  violation.renamed = std::move(copy);
}

const Model* best_known(const History& history, const TellingViolation& violation) {
  // Linearizable headlines only its own story.
  const Model* const own = violation.verdicts.front()->model;
  // Our read-committed also forbids some fractured reads. What databases call so is Adya's level.
  const bool below_adya = std::any_of(violation.verdicts.begin(), violation.verdicts.end(), [](const Verdict* v) { return *v->model == kAdyaReadCommitted; });
  const auto misleads = [&](const Model& model) { return model == kReadCommitted && !below_adya; };
  if (!misleads(*own) && std::any_of(kKnownModels.begin(), kKnownModels.end(), [&](const Model* known) { return *known == *own; })) return own;
  std::vector<const Model*> refuted;
  for (const Verdict* verdict : violation.verdicts) {
    if (verdict->counterexample->operations != violation.counterexample->operations) continue;
    refuted.push_back(verdict->model);
    std::copy_if(violation.implied.begin(), violation.implied.end(), std::back_inserter(refuted),
                 [&](const Model* stronger) { return *stronger != kLinearizable && implies_here(history, *stronger, *verdict->model); });
  }
  for (const Model* known : kKnownModels) {
    if (misleads(*known) || (*known == kCausal && !is_about_causality(violation.counterexample->anomaly))) continue;
    const auto found = std::find_if(refuted.begin(), refuted.end(), [&](const Model* model) { return *model == *known; });
    if (found != refuted.end()) return *found;
  }
  return own;
}

/// True if `weaker` is violated, and `stronger` has to be violated too.
bool follows_from(const History& history, const Verdict& stronger, const Verdict& weaker) {
  return weaker.counterexample && *weaker.model != *stronger.model && implies_here(history, *stronger.model, *weaker.model);
}

bool is_weakest(const Verdict& verdict, const Judgement& judgement) {
  return std::none_of(judgement.verdicts.begin(), judgement.verdicts.end(), [&](const Verdict& other) { return follows_from(judgement.history(), verdict, other); });
}

/// True if the story's picture violates the verdict's model too.
bool shows(const TellingViolation& story, const Verdict& verdict, const History& history) {
  const Counterexample& own = *verdict.counterexample;
  const bool same_picture = own.shown == story.counterexample->shown && (!own.shown.empty() || own.operations == story.counterexample->operations);
  return same_picture || also_shows(history, *story.counterexample, *verdict.model);
}

/// True if the story's picture violates the verdict's model because it violates a weaker one.
bool shows_by_implication(const TellingViolation& story, const Verdict& verdict, const History& history) {
  const auto implies_it = [&](const Verdict* told) { return follows_from(history, verdict, *told); };
  if (std::none_of(story.verdicts.begin(), story.verdicts.end(), implies_it)) return false;
  return *verdict.model != kCache || history.object() != Object::list || shows(story, verdict, history);  // several lists are an exception
}

/// True if the verdict violates a model that people know, and none of the stories shows why.
bool fills_a_gap(const Verdict& verdict, const std::vector<TellingViolation>& stories, const Judgement& judgement) {
  return std::any_of(kKnownModels.begin(), kKnownModels.end(), [&](const Model* model) {
    const Verdict* const known = verdict_on(judgement, *model);
    if (known == nullptr || !known->counterexample || !implies_here(judgement.history(), *model, *verdict.model)) return false;
    return std::none_of(stories.begin(), stories.end(), [&](const TellingViolation& story) {
      return std::any_of(story.verdicts.begin(), story.verdicts.end(), [&](const Verdict* told) { return implies_here(judgement.history(), *model, *told->model); });
    });
  });
}

/// Drops the story of linearizable if a weaker model tells of the same stale read. That story's picture violates both.
void drop_repeated_stale_read(const History& history, std::vector<TellingViolation>& stories) {
  if (stories.empty() || *stories.front().verdicts.front()->model != kLinearizable || stories.front().verdicts.size() > 1) return;
  const Counterexample& first = *stories.front().counterexample;
  const auto repeats = [&](const TellingViolation& other) {
    return other.counterexample->blamed == first.blamed && follows_from(history, *stories.front().verdicts.front(), *other.verdicts.front()) &&
           other.verdicts.front()->model->change == Change::none;
  };
  if (first.anomaly == Anomaly::stale_read && std::any_of(stories.begin() + 1, stories.end(), repeats)) stories.erase(stories.begin());
}

/// The anomaly in the words of the object.
std::string fault_in_words(const History& history, const Model& model, const Counterexample& counterexample) {
  if (model == kConflictSerializable) return "cycle in the precedence graph";
  if (model == kViewSerializable) return "no equivalent serial order";
  if (counterexample.blamed != kNoOp) {
    const Kind kind = history.kind(counterexample.blamed);
    const bool twice = counterexample.anomaly == Anomaly::double_success;
    if (twice && kind == Kind::acquire) return "two lock holders";
    if (twice && (kind == Kind::dequeue || kind == Kind::pop)) return "delivered twice";
    if (counterexample.anomaly == Anomaly::order_violation && kind == Kind::call) return "wrong answer";
  }
  return anomaly_in_words(std::string(name_of(counterexample.anomaly)));
}

}  // namespace

const Verdict* weakest_violated(const Judgement& judgement) {
  std::vector<const Verdict*> distinct;
  for (const Verdict& verdict : judgement.verdicts) {
    if (!verdict.counterexample || !is_weakest(verdict, judgement)) continue;
    const auto same = [&](const Verdict* other) { return same_reason(*other, verdict, false); };
    if (std::none_of(distinct.begin(), distinct.end(), same)) distinct.push_back(&verdict);
  }
  return distinct.empty() ? nullptr : distinct.back();
}

std::vector<TellingViolation> telling_violations(const Judgement& judgement, const Model* first) {
  std::vector<const Verdict*> violated;
  for (const Verdict& verdict : judgement.verdicts) {
    if (verdict.counterexample) violated.push_back(&verdict);
  }
  if (violated.empty()) return {};
  const auto asked_first = [&](const Verdict* verdict) { return first != nullptr && *verdict->model == *first; };
  std::stable_partition(violated.begin(), violated.end(), asked_first);
  const History& history = judgement.history();
  const auto weakest = [&](const Verdict* verdict) { return is_weakest(*verdict, judgement); };
  const auto says_more = [&](const Verdict* verdict) {
    return *verdict->model == kLinearizable && std::any_of(violated.begin(), violated.end(), [&](const Verdict* other) {
             return weakest(other) && real_time_says_more(*verdict->counterexample, *other, judgement);
           });
  };

  std::vector<TellingViolation> telling;
  for (const Verdict* verdict : violated) {
    const bool wanted = !judgement.classified || asked_first(verdict) || textbook::is_schedule_model(*verdict->model);
    if (!wanted && !weakest(verdict) && !says_more(verdict)) continue;
    const auto is_alike = [&](const TellingViolation& t) { return same_reason(*t.verdicts.front(), *verdict, judgement.classified); };
    const auto same = std::find_if(telling.begin(), telling.end(), [&](const TellingViolation& t) { return is_alike(t) && shows(t, *verdict, history); });
    if (same != telling.end()) {
      same->verdicts.push_back(verdict);
    } else if (wanted || std::none_of(telling.begin(), telling.end(), is_alike) || fills_a_gap(*verdict, telling, judgement)) {
      telling.push_back({.counterexample = &*verdict->counterexample, .verdicts = {verdict}, .implied = {}});
    }
  }
  if (judgement.classified && (first == nullptr || *first != kLinearizable)) drop_repeated_stale_read(judgement.history(), telling);
  for (TellingViolation& violation : telling) {
    for (const Verdict* other : violated) {
      const bool told_here = std::find(violation.verdicts.begin(), violation.verdicts.end(), other) != violation.verdicts.end();
      if (judgement.classified && !told_here && shows_by_implication(violation, *other, history)) violation.implied.push_back(other->model);
    }
    violation.headline = asked_first(violation.verdicts.front()) ? violation.verdicts.front()->model : best_known(judgement.history(), violation);
    rename_if_its_guarantee_holds(violation, judgement);
  }
  return telling;
}

std::vector<const Model*> TellingViolation::besides_headline() const {
  std::vector<const Model*> models;
  for (const Verdict* verdict : verdicts) {
    if (*verdict->model != *headline) models.push_back(verdict->model);
  }
  return models;
}

std::string anomaly_in_words(std::string name) {
  if (name == name_of(Anomaly::other_cycle)) return "cycle of dependencies";
  const bool compound = name != name_of(Anomaly::own_write_missed) && name != name_of(Anomaly::circular_information_flow);
  const std::size_t last = std::min(name.rfind('-'), name.size());
  std::replace(name.begin() + static_cast<std::ptrdiff_t>(compound ? last : 0), name.end(), '-', ' ');
  return name;
}

std::string violation_title(const History& history, const Model& model, const Counterexample& counterexample) {
  const std::string bound = bound_text(history, model);
  return std::string(model.id) + (bound.empty() ? "" : " (" + bound + ")") + " is violated: " + anomaly_title(history, model, counterexample);
}

std::string anomaly_title(const History& history, const Model& model, const Counterexample& counterexample) {
  return fault_in_words(history, model, counterexample) +
         (counterexample.phenomenon ? " (" + std::string(name_of(*counterexample.phenomenon)) + ")" : "");
}

std::vector<std::string> proof_steps(const History& history, const Counterexample& counterexample) {
  std::vector<std::string> steps;
  const std::string& proof = counterexample.proof;
  for (std::size_t begin = 0, end = 0; (begin = proof.find_first_not_of(" \n", end)) != std::string::npos;) {
    end = std::min(proof.find('\n', begin), proof.size());
    steps.push_back(proof.substr(begin, end - begin));
  }
  if (!steps.empty() || counterexample.cycle.empty()) return steps;
  const ShortValues shown(history, counterexample.operations);
  for (const Edge& edge : counterexample.cycle) {
    steps.push_back(describe(history, edge.from, shown) + " before " + describe(history, edge.to, shown) + " [" +
                    describe_relation(history, edge) + "]" + (edge.because.empty() ? "" : ", because " + edge.because));
  }
  return steps;
}

std::vector<OpId> with_cycle(std::vector<OpId> operations, const Counterexample& counterexample) {
  for (const Edge& edge : counterexample.cycle) operations.insert(operations.end(), {edge.from, edge.to});
  sort_and_unique(operations);
  return operations;
}

DrawnOperations drawn_operations(const History& history, const Model& model, const Counterexample& counterexample, std::size_t size_max) {
  constexpr std::size_t kSmallCycleMax = 16;
  const std::vector<OpId>& all = counterexample.operations;
  const bool small_cycle = !counterexample.cycle.empty() && all.size() <= kSmallCycleMax;
  DrawnOperations drawn{.operations = with_cycle(small_cycle || counterexample.shown.empty()
                                                     ? excerpt_of(history, model, counterexample, size_max).operations
                                                     : counterexample.shown,
                                                 counterexample),
                        .left_out = {}};
  const auto left_out = std::count_if(all.begin(), all.end(),
                                      [&](OpId op) { return !std::binary_search(drawn.operations.begin(), drawn.operations.end(), op); });
  if (left_out > 0) drawn.left_out = "not drawn: " + counted(static_cast<std::size_t>(left_out), "operation") + " of the counterexample";
  return drawn;
}

}  // namespace clio
