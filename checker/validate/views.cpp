// Checks the orders of processes against docs/semantics.md, "Registers". It reads only the history and the model's row.
//
// The definition orders all writes that took effect, and a view only some. That is enough if the view holds, with each operation, all
// writes that the row's base puts before it: the other writes can then follow at the end. They have an order there unless the base has a
// cycle. A cycle passes through the source of some read, and that source cannot be placed in the reader's view.
//
// Tested by tests/checker/evidence/views_test.cpp.
#include "checker/validate/views.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>

#include "checker/budget/limit_reached.hpp"
#include "checker/validate/closed.hpp"
#include "checker/validate/witness.hpp"

namespace clio::validate {
namespace {

class ViewChecker {
 public:
  ViewChecker(const History& history, const Model& model, const ViewWitness& witness)
      : history_(history), model_(model), witness_(witness), sessions_(history.process_count()), previous_(history.size(), kNoOp) {
    for (std::size_t i = 0; i < history.size(); ++i) sessions_[index(history.process(id_at<OpId>(i)))].push_back(id_at<OpId>(i));
    for (std::vector<OpId>& session : sessions_) {
      if (history.timed()) std::ranges::stable_sort(session, [&](OpId a, OpId b) { return history.call(a) < history.call(b); });
      OpId last_ok = kNoOp;
      for (const OpId op : session) {
        previous_[index(op)] = last_ok;
        if (ok(op)) last_ok = op;
      }
      std::erase_if(session, [&](OpId op) { return !ok(op); });
    }
  }

  std::string wrong(Budget* budget) {
    if (witness_.sources.size() != history_.size()) return "the list of sources does not have one entry for each operation";
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (!source_fits(id_at<OpId>(i))) return named(id_at<OpId>(i)) + " cannot have read from the source that the witness claims";
    }
    explained_.assign(history_.size(), false);
    std::vector<bool> has_view(sessions_.size());
    for (const ProcessView& view : witness_.views) {
      stop_if_spent_now(budget);
      if (index(view.process) >= sessions_.size()) return "the witness has an order for a process that does not exist";
      if (has_view[index(view.process)] && model_.agreed_by != Agreement::each_read)
        return "the witness has two orders for the same process";
      has_view[index(view.process)] = true;
      if (std::string why = wrong_view(view); !why.empty()) return why;
    }
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (reads(id_at<OpId>(i)) && !explained_[i]) return "no per-process order explains the result of " + named(id_at<OpId>(i));
    }
    return {};
  }

 private:
  static constexpr std::uint32_t kAbsent = std::numeric_limits<std::uint32_t>::max();

  [[nodiscard]] bool ok(OpId op) const { return history_.status(op) == Status::ok; }
  [[nodiscard]] bool reads(OpId op) const { return ok(op) && (history_.kind(op) == Kind::read || history_.kind(op) == Kind::cas); }
  [[nodiscard]] bool writes(OpId op) const {
    if (history_.status(op) == Status::fail || history_.kind(op) == Kind::read) return false;
    return history_.kind(op) != Kind::cas || !ok(op) || history_.success(op);
  }
  /// Also true of an unknown compare-and-set, in the rows where it found what it expected.
  [[nodiscard]] bool may_have_source(OpId op) const {
    return reads(op) || (model_.unknown_cas == UnknownCas::found_expected && history_.kind(op) == Kind::cas && writes(op));
  }
  [[nodiscard]] OpId source(OpId op) const { return may_have_source(op) ? witness_.sources[index(op)] : kNoOp; }
  [[nodiscard]] bool placed(OpId op) const { return op == kNoOp || rank_[index(op)] != kAbsent; }

  [[nodiscard]] bool source_fits(OpId op) const {
    const OpId from = source(op);
    if (from != kNoOp && (index(from) >= history_.size() || from == op || !writes(from) || history_.key(from) != history_.key(op)))
      return false;
    if (!reads(op)) return true;
    if (from != kNoOp && session_ordered(history_, op, from)) return false;
    ValueId found = history_.initial(history_.key(op));
    if (from != kNoOp) found = history_.kind(from) == Kind::erase ? kNull : history_.value(from);
    if (history_.kind(op) == Kind::read) return found == history_.value(op);
    return (found == history_.expected(op)) == history_.success(op);
  }

  std::string wrong_view(const ProcessView& view) {
    if (!view.serial && model_.sees == Visibility::arbitrated_before) return "a per-process order omits that process's reads";
    if (std::string why = wrong_order(view); !why.empty()) return why;
    if (model_.agreed_by == Agreement::everyone && !keeps_agreed_order(view))
      return "a per-process order contradicts the write order that all processes must share";
    const std::vector<OpId>& session = sessions_[index(view.process)];
    if (view.serial && !session.empty() && !placed(session.back()))
      return named(session.back()) + " is missing from the order of its own process";
    seen_.assign(history_.size(), false);
    walked_.assign(history_.size(), false);
    newest_.assign(history_.key_count(), {kNoOp, kNoOp});
    auto next = view.reads.begin();
    for (const OpId op : session) {
      if (reads(op)) see_before(op);
      if (reads(op) && next != view.reads.end() && *next == op) {
        if (!sees_nothing_newer(op)) return named(op) + " misses a write that it must see";
        explained_[index(*next++)] = true;
      }
      if (model_.sees == Visibility::session) see(op);
    }
    return next == view.reads.end() ? "" : "a per-process order lists a read that the process did not perform at that point";
  }

  /// Ranks the operations, and checks that the order extends the base. In a serial order each read must return the last write.
  std::string wrong_order(const ProcessView& view) {
    rank_.assign(history_.size(), kAbsent);
    walked_.assign(history_.size(), false);
    std::vector<OpId> last_write(history_.key_count(), kNoOp);
    const auto own_read = [&](OpId op) { return view.serial && reads(op) && history_.process(op) == view.process; };
    const auto source_placed = [&](OpId op) { return model_.extends != Base::causal || placed(source(op)); };
    std::uint32_t rank = 0;
    for (const OpId op : view.order) {
      if (index(op) >= history_.size() || placed(op) || !(writes(op) || own_read(op)))
        return named(op) + " appears twice in a per-process order, or is neither a write nor one of that process's reads";
      if (!source_placed(op)) return named(op) + " is ordered before the write that it read from";
      OpId before = previous_[index(op)];
      for (; before != kNoOp && !writes(before) && !own_read(before) && !walked_[index(before)]; before = previous_[index(before)]) {
        if (!source_placed(before)) return named(op) + " comes before a write that its process had read";
        walked_[index(before)] = true;
      }
      if (!placed(before) && !walked_[index(before)]) return named(op) + " comes before an earlier operation of its process";
      OpId& last = last_write[index(history_.key(op))];
      if (own_read(op) && last != source(op))
        return named(op) + " does not return the last write that precedes it in the order of its process";
      if (writes(op)) last = op;
      rank_[index(op)] = rank++;
    }
    return {};
  }

  [[nodiscard]] bool keeps_agreed_order(const ProcessView& view) const {
    auto at = witness_.agreed.begin();
    return std::ranges::all_of(view.order, [&](OpId op) {
      if (writes(op)) at = std::find(at, witness_.agreed.end(), op);
      return !writes(op) || at != witness_.agreed.end();
    });
  }

  /// Adds what this read must see, beyond what the earlier reads of its process must.
  void see_before(OpId read) {
    const OpId from = source(read);
    if (model_.sees == Visibility::causal) return see_causal_past(read);
    if (from == kNoOp) return;
    if (model_.sees == Visibility::read_then_session) see(from);  // no read has to be newer than its own source
    const bool writes_before = model_.sees == Visibility::session_then_read;
    if (!writes_before && model_.sees != Visibility::read_then_session_then_read) return;
    for (OpId op = previous_[index(from)]; op != kNoOp && !walked_[index(op)]; op = previous_[index(op)]) {
      walked_[index(op)] = true;
      see(writes_before ? op : source(op));
    }
  }

  void see_causal_past(OpId read) {
    std::vector<OpId> open{previous_[index(read)], source(read)};
    while (!open.empty()) {
      const OpId op = open.back();
      open.pop_back();
      if (op == kNoOp || walked_[index(op)]) continue;
      walked_[index(op)] = true;
      see(op);
      open.insert(open.end(), {previous_[index(op)], source(op)});
    }
  }

  /// A write that is not in the view counts as newer than all that are.
  void see(OpId op) {
    if (op == kNoOp || !writes(op) || seen_[index(op)]) return;
    seen_[index(op)] = true;
    for (OpId& newer : newest_[index(history_.key(op))]) {
      if (op != kNoOp && (newer == kNoOp || rank_[index(op)] > rank_[index(newer)])) std::swap(op, newer);
    }
  }

  [[nodiscard]] bool sees_nothing_newer(OpId read) const {
    const std::array<OpId, 2>& newest = newest_[index(history_.key(read))];
    const OpId other = newest[0] == read ? newest[1] : newest[0], from = source(read);
    if (from == kNoOp) return other == kNoOp;
    return placed(from) && (other == kNoOp || rank_[index(other)] <= rank_[index(from)]);
  }

  const History& history_;
  const Model& model_;
  const ViewWitness& witness_;
  std::vector<std::vector<OpId>> sessions_;  // the ok operations of each process, in program order
  std::vector<OpId> previous_;               // by operation: the last ok one before it in its process
  std::vector<bool> explained_;
  // Of the view at hand.
  std::vector<std::uint32_t> rank_;
  std::vector<bool> seen_, walked_;
  std::vector<std::array<OpId, 2>> newest_;  // by key: the two newest writes that reads must see; two, since a cas need not see itself
};

}  // namespace

std::string wrong_views(const History& history, const Model& model, const ViewWitness& witness, Budget* budget) {
  return ViewChecker(history, model, witness).wrong(budget);
}

}  // namespace clio::validate
