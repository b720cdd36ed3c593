// Rows over transactions: from values to sources, from sources to a ruling.
//
// Reads that are wrong by themselves violate every row. Where every other read has one possible source, one ruling of a theory (theory.hpp) is the answer; otherwise sources are searched.
//
// The stages. `fast` judges the reads that have one possible source. `guess` tries the likeliest sources, then a serial order along the recorded times, which proves every row but those of
// real time. Both have a turn that is linear in the history. `search` has no limit but the budget.
//
// Where a file has no times and its order is no guess of them, an order that explains the unambiguous reads stands for time. Tested by tests/transactional/stages_test.cpp.

#include <array>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "checker/engines/along_times.hpp"
#include "checker/engines/engine.hpp"
#include "checker/engines/reservation.hpp"
#include "checker/engines/merged_order.hpp"
#include "checker/engines/specification_search.hpp"
#include "checker/engines/transactional/source_search.hpp"

namespace clio {

using namespace transactional;

constexpr std::uint64_t kSerialStatesMax = 100'000;
constexpr std::size_t kSearchedAtOnceMax = 64;  // operations; for so few the search is quicker than the stages before it

static bool has_sources(Object object) { return object == Object::register_ || object == Object::set || object == Object::list; }

static std::vector<KeyId> keys_in_use(const BaseRelations& relations) {
  std::vector<KeyId> keys;
  for (std::size_t k = 0; k < relations.history().key_count(); ++k) {
    if (!relations.on_key(id_at<KeyId>(k)).empty()) keys.push_back(id_at<KeyId>(k));
  }
  return keys;
}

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

/// An order that is looked for once and serves all rows and threads. A look that the budget cut short does not count.
class SharedOrder {
 public:
  /// Empty: `look` has found none.
  template <class Look>
  std::span<const OpId> get(Budget& budget, Look look) {
    const std::lock_guard lock(mutex_);
    if (!order_) {
      std::vector<OpId> found = look();
      if (found.empty() && budget.spent_now()) return {};
      order_ = std::move(found);
    }
    return *order_;
  }

 private:
  std::mutex mutex_;
  std::optional<std::vector<OpId>> order_;
};

/// How often a stage that may not search for long asks its budget.
static std::uint64_t linear_turn(const Accesses& accesses) { return 32 * std::uint64_t{accesses.relations().participant_count()} + 50'000; }

static std::vector<OpId> witness_of(const Transactions& transactions, const Ruling& ruling) {
  std::vector<OpId> witness;
  witness.reserve(ruling.order.size());
  for (const Node node : ruling.order) witness.push_back(transactions.op(node));
  return witness;
}

/// Whether the unambiguous reads guess time better than the file's order: there are enough of them, and more than a few stand before their sources.
static bool needs_guess_of_time(const Accesses& accesses) {
  if (accesses.history().timed() || accesses.all_certain() || accesses.relations().participant_count() <= kSearchedAtOnceMax) return false;
  std::size_t certain = 0, before_source = 0;
  for (std::size_t i = 0; i < accesses.read_count(); ++i) {
    const ExternalRead& read = accesses.external_read(i);
    if (read.source >= kOpen) continue;
    ++certain;
    if (read.op < read.source) ++before_source;
  }
  return 10 * certain >= accesses.read_count() && 20 * before_source > certain;
}

struct TransactionalEngine::Derived {
  Derived(const BaseRelations& relations, UnknownCas unknown_cas) : serial_orders(relations) {
    if (has_sources(relations.history().object())) accesses_if_any.emplace(relations, unknown_cas);
  }

  /// Precondition: the object has sources.
  [[nodiscard]] const Accesses& accesses() const { return *accesses_if_any; }
  /// Whether the values tell all that each read saw.
  [[nodiscard]] bool unambiguous() const { return accesses_if_any && accesses().all_certain() && accesses().undecidable().empty(); }

  /// Made once they are to be judged.
  [[nodiscard]] const Transactions& with_certain_sources() {
    std::call_once(transactions_once, [&] { transactions.emplace(accesses()); });
    return *transactions;
  }

  /// An order of the transactions that stands for time. Empty: the history's times or the file's order do.
  [[nodiscard]] std::span<const OpId> time(Budget& budget) {
    return guessed_time.get(budget, [&] {
      if (!needs_guess_of_time(accesses())) return std::vector<OpId>();
      for (const Model* model : {&kSerializable, &kSnapshotIsolation}) {
        Budget turn(budget, 8 * linear_turn(accesses()));  // without the guess a search has little hope
        const Ruling ruling = judge(with_certain_sources(), *model, turn, Wanted::first);
        if (!ruling.order.empty()) return witness_of(with_certain_sources(), ruling);
      }
      return std::vector<OpId>();
    });
  }

  std::optional<Accesses> accesses_if_any;
  SerialOrders serial_orders;
  SharedOrder guessed_time, along_times;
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
  Finding serial = serial_orders.proof(model, budget);
  switch (serial.answer) {
    case Answer::satisfied: return Finding::satisfied(std::move(serial.engine), model.agreed_by == Agreement::everyone ? std::move(serial.witness) : std::vector<OpId>());
    case Answer::violated: return Finding::unknown(std::move(finding.engine), accesses.undecidable() + ", and no serial order explains the history");
    case Answer::unknown: break;
  }
  if (!serial.reason.empty()) return serial;
  return Finding::unknown(std::move(finding.engine), accesses.undecidable() + ", and no serial order that explains the history was found in " + std::to_string(kSerialStatesMax) + " states");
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
  for (std::size_t i = 0; i < h.size() && relations.has_cas(); ++i) {
    if (h.kind(id_at<OpId>(i)) == Kind::cas && relations.optional(id_at<OpId>(i))) return std::nullopt;  // here it may have found anything
  }
  return finding;
}

/// What a serial order that keeps session order proves of a row without real time.
Finding proved_by_serial_order(const BaseRelations& relations, const Model& model, std::span<const OpId> order) {
  const History& h = relations.history();
  Finding finding = Finding::satisfied("along times");
  if (model.agreed_by != Agreement::everyone) return finding;
  finding.witness.assign(order.begin(), order.end());
  if (h.object() != Object::register_) return finding;
  finding.sources.assign(h.size(), kNoOp);
  std::vector<OpId> last_write(h.key_count(), kNoOp);
  for (const OpId first : order) {
    for (std::size_t i = 0; i < h.length_of(h.transaction(first)); ++i) {
      const OpId op = id_at<OpId>(index(first) + i);
      OpId& last = last_write[index(h.key(op))];
      if (relations.reads(op) && last != kNoOp && h.transaction(last) != h.transaction(op)) finding.sources[index(op)] = last;
      if (relations.writes(op)) last = op;
    }
  }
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
  return Finding::satisfied(engine, witness_of(transactions, ruling));
}

/// Whether the row asks for one order, which is hard to find even where all sources are known.
bool asks_for_order(const Model& model) { return model.sees == Visibility::prefix || model.sees == Visibility::snapshot || model.sees == Visibility::arbitrated_before; }

bool any_certain(const Accesses& accesses) {
  for (std::size_t read = 0; read < accesses.read_count(); ++read) {
    if (accesses.external_read(read).source != kOpen) return true;
  }
  return false;
}

}  // namespace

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
  const bool sources = has_sources(relations_->history().object());
  const bool unambiguous = derived().unambiguous();
  const bool all_stages = path == Path::automatic && !unambiguous && relations_->participant_count() > kSearchedAtOnceMax;
  const auto by_sources = [&](Path stage) { return sources ? decide_from_sources(model, budget, stage) : Finding::unknown("search by specification", "only a search decides it"); };
  if (path == Path::fast || all_stages) {
    Finding finding = by_sources(Path::fast);
    if (!all_stages || finding.answer != Answer::unknown) return finding;
  }
  if (path == Path::guess || all_stages) {
    Finding finding = by_sources(Path::guess);
    const bool along_times = !unambiguous && model.extends != Base::causal_and_real_time && !(sources && sessions_listed_apart(relations_->history()));
    if (finding.answer == Answer::unknown && along_times) {
      const std::span<const OpId> order = derived().along_times.get(
          budget, [&] { return order_along_times(*relations_, keys_in_use(*relations_), Effort::brief, budget).value_or(std::vector<OpId>()); });
      if (!order.empty()) finding = proved_by_serial_order(*relations_, model, order);
    }
    if (!all_stages || finding.answer != Answer::unknown) return finding;
  }
  if (!sources) return search_serial_order(*relations_, model, budget);
  return decide_from_sources(model, budget, path == Path::complete ? path : Path::search);
}

Finding TransactionalEngine::decide_from_sources(const Model& model, Budget& budget, Path path) {
  Derived& derived = this->derived();
  const Accesses& accesses = derived.accesses();
  const char* const engine = engine_over_transactions(model);
  if (path == Path::automatic && !accesses.all_certain() && relations_->participant_count() > kSearchedAtOnceMax) {
    if (Finding finding = decide_from_sources(model, budget, Path::fast); finding.answer != Answer::unknown) return finding;
  }
  const Reservation reservation(budget, accesses.bytes() + Transactions::bytes(accesses));
  if (path == Path::guess) {
    if (accesses.all_certain() || !accesses.inconsistencies().empty()) return Finding::unknown(engine, "there are no sources to guess");
    const std::span<const OpId> time = asks_for_order(model) ? derived.time(budget) : std::span<const OpId>();  // weaker rows often do without
    Budget turn(budget, linear_turn(accesses));
    return try_likeliest_sources(accesses, model, turn, time);
  }
  if (!accesses.inconsistencies().empty()) return Finding::violated("values", accesses.closed(accesses.inconsistencies().front().operations));
  if (path == Path::fast) {
    const Finding ambiguous = Finding::unknown(engine, accesses.all_certain() ? accesses.undecidable() : "some reads have several possible sources");
    if (!accesses.all_certain() && !any_certain(accesses)) return ambiguous;
    Budget turn(budget, linear_turn(accesses));
    Finding finding = judge_certain(derived.with_certain_sources(), model, asks_for_order(model) ? turn : budget);
    if (turn.turn_over() && finding.answer == Answer::unknown) return Finding::unknown(engine, "only a search decides it");
    if (finding.answer != Answer::satisfied || derived.unambiguous()) return finding;
    if (model == kSerializable && needs_guess_of_time(accesses)) derived.guessed_time.get(budget, [&] { return std::move(finding.witness); });  // as time() would find it
    return ambiguous;
  }
  Finding finding = path == Path::complete   ? search_sources(accesses, model, budget, Choosable::all)
                    : accesses.all_certain() ? judge_certain(derived.with_certain_sources(), model, budget)
                                             : search_sources(accesses, model, budget, Choosable::ambiguous, derived.time(budget));
  return unless_undecidable(accesses, derived.serial_orders, model, budget, std::move(finding));
}

}  // namespace clio
