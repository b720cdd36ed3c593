#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/objects/intern_table.hpp"
#include "checker/objects/small.hpp"
#include "checker/wording/describe.hpp"

namespace clio {

/// Counts the operations that a lint rule finds, and remembers the earliest.
struct Tally {
  std::optional<OpId> first;
  std::size_t count = 0;

  /// Counts `op`. Returns true if it is the earliest operation so far.
  bool add(OpId op) {
    ++count;
    if (first && index(*first) <= index(op)) return false;
    first = op;
    return true;
  }
};

[[nodiscard]] inline std::string counted(std::size_t count, std::string_view one, std::string_view many) {
  return std::to_string(count) + ' ' + std::string(count == 1 ? one : many);
}

/// True if the history is a hand-written diagram or schedule rather than a recording of a real store.
[[nodiscard]] inline bool is_typed(const History& history) { return history.header().typed.as != Typed::As::nothing; }

[[nodiscard]] inline bool recorded_by_clio(const History& history) { return history.header().about.starts_with("clio record "); }

/// Converts the ASCII letters in `text` to lower case.
[[nodiscard]] inline std::string in_small_letters(std::string text) {
  for (char& c : text) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return text;
}

/// Returns the warning about two strings that look alike (base/text/look_alike.hpp). `what` is "key", "process" or "value".
[[nodiscard]] inline std::string about_look_alikes(const std::string& a, const std::string& b, std::string_view what) {
  const std::string how = in_small_letters(a) == in_small_letters(b) ? "only in letter case" : "in an invisible character";
  return describe(Value(a)) + " and " + describe(Value(b)) + " differ " + how + ", and are treated as different; spell the " +
         std::string(what) + " consistently";
}

struct KeyValue {
  KeyId key;
  ValueId value;
  friend bool operator==(const KeyValue&, const KeyValue&) = default;
};

/// Maps each pair of a key and a value to the first operation that was added for it.
class OpsByValue {
 public:
  /// Adds `op` if the pair is new, and returns kNoOp. Otherwise returns the operation that was added earlier.
  OpId add(KeyValue what, OpId op) {
    const std::size_t size = table_.size();
    const std::uint32_t at = table_.find_or_add({what, op});
    return table_.size() == size ? table_[at].op : kNoOp;
  }
  /// Returns kNoOp if the pair is not present.
  [[nodiscard]] OpId find(KeyValue what) const {
    const Entry* entry = table_.find({what, kNoOp});
    return entry == nullptr ? kNoOp : entry->op;
  }
  [[nodiscard]] bool contains(KeyValue what) const { return find(what) != kNoOp; }
  [[nodiscard]] bool empty() const { return table_.size() == 0; }

 private:
  struct Entry {
    KeyValue what;
    OpId op;
    friend bool operator==(const Entry& a, const Entry& b) { return a.what == b.what; }
    [[nodiscard]] std::uint64_t hash() const {
      return std::uint64_t{static_cast<std::uint32_t>(what.key)} << 32 | static_cast<std::uint32_t>(what.value);
    }
  };
  InternTable<Entry> table_;
};

/// True for the kinds of operation that store a value: write, cas, add, enqueue, push and append.
[[nodiscard]] inline bool puts_in(Kind kind) {
  return kind == Kind::write || kind == Kind::cas || kind == Kind::add || kind == Kind::enqueue || kind == Kind::push ||
         kind == Kind::append;
}

/// An index of a history's failed updates, for detecting reads of a value that should never have been stored. If several failed updates
/// have the same key and value, only the earliest is indexed.
class FailedPuts {
 public:
  explicit FailedPuts(const History& history) : history_(history) {
    std::vector<OpId> failed;
    for (std::size_t i = 0; i < history.size(); ++i) {
      if (history.status(id_at<OpId>(i)) == Status::fail && puts_in(history.kind(id_at<OpId>(i)))) failed.push_back(id_at<OpId>(i));
    }
    if (history.timed()) std::ranges::stable_sort(failed, [&](OpId a, OpId b) { return history.call(a) < history.call(b); });
    for (const OpId op : failed) first_.add({history.key(op), history.value(op)}, op);
  }
  [[nodiscard]] bool empty() const { return first_.empty(); }
  /// Returns the failed operation that may have stored the `value` that `read` returned, or kNoOp if there is none. Ignores an operation
  /// that was called after `read` had returned.
  [[nodiscard]] OpId seen_by(OpId read, ValueId value) const {
    const OpId put = first_.find({history_.key(read), value});
    return put == kNoOp || in_real_time_order(history_, read, put) || in_session_order(history_, read, put) ? kNoOp : put;
  }

 private:
  const History& history_;
  OpsByValue first_;
};

/// Calls visit(op, value) for every value that an ok operation removed from a collection or found in it. Registers are not covered.
template <class Visit>
void for_each_taken(const History& history, Visit visit) {
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.status(op) != Status::ok) continue;
    const Kind kind = history.kind(op);
    const bool one =
        ((kind == Kind::dequeue || kind == Kind::pop) && history.value(op) != kNull) || (kind == Kind::contains && history.success(op));
    const bool several = kind == Kind::read && (history.object() == Object::list || history.object() == Object::set);
    if (!one && !several) continue;
    Value small;
    const Value& value = history.values().at(history.value(op), small);
    if (one) {
      visit(op, value);
    } else {
      for (const Value& item : *value.as_array()) visit(op, item);
    }
  }
}

}  // namespace clio
