// A set without removes only grows, so in a linearization each read shows all that the reads before it showed. That fixes the order of
// the reads: by size, and equal ones by call. Each then takes effect as early as it can: after its call, after the read before it, and
// after the first add of each of its elements was called. If it has returned by then, or if an add that it lacks has, no order exists.
//
// Cost: linear in the size of the reads, and a sort. Tested by tests/checker/linearizable/agreement_test.cpp and tests/oracle.

#include <algorithm>

#include "checker/engines/elements.hpp"
#include "checker/engines/linearizable/reductions.hpp"
#include "checker/engines/linearizable/time_order.hpp"

namespace clio::linearizable {
namespace {

class GrowingSet {
 public:
  GrowingSet(const BaseRelations& relations, KeyId key)
      : relations_(relations), history_(relations.history()), elements_(history_, relations.on_key(key)), of_element_(elements_.size()) {
    for (const OpId op : relations.on_key(key)) (history_.kind(op) == Kind::read ? reads_ : adds_).push_back(op);
    for (const OpId add : adds_) {
      OpId& first = of_element_[elements_.of(add)].first_add;
      if (first == kNoOp || history_.call(add) < history_.call(first)) first = add;
    }
    const auto rank = [&](OpId read) { return std::pair(shown_by(history_, read).size(), history_.call(read)); };
    std::ranges::stable_sort(reads_, [&](OpId a, OpId b) { return rank(a) < rank(b); });
    std::ranges::stable_sort(adds_, [&](OpId a, OpId b) { return relations_.settled(a) < relations_.settled(b); });
  }

  KeyFinding decide(Budget& budget) {
    auto lacking = adds_.begin();  // the first to return of the adds whose element no read has shown so far
    OpId previous = kNoOp;
    for (const OpId read : reads_) {
      if (budget.spent()) return KeyFinding::unknown(budget.reason());
      const bool grows = place(read);
      while (lacking != adds_.end() && of_element_[elements_.of(*lacking)].last_read != kNoOp) ++lacking;
      if (!grows) return violated_by(read, previous);
      if (now_ > relations_.settled(read) || (lacking != adds_.end() && now_ > relations_.settled(*lacking))) {
        return violated_by(read, latest_);
      }
      previous = read;
    }
    return KeyFinding::satisfied(witness());
  }

 private:
  struct Element {
    OpId first_add = kNoOp;  // by call
    OpId last_read = kNoOp;  // that showed it
    Time added = 0;          // once it was shown
  };

  /// Places the read behind the first adds of its new elements. False if it does not show a superset of the read before it.
  bool place(OpId read) {
    const Time before = now_;
    now_ = std::max(now_, history_.call(read));
    const Value::Array& shown = shown_by(history_, read);
    for (const Value& value : shown) {
      const std::uint32_t number = elements_.find(value);
      if (number == Elements::kNone || of_element_[number].last_read == read) return false;
      Element& element = of_element_[number];
      if (std::exchange(element.last_read, read) != kNoOp) continue;
      element.added = std::max(before, history_.call(element.first_add));
      now_ = std::max(now_, element.added);
      placed_.push_back({element.added, static_cast<std::uint32_t>(element.first_add)});
      ++size_;
    }
    if (now_ > before) latest_ = read;
    placed_.push_back({now_, static_cast<std::uint32_t>(read)});
    return size_ == shown.size();
  }

  [[nodiscard]] KeyFinding violated_by(OpId read, OpId other) const {
    std::vector<OpId> core = adds_;
    core.push_back(read);
    if (other != kNoOp && other != read) core.push_back(other);
    std::ranges::sort(core);
    return KeyFinding::violated(std::move(core));
  }

  /// The other ok adds follow the first add of their element, or all reads if none showed it.
  std::vector<OpId> witness() {
    for (const OpId add : adds_) {
      const Element& element = of_element_[elements_.of(add)];
      const bool shown = element.last_read != kNoOp;
      if (relations_.optional(add) || (shown && add == element.first_add)) continue;
      placed_.push_back({std::max(history_.call(add), shown ? element.added : now_), static_cast<std::uint32_t>(add)});
    }
    std::vector<AtTime> scratch;
    sort_by_time(placed_, scratch);
    std::vector<OpId> order;
    order.reserve(placed_.size());
    for (const AtTime& op : placed_) order.push_back(static_cast<OpId>(op.what));
    return order;
  }

  const BaseRelations& relations_;
  const History& history_;
  Elements elements_;
  std::vector<Element> of_element_;
  std::vector<OpId> reads_, adds_;
  std::vector<AtTime> placed_;
  std::size_t size_ = 0;       // of the set so far
  Time now_ = kBeforeAllTime;  // when the last read took effect
  OpId latest_ = kNoOp;        // the read that could not take effect before now_
};

}  // namespace

std::optional<KeyFinding> growing_set(const BaseRelations& relations, KeyId key, Budget& budget) {
  const auto other = [&](OpId op) { return relations.history().kind(op) != Kind::add && relations.history().kind(op) != Kind::read; };
  if (std::any_of(relations.on_key(key).begin(), relations.on_key(key).end(), other)) return std::nullopt;
  return GrowingSet(relations, key).decide(budget);
}

}  // namespace clio::linearizable
