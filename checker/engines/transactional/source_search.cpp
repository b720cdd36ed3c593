// The search for sources over transactions, around any of their theories. The search itself: checker/engines/source_search.cpp.
//
// Every external read is a slot: a transaction may read a place twice, from different sources, and a read of a set has a slot for each element. Reads of unknown transactions are not checked, so of
// what is chosen only an unknown compare-and-set may ask for a source of its own. Tested by: tests/checker/transactional/source_search_test.cpp.

#include "checker/engines/transactional/source_search.hpp"

#include <algorithm>

#include "checker/engines/transactional/local_conflicts.hpp"

namespace clio::transactional {
namespace {

class TransactionSources final : public SourceProblem {
 public:
  TransactionSources(const Accesses& accesses, const Model& model, std::span<const OpId> order) : accesses_(accesses), likelihood_(accesses.relations(), order), model_(model), ordered_(!order.empty()) {}

  [[nodiscard]] std::pair<Slot, Slot> reads_of(OpId op) const override {
    const TxnId txn = accesses_.history().transaction(op);
    const auto reads = accesses_.reads(txn);
    Slot first = 0, last = 0;
    for (Slot i = 0; i < reads.size(); ++i) {
      if (reads[i].op != op) continue;
      if (last == 0) first = i;
      last = i + 1;
    }
    const auto base = static_cast<Slot>(accesses_.first_read(txn));
    return {base + first, base + last};
  }
  [[nodiscard]] OpId operation_of(Slot read) const override { return accesses_.external_read(read).op; }
  [[nodiscard]] OpId best(Slot read) const override { return accesses_.best(accesses_.external_read(read), likelihood_); }
  [[nodiscard]] std::vector<OpId> ranked(Slot slot) const override {
    const ExternalRead& read = accesses_.external_read(slot);
    if (read.source != kOpen) return {read.source};
    std::vector<OpId> all = likelihood_.ranked(read.op, accesses_.candidates(read), accesses_.may_read_initial(read));
    if (const auto named = std::find(all.begin(), all.end(), accesses_.versioned_source(read)); named != all.end()) std::rotate(all.begin(), named, named + 1);
    return all;
  }
  [[nodiscard]] LateSources late() const override { return {accesses_.relations(), model_}; }
  [[nodiscard]] bool reads_if_chosen(OpId op) const override { return accesses_.reads_if_effective(op); }

  [[nodiscard]] SourceRuling judge(const std::vector<OpId>& sources, std::span<const OpId> only, Budget& budget) const override {
    Transactions transactions(accesses_, sources, only);
    if (ordered_) transactions.guess_times(likelihood_.guessed_times());
    Ruling ruling = clio::transactional::judge(transactions, model_, budget, Wanted::several);
    SourceRuling answer{.spent = ruling.spent, .reason = std::move(ruling.reason), .conflicts = std::move(ruling.conflicts), .order = {}};
    if (!answer.conflicts.empty()) add_local_conflicts(sources, only, budget, answer.conflicts);
    for (const Node node : ruling.order) answer.order.push_back(transactions.op(node));
    return answer;
  }
  [[nodiscard]] std::vector<OpId> closed(std::vector<OpId> operations) const override { return accesses_.closed(std::move(operations)); }
  /// A read of a set has no one source: whoever checks a witness of sets finds them.
  [[nodiscard]] std::vector<OpId> by_operation(std::vector<OpId> sources) const override {
    if (accesses_.history().object() == Object::set) return {};
    std::vector<OpId> of(accesses_.history().size(), kNoOp);
    for (Slot read = 0; read < sources.size(); ++read) {
      if (sources[read] < kOpen) of[index(operation_of(read))] = sources[read];
    }
    return of;
  }

 private:
  /// Only in a long history, and once the search has shown that several guesses are wrong.
  void add_local_conflicts(const std::vector<OpId>& sources, std::span<const OpId> only, Budget& budget, std::vector<std::vector<OpId>>& conflicts) const {
    constexpr std::size_t kRulingsBefore = 3, kPartLength = 128;
    const History& history = accesses_.history();
    if (++refuted_ <= kRulingsBefore || !history.transactional() || history.object() != Object::register_) return;
    if (history.transaction_count() < 16 * kPartLength) return;
    const TimeParts parts{likelihood_.guessed_times(), kPartLength, refuted_ * 53 % kPartLength};
    for (std::vector<OpId>& conflict : local_conflicts(accesses_, model_, sources, only, parts, budget)) conflicts.push_back(std::move(conflict));
  }

  const Accesses& accesses_;
  Likelihood likelihood_;
  const Model& model_;
  bool ordered_;                     // an order stands for time
  mutable std::size_t refuted_ = 0;  // choices so far
};

}  // namespace

Finding search_sources(const Accesses& accesses, const Model& model, Budget& budget, Choosable choosable, std::span<const OpId> order) {
  std::vector<OpId> certain;
  certain.reserve(accesses.read_count());
  for (std::size_t read = 0; read < accesses.read_count(); ++read) certain.push_back(accesses.external_read(read).source);
  return clio::search_sources(TransactionSources(accesses, model, order), std::move(certain), budget, choosable);
}

Finding try_likeliest_sources(const Accesses& accesses, const Model& model, Budget& budget, std::span<const OpId> order) {
  const char* const engine = "search for sources";
  const TransactionSources problem(accesses, model, order);
  std::vector<OpId> sources(accesses.read_count());
  for (SourceProblem::Slot read = 0; read < sources.size(); ++read) {
    if (budget.spent()) return Finding::unknown(engine, budget.reason());
    const OpId certain = accesses.external_read(read).source;
    sources[read] = certain == kOpen ? problem.best(read) : certain;
  }
  SourceRuling ruling = problem.judge(sources, {}, budget);
  if (ruling.spent || !ruling.conflicts.empty()) return Finding::unknown(engine, "the most likely way to match reads with writes does not satisfy the model");
  return problem.satisfied(engine, std::move(sources), std::move(ruling.order));
}

}  // namespace clio::transactional
