#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/explain/describe.hpp"
#include "checker/explain/small.hpp"
#include "checker/history/history.hpp"
#include "checker/objects/intern_table.hpp"

namespace clio {

/// Counts what a rule of lint finds.
struct Tally {
  std::optional<OpId> first;
  std::size_t count = 0;

  /// Whether this is the first one.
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

/// Whether somebody typed the history as a diagram or a schedule. Then no clock, recorder or store is behind it.
[[nodiscard]] inline bool is_typed(const History& history) { return history.header().typed.as != Typed::As::nothing; }

[[nodiscard]] inline bool recorded_by_clio(const History& history) { return history.header().about.starts_with("clio record "); }

/// The text in small letters, as far as it is ASCII.
[[nodiscard]] inline std::string in_small_letters(std::string text) {
  for (char& c : text) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return text;
}

/// The warning about two texts with the same look (adapters/text/look_alike.hpp). `what` is "key", "process" or "value".
[[nodiscard]] inline std::string about_look_alikes(const std::string& a, const std::string& b, std::string_view what) {
  const std::string how = in_small_letters(a) == in_small_letters(b) ? "only in capitals" : "in an invisible character";
  return describe(Value(a)) + " and " + describe(Value(b)) + " differ " + how + ", and are judged as two; spell the " + std::string(what) +
         " one way";
}

struct KeyValue {
  KeyId key;
  ValueId value;
  friend bool operator==(const KeyValue&, const KeyValue&) = default;
};

/// By key and value an operation: the first that was added.
class OpsByValue {
 public:
  /// The one that was there, or kNoOp where this is the first.
  OpId add(KeyValue what, OpId op) {
    const std::size_t size = table_.size();
    const std::uint32_t at = table_.find_or_add({what, op});
    return table_.size() == size ? table_[at].op : kNoOp;
  }
  /// kNoOp where there is none.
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

/// Whether an operation of this kind puts its value into its key.
[[nodiscard]] inline bool puts_in(Kind kind) {
  return kind == Kind::write || kind == Kind::cas || kind == Kind::add || kind == Kind::enqueue || kind == Kind::push ||
         kind == Kind::append;
}

/// The failed operations that put a value in: of each key and value the one that was called first.
class FailedPuts {
 public:
  explicit FailedPuts(const History& history) : history_(history) {
    std::vector<OpId> failed;
    for (std::size_t i = 0; i < history.size(); ++i) {
      if (history.status(id_at<OpId>(i)) == Status::fail && puts_in(history.kind(id_at<OpId>(i)))) failed.push_back(id_at<OpId>(i));
    }
    if (history.timed()) std::stable_sort(failed.begin(), failed.end(), [&](OpId a, OpId b) { return history.call(a) < history.call(b); });
    for (const OpId op : failed) first_.add({history.key(op), history.value(op)}, op);
  }
  [[nodiscard]] bool empty() const { return first_.empty(); }
  /// The one whose value the read may have seen, or kNoOp. A read cannot have seen what was called after it had returned.
  [[nodiscard]] OpId seen_by(OpId read, ValueId value) const {
    const OpId put = first_.find({history_.key(read), value});
    return put == kNoOp || in_real_time_order(history_, read, put) || in_session_order(history_, read, put) ? kNoOp : put;
  }

 private:
  const History& history_;
  OpsByValue first_;
};

/// Calls visit(op, value) for every value that an ok operation took out of an object that is not a register, or found in it.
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
