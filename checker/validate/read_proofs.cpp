// A read at instant t is linearizable with the updates if the updates before it can be all that returned before t and some of those that
// are open at t. Open updates all overlap each other, so any choice among them is allowed.
// Tested by tests/checker/asynchronous/read_proofs_test.cpp.

#include "checker/validate/read_proofs.hpp"

#include <algorithm>
#include <iterator>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <unordered_map>
#include <vector>

#include "checker/history/final_reads.hpp"
#include "checker/validate/closed.hpp"
#include "checker/validate/specification.hpp"
#include "checker/validate/witness.hpp"

namespace clio::validate {
namespace {

constexpr Time kDawn = std::numeric_limits<Time>::min();

std::int64_t number_of(const History& history, ValueId value) { return *history.value_at(value).as_int(); }

Confirmation confirm_no_subset(std::span<const std::int64_t> deltas, Sum wanted, std::size_t& steps_left) {
  Sum least = 0, most = 0;
  for (const std::int64_t delta : deltas) (delta < 0 ? least : most) += delta;
  if (wanted < least || wanted > most) return Confirmation::confirmed;
  std::set<Sum> sums{0};
  for (const std::int64_t delta : deltas) {
    if (steps_left < sums.size()) return Confirmation::too_large;
    steps_left -= sums.size();
    for (const Sum sum : std::vector(sums.begin(), sums.end())) sums.insert(sum + delta);
  }
  return sums.contains(wanted) ? Confirmation::refuted : Confirmation::confirmed;
}

}  // namespace

/// What the updates of one counter, set or list allow at an instant that only moves forward.
class Moment {
 public:
  Moment(const History& history, KeyId key, std::vector<OpId> updates) : history_(history), key_(key), by_call_(std::move(updates)) {
    std::ranges::copy_if(by_call_, std::back_inserter(by_end_), [&](OpId op) { return history.status(op) == Status::ok; });
    std::ranges::stable_sort(by_call_, [&](OpId a, OpId b) { return history.call(a) < history.call(b); });
    std::ranges::stable_sort(by_end_, [&](OpId a, OpId b) { return latest_end(history, a) < latest_end(history, b); });
  }

  [[nodiscard]] KeyId key() const { return key_; }

  [[nodiscard]] bool allows(const ReadProof& proof) {
    if (proof.instant < std::exchange(now_, proof.instant)) return false;
    for (; called_ < by_call_.size() && history_.call(by_call_[called_]) <= now_; ++called_) call(by_call_[called_]);
    for (; ended_ < by_end_.size() && latest_end(history_, by_end_[ended_]) < now_; ++ended_) end(by_end_[ended_]);
    if (history_.object() == Object::counter) return adds_up(proof);
    if (history_.kind(proof.read) == Kind::read) return may_show(proof.read);
    return elements_[history_.value(proof.read)].may_be(history_.success(proof.read));
  }

 private:
  /// The updates of one kind on an element.
  struct Updates {
    std::optional<Time> latest_end;   // of those that were called
    std::optional<Time> latest_call;  // of those that have ended

    [[nodiscard]] bool may_be_last(const Updates& others) const { return latest_end && latest_end >= others.latest_call; }
  };
  struct Element {
    Updates adds, removes;
    Time first_call = 0;
    OpId last_read = kNoOp;

    [[nodiscard]] bool may_be(bool in) const { return in ? adds.may_be_last(removes) : !adds.latest_call || removes.may_be_last(adds); }
  };

  void call(OpId op) {
    if (history_.object() == Object::counter) {
      ++open_[number_of(history_, history_.value(op))];
      return;
    }
    if (const auto [element, added] = elements_.try_emplace(history_.value(op)); added) element->second.first_call = history_.call(op);
    raise(op, &Updates::latest_end, latest_end(history_, op));
  }
  void end(OpId op) {
    if (history_.object() == Object::counter) {
      --open_[number_of(history_, history_.value(op))];
      sum_ += number_of(history_, history_.value(op));
      return;
    }
    raise(op, &Updates::latest_call, history_.call(op));
  }
  void raise(OpId op, std::optional<Time> Updates::* member, Time time) {
    Element& element = elements_[history_.value(op)];
    Updates& updates = history_.kind(op) == Kind::remove ? element.removes : element.adds;
    std::optional<Time>& latest = updates.*member;
    certain_ -= element.may_be(false) ? 0 : 1;
    latest = std::max(latest.value_or(time), time);
    certain_ += element.may_be(false) ? 0 : 1;
  }

  [[nodiscard]] bool adds_up(const ReadProof& proof) {
    Sum sum = sum_ + number_of(history_, history_.initial(key_));
    bool available = true;
    for (const Addend& addend : proof.addends) {
      available = (open_[addend.delta] -= addend.count) >= 0 && available;
      sum += Sum{addend.delta} * addend.count;
    }
    for (const Addend& addend : proof.addends) open_[addend.delta] += addend.count;
    return available && sum == number_of(history_, history_.value(proof.read));
  }

  [[nodiscard]] bool may_show(OpId read) {
    std::size_t certain = 0;
    Time latest_call = kDawn;
    for (const Value& value : *history_.values().entry(history_.value(read)).as_array()) {
      ValueId id{};
      const auto found = history_.values().find(value, id) ? elements_.find(id) : elements_.end();
      if (found == elements_.end() || !found->second.may_be(true) || std::exchange(found->second.last_read, read) == read) return false;
      if (history_.object() == Object::list && *found->second.adds.latest_end < latest_call) return false;
      latest_call = std::max(latest_call, found->second.first_call);
      certain += found->second.may_be(false) ? 0 : 1;
    }
    return certain == certain_;
  }

  const History& history_;
  KeyId key_;
  std::vector<OpId> by_call_, by_end_;
  std::size_t called_ = 0, ended_ = 0;
  Time now_ = kDawn;
  Sum sum_ = 0;                                          // of the additions that have ended
  std::unordered_map<std::int64_t, std::int64_t> open_;  // how many, by delta
  std::unordered_map<ValueId, Element> elements_;
  std::size_t certain_ = 0;  // elements that must be there
};

struct ReadProofs::State {
  const History& history;
  std::vector<bool> proved;
  std::vector<std::vector<OpId>> updates;  // by key
  std::optional<Moment> moment;
  std::optional<Excluded> excluded;  // of registers
  std::vector<Time> first_end;       // by key: of its updates

  [[nodiscard]] bool has_source(const ReadProof& proof) const {
    const OpId read = proof.read, source = proof.source;
    const KeyId key = history.key(read);
    if (source == kNoOp) return history.value(read) == history.initial(key) && first_end[index(key)] >= history.call(read);
    return participates(history, source) && writes_register(history, source) && history.key(source) == key &&
           history.value(source) == history.value(read) && !excluded->holds(source, read);
  }
};

ReadProofs::ReadProofs(const History& history)
    : state_(new State{.history = history,
                       .proved = std::vector<bool>(history.size()),
                       .updates = std::vector<std::vector<OpId>>(history.key_count()),
                       .first_end = std::vector<Time>(history.key_count(), kNever)}) {
  std::vector<OpId> of_each_key;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (!participates(history, op) || is_read(history, op)) continue;
    const std::size_t key = index(history.key(op));
    if (state_->updates[key].empty()) of_each_key.push_back(op);
    state_->updates[key].push_back(op);
    state_->first_end[key] = std::min(state_->first_end[key], latest_end(history, op));
  }
  if (history.object() == Object::register_) state_->excluded.emplace(history, true, of_each_key);
}

ReadProofs::~ReadProofs() = default;

std::string ReadProofs::check(const ReadProof& proof) {
  const History& history = state_->history;
  const KeyId key = history.key(proof.read);
  if (proof.instant < history.call(proof.read) || proof.instant > latest_end(history, proof.read)) {
    return named(proof.read) + " has a linearization point that is not between its call and its return";
  }
  if (!state_->excluded && (!state_->moment || state_->moment->key() != key))
    state_->moment.emplace(history, key, state_->updates[index(key)]);
  if (!(state_->excluded ? state_->has_source(proof) : state_->moment->allows(proof)))
    return named(proof.read) + " cannot have its recorded result";
  state_->proved[index(proof.read)] = true;
  return {};
}

std::string ReadProofs::check(const SubHistory& part, std::span<const OpId> witness) {
  std::map<KeyId, std::size_t> updates;
  for (const OpId op : part.origin) updates[state_->history.key(op)] += is_read(state_->history, op) ? 0 : 1;
  for (const auto& [key, count] : updates) {
    if (count != state_->updates[index(key)].size())
      return "an update of key " + state_->history.key_name(key).to_json() + " is missing from the proof";
  }
  for (const OpId op : part.origin) state_->proved[index(op)] = true;
  return wrong_order_of_keys(part.history, kLinearizable, witness);
}

std::string ReadProofs::check_complete() const {
  for (std::size_t i = 0; i < state_->proved.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (!state_->proved[i] && state_->history.status(op) == Status::ok && is_read(state_->history, op))
      return named(op) + " is a successful read, but the witness does not explain its result";
  }
  return {};
}

bool reads_agree(const History& history, std::span<const OpId> reads) {
  const auto sorted = [&](OpId read) {
    Value::Array members = *history.values().entry(history.value(read)).as_array();
    std::ranges::sort(members);
    return members;
  };
  if (std::ranges::any_of(reads, [&](OpId read) { return history.kind(read) != Kind::read; })) return false;
  std::optional<Value::Array> first;
  return std::ranges::all_of(reads, [&](OpId read) {
    if (history.value(read) == history.value(reads.front())) return true;
    if (history.object() != Object::set) return false;
    if (!first) first = sorted(reads.front());
    return sorted(read) == *first;
  });
}

Confirmation confirm_impossible_sum(const History& history, OpId read) {
  Sum wanted = Sum{number_of(history, history.value(read))} - number_of(history, history.initial(history.key(read)));
  std::vector<OpId> overlapping;
  std::set<Time> instants{latest_end(history, read)};  // the choice is widest just before a return
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.key(op) != history.key(read) || history.kind(op) != Kind::add || !participates(history, op)) continue;
    if (before_in_real_time(history, op, read)) {
      wanted -= number_of(history, history.value(op));
    } else if (!before_in_real_time(history, read, op)) {
      overlapping.push_back(op);
      instants.insert(std::min(latest_end(history, op), latest_end(history, read)));
    }
  }
  std::size_t steps_left = 2'000'000;
  for (const Time instant : instants) {
    Sum rest = wanted;
    std::vector<std::int64_t> open;
    for (const OpId op : overlapping) {
      const std::int64_t delta = number_of(history, history.value(op));
      if (latest_end(history, op) < instant) rest -= delta;
      if (latest_end(history, op) >= instant && history.call(op) <= instant) open.push_back(delta);
    }
    if (const Confirmation one = confirm_no_subset(open, rest, steps_left); one != Confirmation::confirmed) return one;
  }
  return Confirmation::confirmed;
}

bool counter_went_back(const History& history, OpId earlier, OpId later) {
  const Sum change = Sum{number_of(history, history.value(later))} - number_of(history, history.value(earlier));
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.key(op) != history.key(later) || history.kind(op) != Kind::add || !participates(history, op)) continue;
    if (change < 0 ? number_of(history, history.value(op)) < 0 : number_of(history, history.value(op)) > 0) return false;
  }
  return change != 0 && history.key(earlier) == history.key(later) && before_in_real_time(history, earlier, later);
}

bool queues_lose_nothing(const History& history, std::span<const OpId> final_reads) {
  struct Item {
    std::int64_t left = 0;  // ok enqueues less ok dequeues
    OpId first_enqueue = kNoOp;
  };
  std::map<std::pair<KeyId, ValueId>, Item> items;
  std::vector<std::int64_t> missing(history.key_count());
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) != Kind::enqueue || history.status(op) == Status::fail) continue;
    Item& item = items[{history.key(op), history.value(op)}];
    item.left += history.status(op) == Status::ok ? 1 : 0;
    if (item.first_enqueue == kNoOp || (history.timed() && history.call(op) < history.call(item.first_enqueue))) item.first_enqueue = op;
  }
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) != Kind::dequeue) continue;
    if (history.status(op) == Status::unknown) --missing[index(history.key(op))];
    if (history.status(op) != Status::ok || history.value(op) == kNull) continue;
    Item& item = items[{history.key(op), history.value(op)}];
    if (item.first_enqueue == kNoOp || before_in_real_time(history, op, item.first_enqueue)) return false;
    --item.left;
  }
  for (const auto& [name, item] : items) missing[index(name.first)] += std::max<std::int64_t>(item.left, 0);
  return std::ranges::all_of(final_reads, [&](OpId read) { return missing[index(history.key(read))] <= 0; });
}

}  // namespace clio::validate
