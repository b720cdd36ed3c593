// Rows over transactions: from values to sources, from sources to a ruling.
//
// Reads that are wrong by themselves violate every row. Where every other read has one possible source, one ruling of a theory (theory.hpp) is the answer; otherwise sources are searched.
//
// The stages. `fast` judges the reads that have one possible source. `guess` tries the likeliest sources, then a serial order along the recorded times, which proves every row but those of
// real time. Both have a turn that is linear in the history. `search` has no limit but the budget.
//
// Tested by tests/checker/transactional/stages_test.cpp.

#include <algorithm>
#include <array>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "checker/engines/engine.hpp"
#include "checker/engines/late_sources.hpp"
#include "checker/budget/reservation.hpp"
#include "checker/engines/merged_order.hpp"
#include "checker/engines/specification_search.hpp"
#include "checker/engines/stage.hpp"
#include "checker/engines/transactional/growing_sets.hpp"
#include "checker/engines/transactional/guesses.hpp"
#include "checker/engines/transactional/source_search.hpp"
#include "checker/models/judged_as.hpp"
#include "checker/models/declared_versions.hpp"

namespace clio {

using namespace transactional;

constexpr std::uint64_t kSerialStatesMax = 100'000;

/// A serializable row by specification.
static Finding search_serial_order(const BaseRelations& relations, const Model& row, Budget& budget, std::uint64_t states_max = kNoStatesMax) {
  const OrderRules rules{.sessions = row.extends != Base::reads_from, .real_time = row.extends == Base::causal_and_real_time};
  return decide_by_specification(relations, keys_in_use(relations), rules, budget, states_max);
}

/// What is known of orders in which transactions run one after the other, for rows that cannot be told from sources: with session order and without.
class SerialOrders {
 public:
  explicit SerialOrders(const BaseRelations& relations) : relations_(&relations) {}

  /// A serializable row, decided without a limit but the budget's.
  Finding decide(const Model& row, Budget& budget) { return keep(row, search_serial_order(*relations_, row, budget)); }
  /// An order that proves a row which is none of these; sought once for all rows of its base, through kSerialStatesMax states. Where that is reached, unknown without a reason.
  Finding proof(const Model& row, Budget& budget) {
    const Model& serial = row.extends == Base::reads_from ? kAdyaSerializable : kSerializable;
    if (const std::optional<Finding>& known = of(serial)) return *known;
    return keep(serial, search_serial_order(*relations_, serial, budget, kSerialStatesMax));
  }

 private:
  [[nodiscard]] std::optional<Finding>& of(const Model& serial) { return known_[serial == kAdyaSerializable ? 1 : 0]; }
  Finding keep(const Model& serial, Finding finding) {
    const bool spent = finding.answer == Answer::unknown && !finding.reason.empty();  // the next row has a budget of its own
    if (!spent && serial != kStrictSerializable) of(serial) = finding;
    return finding;
  }

  const BaseRelations* relations_;
  std::array<std::optional<Finding>, 2> known_;
};

struct TransactionalEngine::Derived {
  Derived(const BaseRelations& of, UnknownCas cas) : relations(of), unknown_cas(cas), serial_orders(of), guesses(of) {}

  /// Made when first asked for. Precondition: the object has sources.
  [[nodiscard]] const Accesses& accesses() {
    std::call_once(accesses_once, [&] { accesses_if_any.emplace(relations, unknown_cas); });
    return *accesses_if_any;
  }
  /// The answer for plain lists and for sets that only grow, which need no accesses. On sets, Path::complete and Path::guess do without it.
  [[nodiscard]] std::optional<Finding> on_growing_sets(const Model& model, Budget& budget, Path path) {
    const History& history = relations.history();
    if (judged_as_plain_lists(model, history)) return on_plain_lists(model, budget, path);
    if (history.object() != Object::set || history.transactional() || !decided_on_growing_sets(model)) return std::nullopt;
    if (path == Path::complete || path == Path::guess || !growing_sets().only_grow()) return std::nullopt;
    return decide_growing_sets(growing_sets(), model, budget);
  }
  [[nodiscard]] Finding on_plain_lists(const Model& model, Budget& budget, Path path);
  [[nodiscard]] const GrowingSets& growing_sets() {
    std::call_once(growing_once, [&] { growing = std::make_unique<GrowingSets>(relations); });
    return *growing;
  }
  /// Whether the values tell all that each read saw.
  [[nodiscard]] bool unambiguous() { return reads_have_sources(relations.history().object()) && accesses().all_certain() && accesses().undecidable().empty(); }

  /// Made once they are to be judged.
  [[nodiscard]] const Transactions& with_certain_sources() {
    std::call_once(transactions_once, [&] { transactions.emplace(accesses()); });
    return *transactions;
  }

  /// An order of the transactions that stands for time. Empty: the history's times or the file's order do.
  [[nodiscard]] std::span<const OpId> time(Budget& budget) { return needs_guess_of_time(accesses()) ? guesses.time(with_certain_sources(), budget) : std::span<const OpId>(); }

  const BaseRelations& relations;
  UnknownCas unknown_cas;
  std::once_flag accesses_once, growing_once;
  std::optional<Accesses> accesses_if_any;
  std::unique_ptr<GrowingSets> growing;
  SerialOrders serial_orders;
  Guesses guesses;
  std::once_flag transactions_once;
  std::optional<Transactions> transactions;
};

namespace {

const char* engine_over_transactions(const Model& model) {
  switch (model.sees) {
    case Visibility::nothing:
    case Visibility::read_earlier: return "reads in their order";
    case Visibility::adjacent: return "whole transactions";
    case Visibility::causal: return "causal past of transactions";
    case Visibility::session:
    case Visibility::read_then_session:
    case Visibility::session_then_read:
    case Visibility::read_then_session_then_read: return "orders of transactions from the back";
    case Visibility::prefix:
    case Visibility::snapshot:
    case Visibility::arbitrated_before: break;
  }
  return "orders of transactions";
}

/// What the accesses leave out may only refute more. An order in which transactions run one after the other needs no sources, and proves every row but those of real time.
Finding unless_undecidable(const Accesses& accesses, SerialOrders& serial_orders, const Model& model, Budget& budget, Finding finding) {
  if (finding.answer != Answer::satisfied || accesses.undecidable().empty()) return finding;
  if (model.sees == Visibility::arbitrated_before) return serial_orders.decide(model, budget);
  Finding serial = model.needs_times ? serial_orders.decide(kStrictSerializable, budget) : serial_orders.proof(model, budget);
  switch (serial.answer) {
    case Answer::satisfied:
      serial.sources_in_time = !order_reads_the_future(accesses.relations(), serial.witness);
      if (model.agreed_by != Agreement::everyone) serial.witness = {};
      return serial;
    case Answer::violated: return Finding::unknown(std::move(finding.engine), accesses.undecidable() + ". In that case Clio needs a serial order to prove that the model holds, and none exists");
    case Answer::unknown: break;
  }
  if (!serial.reason.empty()) return serial;
  return Finding::unknown(std::move(finding.engine), accesses.undecidable() + ". In that case Clio needs a serial order to prove that the model holds, and a search of " + std::to_string(kSerialStatesMax) + " states found none");
}

/// Transactions of one operation: their orders are those of operations, for which there are quicker engines. Nothing where these do not settle the row.
std::optional<Finding> decide_as_operations(const BaseRelations& relations, const Model& model, Budget& budget, Path path) {
  const History& h = relations.history();
  if (h.transactional() || model.sees != Visibility::arbitrated_before) return std::nullopt;
  if (model.extends == Base::causal) {
    if (h.object() == Object::list || h.object() == Object::set) return std::nullopt;
    return decide_sequential(relations, budget, path, UnknownCas::wrote);
  }
  if (model.extends != Base::causal_and_real_time || !relations.gaps()) return std::nullopt;
  Finding finding = decide_linearizable(relations, budget, path);
  if (finding.answer == Answer::satisfied) return Finding::satisfied(std::move(finding.engine), merged_order(h, finding.witness));
  if (has_cas_of_unknown_outcome(relations)) return std::nullopt;  // here it may have found anything
  return finding;
}

/// Judges the reads that have one possible source. Satisfied means only that these fit.
Finding judge_certain(const Transactions& transactions, const Model& model, Budget& budget) {
  const char* const engine = engine_over_transactions(model);
  budget.phase(engine);
  if (budget.spent_now()) return Finding::unknown(engine, budget.reason());
  Ruling ruling = judge(transactions, model, budget, Wanted::first);
  if (ruling.spent) return Finding::unknown(engine, ruling.reason.empty() ? budget.reason() : ruling.reason);
  if (!ruling.conflicts.empty()) return Finding::violated(engine, transactions.accesses().closed(std::move(ruling.conflicts.front())));
  const Accesses& accesses = transactions.accesses();
  Finding finding = Finding::satisfied(engine, witness_of(transactions, ruling));
  if (accesses.history().header().version_order) {  // values alone would not tell the validator
    finding.sources.assign(accesses.history().size(), kNoOp);
    for (std::size_t i = 0; i < accesses.read_count(); ++i) {
      if (const ExternalRead& read = accesses.external_read(i); read.source < kOpen) finding.sources[index(read.op)] = read.source;
    }
  }
  finding.sources_in_time = true;
  for (std::size_t i = 0; accesses.history().timed() && i < accesses.read_count() && finding.sources_in_time; ++i)
    finding.sources_in_time = !is_in_the_future(accesses.relations(), accesses.external_read(i).source, accesses.external_read(i).op);
  return finding;
}

/// Looks for a violation among the updates that have a version, with each read observing the one that its version names. That spares a
/// search through all timed-out writes for each read. Precondition: versions::ignores_hidden_writes().
std::optional<Finding> refute_by_versions(const Accesses& accesses, const Model& model, Budget& budget) {
  const BaseRelations& relations = accesses.relations();
  const auto lacks_version = [&](OpId op) { return relations.writes(op) && !versions::of_update(accesses.history(), op); };
  std::vector<OpId> sources, assumed, only;
  for (std::size_t i = 0; i < accesses.read_count(); ++i) {
    const ExternalRead& read = accesses.external_read(i);
    const OpId source = read.source == kOpen ? accesses.versioned_source(read) : kOpen;
    sources.push_back(source < kOpen && LateSources(relations, model).is_late(source, read.op) ? kOpen : source);
    if (sources.back() != kOpen) assumed.push_back(read.op);
  }
  for (std::size_t i = 0; i < accesses.history().size() && !assumed.empty(); ++i) {
    if (relations.participates(id_at<OpId>(i)) && !lacks_version(id_at<OpId>(i))) only.push_back(id_at<OpId>(i));
  }
  if (only.empty()) return std::nullopt;
  const Ruling ruling = judge(Transactions(accesses, sources, only), model, budget, Wanted::first);
  if (ruling.spent || ruling.conflicts.empty()) return std::nullopt;
  return Finding::violated(engine_over_transactions(model), accesses.closed_by_versions(ruling.conflicts.front(), assumed));
}

/// The row with session order, which implies it. Stores nearly always keep session order, and without it wrong sources are slow to show.
Model with_sessions(Model model) {
  if (searches_order(model) && model.extends == Base::reads_from) model.extends = Base::causal;
  return model;
}

/// Where an order that keeps session order stands for time, the row with session order gets a turn first.
Finding search_ambiguous(const Accesses& accesses, const Model& model, Budget& budget, std::span<const OpId> time) {
  if (const Model stronger = with_sessions(model); !time.empty() && stronger.extends != model.extends) {
    Budget turn(budget, 4 * short_turn(accesses.relations().participant_count()));
    if (Finding finding = search_sources(accesses, stronger, turn, Choosable::ambiguous, time); finding.answer == Answer::satisfied) return finding;
  }
  return search_sources(accesses, model, budget, Choosable::ambiguous, time);
}

bool any_certain(const Accesses& accesses) {
  for (std::size_t read = 0; read < accesses.read_count(); ++read) {
    if (accesses.external_read(read).source != kOpen) return true;
  }
  return false;
}

}  // namespace

Finding TransactionalEngine::Derived::on_plain_lists(const Model& model, Budget& budget, Path path) {
  Finding finding = path == Path::guess ? Finding::unknown("growing sets", "the heuristic that matches reads with writes does not apply") : decide_growing_sets(growing_sets(), model, budget);
  if (finding.answer == Answer::violated || !growing_sets().has_ambiguous_read() || budget.spent_now()) return finding;
  if (path == Path::fast) return Finding::unknown(std::move(finding.engine), accesses().undecidable());
  if (path == Path::guess || path == Path::automatic) {
    if (std::optional<Finding> serial = guesses.along_times(model, budget)) return *std::move(serial);
  }
  return unless_undecidable(accesses(), serial_orders, model, budget, std::move(finding));
}

TransactionalEngine::TransactionalEngine(const BaseRelations& relations, UnknownCas unknown_cas) : relations_(&relations), unknown_cas_(unknown_cas) {}
TransactionalEngine::~TransactionalEngine() = default;

TransactionalEngine::Derived& TransactionalEngine::derived() {
  std::call_once(once_, [&] { derived_ = std::make_unique<Derived>(*relations_, unknown_cas_); });
  return *derived_;
}

bool TransactionalEngine::rows_apart() { return relations_->history().object() != Object::list || derived().accesses().undecidable().empty(); }

Finding TransactionalEngine::decide(const Model& model, Budget& budget, Path path) {
  if (path != Path::complete) {
    if (std::optional<Finding> finding = decide_as_operations(*relations_, model, budget, path)) return *std::move(finding);
  }
  if (std::optional<Finding> finding = derived().on_growing_sets(model, budget, path)) return *std::move(finding);
  const bool sources = reads_have_sources(relations_->history().object());
  const bool unambiguous = derived().unambiguous();
  const bool all_stages = path == Path::automatic && !unambiguous && relations_->participant_count() > kTinyHistoryMax;
  const auto by_sources = [&](Path stage) { return sources ? decide_from_sources(model, budget, stage) : Finding::unknown("search by specification", "only a full search can decide this model"); };
  if (path == Path::fast || all_stages) {
    Finding finding = by_sources(Path::fast);
    if (!all_stages || finding.answer != Answer::unknown) return finding;
  }
  if (path == Path::guess || all_stages) {
    Finding finding = by_sources(Path::guess);
    const bool along_times = !unambiguous && model.extends != Base::causal_and_real_time && !(sources && sessions_listed_apart(relations_->history()));
    if (finding.answer == Answer::unknown && along_times) {
      if (std::optional<Finding> serial = derived().guesses.along_times(model, budget)) return *std::move(serial);
    }
    if (!all_stages || finding.answer != Answer::unknown) return finding;
  }
  if (!sources) return search_serial_order(*relations_, model, budget);
  return decide_from_sources(model, budget, path == Path::complete ? path : Path::search);
}

Finding TransactionalEngine::decide_from_sources(const Model& model, Budget& budget, Path path) {
  Derived& derived = this->derived();
  if (std::optional<Finding> finding = derived.on_growing_sets(model, budget, path)) return *std::move(finding);
  const bool whole_lists = model.sees_whole_lists && relations_->history().object() == Object::list && path != Path::guess;
  const std::optional<Accesses> with_inner = whole_lists ? std::optional(derived.accesses().with_inner_appenders()) : std::nullopt;
  const Accesses& accesses = whole_lists ? *with_inner : derived.accesses();
  const auto judge_certain_reads = [&](Budget& turn) {
    return whole_lists ? judge_certain(Transactions(accesses), model, turn) : judge_certain(derived.with_certain_sources(), model, turn);
  };
  const char* const engine = engine_over_transactions(model);
  if (path == Path::automatic && !accesses.all_certain() && relations_->participant_count() > kTinyHistoryMax) {
    if (Finding finding = decide_from_sources(model, budget, Path::fast); finding.answer != Answer::unknown) return finding;
  }
  const Reservation reservation(budget, accesses.bytes() + Transactions::bytes(accesses));
  if (path == Path::guess) {
    if (accesses.all_certain() || !accesses.inconsistencies().empty()) return Finding::unknown(engine, "the heuristic that matches reads with writes does not apply");
    const std::span<const OpId> time = searches_order(model) ? derived.time(budget) : std::span<const OpId>();  // weaker rows often do without
    Budget turn(budget, short_turn(relations_->participant_count()));
    return try_likeliest_sources(accesses, with_sessions(model), turn, time);
  }
  if (!accesses.inconsistencies().empty()) return Finding::violated("values", accesses.closed(accesses.inconsistencies().front().operations));
  if (is_session_guarantee(model) && accesses.shows_own_future() != kNoOp) return Finding::violated("values", accesses.closed({accesses.shows_own_future()}));
  if (path == Path::fast) {
    Finding ambiguous = Finding::unknown(engine, accesses.all_certain() ? accesses.undecidable() : "some reads could have read from more than one write");
    const bool by_versions = relations_->history().header().version_order;
    if (by_versions && !accesses.all_certain() && versions::ignores_hidden_writes(model, relations_->history())) {
      Budget turn(budget, short_turn(relations_->participant_count()));
      if (std::optional<Finding> violated = refute_by_versions(accesses, model, turn)) return *std::move(violated);
    }
    if (!accesses.all_certain() && !any_certain(accesses) && !by_versions) return ambiguous;
    Budget turn(budget, short_turn(relations_->participant_count()));
    Finding finding = judge_certain_reads(searches_order(model) ? turn : budget);
    if (turn.turn_over() && finding.answer == Answer::unknown) return Finding::unknown(engine, "only a full search can decide this model");
    if (finding.answer != Answer::satisfied || derived.unambiguous()) return finding;
    if (model == kSerializable && needs_guess_of_time(accesses)) derived.guesses.set_time(std::move(finding.witness));
    return ambiguous;
  }
  Finding finding = path == Path::complete   ? search_sources(accesses, model, budget, Choosable::all)
                    : accesses.all_certain() ? judge_certain_reads(budget)
                                             : search_ambiguous(accesses, model, budget, derived.time(budget));
  return unless_undecidable(accesses, derived.serial_orders, model, budget, std::move(finding));
}

}  // namespace clio
