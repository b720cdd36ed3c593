// Reads that no order explains: of what nobody wrote, or of what a transaction should have hidden or shown. The engine's tables say which
// read is wrong and how. This file finds the element and the write that it is about. Tested by tests/checker/evidence/headline_test.cpp and
// tests/checker/evidence/transcript_test.cpp.

#include "checker/explain/impossible_read.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/history/grouped.hpp"
#include "checker/history/read_of_scan.hpp"
#include "checker/objects/small.hpp"
#include "checker/wording/phrases.hpp"
#include "checker/wording/version_words.hpp"

namespace clio {
namespace {

using transactional::Fault;

class ImpossibleRead {
 public:
  ImpossibleRead(const Core& core, const Words& words)
      : core_(core),
        history_(core.history()),
        it_(core.accesses().inconsistencies().front()),
        words_(words),
        say_(history_, words),
        read_(core.whole(it_.read)),
        elements_(say_.elements(read_)) {
    for (const OpId op : it_.operations) {
      if (core.whole(op) != read_) others_.push_back(core.whole(op));
    }
  }

  [[nodiscard]] Story story() const {
    switch (it_.fault) {
      case Fault::thin_air:
      case Fault::aborted: return unwritten();
      case Fault::intermediate: return !core_.over_transactions() ? unwritten() : is_list() ? torn_appends() : intermediate();
      case Fault::future: return future();
      case Fault::own_write_missed: return own_write_missed();
      case Fault::duplicate_elements: return duplicate();
      case Fault::incompatible_order: return incompatible();
      case Fault::version_conflict:
      case Fault::version_mismatch: break;  // version_order_story.cpp tells these
    }
    return {};
  }

 private:
  [[nodiscard]] bool is_list() const { return history_.object() == Object::list; }
  [[nodiscard]] bool is_register() const { return history_.object() == Object::register_; }
  [[nodiscard]] std::string put() const { return is_register() ? "wrote" : std::string(words_.put()); }
  [[nodiscard]] Value value_of(OpId op) const { return history_.value_at(history_.value(op)); }
  /// Whether it changes the key that was read.
  [[nodiscard]] bool changes(OpId op) const {
    const Kind kind = history_.kind(op);
    return history_.key(op) == history_.key(read_) && kind != Kind::read && kind != Kind::contains && !is_failed_cas(history_, op);
  }
  /// The changes to that key in the whole transaction of `op`.
  [[nodiscard]] std::vector<OpId> changes_with(OpId op) const {
    const TxnId txn = history_.transaction(op);
    std::vector<OpId> all;
    for (std::size_t i = 0; i < history_.length_of(txn); ++i) {
      if (const OpId other = id_at<OpId>(index(history_.first_of(txn)) + i); changes(other)) all.push_back(other);
    }
    return all;
  }
  [[nodiscard]] bool same_place(OpId a, OpId b) const { return is_register() || history_.value(a) == history_.value(b); }
  [[nodiscard]] std::size_t position(OpId append) const {
    return static_cast<std::size_t>(std::ranges::find(elements_, value_of(append)) - elements_.begin());
  }

  /// Blames the read, and shows it with `others`.
  [[nodiscard]] Story told(Anomaly anomaly, const std::string& text, std::vector<OpId> others = {},
                           std::optional<Phenomenon> phenomenon = {}) const {
    others.push_back(read_);
    return {.anomaly = anomaly, .explanation = text + ".", .phenomenon = phenomenon, .blamed = read_, .shown = std::move(others)};
  }

  /// The first element that no operation of the counterexample put there, or what a register held.
  [[nodiscard]] std::optional<Value> unwritten_value() const {
    if (is_register()) return history_.value_at(observed_value(history_, read_));
    std::set<Value> added;
    for (const OpId op : core_.operations()) {
      if (changes(op) && history_.kind(op) != Kind::remove) added.insert(value_of(op));
    }
    const auto found = std::ranges::find_if(elements_, [&](const Value& element) { return !added.contains(element); });
    return found == elements_.end() ? std::nullopt : std::optional(*found);
  }
  /// The failed writes of a value. The likeliest source is the last: the latest that was called before the read returned.
  [[nodiscard]] std::vector<OpId> failed_writes(const Value& value) const {
    std::vector<OpId> failed;
    ValueId id{};
    if (!history_.values().find(value, id)) return failed;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (history_.status(op) == Status::fail && history_.value(op) == id && changes(op) && history_.kind(op) != Kind::remove)
        failed.push_back(op);
    }
    const auto rank = [&](OpId op) {
      return std::pair(!in_real_time_order(history_, read_, op), history_.timed() ? history_.call(op) : 0);
    };
    std::ranges::stable_sort(failed, [&](OpId a, OpId b) { return rank(a) < rank(b); });
    return failed;
  }
  /// Whether an operation that did not fail puts the same value there.
  [[nodiscard]] bool has_unfailed_twin(OpId write) const {
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (history_.status(op) == Status::fail || history_.kind(op) == Kind::remove) continue;
      if (history_.value(op) == history_.value(write) && changes(op)) return true;
    }
    return false;
  }
  /// What nobody wrote, or only a failed operation; or a timed-out compare-and-set that cannot have succeeded.
  [[nodiscard]] Story unwritten() const {
    const std::optional<Value> value = unwritten_value();
    if (!value) return told(Anomaly::thin_air_read, words_.event(read_) + ", which is not a " + std::string(name_of(history_.object())));
    const std::string text = words_.text(*value), there = words_.of_key(read_, "").empty() ? "" : " there";
    const std::string found = is_register() ? say_.finding(read_, kNoOp)
                                            : words_.process(read_) + " found " + text + words_.of_key(read_, "in") + words_.where(read_);
    if (is_failed_cas(history_, read_)) return told(Anomaly::thin_air_read, found + ", but no other value was ever written" + there);
    if (const std::vector<OpId> failed = failed_writes(*value); !failed.empty()) {
      const OpId write = failed.back();
      const std::string unit = has_transactions_in_file(history_) ? "transaction" : say_.noun(write);
      std::string but =
          "only " + words_.process(write) + " " + put() + " " + text + there + words_.where(write) + ", and that " + unit + " failed";
      const std::string attempt = unit + (has_transactions_in_file(history_) ? " that " + put() : " of") + " " + text + there;
      if (has_unfailed_twin(write)) {
        but = words_.process(write) + "'s " + attempt + words_.where(write) + " failed";
      } else if (failed.size() > 1) {
        but = "every " + attempt + " failed, including " + words_.process(write) + "'s" + words_.where(write);
      }
      return told(Anomaly::aborted_read, found + ", but " + but, {write},
                  core_.over_transactions() ? std::optional(Phenomenon::g1a) : std::nullopt);
    }
    if (!others_.empty() && history_.kind(others_.front()) == Kind::cas && !core_.over_transactions()) {
      const OpId cas = others_.front();
      return told(Anomaly::thin_air_read,
                  found + ". " + with_capital(say_.subject(cas)) + words_.place(cas) + " could have written that value, but it expected " +
                      words_.text(history_.expected(cas)) + ", which the key never contained",
                  {cas});
    }
    const bool own = sets_register(history_, read_) && value_of(read_) == *value;
    if (is_miss_of_scan(history_, read_))
      return told(Anomaly::thin_air_read, found + ", but that row existed from the start, and no operation deleted it");
    if (is_register() && value->is_null())
      return told(Anomaly::thin_air_read,
                  found + ", but no operation deleted the key's initial value " + words_.text(history_.initial(history_.key(read_))));
    return told(Anomaly::thin_air_read, found + ", but nobody " + (own ? "else " : "") + put() + " " + text + there);
  }

  /// Of a register or set: a value that its writer's transaction did not leave behind.
  [[nodiscard]] Story intermediate() const {
    for (const OpId write : others_) {
      if (!changes(write) || history_.kind(write) == Kind::remove || !say_.agrees(read_, write)) continue;
      const std::vector<OpId> all = changes_with(write);
      const OpId last = *std::ranges::find_if(std::views::reverse(all), [&](OpId op) { return same_place(op, write); });
      if (say_.agrees(read_, last)) continue;
      return told(Anomaly::intermediate_read,
                  say_.finding(read_, write) + (is_miss_of_scan(history_, read_) ? ", which is consistent only with" : ",") +
                      " an intermediate value of a transaction: " + words_.process(write) + " " + say_.wrote(write, {.after = read_}) +
                      " and then " + say_.wrote(last, {.after = read_}) + words_.place(write),
                  {write, last}, Phenomenon::g1b);
    }
    return told(Anomaly::intermediate_read, words_.event(read_) + ", an intermediate value of another transaction", {}, Phenomenon::g1b);
  }

  [[nodiscard]] Story future() const {
    for (const OpId write : changes_with(read_)) {
      if (write < read_ || history_.kind(write) == Kind::remove || !say_.agrees(read_, write)) continue;
      return told(Anomaly::future_read, say_.finding(read_, write) + " before the same transaction " + say_.wrote(write, {.after = read_}),
                  {write});
    }
    return told(Anomaly::future_read, words_.event(read_) + ", which the same transaction " + put() + " only later");
  }

  [[nodiscard]] Story own_write_missed() const {
    std::vector<OpId> own = changes_with(read_);
    std::erase_if(own, [&](OpId op) { return op >= read_; });
    for (auto write = own.rbegin(); write != own.rend(); ++write) {
      const bool undone = std::any_of(own.rbegin(), write, [&](OpId later) { return same_place(later, *write); });
      const bool asked = history_.kind(read_) != Kind::contains || same_place(read_, *write);
      if (undone || !asked || say_.agrees(read_, *write)) continue;
      return told(Anomaly::own_write_missed,
                  say_.finding(read_, *write) + " after the same transaction " + say_.wrote(*write, {.after = read_, .past = true}),
                  {*write});
    }
    const auto [append, element] = std::ranges::mismatch(std::views::reverse(own), std::views::reverse(elements_),
                                                         [&](OpId op, const Value& shown) { return value_of(op) == shown; });
    if (append == own.rend() || element == elements_.rend())
      return told(Anomaly::own_write_missed, words_.event(read_) + ", which does not reflect an earlier update in the same transaction");
    return told(Anomaly::own_write_missed,
                say_.the_read(read_) + " has " + words_.text(*element) + " where " + words_.written(*append) +
                    " was expected. The list should end with the transaction's own appends, in order",
                {*append});
  }

  [[nodiscard]] Story duplicate() const {
    std::set<Value> seen;
    const auto twice = std::ranges::find_if(elements_, [&](const Value& element) { return !seen.insert(element).second; });
    const std::string shows = say_.the_read(read_) + " shows " + words_.text(*twice) + " " +
                              how_often(static_cast<std::size_t>(std::count(elements_.begin(), elements_.end(), *twice)));
    const auto append = std::ranges::find_if(others_, [&](OpId op) { return changes(op) && value_of(op) == *twice; });
    if (!is_list() || append == others_.end()) return told(Anomaly::duplicate_elements, shows + "; a set contains each element only once");
    return told(Anomaly::duplicate_elements, shows + "; it was appended once" + words_.place(*append), {*append});
  }

  [[nodiscard]] Story incompatible() const {
    const OpId other = *std::ranges::find_if(others_, [&](OpId op) { return history_.kind(op) == Kind::read; });
    const Value::Array theirs = say_.elements(other);
    const auto [here, there] = std::ranges::mismatch(elements_, theirs);
    std::vector<OpId> shown{other};
    for (const OpId op : others_) {
      if (changes(op) && (value_of(op) == *here || value_of(op) == *there)) shown.push_back(op);
    }
    const bool start = here == elements_.begin();
    return told(Anomaly::incompatible_order,
                say_.the_read(read_) +
                    (start ? " starts with " + words_.text(*here) : " has " + words_.text(*here) + " after " + words_.text(*(here - 1))) +
                    ", but " + say_.the_read(other, {.after = read_}) +
                    (start ? " starts with " + words_.text(*there) : " has " + words_.text(*there) + " at that position"),
                std::move(shown));
  }

  /// A list in which one transaction's appends do not stand together, all of them, in their order.
  [[nodiscard]] Story torn_appends() const {
    std::map<TxnId, std::vector<OpId>> appends;
    for (const OpId op : others_) {
      if (changes(op)) appends[history_.transaction(op)].push_back(op);
    }
    const std::size_t absent = elements_.size();
    for (const auto& [txn, own] : appends) {
      const std::string by = words_.process(own.front()) + " appended ", in_one = " in one transaction" + words_.place(own.front());
      for (std::size_t i = 1; i < own.size(); ++i) {
        const OpId a = own[i - 1], b = own[i];
        if ((position(a) == absent) == (position(b) == absent)) continue;
        const auto [found, missing] = position(a) == absent ? std::pair(b, a) : std::pair(a, b);
        return told(Anomaly::intermediate_read, say_.order_in_list(read_, found, missing) + ", though " + by + "both" + in_one, {a, b},
                    Phenomenon::g1b);
      }
      const auto swapped = std::ranges::adjacent_find(own, [&](OpId a, OpId b) { return position(b) < position(a); });
      if (swapped != own.end()) {
        return told(Anomaly::incompatible_order,
                    say_.order_in_list(read_, swapped[1], swapped[0]) + ", but " + by + "them in the other order" + in_one,
                    {swapped[0], swapped[1]});
      }
      const auto apart = std::ranges::adjacent_find(own, [&](OpId a, OpId b) { return position(b) > position(a) + 1; });
      if (apart == own.end()) continue;
      const Value& between = elements_[position(apart[0]) + 1];
      std::vector<OpId> shown{apart[0], apart[1]};
      std::ranges::copy_if(others_, std::back_inserter(shown), [&](OpId op) { return changes(op) && value_of(op) == between; });
      return told(Anomaly::dirty_write,
                  say_.the_read(read_) + " has " + words_.text(between) + " between " + words_.written(apart[0]) + " and " +
                      words_.written(apart[1]) + ", though " + by + "those two" + in_one,
                  std::move(shown), Phenomenon::g0);
    }
    return told(Anomaly::intermediate_read, say_.the_read(read_) + " shows only a part of what one transaction appended", {},
                Phenomenon::g1b);
  }

  const Core& core_;
  const History& history_;
  const transactional::Inconsistency& it_;
  const Words& words_;
  VersionWords say_;
  OpId read_;
  Value::Array elements_;     // of a list or set
  std::vector<OpId> others_;  // that show the fault
};

}  // namespace

std::optional<Story> story_of_impossible_read(const Core& core, const Words& words) {
  if (core.accesses().inconsistencies().empty()) return std::nullopt;
  return ImpossibleRead(core, words).story();
}

}  // namespace clio
