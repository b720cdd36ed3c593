// Decides a history with scans. An order that keeps real time and session order settles nearly every model, so that is tried first
// (timed_order.hpp). What is left is decided on a history in which reads stand for the scans.
//
// With a read for every miss that is exact, but it costs scans times keys. So if the misses are many, it starts with none. Fewer reads ask
// for less, so a violation stands. An order that satisfies them is run on whole states, which shows the misses that it contradicts, and
// the next round has these too. A model without such an order follows from a stronger one if it can.
//
// If a few wrong scans are all that keeps a long history from being linearizable, the operations around them show most violations. That a
// weaker model survives them can only be shown on the whole history, and says little about the store. So a classification gives that
// little time (time_account.hpp).
//
// Tested by tests/checker/scans/agreement_test.cpp.
#include "checker/scans/scans.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <new>
#include <numeric>
#include <optional>
#include <utility>

#include "checker/applicability.hpp"
#include "checker/budget/limit_reached.hpp"
#include "checker/history/read_of_scan.hpp"
#include "checker/history/scan.hpp"
#include "checker/platform/platform.hpp"
#include "checker/scans/expansion.hpp"
#include "checker/scans/impossible_answer.hpp"
#include "checker/scans/neighbourhood.hpp"
#include "checker/scans/time_account.hpp"
#include "checker/scans/timed_order.hpp"
#include "checker/support/assert.hpp"
#include "checker/support/listed.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "checker/validate/scans.hpp"
#include "checker/witnesses/validated_views.hpp"
#include "checker/wording/describe.hpp"

namespace clio::scans {
namespace {

constexpr int kRoundsMax = 100;
constexpr std::size_t kReadsMax = 10'000'000;
constexpr std::size_t kBytesOfARead = 150;  // in the history, its relations and an engine's tables
constexpr std::size_t kFaultsMax = 16;      // for a history to count as nearly linearizable
constexpr std::array<std::size_t, 2> kRadii{200, 4'000};
constexpr std::chrono::milliseconds kTimeNearby{250};  // for each model
constexpr std::array kReadings{Reading::at_once, Reading::key_by_key, Reading::twice};

Reading reading_for(const Model& model) {
  if (model == kLinearizable || model == kSequential || model.unit != Unit::operation) return Reading::at_once;
  return model.scope == Scope::per_key ? Reading::key_by_key : Reading::twice;
}

/// The model that asks the same of the reads.
const Model& stand_in(const Model& model) {
  return model == kLinearizable ? kStrictSerializable : model == kSequential ? kSerializable : model;
}

/// Whether a witness says on which whole state each transaction ran.
bool has_states(const Model& model) {
  const Visibility sees = model.sees;
  return stand_in(model).unit == Unit::transaction &&
         (sees == Visibility::arbitrated_before || sees == Visibility::snapshot || sees == Visibility::prefix);
}

/// Whether Expander::add_misses_of_seen_writes() gives it all the misses that matter.
bool sees_few_writes(const Model& model) { return model == kReadCommitted || model == kAdyaReadCommitted || model == kEventual; }

/// A stronger model that is easier to decide in rounds. Without sessions a snapshot may be very old, and it takes many rounds to move it.
const Model* helper_of(const Model& model) {
  if (model == kAdyaSnapshotIsolation) return &kSnapshotIsolation;
  if (has_states(model) || sees_few_writes(model)) return nullptr;
  return model.change != Change::none ? &kLinearizable : model.unit == Unit::operation ? &kSequential : &kPrefix;
}

/// Whether each read of a scan has at most one possible source. Then a scan that reads the same twice has seen one state.
bool has_certain_sources(const BaseRelations& relations) {
  for (std::size_t i = 0; i < relations.history().size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (!relations.reads(op) || !is_read_of_scan(relations.history(), op)) continue;
    if (relations.writers(relations.read_cell(op)).size() > (relations.is_initial(relations.read_cell(op)) ? 0U : 1U)) return false;
  }
  return true;
}

/// If explaining runs out of time, the story only names answers that would fit. That is true of the reads that were judged, but need not
/// be of the whole history.
bool has_plain_story(const Counterexample& found) { return !found.cycle.empty() || found.operations.size() <= 2; }

/// The verdict of a model that one serial order of the transactions satisfies.
Verdict by_serial_order(const Model& model, std::span<const OpId> order) {
  Verdict verdict{.answer = Answer::satisfied, .engine = "order along the times"};
  if (stand_in(model).unit == Unit::operation) return verdict;
  if (model.agreed_by == Agreement::everyone) verdict.witness.assign(order.begin(), order.end());
  if (has_states(model) && model.sees != Visibility::arbitrated_before) verdict.snapshots.resize(order.size());
  std::iota(verdict.snapshots.begin(), verdict.snapshots.end(), 0U);  // NOLINT(modernize-use-ranges)
  return verdict;
}

class ScanDecisions {
 public:
  ScanDecisions(const History& history, std::span<const Model* const> models, const CheckOptions& options, DecideReads decide_reads,
                Method method)
      : history_(history),
        options_(options),
        decide_reads_(decide_reads),
        method_(method),
        relations_(history),
        expander_(history),
        replay_(history),
        at_once_(method != Method::in_rounds && expander_.has_few_misses()),
        asked_(models.size()) {
    for (const Model* model : models) rows_.push_back({.verdict = {.model = model}});
    for (const Model* model : models) {
      const Model* const helper = at_once_ && reading_for(*model) != Reading::twice ? nullptr : helper_of(*model);
      const auto is_helper = [&](const Row& row) { return row.verdict.model == helper; };
      if (helper != nullptr && not_applicable(history, *model).empty() && std::ranges::none_of(rows_, is_helper))
        rows_.push_back({.verdict = {.model = helper}, .asked = false});
    }
  }

  std::vector<Verdict> run() {
    for (Row& row : rows_) {
      const std::string why = not_applicable(history_, *row.verdict.model);
      if (!why.empty()) close(row, {.reason = why, .applies = false});
    }
    refute_by_impossible_answer();
    if ((method_ == Method::automatic || method_ == Method::near_obstacles) && history_.timed()) decide_by_timed_order();
    decide_near_obstacles();
    for (const Reading reading : kReadings) {
      try {
        if (!at_once_) decide_with_few_misses(reading);
        decide(open_rows(reading), {.all = true});
      } catch (const std::bad_alloc&) {
        platform::give_back_memory();
        for (Row* row : open_rows(reading)) close(*row, {.reason = "out of memory", .limit = SpentLimit{SpentLimit::Kind::process_memory}});
      }
    }
    std::vector<Verdict> verdicts;
    for (std::size_t i = 0; i < asked_; ++i) verdicts.push_back(std::move(rows_[i].verdict));
    return verdicts;
  }

 private:
  struct Row {
    Verdict verdict;
    bool asked = true;
    bool open = true;
  };
  using Rows = std::vector<Row*>;

  /// The strongest first.
  Rows open_rows(Reading reading) {
    Rows rows;
    for (const Model* model : catalogue()) {
      for (Row& row : rows_) {
        if (row.open && *row.verdict.model == *model && reading_for(*model) == reading) rows.push_back(&row);
      }
    }
    return rows;
  }

  void refute_by_impossible_answer() {
    const std::optional<Counterexample> found = impossible_answer(history_);
    for (Row& row : rows_) {
      if (found && row.open) close(row, {.answer = Answer::violated, .counterexample = found, .engine = "rows of a scan"});
    }
  }

  /// Without an order, the rounds begin with the misses that stood in its way.
  void decide_by_timed_order() try {
    Rows rows;
    for (const Reading reading : kReadings) {
      const Rows open = open_rows(reading);
      std::ranges::copy_if(open, std::back_inserter(rows), [](const Row* row) { return *row->verdict.model != kEventual; });
    }
    if (rows.empty()) return;
    std::ranges::stable_partition(rows, [](const Row* row) { return has_states(*row->verdict.model); });  // the strongest
    const Budget::Clock::time_point start = options_.limits.now();
    Budget budget(options_.limits);
    // The cause of a violation on recorded nodes is found only in the whole history.
    const bool looks_nearby = method_ == Method::near_obstacles || (history_.size() > 10 * kRadii.front() && history_.node_count() == 0);
    const TimedOrder found =
        find_timed_order(relations_, expander_.ranges(), budget, looks_nearby && time_.is_classifying() ? kFaultsMax : 0);
    misses_.some = found.obstacles;
    if (looks_nearby) obstacles_ = found.obstacles;
    has_few_faults_ = found.has_few_faults;
    const bool holds = found.order && is_validated(*found.order, budget);
    rows.front()->verdict.spent += options_.limits.now() - start;
    for (Row* row : holds ? rows : Rows()) {
      if (row->open) close(*row, by_serial_order(*row->verdict.model, *found.order));
    }
  } catch (const std::bad_alloc&) {
    platform::give_back_memory();
  }

  /// False if a limit is reached first. A wrong order is our own bug.
  bool is_validated(std::span<const OpId> order, Budget& budget) try {
    const std::string wrong = replay_.wrong_timed_order(order, budget);
    if (!wrong.empty()) assertion_failed("the claim that the witness is valid (validator: " + wrong + ")", __FILE__, __LINE__);
    return true;
  } catch (const LimitReached&) {
    return false;
  }

  /// The operations around the obstacles often show a violation by themselves, at a small part of the cost.
  void decide_near_obstacles() try {
    for (const std::size_t radius : method_ == Method::near_obstacles ? std::array<std::size_t, 2>{0, 1} : kRadii) {
      if (obstacles_.empty()) return;
      const std::vector<OpId> part = neighbourhood(history_, expander_.ranges(), obstacles_, radius);
      for (Row& row : rows_) {
        if (!row.open || stand_in(*row.verdict.model) != kStrictSerializable) continue;
        decide({&row}, {.some = obstacles_, .part = part});
        if (row.verdict.counterexample) keep_obstacles_in(row.verdict.counterexample->operations);
      }
      for (const Reading reading : kReadings) {
        Rows rows = open_rows(reading);
        const auto is_left_out = [](const Model& model) { return model.change != Change::none || stand_in(model) == kStrictSerializable; };
        std::erase_if(rows, [&](const Row* row) { return is_left_out(*row->verdict.model); });
        decide(rows, {.some = obstacles_, .part = part});
      }
    }
  } catch (const std::bad_alloc&) {
    platform::give_back_memory();
  }

  /// Each obstacle brings all updates of its key, and most are innocent.
  void keep_obstacles_in(std::span<const OpId> core) {
    const auto is_innocent = [&](const Miss& miss) { return !std::ranges::binary_search(core, miss.scan); };
    if (!std::ranges::all_of(obstacles_, is_innocent)) std::erase_if(obstacles_, is_innocent);
  }

  void decide_with_few_misses(Reading reading) {
    for (Row* row : open_rows(reading)) {
      if (has_states(*row->verdict.model)) decide_in_rounds(*row);
    }
    Rows rows = open_rows(reading);
    const bool needs_seen = std::ranges::any_of(rows, [](const Row* row) { return sees_few_writes(*row->verdict.model); });
    has_seen_misses_ = has_seen_misses_ || (needs_seen && time_.allows_expansion(4 * expanded_size(misses_)) &&
                                            expander_.add_misses_of_seen_writes(misses_, kReadsMax));
    std::erase_if(rows, [](const Row* row) { return has_states(*row->verdict.model); });
    decide(rows, misses_);
  }

  void decide_in_rounds(Row& row) {
    Budget budget(options_.limits);
    budget.begin_search();
    for (int round = 0; row.open && round < kRoundsMax; ++round) {
      if (budget.spent_now()) return close(row, {.reason = budget.reason(), .limit = budget.limit()});
      const std::size_t before = misses_.some.size();
      decide({&row}, misses_);
      if (misses_.some.size() == before) return;
    }
  }

  [[nodiscard]] std::uint64_t expanded_size(const Misses& misses) const {
    return history_.size() + expander_.ranges().row_count() + expander_.added_at_most(misses);
  }

  /// The time that each of these rows gets for one attempt.
  [[nodiscard]] std::optional<TimeAccount::Duration> time_for(const Rows& rows, const Misses& misses) const {
    const auto open = static_cast<std::size_t>(std::count_if(rows_.begin(), rows_.end(), [](const Row& row) { return row.open; }));
    const std::optional<TimeAccount::Duration> left = time_.left(at_once_ ? TimeAccount::Duration() : rows.back()->verdict.spent, open);
    if (misses.part.empty() || stand_in(*rows.back()->verdict.model) == kStrictSerializable) return left;
    return std::min<TimeAccount::Duration>(kTimeNearby, time_.left(rows.back()->verdict.spent, rows.size()).value_or(kTimeNearby));
  }

  /// Closes the rows as unknown unless the limits allow the expansion.
  bool has_room(const Rows& rows, const Misses& misses) {
    const std::optional<TimeAccount::Duration> time = time_for(rows, misses);
    const bool is_late = time && time->count() < 0;
    if (!misses.part.empty()) return !is_late;
    if (is_late || !time_.allows_expansion(expanded_size(misses))) {
      for (Row* row : rows) close(*row, time_.out_of_time());
      return false;
    }
    if (at_once_) return true;
    Budget budget(options_.limits);
    const std::uint64_t added = expander_.added_at_most(misses);
    if (added <= kReadsMax) budget.hold(kBytesOfARead * static_cast<std::size_t>(added));
    if (added <= kReadsMax && !budget.spent_now()) return true;
    const std::string why = budget.spent_now() && !budget.out_of_memory()
                                ? budget.reason()
                                : "the ranges of the scans contain " + std::to_string(expander_.covered()) +
                                      " keys in total, which is too many for this model; scan narrower ranges, or record shorter histories";
    for (Row* row : rows) close(*row, {.reason = why, .limit = budget.limit()});
    return false;
  }

  /// Closes the rows that these misses decide. Precondition: the rows have one reading.
  void decide(const Rows& rows, const Misses& misses) {
    if (rows.empty() || !has_room(rows, misses)) return;
    const Budget::Clock::time_point start = options_.limits.now();
    const Reading reading = reading_for(*rows.front()->verdict.model);
    const SubHistory expanded = expander_.expand(reading, misses);
    const BaseRelations relations(expanded.history, options_.limits.jobs);
    rows.front()->verdict.spent += options_.limits.now() - start;
    std::vector<const Model*> models;
    for (const Row* row : rows) models.push_back(&stand_in(*row->verdict.model));
    CheckOptions options = options_;
    options.decided = nullptr;
    options.limits.time = time_for(rows, misses);
    const bool is_sharing = time_.is_sharing();
    if (is_sharing) options.limits.explain_time = options.limits.time;
    options.keep_witnesses = true;
    options.witness = options.witness || (reading == Reading::at_once && !history_.transactional());  // for sequential's own replay
    options.explain = options.explain && std::ranges::any_of(rows, [](const Row* row) { return row->asked; });
    std::vector<Verdict> verdicts = decide_reads_(relations, models, options);
    for (std::size_t i = 0; i < rows.size(); ++i) {
      Row& row = *rows[i];
      Verdict& verdict = verdicts[i];
      row.verdict.spent += verdict.spent;
      const bool lacks_story = options.explain && verdict.counterexample && !has_plain_story(*verdict.counterexample);
      if (!misses.part.empty() && (verdict.answer != Answer::violated || lacks_story)) continue;  // of a part, only a violation counts
      if (is_sharing && lacks_story) verdict = time_.out_of_time();
      in_file(verdict, expanded, *row.verdict.model);
      if (options.limits.time && verdict.limit && verdict.limit->kind == SpentLimit::Kind::time) verdict = time_.out_of_time();
      if (verdict.answer != Answer::satisfied) {
        if (row.open) close(row, std::move(verdict));
      } else if (has_states(*row.verdict.model)) {
        replay(row, std::move(verdict), misses.all);
      } else if (misses.all && reading == Reading::twice && !has_certain_sources(relations)) {
        close(row,
              {.reason = "more than one write matches what a scan returned for a key; in that case Clio can decide this model only for a "
                         "sequentially consistent history"});
      } else if (misses.all || (has_seen_misses_ && sees_few_writes(*row.verdict.model))) {
        close(row, std::move(verdict));
      }
    }
  }

  /// Closes the row if its order is right on whole states, and otherwise adds the misses that the order contradicts.
  void replay(Row& row, Verdict verdict, bool has_all_misses) {
    const Model& model = *row.verdict.model;
    const bool is_serial = model.sees == Visibility::arbitrated_before;
    if (verdict.witness.empty() || (!is_serial && verdict.snapshots.empty())) {
      if (has_all_misses) close(row, std::move(verdict));  // it follows from a stronger model, whose order is replayed
      return;
    }
    const Budget::Clock::time_point start = options_.limits.now();
    Budget budget(options_.limits);
    try {
      const validate::ScanReplay::Outcome outcome = replay_.run(verdict.witness, verdict.snapshots, UnknownCas::wrote, budget);
      if (!outcome.wrong.empty())
        assertion_failed("the claim that the witness is valid (validator: " + outcome.wrong + ")", __FILE__, __LINE__);
      CLIO_ASSERT(outcome.missed.empty() || !has_all_misses);
      for (const auto& [scan, key] : outcome.missed) misses_.some.push_back({scan, key});
      sort_and_unique(misses_.some);
      row.verdict.spent += options_.limits.now() - start;
      if (!outcome.missed.empty()) return;
      if (model.unknown_cas == UnknownCas::found_expected && !cas_finds_expected(verdict.witness, budget))
        verdict = {.reason =
                       "Clio found only an invalid order, in which a timed-out compare-and-set writes its value although its "
                       "comparison fails"};
    } catch (const LimitReached&) {
      verdict = {.reason = budget.reason(), .limit = budget.limit()};
    }
    close(row, std::move(verdict));
  }

  /// The stand-in of a model over operations lets such a compare-and-set write whatever it finds.
  bool cas_finds_expected(std::span<const OpId> order, Budget& budget) {
    const auto is_unknown_cas = [&](OpId op) { return history_.kind(op) == Kind::cas && history_.status(op) == Status::unknown; };
    if (std::ranges::none_of(order, is_unknown_cas)) return true;
    const validate::ScanReplay::Outcome outcome = replay_.run(order, {}, UnknownCas::found_expected, budget);
    return outcome.wrong.empty() && outcome.missed.empty();
  }

  /// Turns a verdict on the reads into one of `model` on the history.
  void in_file(Verdict& verdict, const SubHistory& expanded, const Model& model) const {
    const auto map = [&](OpId& op) { op = op == kNoOp ? op : expanded.origin[index(op)]; };
    if (stand_in(model).unit == Unit::operation) verdict.witness.clear();  // it has each scan in pieces
    std::ranges::for_each(verdict.witness, map);
    if (verdict.unchecked == kOnlyForRegisters && !history_.transactional()) verdict.unchecked = "not possible with scans";
    if (verdict.implied_by != nullptr && *verdict.implied_by == stand_in(model)) verdict.implied_by = nullptr;
    if (!verdict.counterexample) return;
    Counterexample& found = *verdict.counterexample;
    note_scanned_keys(found, expanded);
    for (std::vector<OpId>* operations : {&found.operations, &found.shown}) {
      std::ranges::for_each(*operations, map);
      sort_and_unique(*operations);
    }
    map(found.blamed);
    for (Edge& edge : found.cycle) {
      map(edge.from);
      map(edge.to);
      if (edge.key && index(*edge.key) >= history_.key_count())
        edge.key = history_.key(history_.kind(edge.to) == Kind::scan ? edge.from : edge.to);
    }
    if (!history_.transactional() && model.unit != Unit::transaction) found.phenomenon.reset();
  }

  /// Has the validator confirm that the scans say what the counterexample's reads do.
  void note_scanned_keys(Counterexample& found, const SubHistory& expanded) const {
    constexpr std::size_t kNamedMax = 6;
    const History& reads = expanded.history;
    std::vector<std::string> keys;
    for (const OpId op : found.operations) {
      const Value& key = name_in_file(reads.key_name(reads.key(op)));
      if (!is_read_of_scan(reads, op) || key.is_null()) continue;
      CLIO_ASSERT(replay_.says(expanded.origin[index(op)], key, reads.value_at(reads.value(op))));
      keys.push_back(describe(key));
    }
    sort_and_unique(keys);
    if (keys.empty() || !options_.explain) return;
    found.proof += std::string(found.proof.empty() ? "" : "\n") + "This proof treats the scans as plain reads of " +
                   (keys.size() > kNamedMax ? std::to_string(keys.size()) + " keys" : listed(keys)) + ".";
  }

  /// Whether a history that satisfies the first model satisfies the second. Eventual may turn out not to apply, so it is always decided.
  [[nodiscard]] bool follows(const Model& stronger, const Model& weaker) const {
    if (weaker == kEventual) return false;
    const bool gaps = relations_.gaps();
    return implies(stronger, weaker, gaps) || (implies(stronger, kSequential, gaps) && implies(kSerializable, weaker));
  }

  /// Also answers the rows that the verdict settles.
  void close(Row& row, Verdict verdict) {
    if (!row.open && row.verdict.answer != Answer::unknown && verdict.witness.empty()) return;
    const bool was_open = std::exchange(row.open, false);
    verdict.model = row.verdict.model;
    verdict.spent = row.verdict.spent;
    if (!options_.witness && !options_.keep_witnesses) verdict.witness = {};
    if (verdict.witness.empty()) verdict.snapshots = {};
    row.verdict = std::move(verdict);
    const Verdict& by = row.verdict;
    if (was_open && row.asked && options_.decided) options_.decided(by);
    if (by.answer == Answer::violated && has_few_faults_) time_.begin_sharing();
    if (by.answer != Answer::unknown) return settle_others(by);
    for (const Row& other : rows_) {
      if (other.verdict.answer == Answer::violated) settle_others(other.verdict);
    }
  }

  /// A violation settles only rows that have stayed unknown, because the others may find a counterexample of their own.
  void settle_others(const Verdict& by) {
    const bool holds = by.answer == Answer::satisfied;
    for (Row& other : rows_) {
      if (other.verdict.answer != Answer::unknown || !other.verdict.applies || (!holds && other.open)) continue;
      if (!(holds ? follows(*by.model, *other.verdict.model) : follows(*other.verdict.model, *by.model))) continue;
      const bool shares_order = options_.witness && by.model->sees == Visibility::arbitrated_before && !by.witness.empty();
      Verdict settled = shares_order ? by_serial_order(*other.verdict.model, by.witness) : Verdict{.answer = by.answer};
      settled.unchecked = by.unchecked;
      settled.future_read = by.future_read;
      settled.counterexample = by.counterexample;
      settled.engine = std::string(by.model->id) + (holds ? " holds" : " is violated");
      settled.implied_by = by.model;
      close(other, std::move(settled));
    }
  }

  const History& history_;
  const CheckOptions& options_;
  DecideReads decide_reads_;
  Method method_;
  TimeAccount time_{options_.limits};
  BaseRelations relations_;
  Expander expander_;
  validate::ScanReplay replay_;
  bool at_once_;       // with all misses
  std::size_t asked_;  // the first rows; helpers follow
  std::vector<Row> rows_;
  Misses misses_;                // those that have mattered so far
  std::vector<Miss> obstacles_;  // to an order along the times
  bool has_seen_misses_ = false;
  bool has_few_faults_ = false;
};

}  // namespace

std::vector<Verdict> decide(const History& history, std::span<const Model* const> models, const CheckOptions& options,
                            DecideReads decide_reads, Method method) {
  return ScanDecisions(history, models, options, decide_reads, method).run();
}

}  // namespace clio::scans
