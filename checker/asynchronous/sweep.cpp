// One read is linearizable with the updates if it can take effect at some instant of its interval: after every update that has returned by
// then, and after any choice of those that are open.
//
// The sweep walks through calls and returns in the order of time, and keeps what the object may hold. A call only adds possibilities, and
// a return only takes some away. So a waiting read is tried just before each return, and only if an update was called since its last try.
// Tested by tests/oracle against the reference, and by tests/checker/asynchronous on large histories.

#include "checker/asynchronous/sweep.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <unordered_set>

#include "checker/asynchronous/subset_sum.hpp"
#include "checker/budget/limit_reached.hpp"
#include "checker/engines/elements.hpp"
#include "checker/engines/linearizable/time_order.hpp"
#include "checker/objects/small.hpp"

namespace clio::asynchronous {
namespace {

using linearizable::AtTime;
using linearizable::kBeforeAllTime;
using validate::ReadProof;

/// A value is overwritten once a write returns that was called after all writes of the value had returned.
/// All keys are swept at once, because following one key through a long history would miss the cache at every operation.
class SweptRegisters {
 public:
  SweptRegisters(const BaseRelations& relations, const History& view)
      : relations_(relations), view_(view), sources_(relations.cell_count(), kNoOp), latest_call_(view.key_count()) {}

  void call(OpId write) {
    OpId& source = sources_[index(relations_.write_cell(write))];
    if (source == kNoOp || settled(view_, write) > settled(view_, source)) source = write;
  }
  void end(OpId write) {
    std::optional<Time>& latest = latest_call_[index(view_.key(write))];
    latest = std::max(latest.value_or(kBeforeAllTime), view_.call(write));
  }

  bool allows(ReadProof& proof) const {
    const CellId cell = relations_.read_cell(proof.read);
    const std::optional<Time>& latest_call = latest_call_[index(view_.key(proof.read))];
    proof.source = sources_[index(cell)];
    return proof.source == kNoOp ? relations_.is_initial(cell) && !latest_call : settled(view_, proof.source) >= latest_call;
  }

 private:
  const BaseRelations& relations_;
  const History& view_;
  std::vector<OpId> sources_;                     // by cell: of its writes that were called, the last to return
  std::vector<std::optional<Time>> latest_call_;  // by key: of the writes that have returned
};

/// Each element is a register that is in or out. A list also keeps the order of appends that do not overlap.
class SweptElements {
 public:
  SweptElements(const History& view, std::span<const OpId> operations)
      : view_(view), numbers_(view, operations), states_(numbers_.size()) {}

  void call(OpId update) {
    change(update, [&](Side& side) {
      side.latest_end = std::max(side.latest_end, settled(view_, update));
      side.first_call = std::min(side.first_call, view_.call(update));
      side.called = true;
    });
  }
  void end(OpId update) {
    change(update, [&](Side& side) {
      side.latest_call = std::max(side.latest_call, view_.call(update));
      side.ended = true;
    });
  }

  bool allows(const ReadProof& proof) {
    if (view_.kind(proof.read) == Kind::contains) {
      const State& state = states_[numbers_.of(proof.read)];
      return view_.success(proof.read) ? state.may_be_in : !state.must_be_in;
    }
    const Value::Array& shown = shown_by(view_, proof.read);
    const bool ordered = view_.object() == Object::list;
    std::size_t required = 0;
    Time earliest_end = kNever;
    ++tries_;
    // Backwards, because the newest elements are the likeliest not to be there yet.
    for (auto value = shown.rbegin(); value != shown.rend() && shown.size() >= required_; ++value) {
      const std::uint32_t number = numbers_.find(*value);
      if (number == Elements::kNone) return false;
      State& state = states_[number];
      if (!state.may_be_in || std::exchange(state.last_try, tries_) == tries_) return false;
      required += state.must_be_in ? 1 : 0;
      if (!ordered) continue;
      if (state.adds.first_call > earliest_end) return false;
      earliest_end = std::min(earliest_end, state.adds.latest_end);
    }
    return required == required_;
  }

 private:
  /// The adds or the removes of an element.
  struct Side {
    Time first_call = kNever, latest_end = kBeforeAllTime;  // of those that were called
    Time latest_call = kBeforeAllTime;                      // of those that have returned
    bool called = false, ended = false;
  };
  struct State {
    std::uint64_t last_try = 0;
    bool may_be_in = false, must_be_in = false;
    Side adds, removes;
  };

  void change(OpId update, const auto& edit) {
    State& state = states_[numbers_.of(update)];
    edit(view_.kind(update) == Kind::remove ? state.removes : state.adds);
    required_ -= state.must_be_in ? 1 : 0;
    state.may_be_in = state.adds.called && state.adds.latest_end >= state.removes.latest_call;
    state.must_be_in = state.adds.ended && (!state.removes.called || state.removes.latest_end < state.adds.latest_call);
    required_ += state.must_be_in ? 1 : 0;
  }

  const History& view_;
  Elements numbers_;
  std::vector<State> states_;
  std::size_t required_ = 0;  // elements that must be in
  std::uint64_t tries_ = 0;
};

class SweptCounter {
 public:
  SweptCounter(const History& view, KeyId key, Budget& budget) : view_(view), budget_(budget), sum_(number(view.initial(key))) {}

  void call(OpId add) {
    const std::int64_t delta = number(view_.value(add));
    if (delta != 0) ++open_[delta];
    (delta < 0 ? least_ : most_) += delta;
  }
  void end(OpId add) {
    const std::int64_t delta = number(view_.value(add));
    if (delta != 0 && --open_[delta] == 0) open_.erase(delta);
    (delta < 0 ? least_ : most_) -= delta;
    sum_ += delta;
  }

  bool allows(ReadProof& proof) {
    constexpr std::size_t kFewDeltas = 64;
    const Sum wanted = number(view_.value(proof.read)) - sum_;
    if (wanted < least_ || wanted > most_) return false;
    if (open_.size() > kFewDeltas) budget_.begin_search();
    addends_.clear();
    for (const auto& [delta, count] : open_) addends_.push_back({delta, count});
    proof.addends = addends_;
    return choose_addends(addends_, wanted, budget_);
  }

 private:
  struct LargestFirst {
    static std::pair<Sum, bool> rank(Sum delta) { return {delta < 0 ? delta : -delta, delta < 0}; }
    bool operator()(std::int64_t a, std::int64_t b) const { return rank(a) < rank(b); }
  };
  [[nodiscard]] std::int64_t number(ValueId value) const {
    return ValueTable::is_small(value) ? static_cast<std::int64_t>(value) : *view_.values().entry(value).as_int();
  }

  const History& view_;
  Budget& budget_;
  Sum sum_;                   // with the additions that have returned
  Sum least_ = 0, most_ = 0;  // that the open ones can add
  std::map<std::int64_t, std::uint32_t, LargestFirst> open_;
  std::vector<Addend> addends_;
};

bool only_looks(const History& view, OpId op) { return view.kind(op) == Kind::read || view.kind(op) == Kind::contains; }

/// The first read to return that fits at no instant, or kNoOp.
template <class Swept>
OpId first_misfit(Swept object, const History& view, std::span<const OpId> operations, Budget& budget,
                  const std::function<void(const ReadProof&)>& proved) {
  std::vector<AtTime> calls, ends, scratch;
  calls.reserve(operations.size());
  ends.reserve(operations.size());
  for (const OpId op : operations) {
    calls.push_back({view.call(op), static_cast<std::uint32_t>(op)});
    if (view.status(op) == Status::ok) ends.push_back({settled(view, op), static_cast<std::uint32_t>(op)});
  }
  sort_by_time(calls, scratch);
  sort_by_time(ends, scratch);
  std::vector<OpId> untried, tried;  // the waiting reads
  auto next = calls.begin();
  for (const AtTime& end : ends) {
    stop_if_spent(&budget);
    for (; next != calls.end() && next->at <= end.at; ++next) {
      const auto op = static_cast<OpId>(next->what);
      if (only_looks(view, op)) {
        untried.push_back(op);
        continue;
      }
      object.call(op);
      untried.insert(untried.end(), tried.begin(), tried.end());
      tried.clear();
    }
    for (const OpId read : untried) {
      ReadProof proof{.read = read, .instant = end.at};
      object.allows(proof) ? proved(proof) : tried.push_back(read);
    }
    untried.clear();
    const auto op = static_cast<OpId>(end.what);
    if (!only_looks(view, op)) object.end(op);
    if (std::ranges::contains(tried, op)) return op;
  }
  return kNoOp;
}

/// The read, the last write that had returned before it, and the best of its sources. Real time excludes the other sources.
std::vector<OpId> core_of_register(const History& view, std::span<const OpId> operations, OpId read) {
  OpId source = kNoOp, overwrite = kNoOp;
  const auto merit = [&](OpId write) { return std::pair(!in_real_time_order(view, read, write), settled(view, write)); };
  for (const OpId op : operations) {
    if (only_looks(view, op) || view.key(op) != view.key(read)) continue;
    if (view.value(op) == view.value(read) && (source == kNoOp || merit(op) > merit(source))) source = op;
    if (in_real_time_order(view, op, read) && (overwrite == kNoOp || view.call(op) >= view.call(overwrite))) overwrite = op;
  }
  std::vector<OpId> core{read, source, overwrite};
  std::erase(core, kNoOp);
  std::ranges::sort(core);
  return core;
}

std::vector<OpId> sweep_registers(const BaseRelations& relations, const History& view, std::span<const KeyId> keys, Budget& budget,
                                  const std::function<void(const ReadProof&)>& proved) {
  std::vector<bool> wanted(view.key_count());
  for (const KeyId key : keys) wanted[index(key)] = true;
  std::vector<OpId> operations;
  operations.reserve(relations.participant_count());
  for (std::size_t i = 0; i < view.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (takes_part(view, op) && wanted[index(view.key(op))]) operations.push_back(op);
  }
  const OpId read = first_misfit(SweptRegisters(relations, view), view, operations, budget, proved);
  return read == kNoOp ? std::vector<OpId>() : core_of_register(view, operations, read);
}

}  // namespace

bool sweep_applies(const BaseRelations& relations, const History& view, KeyId key) {
  const std::span<const OpId> all = relations.on_key(key);
  std::unordered_set<ValueId> appended;
  switch (view.object()) {
    case Object::counter:
    case Object::set: return true;
    case Object::register_: return !relations.has_cas() || std::ranges::none_of(all, [&](OpId op) { return view.kind(op) == Kind::cas; });
    case Object::list:
      return std::ranges::all_of(all, [&](OpId op) { return only_looks(view, op) || appended.insert(view.value(op)).second; });
    default: return false;
  }
}

std::vector<OpId> sweep(const BaseRelations& relations, const History& view, std::span<const KeyId> keys, Budget& budget,
                        const std::function<void(const ReadProof&)>& proved) {
  if (view.object() == Object::register_) return sweep_registers(relations, view, keys, budget, proved);
  for (const KeyId key : keys) {
    std::vector<OpId> operations;
    for (const OpId op : relations.on_key(key)) {
      if (view.status(op) != Status::fail) operations.push_back(op);
    }
    const bool counter = view.object() == Object::counter;
    const OpId read = counter ? first_misfit(SweptCounter(view, key, budget), view, operations, budget, proved)
                              : first_misfit(SweptElements(view, operations), view, operations, budget, proved);
    if (read == kNoOp) continue;
    // Of a set or list the later updates stay: they tell a future read from one out of thin air.
    std::erase_if(operations, [&](OpId op) { return only_looks(view, op) ? op != read : counter && in_real_time_order(view, read, op); });
    return operations;
  }
  return {};
}

}  // namespace clio::asynchronous
