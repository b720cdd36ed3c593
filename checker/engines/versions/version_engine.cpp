// Versions narrow the possible sources of each read (indexed_writes.hpp) and order the writes (transactional/version_spans.hpp). The
// theories of transactions know both, so a plain operation is judged as a transaction of its own. Linearizable and cache are strict
// serializability and serializability of each key alone, and most keys need no more than a sweep.
//
// Tested by tests/oracle/version_order_test.cpp.
#include "checker/engines/versions/version_engine.hpp"

#include <algorithm>
#include <functional>
#include <queue>
#include <utility>
#include <vector>

#include "checker/engines/late_sources.hpp"
#include "checker/engines/transactional/accesses.hpp"
#include "checker/engines/versions/interleaving.hpp"
#include "checker/engines/versions/stale_pair.hpp"
#include "checker/engines/versions/sweep.hpp"
#include "checker/history/bare_part.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/models/declared_versions.hpp"

namespace clio::versions {
namespace {

constexpr const char* kSweep = "order of the versions";

Finding in_whole(Finding finding, const SubHistory& part) {
  for (std::vector<OpId>* operations : {&finding.witness, &finding.core}) {
    for (OpId& op : *operations) op = part.origin[index(op)];
  }
  finding.sources.clear();
  return finding;
}

/// The operations as a history of their own. The theories always keep session order, so an operation that a changed view has freed from
/// its process moves to a spare process whose last operation precedes it in real time.
SubHistory part_with_sessions(const BaseRelations& relations, std::span<const OpId> operations) {
  const History& history = relations.history();
  if (!history.header().only_real_time) return bare_part(history, operations);
  std::vector<std::size_t> by_call(operations.size());
  for (std::size_t i = 0; i < by_call.size(); ++i) by_call[i] = i;
  std::ranges::stable_sort(by_call, [&](auto a, auto b) { return history.call(operations[a]) < history.call(operations[b]); });
  std::vector<std::int64_t> process(operations.size());
  using Spare = std::pair<Time, std::int64_t>;  // from when on it is free, and its name, which is negative
  std::priority_queue<Spare, std::vector<Spare>, std::greater<>> spare;
  for (const std::size_t i : by_call) {
    process[i] = static_cast<std::int64_t>(index(history.process(operations[i])));
    if (keeps_its_place(history, operations[i])) continue;
    const bool is_free = !spare.empty() && spare.top().first < history.call(operations[i]);
    process[i] = is_free ? spare.top().second : -1 - static_cast<std::int64_t>(spare.size());
    if (is_free) spare.pop();
    spare.emplace(relations.settled(operations[i]), process[i]);
  }
  Header header = bare_header(history);
  header.only_real_time = header.keeps_update_order = false;
  return retold(history, operations, std::move(header), [&, next = process.begin()](Operation& row, HistoryBuilder& builder) mutable {
    row.process = builder.process(*next++);
    row.value = builder.value(history.value_at(row.value));
    row.expected = builder.value(history.value_at(row.expected));
  });
}

/// Decides a serial model on a closed set of one key's operations.
Finding decide_part(const BaseRelations& relations, std::span<const OpId> operations, const Model& model, Budget& budget, Path path) {
  const SubHistory part = part_with_sessions(relations, operations);
  const BaseRelations of_part(part.history);
  return in_whole(TransactionalEngine(of_part, UnknownCas::found_expected).decide_from_sources(model, budget, path), part);
}

/// Whether each of the reads is linearizable alone with the updates. All are of one key. A counterexample to linearizability with one read
/// is also one to that; one with several says only where to look.
Finding each_read_alone(const History& history, const std::vector<OpId>& updates, std::span<const OpId> reads, Budget& budget) {
  if (budget.spent_now()) return Finding::unknown(kSweep, budget.reason());
  std::vector<OpId> operations;
  std::ranges::merge(updates, reads, std::back_inserter(operations));
  const SubHistory part = bare_part(history, operations);
  const BaseRelations relations(part.history);
  if (std::vector<OpId> order; Sweep(relations, budget).append_order(KeyId{}, Sweep::Respects::real_time_except_between_reads, order))
    return Finding::satisfied(kSweep);
  Finding finding = in_whole(Engine(relations).decide(kLinearizable, budget), part);
  const auto is_plain_read = [&](OpId op) { return history.kind(op) == Kind::read; };
  if (finding.answer != Answer::violated || std::count_if(finding.core.begin(), finding.core.end(), is_plain_read) <= 1) return finding;
  finding = each_read_alone(history, updates, reads.first(reads.size() / 2), budget);
  return finding.answer != Answer::satisfied ? finding : each_read_alone(history, updates, reads.subspan(reads.size() / 2), budget);
}

}  // namespace

Engine::Engine(const BaseRelations& relations)
    : relations_(relations), writing_(relations), expecting_(relations, UnknownCas::found_expected) {}

Finding Engine::decide(const Model& model, Budget& budget, Path path) {
  if (model.scope == Scope::per_key) return decide_by_keys(model, budget, path);
  Finding finding = decide_by_theory(model, budget, path);
  if (model == kCausalConvergent && !relations_.history().transactional())
    std::erase_if(finding.witness, [&](OpId op) { return !relations_.writes(op); });
  // Timed-out writes can make the search for sources long, but they never hide a violation of these two.
  for (const Model* weaker : {&kReadYourWrites, &kMonotonicReads}) {
    if (path != Path::fast || finding.answer != Answer::unknown || model == *weaker) break;
    if (!implies_on(relations_.history(), model, *weaker, false)) continue;
    if (unrefuted_.contains(weaker)) continue;
    if (Finding other = decide_by_theory(*weaker, budget, path); other.answer == Answer::violated) return other;
    if (!budget.spent_now()) unrefuted_.insert(weaker);
  }
  return finding;
}

Finding Engine::decide_by_theory(const Model& model, Budget& budget, Path path) {
  const bool cas_reads = model.unknown_cas == UnknownCas::found_expected && !relations_.history().transactional();
  return (cas_reads ? expecting_ : writing_).decide_from_sources(model, budget, path);
}

Finding Engine::decide_by_keys(const Model& model, Budget& budget, Path path) {
  const History& history = relations_.history();
  Finding whole = Finding::satisfied(kSweep);
  Sweep sweep(relations_, budget);
  for (std::size_t k = 0; k < history.key_count(); ++k) {
    const KeyId key = id_at<KeyId>(k);
    if (path != Path::complete) {
      Finding guess = history.timed() ? guess_key(sweep, key, budget, whole.witness) : Finding::unknown(kSweep, "");
      if (guess.answer == Answer::satisfied) continue;
      if (guess.answer == Answer::violated && model.needs_times) return guess;
      const bool needs_no_times = !model.needs_times && !history.header().reads_in_time;
      if (needs_no_times && sweep.append_order(key, Sweep::Respects::nothing_else, whole.witness)) continue;
    }
    if (relations_.on_key(key).empty()) continue;
    Finding finding =
        decide_part(relations_, relations_.on_key(key), model.needs_times ? kStrictSerializable : kSerializable, budget, path);
    if (finding.answer == Answer::violated || (finding.answer == Answer::unknown && budget.spent_now())) return finding;
    if (whole.answer == Answer::satisfied) whole.answer = finding.answer, whole.reason = finding.reason, whole.engine = finding.engine;
    whole.witness.insert(whole.witness.end(), finding.witness.begin(), finding.witness.end());
  }
  return whole;
}

Finding Engine::guess_key(Sweep& sweep, KeyId key, Budget& budget, std::vector<OpId>& order) {
  if (sweep.append_order(key, Sweep::Respects::real_time, order)) return Finding::satisfied(kSweep);
  // Refuting comes first, because the interleaving takes longest when it fails.
  std::call_once(accesses_once_, [&] { accesses_.emplace(relations_, UnknownCas::found_expected); });
  if (!accesses_->inconsistencies().empty())
    return Finding::violated("values", accesses_->closed(accesses_->inconsistencies().front().operations));
  if (const std::vector<OpId> suspects = around_stale_pair(*accesses_, key); !suspects.empty()) {
    Finding finding = decide_part(relations_, suspects, kStrictSerializable, budget, Path::automatic);
    if (finding.answer == Answer::violated) return finding;
  }
  if (append_interleaving(relations_, key, budget, order)) return Finding::satisfied(kSweep);
  return Finding::unknown(kSweep, "none of the guessed orders is valid");
}

Finding Engine::guess_linearization(Budget& budget) {
  Finding finding = Finding::satisfied(kSweep);
  Sweep sweep(relations_, budget);
  for (std::size_t key = 0; key < relations_.history().key_count(); ++key) {
    if (guess_key(sweep, id_at<KeyId>(key), budget, finding.witness).answer != Answer::satisfied)
      return Finding::unknown(kSweep, "none of the guessed orders is valid");
  }
  return finding;
}

Finding Engine::decide_regular(Budget& budget) {
  const History& history = relations_.history();
  for (std::size_t key = 0; key < history.key_count(); ++key) {
    std::vector<OpId> updates, reads;
    for (const OpId op : relations_.on_key(id_at<KeyId>(key))) (history.kind(op) == Kind::read ? reads : updates).push_back(op);
    if (updates.empty() && reads.empty()) continue;
    if (Finding finding = each_read_alone(history, updates, reads, budget); finding.answer != Answer::satisfied) return finding;
  }
  return Finding::satisfied(kSweep);
}

Finding Engine::decide_sources_in_time() {
  const transactional::Accesses accesses(relations_);
  if (!accesses.inconsistencies().empty()) return Finding::violated("values", accesses.closed(accesses.inconsistencies()[0].operations));
  for (std::size_t i = 0; i < accesses.read_count(); ++i) {
    const transactional::ExternalRead& read = accesses.external_read(i);
    const auto is_late = [&](OpId write) { return is_in_the_future(relations_, write, read.op); };
    if (accesses.may_read_initial(read)) continue;
    const std::vector<OpId> sources = read.source == kOpen ? accesses.candidates(read) : std::vector{read.source};
    if (std::ranges::all_of(sources, is_late)) return Finding::violated("times", accesses.closed({read.op}));
  }
  return Finding::satisfied(kSweep);
}

}  // namespace clio::versions
