// The verdicts on txn-list-append and txn-rw-register. The names of --consistency-models mean what they mean to Elle
// (src/analysis/jepsen/elle_models.hpp). At every level, a reply must repeat its request, and a read must return something that was
// written. Tested by tests/testing/maelstrom/analysis_transactions_test.cpp.
#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "adapters/formats/jepsen/values.hpp"
#include "checker/support/nearest.hpp"
#include "src/analysis/jepsen/elle_history.hpp"
#include "src/analysis/jepsen/elle_models.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/maelstrom/analysis/evidence.hpp"
#include "src/testing/maelstrom/analysis/results_text.hpp"
#include "src/testing/maelstrom/analysis/write_cycles.hpp"
#include "src/testing/maelstrom/claims.hpp"

namespace clio::maelstrom {
namespace judging {
namespace {

/// Elle's models of transactions that Clio can decide, each name once.
std::vector<ElleModel> decidable_elle_models() {
  std::vector<ElleModel> models;
  std::set<std::string_view> names;
  for (const ElleModel& model : elle_models()) {
    if (model.holds_with->unit == Unit::transaction && names.insert(model.name).second) models.push_back(model);
  }
  return models;
}

std::vector<ElleModel> asked_elle_models(const Test& test) {
  std::vector<ElleModel> models = decidable_elle_models();
  std::erase_if(models, [&](const ElleModel& model) {
    return std::count(test.consistency_models.begin(), test.consistency_models.end(), model.name) == 0;
  });
  return without_implied_weakest(std::move(models));
}

bool repeats_request(const Value& request, const Value& reply) {
  const auto same_step = [](const Value& asked, const Value& answered) {
    const Value::Array *a = asked.as_array(), *b = answered.as_array();
    return asked == answered || (a != nullptr && b != nullptr && a->size() == 3 && b->size() == 3 && a->front() == Value("r") &&
                                 std::equal(a->begin(), a->end() - 1, b->begin()));
  };
  const Value::Array *asked = request.as_array(), *answered = reply.as_array();
  return asked != nullptr && answered != nullptr && std::ranges::equal(*asked, *answered, same_step);
}

std::optional<Finding> changed_reply(const Evidence& evidence) {
  for (const Recorded& txn : evidence.operations()) {
    if (txn.outcome != Outcome::ok || txn.repeats || repeats_request(evidence.value(txn.asked), evidence.value(txn.answered))) continue;
    const std::string text = evidence.node_name(txn) + " received the transaction " + evidence.shown(txn.asked) + " but replied with " +
                             evidence.shown(txn.answered) + in_line(txn.line) +
                             ". A reply must have the same steps, with the values of the reads filled in.";
    return evidence.finding("changed-transaction", text, {&txn}, "Maelstrom does not compare the reply with the request.");
  }
  return std::nullopt;
}

/// The reads that return a value for which `wanted(read, write)` holds, each with such a value. `write` is kNoOp if no transaction wrote
/// the value to that key, not even one that failed.
template <class Wanted>
std::vector<std::pair<OpId, Value>> reads_where(const History& history, const Wanted& wanted) {
  std::unordered_map<std::uint64_t, OpId> writes;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) != Kind::read) writes.emplace(packed(history.key(op), history.value(op)), op);
  }
  std::vector<std::pair<OpId, Value>> found;
  Value small;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) != Kind::read || history.status(op) != Status::ok || history.value(op) == kNull) continue;
    const Value& answer = history.values().at(history.value(op), small);
    const bool is_list = history.object() == Object::list && answer.as_array() != nullptr;
    for (const Value& value : is_list ? std::span<const Value>(*answer.as_array()) : std::span<const Value>(&answer, 1)) {
      ValueId id = kNull;
      const auto write = history.values().find(value, id) ? writes.find(packed(history.key(op), id)) : writes.end();
      if (!wanted(op, write == writes.end() ? kNoOp : write->second)) continue;
      found.emplace_back(op, value);
      break;
    }
  }
  return found;
}

std::vector<std::pair<OpId, Value>> foreign_reads(const History& history) {
  return reads_where(history, [](OpId /*read*/, OpId write) { return write == kNoOp; });
}

/// "n0 read 5 from key 3 (line 8)"
std::string value_read_text(const Evidence& evidence, const History& history, OpId read, const Value& value) {
  const Recorded& reader = *evidence.recorded(history, {&read, 1}).at(0);
  return evidence.node_name(reader) + " read " + jepsen::shown(value.to_json()) + " from key " +
         history.key_name(history.key(read)).to_json() + in_line(reader.line);
}

/// A read of what a later step of its transaction writes, or a transaction that was invoked after its answer. Levels without real time
/// allow the second, and read uncommitted allows both. But no store can know that value.
std::optional<Finding> read_of_the_future(const Evidence& evidence, const History& history) {
  OpId source = kNoOp;
  const auto found = reads_where(history, [&](OpId read, OpId write) {
    if (write == kNoOp || source != kNoOp) return false;
    const bool own = history.transaction(write) == history.transaction(read);
    if (own ? read < write : history.timed() && history.response(read) < history.call(write)) source = write;
    return source != kNoOp;
  });
  if (found.empty()) return std::nullopt;
  const auto& [read, value] = found.front();
  const Operations both = evidence.recorded(history, std::array{read, source});
  const std::string why = both.at(0) == both.at(1)
                              ? "that value is written only by a later step of the same transaction. Steps must run in order."
                              : "the transaction that writes that value was not sent until later" + in_line(both[1]->line) + ".";
  return evidence.finding("future-read", value_read_text(evidence, history, read, value) + ", but " + why, both,
                          "At this isolation level, Maelstrom does not check that a value is written before it is read.");
}

Finding foreign_value_finding(const Evidence& evidence, const History& history, OpId read, const Value& value) {
  std::string text = value_read_text(evidence, history, read, value) + ", but no transaction wrote that value to that key.";
  if (value == Value(0) || value == Value(-1)) text += " A key that does not exist must be read as null.";
  return evidence.finding("foreign-value", text, evidence.recorded(history, {&read, 1}),
                          "Maelstrom does not check that the value of a read was ever written.");
}

/// Judges a history for the models that the test asks for.
class IsolationLevels {
 public:
  explicit IsolationLevels(const Evidence& evidence)
      : evidence_(evidence), models_(asked_elle_models(evidence.test())), rows_(rows_of(models_)) {}

  [[nodiscard]] const std::vector<ElleModel>& models() const { return models_; }
  [[nodiscard]] bool weakest() const { return rows_.front() == &kReadUncommitted; }

  [[nodiscard]] Judgement judged(History history, Depth depth) const {
    if (history.object() == Object::list && weakest()) return evidence_.judged(write_orders_alone(history), rows_, depth);
    if (history.object() == Object::list && below_snapshots(rows_)) history = with_own_appends_read(std::move(history));
    if (!weakest()) return evidence_.judged(std::move(history), rows_, depth);
    Judgement judgement = evidence_.judged(History(), rows_, depth);  // to the engines, registers show no order of writes
    judgement.owned = std::make_unique<const History>(std::move(history));
    judgement.subject = judgement.owned.get();
    judgement.warnings.clear();  // they are about the empty history
    return judgement;
  }

  /// The first model that is violated, or else the first that is not decided.
  [[nodiscard]] std::optional<Finding> finding_of(const Judgement& judgement) const {
    for (const Answer answer : {Answer::violated, Answer::unknown}) {
      for (const ElleModel& model : models_) {
        if (answer_by_rows(model, judgement.verdicts) != answer) continue;
        if (answer == Answer::violated) return evidence_.finding_of(judgement, *model.violated_with, model.name);
        const Verdict* const stronger = verdict_of(judgement, *model.holds_with);
        if (stronger == nullptr || stronger->answer != Answer::violated)
          return evidence_.finding_of(judgement, *model.holds_with, model.name);
        return Evidence::doubt("undecided", "Clio cannot decide whether the history satisfies " + std::string(model.name) +
                                                ". The history violates " + std::string(model.holds_with->id) +
                                                ", but that is a stronger model. Set --consistency-models to read-committed, "
                                                "snapshot-isolation or serializable.");
      }
    }
    return std::nullopt;
  }

  /// True only if Elle finds nothing. Elle ignores a register's value that nobody wrote. Below snapshot isolation it also lets a
  /// transaction miss its own write.
  [[nodiscard]] bool elle_passes(const History& history) const {
    if (history.object() == Object::list)
      return foreign_reads(history).empty() && all_hold(judged(copy_without(history, {}), Depth::findings));
    for (const auto& [read, value] : foreign_reads(history)) {
      if (value.as_int() == nullptr) return false;  // Elle refuses values of mixed types
    }
    if (mutual_overwrites(history, ReadsThatOrder::as_in_elle)) return false;
    const bool only_read_committed = rows_.size() == 1 && rows_.front() == &kAdyaReadCommitted;
    return weakest() ||
           all_hold(
               judged(with_unseen_writes(copy_without(history, only_read_committed ? harmless_internal_reads(history) : std::set<OpId>())),
                      Depth::findings));
  }

 private:
  static History copy_without(const History& history, const std::set<OpId>& left_out) {
    std::vector<OpId> kept;
    for (std::size_t i = 0; i < history.size(); ++i) {
      if (!left_out.contains(id_at<OpId>(i))) kept.push_back(id_at<OpId>(i));
    }
    return sub_history(history, kept).history;
  }

  /// The reads after an own write of their key, unless they show a failed write (G1a) or an overwritten one (G1b).
  static std::set<OpId> harmless_internal_reads(const History& history) {
    std::set<OpId> reads;
    std::unordered_set<std::uint64_t> dirty;
    for (std::size_t txn = 0; txn < history.transaction_count(); ++txn) {
      std::map<KeyId, ValueId> own;
      for (std::size_t i = 0; i < history.length_of(id_at<TxnId>(txn)); ++i) {
        const OpId op = id_at<OpId>(index(history.first_of(id_at<TxnId>(txn))) + i);
        const KeyId key = history.key(op);
        if (history.kind(op) == Kind::read) {
          if (own.contains(key) && own[key] != history.value(op)) reads.insert(op);
          continue;
        }
        if (own.contains(key)) dirty.insert(packed(key, own[key]));
        own[key] = history.value(op);
        if (history.status(op) == Status::fail) dirty.insert(packed(key, own[key]));
      }
    }
    std::erase_if(reads, [&](OpId op) { return dirty.contains(packed(history.key(op), history.value(op))); });
    return reads;
  }

  const Evidence& evidence_;
  std::vector<ElleModel> models_;
  std::vector<const Model*> rows_;
};

std::optional<Counterexample> register_write_cycle(const Evidence& evidence, const History& history) {
  if (std::optional<Counterexample> cycle = mutual_overwrites(history, ReadsThatOrder::all)) return cycle;
  if (!history.timed()) return std::nullopt;
  std::vector<std::size_t> node_of;
  for (std::size_t i = 0; i < history.process_count(); ++i) {
    const std::int64_t* const process = history.process_name(id_at<ProcessId>(i)).as_int();
    if (process == nullptr) return std::nullopt;
    node_of.push_back(evidence.node_of(*process));
  }
  return mixed_writes(history, node_of, evidence.test().nodes.size() == 1 && !evidence.suffered(Fault::Kind::crash));
}

/// Overrules read uncommitted or read committed if registers show G0, which the engines do not infer. A serial order or snapshots that
/// explain the history rule it out. Returns whether it did.
bool add_write_cycle(const Evidence& evidence, Judgement& judgement) {
  if (!judgement.judged() || judgement.history().object() != Object::register_) return false;
  const auto is_weak = [](const Verdict& verdict) { return *verdict.model == kReadUncommitted || *verdict.model == kAdyaReadCommitted; };
  const auto weak = std::ranges::find_if(judgement.verdicts, is_weak);
  const auto settles = [](const Verdict& verdict) {
    return verdict.answer == Answer::satisfied && implies(*verdict.model, kAdyaSnapshotIsolation);
  };
  if (weak == judgement.verdicts.end() || weak->answer != Answer::satisfied || std::ranges::any_of(judgement.verdicts, settles))
    return false;
  std::optional<Counterexample> cycle = register_write_cycle(evidence, judgement.history());
  if (!cycle) return false;
  *weak = Verdict{.model = weak->model, .answer = Answer::violated, .counterexample = std::move(cycle), .engine = "write cycles"};
  judgement.strongest.clear();
  judgement.weakest_violated = {weak->model};
  return true;
}

/// Elle's name for what went wrong.
std::string elle_anomaly_name(const Counterexample& counterexample) {
  if (counterexample.anomaly == Anomaly::own_write_missed) return "internal";
  return std::string(counterexample.phenomenon ? name_of(*counterexample.phenomenon) : name_of(counterexample.anomaly));
}

std::string anomaly_members(const Evidence& evidence, const WorkloadResults& results) {
  std::vector<std::string> types;
  std::string anomalies;
  for (const Finding& finding : results.findings) {
    if (finding.validity != Validity::invalid) continue;
    std::string type = finding.kind;
    for (const ElleModel& model : asked_elle_models(evidence.test())) {
      const Verdict* const verdict = model.name == finding.kind ? verdict_of(*results.judgement, *model.violated_with) : nullptr;
      if (verdict != nullptr && verdict->counterexample) type = elle_anomaly_name(*verdict->counterexample);
    }
    constexpr std::size_t kTransactionsMax = 8;
    std::vector<std::string> events;
    for (std::size_t i = 0; i < std::min(finding.operations.size(), kTransactionsMax); ++i) {
      const Recorded& txn = evidence.operations()[finding.operations[i]];
      events.push_back(evidence.event_edn(txn, txn.outcome == Outcome::ok     ? jepsen::Type::ok
                                               : txn.outcome == Outcome::fail ? jepsen::Type::fail
                                                                              : jepsen::Type::invoke));
    }
    types.push_back(":" + type);
    anomalies += member(type, "[{" + member("ops", list_edn(events)) + "}]");
  }
  if (types.empty() && evidence.test().workload == Workload::txn_list_append) return {};
  return member("anomaly-types", list_edn(types)) + (types.empty() ? member("anomalies", "nil") : map_member("anomalies", anomalies));
}

}  // namespace

WorkloadResults judge_transactions(const Evidence& evidence) {
  const IsolationLevels levels(evidence);
  WorkloadResults results;
  if (std::optional<Finding> changed = changed_reply(evidence)) results.findings.push_back(*std::move(changed));
  HistoryOrErrors history = evidence.read();
  if (!history) {
    if (results.findings.empty()) results.findings.push_back(Evidence::refusal(history.error().front()));
    results.claim_nothing_of_maelstrom();
    return results;
  }
  // What a changed reply left out may be read later, so only the first fault counts.
  if (const auto foreign = foreign_reads(*history); !foreign.empty() && results.findings.empty())
    results.findings.push_back(foreign_value_finding(evidence, *history, foreign.front().first, foreign.front().second));
  if (!evidence.in_full() && results.invalid()) return results;

  std::optional<Finding> future = read_of_the_future(evidence, *history);
  const ElleDependencies dependencies(*history);
  const auto is_tested = [&](const ElleModel& model) { return dependencies.exist_in(*model.holds_with); };
  const bool tested = std::any_of(levels.models().begin(), levels.models().end(), is_tested);
  Judgement judgement = levels.judged(std::move(history).value(), evidence.in_full() ? Depth::everything : Depth::findings);
  const bool cycle = !results.invalid() && add_write_cycle(evidence, judgement);
  std::optional<Finding> finding = levels.finding_of(judgement);
  if (finding && finding->validity == Validity::invalid) {
    finding->stricter = cycle
                            ? "Maelstrom misses this cycle (G0), because it infers less than Clio about the order of a register's writes."
                            : "At this isolation level, Maelstrom lets a transaction miss its own write, which Adya's definition forbids.";
  }
  if (future && (!finding || finding->validity != Validity::invalid)) finding = std::move(future);
  if (!finding && !tested)
    finding = Evidence::doubt("nothing-tested", "No two transactions depend on each other, so the run tested nothing.");
  results.take(std::move(judgement), std::move(finding));
  if (!evidence.in_full() || !results.invalid() || !tested || !levels.elle_passes(evidence.read().value()))
    results.claim_nothing_of_maelstrom();
  if (evidence.in_full()) results.after_valid = anomaly_members(evidence, results);
  return results;
}

}  // namespace judging

std::optional<std::string> models_refusal(const std::vector<std::string>& names, Workload workload) {
  if (names.empty()) return "--consistency-models needs a model, such as strict-serializable";
  std::vector<std::string_view> known;
  for (const ElleModel& model : judging::decidable_elle_models()) known.push_back(model.name);
  std::vector<std::string_view> of_registers{kNoModel};
  for (const Model* model : claimable_models()) of_registers.push_back(model->id);
  if (workload == Workload::lin_kv) known.insert(known.end(), of_registers.begin(), of_registers.end());
  for (const std::string& name : names) {
    if (std::ranges::contains(known, name)) continue;
    const std::string refused = "--consistency-models \"" + name + "\" is not supported; ";
    if (std::ranges::count(of_registers, name) > 0) return refused + "only the lin-kv workload accepts it";
    if (const std::string hint = did_you_mean(name, known); !hint.empty()) return refused + hint;
    if (workload == Workload::lin_kv) return refused + "the common models are linearizable, sequential, causal-convergent and causal";
    return refused + "the common models are strict-serializable, serializable, snapshot-isolation, read-committed and read-uncommitted";
  }
  return std::nullopt;
}

}  // namespace clio::maelstrom
