// Keys that the sweep takes (sweep.hpp) cost no search. The others go to the engine for linearizability.
//
// Each read alone. Reads that are linearizable together are so alone, so the engine gets them in groups. A group that fails is split into
// every other read, because reads that disagree are close in time. Splitting ends when a key has one read left.
//
// Convergence. Final reads that agree can all follow the first of them to return, so it suffices that each fits alone. For the same reason
// only those elements of a set need a search on which the reads differ.
//
// Without an order of the updates the search has far too many choices, so it first tries the order that their recorded times give. A user's
// object gets a greedy guess before that (greedy_orders.hpp). Tested by tests/oracle against the reference, and by
// tests/checker/asynchronous.

#include "checker/asynchronous/questions.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "checker/asynchronous/changed_histories.hpp"
#include "checker/asynchronous/greedy_orders.hpp"
#include "checker/asynchronous/sweep.hpp"
#include "checker/budget/limit_reached.hpp"
#include "checker/engines/elements.hpp"
#include "checker/engines/linearizable/attempt.hpp"
#include "checker/engines/linearizable/own_order.hpp"
#include "checker/engines/versions/version_engine.hpp"
#include "checker/history/bare_part.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/parts.hpp"
#include "checker/minimise/few_elements.hpp"
#include "checker/objects/small.hpp"
#include "checker/support/assert.hpp"
#include "checker/support/name_list.hpp"
#include "checker/validate/validate.hpp"

namespace clio::asynchronous {
namespace {

void require_valid(const std::string& wrong) {
  if (!wrong.empty()) assertion_failed("the claim that the evidence is valid (validator: " + wrong + ")", __FILE__, __LINE__);
}

/// The questions about one view. Its methods return at the first violation, and keep what stays unknown for finish().
class ViewQuestions {
 public:
  ViewQuestions(const BaseRelations& relations, const History& view, Budget& budget, Path path)
      : relations_(relations), view_(view), budget_(budget), path_(path), proofs_(view) {}

  Finding each_read() {
    std::vector<OpId> reads;  // key by key
    std::vector<KeyId> unread;
    if (violated(sweep_all())) return result_;
    for (std::size_t k = 0; k < view_.key_count(); ++k) {
      const KeyId key = id_at<KeyId>(k);
      if (swept(key) && (view_.header().only_real_time || !linearizable::own_order_matters(relations_, key))) continue;
      std::vector<OpId> of_key;
      bool certain = false;
      for (const OpId op : relations_.on_key(key)) {
        certain = certain || view_.status(op) == Status::ok;
        if (view_.status(op) == Status::ok && is_read(view_, op)) of_key.push_back(op);
      }
      if (certain && of_key.empty()) unread.push_back(key);
      const std::set<OpId> proved = guess_greedily(of_key, of_key.size());
      std::ranges::copy_if(of_key, std::back_inserter(reads), [&](OpId read) { return !proved.contains(read); });
    }
    if (!unread.empty() && violated(search(with_updates({}, unread), std::nullopt))) return result_;
    if (!reads.empty() && wants_guesses()) {
      old_reads_ = with_earlier_reads(relations_.history(), kNever);
      unordered_reads_ = with_earlier_reads(view_, kNever);
    }
    if (!reads.empty() && violated_alone(reads)) return result_;
    if (result_.answer == Answer::satisfied) require_valid(proofs_.check_complete());
    return result_;
  }

  Finding converges(std::span<const OpId> final_reads) {
    std::map<KeyId, std::vector<OpId>> by_key;
    for (const OpId read : final_reads) by_key[view_.key(read)].push_back(read);
    std::vector<OpId> searched;
    if (violated(sweep_all())) return result_;
    for (const auto& [key, reads] : by_key) {
      if (swept(key) && validate::reads_agree(view_, reads)) continue;
      if (guess_greedily(reads, 1).size() == reads.size()) continue;
      if (!swept(key) || view_.object() != Object::set) {
        searched.insert(searched.end(), reads.begin(), reads.end());
      } else if (violated(search_differences(key, reads))) {
        return result_;
      }
    }
    if (!searched.empty() && violated(search(with_updates(searched), std::nullopt))) return result_;
    if (result_.answer == Answer::satisfied) require_valid(proofs_.check_complete());
    return result_;
  }

 private:
  [[nodiscard]] bool swept(KeyId key) const { return std::ranges::binary_search(swept_, key); }

  Finding sweep_all() {
    for (std::size_t k = 0; k < view_.key_count() && path_ != Path::complete; ++k) {
      if (sweep_applies(relations_, view_, id_at<KeyId>(k))) swept_.push_back(id_at<KeyId>(k));
    }
    if (swept_.empty()) return Finding::satisfied({});
    std::vector<OpId> core =
        sweep(relations_, view_, swept_, budget_, [&](const validate::ReadProof& proof) { require_valid(proofs_.check(proof)); });
    return core.empty() ? Finding::satisfied("sweep") : Finding::violated("sweep", std::move(core));
  }

  /// Merges the finding into the result. True if the result is now violated.
  bool violated(Finding finding) {
    result_ = finding.answer == Answer::violated ? std::move(finding) : both(std::move(result_), finding);
    return result_.answer == Answer::violated;
  }

  /// The reads, and all updates of their keys and of `keys`; sorted. The reads of one key are adjacent.
  [[nodiscard]] std::vector<OpId> with_updates(std::span<const OpId> reads, std::vector<KeyId> keys = {}) const {
    std::vector<OpId> operations(reads.begin(), reads.end());
    for (const OpId read : reads) {
      if (keys.empty() || keys.back() != view_.key(read)) keys.push_back(view_.key(read));
    }
    for (const KeyId key : keys) {
      for (const OpId op : relations_.on_key(key)) {
        if (view_.status(op) != Status::fail && !is_read(view_, op)) operations.push_back(op);
      }
    }
    std::ranges::sort(operations);
    return operations;
  }

  [[nodiscard]] bool wants_guesses() const {
    const bool ordered_already = &view_ == &relations_.history() || view_.object() == Object::counter;
    return !ordered_already && relations_.history().timed() && path_ != Path::complete;
  }

  /// For eventual on a user's object: the reads of one key that a guess proves, if it needs no more than `orders_max` orders.
  std::set<OpId> guess_greedily(std::span<const OpId> reads, std::size_t orders_max) {
    const History& recorded = relations_.history();
    if (view_.object() != Object::user || &view_ == &recorded || path_ == Path::complete || reads.empty()) return {};
    std::vector<OpId> by_call = with_updates({}, {view_.key(reads.front())});
    std::ranges::sort(by_call, [&](OpId a, OpId b) { return earlier_in_program(recorded, a, b); });
    budget_.begin_search();
    std::vector<std::vector<OpId>> orders = greedy_orders(view_, by_call, reads, budget_);
    if (orders.size() > orders_max) return {};
    std::set<OpId> proved;
    for (std::vector<OpId>& order : orders) {
      stop_if_spent_now(&budget_);
      std::vector<OpId> its_reads;
      std::ranges::copy_if(order, std::back_inserter(its_reads), [&](OpId op) { return is_read(view_, op); });
      const SubHistory part = bare_part(view_, with_updates(its_reads));
      for (OpId& op : order) op = id_at<OpId>(static_cast<std::size_t>(std::ranges::lower_bound(part.origin, op) - part.origin.begin()));
      require_valid(proofs_.check(part, order));
      proved.insert(its_reads.begin(), its_reads.end());
      add_names(result_.engine, "greedy orders");
    }
    return proved;
  }

  /// Looks for a linearization of the operations. Without an `effort` the search is complete.
  Finding search(std::span<const OpId> operations, std::optional<Effort> effort) {
    stop_if_spent_now(&budget_);
    const SubHistory part = bare_part(unordered_reads_ ? *unordered_reads_ : view_, operations);
    Finding finding;
    for (const History* stricter : {&relations_.history(), old_reads_ ? &std::as_const(*old_reads_) : nullptr}) {
      if (stricter == nullptr || !wants_guesses() || finding.answer == Answer::satisfied) continue;
      const SubHistory guess = bare_part(*stricter, operations);
      finding = attempt_linearizable(BaseRelations(guess.history), budget_, Effort::brief);
    }
    if (finding.answer != Answer::satisfied) {
      const BaseRelations relations(part.history);
      finding = effort ? attempt_linearizable(relations, budget_, *effort) : decide_linearizable(relations, budget_, path_);
    }
    if (finding.answer == Answer::satisfied) require_valid(proofs_.check(part, finding.witness));
    finding.core = in_whole(part, std::move(finding.core));
    if (finding.first_wrong != kNoOp) finding.first_wrong = part.origin[index(finding.first_wrong)];
    return finding;
  }

  bool violated_alone(std::span<const OpId> reads) {
    const auto same_key = [&](OpId a, OpId b) { return view_.key(a) == view_.key(b); };
    const bool alone = std::ranges::adjacent_find(reads, same_key) == reads.end();
    Finding finding = search(with_updates(reads), alone ? std::nullopt : std::optional(Effort::brief));
    const auto blamed = std::count_if(finding.core.begin(), finding.core.end(), [&](OpId op) { return is_read(view_, op); });
    if (alone || finding.answer == Answer::satisfied || (finding.answer == Answer::violated && blamed <= 1)) {
      return violated(std::move(finding));
    }
    budget_.begin_search();
    std::vector<OpId> even, odd;
    for (std::size_t i = 0; i < reads.size(); ++i) (i % 2 == 0 ? even : odd).push_back(reads[i]);
    return violated_alone(even) || violated_alone(odd);
  }

  /// Decides the final reads of a set, each of which fits alone.
  Finding search_differences(KeyId key, std::span<const OpId> reads) {
    std::set<Value> uncertain, differing;
    for (const OpId op : relations_.on_key(key)) {
      if (view_.status(op) == Status::unknown) uncertain.insert(view_.value_at(view_.value(op)));
    }
    std::map<Value, std::size_t> shown;
    std::size_t whole_reads = 0;
    for (const OpId read : reads) {
      if (view_.kind(read) == Kind::contains) {
        differing.insert(view_.value_at(view_.value(read)));
        continue;
      }
      ++whole_reads;
      for (const Value& value : shown_by(view_, read)) ++shown[value];
    }
    for (const auto& [value, count] : shown) {
      if (count == whole_reads) continue;
      if (!uncertain.contains(value)) {  // nothing can have changed it between the reads
        differing = {value};
        break;
      }
      differing.insert(value);
    }
    const SubHistory part = projected(view_, {.operations = with_updates(reads), .elements = {differing.begin(), differing.end()}});
    Finding finding = linearization_of(part.history, budget_);
    finding.core = in_whole(part, std::move(finding.core));
    return finding;
  }

  const BaseRelations& relations_;
  const History& view_;
  Budget& budget_;
  Path path_;
  validate::ReadProofs proofs_;
  std::vector<KeyId> swept_;
  std::optional<History> old_reads_;        // the recorded history, in which reads may be as old as they like
  std::optional<History> unordered_reads_;  // the view, likewise; its updates are all unknown, so this only frees reads from each other
  Finding result_ = Finding::satisfied({});
};

}  // namespace

Finding both(Finding one, const Finding& other) {
  if (one.answer == Answer::unknown) return one;
  if (other.answer == Answer::unknown) return Finding::unknown(other.engine, other.reason);
  add_names(one.engine, other.engine);
  return one;
}

Finding linearization_of(const History& view, Budget& budget, Path path) {
  const BaseRelations relations(view, budget.jobs());
  Finding finding = view.header().version_order ? versions::Engine(relations).decide(kLinearizable, budget, path)
                                                : decide_linearizable(relations, budget, path);
  if (finding.answer == Answer::satisfied && !view.empty()) require_valid(validate_witness(view, kLinearizable, finding.witness));
  return finding;
}

Finding decide_briefly(const History& history, const Model& /*linearizable*/, Budget& budget) try {
  const BaseRelations relations(history);
  const std::span<const OpId> operations = relations.on_key(KeyId{});
  const bool one_read = std::count_if(operations.begin(), operations.end(), [&](OpId op) { return is_read(history, op); }) == 1;
  if (!one_read || !sweep_applies(relations, history, KeyId{}) || linearizable::own_order_matters(relations, KeyId{}))
    return attempt_linearizable(relations, budget, Effort::brief);
  std::vector<OpId> core = sweep(relations, history, std::array{KeyId{}}, budget, [](const validate::ReadProof&) {});
  return core.empty() ? Finding::satisfied("sweep") : Finding::violated("sweep", std::move(core));
} catch (const LimitReached&) {
  return Finding::unknown("sweep", budget.reason());
}

Finding each_read_alone(const BaseRelations& relations, const History& view, Budget& budget, Path path) try {
  return ViewQuestions(relations, view, budget, path).each_read();
} catch (const LimitReached&) {
  return Finding::unknown("each read alone", budget.reason());
}

Finding convergence(const BaseRelations& relations, const History& view, std::span<const OpId> final_reads, Budget& budget, Path path) try {
  return ViewQuestions(relations, view, budget, path).converges(final_reads);
} catch (const LimitReached&) {
  return Finding::unknown("convergence", budget.reason());
}

}  // namespace clio::asynchronous
