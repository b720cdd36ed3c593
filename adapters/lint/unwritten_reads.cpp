// What may have put there what nobody had written.
//
// A read has no source where nobody wrote its value, or where everybody who did only began after the read had returned. If a write of the
// key certainly came before the read, the store or the recording is wrong. Before any write the key may simply not have been empty: then
// all such first reads agree on an initial value that was not given, or they differ, as they do after an earlier run. Causes are guesses,
// so each is worded as a condition or a question.
//
// Registers have sources in BaseRelations. Of other objects only what nobody ever put in is looked at, and of counters and texts the reads
// before any change. Tested by tests/adapters/lint_test.cpp.

#include "adapters/lint/unwritten_reads.hpp"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <limits>
#include <map>
#include <string>
#include <unordered_map>
#include <utility>

#include "adapters/lint/lint_tally.hpp"
#include "base/text/look_alike.hpp"
#include "base/text/shell_word.hpp"
#include "checker/support/decimal.hpp"
#include "checker/wording/describe.hpp"

namespace clio {
namespace {

constexpr std::size_t kTypedMax = 60;  // bytes of a value that somebody would type

std::optional<Value> number_of(const std::string& text) {
  const char* const end = text.data() + text.size();
  std::int64_t integer = 0;
  if (const auto [at, error] = std::from_chars(text.data(), end, integer); error == std::errc() && at == end) return integer;
  const std::optional<double> number = decimal_of(text);
  return number ? std::optional<Value>(*number) : std::nullopt;
}

/// The value with its numbers as strings, or its strings as numbers: what a recorder writes where it forgets a conversion. Nothing where
/// that changes nothing.
std::optional<Value> converted(const Value& value, bool to_strings) {
  if (const Value::Array* array = value.as_array()) {
    Value::Array other = *array;
    bool some = false;
    for (Value& element : other) {
      if (std::optional<Value> changed = converted(element, to_strings)) element = std::move(*changed), some = true;
    }
    return some ? std::optional<Value>(std::move(other)) : std::nullopt;
  }
  const std::string* text = value.as_string();
  if (!to_strings) return text == nullptr ? std::nullopt : number_of(*text);
  return text != nullptr || value.is_null() || value.as_bool() != nullptr ? std::nullopt : std::optional<Value>(value.to_json());
}

/// " 0", as one types it behind an option; empty where nobody would.
std::string as_argument(const Value& value) {
  const std::string text = value.as_array() ? value.to_json() : whole_text(value);
  if (text.size() > kTypedMax) return {};
  if (text.find_first_of("\"'[]") == std::string::npos) return " " + text;
  return " " + shell_quoted(text);
}

/// Whether Clio started the store of this run, which it does in empty folders.
bool started_by_clio(const History& history) {
  const bool ran_already = history.header().name.starts_with("clients, ") || history.header().about.contains(" --at ");
  return recorded_by_clio(history) && !ran_already;
}

/// Whether two names or values are words that differ in their capitals alone.
bool differ_in_capitals(const Value& a, const Value& b) {
  return a.as_string() != nullptr && b.as_string() != nullptr && a != b &&
         in_small_letters(*a.as_string()) == in_small_letters(*b.as_string());
}

class Detective {
 public:
  explicit Detective(const BaseRelations& relations) : base_(relations), history_(relations.history()) {}

  UnwrittenReads look() && {
    switch (history_.object()) {
      case Object::register_: look_at_registers(); break;
      case Object::counter:
      case Object::text: look_at_reads_before_changes(); break;
      case Object::set:
      case Object::queue:
      case Object::stack:
      case Object::list: look_at_taken(); break;
      case Object::mutex:
      case Object::user: break;
    }
    return std::move(found_);
  }

 private:
  [[nodiscard]] std::string op_text(OpId op) const { return "operation " + std::to_string(index(history_.id_in_file(op))); }
  void report(std::string_view rule, const Tally& tally, std::string message, std::string brief) {
    found_.findings.push_back({rule, std::move(message), tally.first, tally.count, std::move(brief)});
  }
  [[nodiscard]] Value observed(OpId op) const {
    return history_.value_at(history_.kind(op) == Kind::cas ? history_.expected(op) : history_.value(op));
  }
  [[nodiscard]] std::string at_key(OpId op) const {
    const Value& name = history_.key_name(history_.key(op));
    return name.is_null() ? std::string() : " on key " + describe(name);
  }

  // ---- registers

  void look_at_registers() {
    std::vector<OpId> unwritten, early;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (!base_.participates(op) || !base_.reads(op) || base_.reads_other(op)) continue;
      const CellId cell = base_.read_cell(op);
      if (base_.is_initial(cell)) continue;
      const auto writers = base_.writers(cell);
      if (writers.empty()) {
        unwritten.push_back(op);
      } else if (writers.front() != op && comes_later(writers.front(), op) && all_come_later(cell, op)) {
        early.push_back(op);
      }
    }
    if (unwritten.empty() && early.empty()) return;
    note_puts();
    std::erase_if(unwritten, [&](OpId op) { return failed_->seen_by(op, observed_value(history_, op)) != kNoOp; });
    Tally tally;
    for (const OpId op : unwritten) tally.add(op);
    report_unwritten(tally);

    std::vector<OpId> first;
    for (const OpId op : unwritten) {
      if (!compare_with_written(op, observed(op)) && !is_slip_of_capitals(op) && !overwritten_before(op)) first.push_back(op);
    }
    // In a diagram a read may stand left of its write by accident. Only a 0 suggests an initial value.
    if (is_typed(history_)) std::erase_if(early, [&](OpId op) { return observed(op) != Value(0); });
    std::vector<OpId> with_early = first;
    std::ranges::copy_if(early, std::back_inserter(with_early), [&](OpId op) { return !overwritten_before(op); });
    const bool after_write = with_early.size() < first.size() + early.size();
    for (std::vector<OpId>* reads : {&first, &with_early})
      std::erase_if(*reads, [&](OpId op) { return observed(op).is_null(); });  // finding nothing is no data from elsewhere
    // An early read after a write is a stale read of the initial value if the first reads agree. Otherwise the times are wrong.
    if (!after_write || (agree(with_early) && !some_key_was_empty())) first = std::move(with_early);
    if (first.empty() && !started_by_clio(history_) && history_.header().initial.is_null() && !some_key_was_empty()) {
      for (const std::vector<OpId>* reads : {&unwritten, &early}) {  // a 0 suggests the initial value even after a write
        std::ranges::copy_if(*reads, std::back_inserter(first),
                             [&](OpId op) { return observed(op) == Value(0) && !held(history_.key(op), Value("0")); });
      }
      if (!early.empty() && !agree(early)) first.clear();
    }
    std::ranges::sort(first);
    found_.too_early = std::move(early);
    const bool alike = agree(first) && !some_key_was_empty();
    for (const OpId op : unwritten) {
      if (is_slip_of_capitals(op) || has_look_alike(op, observed(op))) continue;
      if (!alike || !std::ranges::binary_search(first, op)) look_elsewhere(op, observed(op));
    }
    report_confusions();
    report_first_reads(first, alike);
  }
  /// Whether a typed read has a write whose key is spelled with other capitals. Similar keys are reported by lint.cpp.
  bool is_slip_of_capitals(OpId read) const {
    constexpr std::size_t kComparedMax = 1000;  // operations
    if (!is_typed(history_) || history_.size() > kComparedMax) return false;
    const Value key = history_.key_name(history_.key(read)), value = observed(read);
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (!puts_in(history_.kind(op))) continue;
      const Value written = history_.value_at(history_.value(op));
      if (written == value && differ_in_capitals(history_.key_name(history_.key(op)), key)) return true;
    }
    return false;
  }
  [[nodiscard]] bool comes_later(OpId write, OpId read) const {
    return history_.timed() ? base_.before_in_real_time(read, write) || (history_.transactional() && base_.session_ordered(read, write))
                            : index(write) > index(read) && base_.session_ordered(read, write);
  }
  [[nodiscard]] bool all_come_later(CellId cell, OpId read) {
    const auto writers = base_.writers(cell);
    if (writers.size() == 1) return true;  // it was asked already
    if (!history_.timed() || history_.transactional())
      return std::ranges::all_of(writers, [&](OpId write) { return write != read && comes_later(write, read); });
    const auto [begun, fresh] = begun_.try_emplace(static_cast<std::uint32_t>(index(cell)), kNever);
    for (std::size_t i = 0; fresh && i < writers.size(); ++i) begun->second = std::min(begun->second, history_.call(writers[i]));
    return base_.settled(read) < begun->second;
  }

  /// Whether a write of the key certainly came before.
  [[nodiscard]] bool overwritten_before(OpId read) {
    const auto [known, fresh] = first_writes_.try_emplace(static_cast<std::uint32_t>(index(history_.key(read))));
    FirstWrites& writes = known->second;
    if (fresh) {
      for (const OpId op : base_.on_key(history_.key(read))) {
        if (!base_.writes(op) || base_.optional(op)) continue;
        if (history_.timed()) writes.settled = std::min(writes.settled, base_.settled(op));
        const auto [position, none_yet] =
            writes.by_process.try_emplace(static_cast<std::uint32_t>(index(history_.process(op))), base_.position(op));
        if (!none_yet) position->second = std::min(position->second, base_.position(op));
      }
    }
    if (history_.timed() && writes.settled < history_.call(read)) return true;
    const auto own = writes.by_process.find(static_cast<std::uint32_t>(index(history_.process(read))));
    return own != writes.by_process.end() && own->second < base_.position(read);
  }
  /// Whether a key was seen to hold the initial value that is known.
  [[nodiscard]] bool some_key_was_empty() const {
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (!base_.participates(op) || !base_.reads(op) || base_.reads_other(op)) continue;
      if (base_.is_initial(base_.read_cell(op)) && base_.writers(base_.read_cell(op)).empty()) return true;
    }
    return false;
  }

  // ---- other objects

  void look_at_taken() {
    note_puts();
    Tally unwritten, left;
    std::vector<std::pair<OpId, Value>> strange;
    OpId latest = kNoOp, known_in = kNoOp;  // the last read that counts; the last one of which something is known
    for_each_taken(history_, [&](OpId op, const Value& value) {
      ValueId id = kNull;
      const bool known = history_.values().find(value, id);
      if (known && (put_.contains({history_.key(op), id}) || failed_->seen_by(op, id) != kNoOp)) {
        known_in = op;
        return;
      }
      const bool first_of_read = latest != op;
      latest = op;
      if (first_of_read) unwritten.add(op);
      if (compare_with_written(op, value)) return;
      if (look_elsewhere(op, value)) return;
      if (first_of_read && (history_.object() != Object::list || known_in != op))
        left.add(op);  // what was in a list before stands at its beginning
    });
    report_unwritten(unwritten);
    report_confusions();
    if (left.count == 0 || is_typed(history_) || started_by_clio(history_) || seen_empty_before(*left.first)) return;
    const std::string subject = counted(left.count, "operation", "operations");
    report("earlier-data", left,
           subject + " found data that no operation in this history had written (first: " + op_text(*left.first) + at_key(*left.first) +
               "): was it left by an earlier run? If so, start each run with an empty store, or with new keys",
           subject + " found data from outside this run; start with an empty store");
  }

  /// Whether a read of the same key had found it empty.
  [[nodiscard]] bool seen_empty_before(OpId later) const {
    const std::span<const OpId> on_key = base_.on_key(history_.key(later));
    return std::ranges::any_of(on_key, [&](OpId op) {
      if (history_.kind(op) != Kind::read || history_.status(op) != Status::ok || !in_real_time_order(history_, op, later)) return false;
      Value small;
      const Value::Array* const elements = history_.values().at(history_.value(op), small).as_array();
      return elements != nullptr && elements->empty();
    });
  }

  /// Reads of counters and texts that ended before anything was changed.
  void look_at_reads_before_changes() {
    if (!history_.timed()) return;
    std::vector<Time> changed(history_.key_count(), kNever);
    const auto changes = [&](OpId op) { return history_.kind(op) != Kind::read && history_.status(op) != Status::fail; };
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      Time& first = changed[index(history_.key(op))];
      if (changes(op)) first = std::min(first, history_.call(op));
    }
    std::vector<OpId> first;
    bool some_as_known = false;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (changes(op) || history_.status(op) != Status::ok || base_.settled(op) >= changed[index(history_.key(op))]) continue;
      if (history_.value(op) == history_.initial(history_.key(op))) {
        some_as_known = true;
      } else {
        first.push_back(op);
      }
    }
    report_first_reads(first, agree(first) && !some_as_known);
  }

  // ---- what was put where

  void note_puts() {
    failed_.emplace(history_);
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (!puts_in(history_.kind(op)) || (history_.kind(op) == Kind::cas && !history_.success(op) && history_.status(op) == Status::ok))
        continue;
      if (history_.status(op) != Status::fail) put_.add({history_.key(op), history_.value(op)}, op);
    }
  }
  /// Of each value a key that it was put into.
  void note_places() {
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (!puts_in(history_.kind(op)) || put_.find({history_.key(op), history_.value(op)}) != op) continue;
      const auto [place, fresh] = places_.try_emplace(static_cast<std::uint32_t>(history_.value(op)), Place{history_.key(op), false});
      if (!fresh) place->second.several = true;
    }
  }
  [[nodiscard]] bool held(KeyId key, const Value& value) const {
    ValueId id = kNull;
    return history_.values().find(value, id) &&
           (put_.contains({key, id}) || (history_.object() == Object::register_ && history_.initial(key) == id));
  }
  /// Whether the key held a text that differs only in capitals or invisible characters. Reports the first.
  bool has_look_alike(OpId read, const Value& value) {
    if (value.as_string() == nullptr) return false;
    const auto [entry, fresh] = looks_.try_emplace(history_.key(read));
    std::map<std::string, std::string>& looks = entry->second;
    if (fresh) {
      const auto add = [&](const Value& put) {
        if (const std::string* text = put.as_string()) looks.emplace(look_of(*text), *text);
      };
      add(history_.value_at(history_.initial(history_.key(read))));
      for (const OpId op : base_.on_key(history_.key(read))) {
        if (puts_in(history_.kind(op))) add(history_.value_at(history_.value(op)));
      }
    }
    const auto written = looks.find(look_of(*value.as_string()));
    if (written == looks.end() || written->second == *value.as_string()) return false;
    if (look_alikes_.count == 0 && look_alikes_.add(read)) {
      const std::string message = about_look_alikes(written->second, *value.as_string(), "value");
      report("similar-names", look_alikes_, message, message);
    }
    return true;
  }
  /// Whether the same was written with another type or spelling.
  bool compare_with_written(OpId op, const Value& value) {
    for (const bool to_strings : {false, true}) {
      const std::optional<Value> other = converted(value, to_strings);
      if (!other || !held(history_.key(op), *other)) continue;
      if (converted_.add(op)) conversion_ = describe(*other) + " was written but " + describe(value) + " was read" + at_key(op);
      return true;
    }
    return has_python_bytes(op, value) || has_look_alike(op, value);
  }
  bool has_python_bytes(OpId read, const Value& value) {
    const std::optional<std::string_view> bytes = value.as_string() != nullptr ? in_python_bytes(*value.as_string()) : std::nullopt;
    if (!bytes) return false;
    const Value text{std::string(*bytes)};
    if (!held(history_.key(read), text) && !held(history_.key(read), converted(text, false).value_or(text))) return false;
    if (look_alikes_.count == 0 && look_alikes_.add(read)) {
      const std::string message =
          "a read returned " + describe(value) + ", which is how Python prints bytes; decode the value before you log it";
      report("similar-names", look_alikes_, message, message);
    }
    return true;
  }
  /// Whether it was written to a key that has the same name with another type.
  bool look_elsewhere(OpId op, const Value& value) {
    ValueId id = kNull;
    if (!history_.values().find(value, id) || value.is_null()) return false;
    if (places_.empty()) note_places();
    const auto place = places_.find(static_cast<std::uint32_t>(id));
    if (place == places_.end()) return false;
    const Value &there = history_.key_name(place->second.key), &here = history_.key_name(history_.key(op));
    const bool confused = converted(there, true) == here || converted(there, false) == here;
    if (elsewhere_.add(op)) {
      other_key_ = describe(value) + " was written to key " + describe(there) + (place->second.several ? " and other keys" : "") +
                   ", but never to key " + describe(here);
      key_confused_ = confused;
    }
    return confused;
  }

  // ---- findings

  void report_unwritten(const Tally& tally) {
    if (tally.count == 0) return;
    const Value& name = history_.key_name(history_.key(*tally.first));
    const std::string subject = counted(tally.count, "operation", "operations");
    report("unwritten-values", tally,
           subject + " returned a value that nobody wrote (first: " + op_text(*tally.first) +
               (name.is_null() ? "" : " of key " + shortened(name).to_json()) + "): this violates every model",
           subject + " returned a value that nobody wrote");
  }
  void report_confusions() {
    if (converted_.count != 0) {
      report("number-and-text", converted_,
             conversion_ + " (" + op_text(*converted_.first) +
                 (converted_.count == 1 ? "" : ", and " + std::to_string(converted_.count - 1) + " more") +
                 "): a number never equals a string; did the recorder or the client convert one into the other?",
             conversion_ + "; did the recorder confuse numbers and strings?");
    }
    if (elsewhere_.count != 0) {
      report("other-key", elsewhere_,
             other_key_ + ", yet " + op_text(*elsewhere_.first) + " read it from that key" +
                 (elsewhere_.count == 1 ? "" : " (and " + std::to_string(elsewhere_.count - 1) + " more such reads)") +
                 (key_confused_        ? ": a number never equals a string"
                  : is_typed(history_) ? ""
                                       : ": were keys mixed up, in the store or in the recording?"),
             other_key_ + ", yet it was read there" + (key_confused_ ? ": a number never equals a string" : "; were keys mixed up?"));
    }
  }
  [[nodiscard]] bool agree(const std::vector<OpId>& reads) const {
    return std::ranges::all_of(reads, [&](OpId op) { return observed(op) == observed(reads.front()); });
  }
  void report_first_reads(const std::vector<OpId>& first, bool alike) {
    if (first.empty() || (!alike && started_by_clio(history_))) return;
    Tally tally;
    for (const OpId op : first) tally.add(op);
    const Value value = observed(*tally.first);
    const std::string what = counted(tally.count, "initial read", "initial reads") + " found ";
    const std::string where = " (first: " + op_text(*tally.first) + at_key(*tally.first);
    if (alike) {
      report("initial-value", tally,
             what + describe(value) + ", which nobody had written yet" + where +
                 "): if that is the initial value of the keys, declare it with --initial" + as_argument(value) + ", or in the header",
             what + describe(value) + "; if keys start with that value, add --initial" + as_argument(value));
    } else if (is_typed(history_)) {
      const std::string advice = "; if keys start with values, declare them at the top, as in \"# initial: x=1\"";
      report("initial-value", tally, what + "a value that nobody wrote" + where + ")" + advice, "nobody wrote " + describe(value) + advice);
    } else {
      report("earlier-data", tally,
             what + "data that no operation in this history had written yet" + where + " found " + describe(value) +
                 "): was it left by an earlier run? If so, add --partial start, or declare each key's initial value, as in "
                 "--initial '{\"x\":1}'",
             what + "data from outside this run; to allow it, add --partial start");
    }
  }

  struct FirstWrites {
    Time settled = kNever;                                        // when the first of them had certainly returned
    std::unordered_map<std::uint32_t, std::uint32_t> by_process;  // the first position of each
  };
  struct Place {
    KeyId key;
    bool several;
  };

  const BaseRelations& base_;
  const History& history_;
  std::unordered_map<std::uint32_t, Time> begun_;                // by cell of several writers: when the first was called
  std::unordered_map<std::uint32_t, FirstWrites> first_writes_;  // by key
  OpsByValue put_;
  std::optional<FailedPuts> failed_;
  std::unordered_map<std::uint32_t, Place> places_;            // by value: a key that it was put into
  std::map<KeyId, std::map<std::string, std::string>> looks_;  // by key and look: a text that was put in
  Tally converted_, elsewhere_, look_alikes_;
  std::string conversion_, other_key_;
  bool key_confused_ = false;  // the other key is the same number as a string, or the reverse
  UnwrittenReads found_;
};

}  // namespace

UnwrittenReads look_at_unwritten_reads(const BaseRelations& relations) { return Detective(relations).look(); }

}  // namespace clio
