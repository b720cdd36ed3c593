// Each rule is a function that looks at the history once and reports at most one finding, with the first operation concerned and a count.
// What a register's read may have read from comes from BaseRelations; other objects have a small table of what was put in.

#include "adapters/lint.hpp"

#include <algorithm>
#include <charconv>
#include <limits>
#include <map>
#include <set>
#include <unordered_map>
#include <unordered_set>
#include <array>

#include "adapters/formats/final_marks.hpp"
#include "adapters/lint/gaps.hpp"
#include "adapters/lint/lint_tally.hpp"
#include "adapters/lint/locks.hpp"
#include "adapters/load/single_times.hpp"
#include "adapters/lint/missing_answers.hpp"
#include "base/text/blanks.hpp"
#include "base/text/look_alike.hpp"
#include "adapters/lint/unread_members.hpp"
#include "adapters/lint/unwritten_reads.hpp"
#include "checker/wording/rounded_time.hpp"
#include "checker/wording/short_values.hpp"
#include "checker/history/duration.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/scan.hpp"
#include "checker/kafka/kafka.hpp"
#include "checker/scans/expansion.hpp"
#include "checker/history/read_of_scan.hpp"
#include "checker/history/assumed.hpp"

namespace clio {
namespace {

constexpr std::size_t kOkForDurationsMin = 20;  // fewer say nothing about what is slow
constexpr std::size_t kLookAlikesMax = 1000;    // processes whose names are compared

class Linter {
 public:
  /// Keys from `keys_in_file` on are shadows (checker/scans/expansion.hpp).
  Linter(const BaseRelations& relations, std::size_t keys_in_file) : history_(relations.history()), base_(relations), keys_in_file_(keys_in_file), clocked_(relations.history().timed() && !times_are_places(relations.history()) && !is_typed(relations.history())) {}

  std::vector<LintFinding> run() &&;

 private:
  void look_for_the_end();
  void look_for_notes();
  void look_for_times();
  void look_for_gaps();
  void look_for_unused_initial();
  void look_for_similar_names();
  void look_at_failed_writes();
  void look_at_slow_failures();
  void look_at_unwritten_values();
  void look_at_repeated_values();
  void look_at_holders();
  void look_at_sessions();
  void look_at_clocks();
  void look_at_final_reads();
  void look_for_silent_readers(const std::vector<OpId>& finals);
  void look_at_the_bound();

  void report(std::string_view rule, const Tally& tally, std::string message, std::string brief = {}) {
    findings_.push_back({rule, std::move(message), tally.first, tally.count, std::move(brief)});
  }
  [[nodiscard]] bool is_register() const { return history_.object() == Object::register_; }
  [[nodiscard]] bool is_shadow(KeyId key) const { return index(key) >= keys_in_file_; }
  [[nodiscard]] bool writes_shadow(OpId op) const { return is_shadow(history_.key(op)) && history_.kind(op) != Kind::read; }
  [[nodiscard]] bool reads_exactly(OpId op) const { return base_.participates(op) && base_.reads(op) && !base_.reads_other(op); }
  [[nodiscard]] std::string of_key(OpId op) const {
    const Value& name = name_in_file(history_.key_name(history_.key(op)));
    return name.is_null() ? std::string() : " of key " + shortened(name).to_json();
  }
  /// Clio records every timeout of its own as unknown and goes on with the process, so it needs no advice about either.
  [[nodiscard]] bool recorded_by_clio() const { return clio::recorded_by_clio(history_); }
  [[nodiscard]] std::string op_text(OpId op) const { return "operation " + std::to_string(index(history_.id_in_file(op))); }
  template <class Visit>
  void for_each_operation(Visit visit) const {
    for (std::size_t i = 0; i < history_.size(); ++i) visit(id_at<OpId>(i));
  }

  const History& history_;
  const BaseRelations& base_;
  std::size_t keys_in_file_;
  bool clocked_;  // its times were taken by clocks
  std::vector<LintFinding> findings_;
  std::vector<OpId> too_early_;  // reads before any write of their value
};

void Linter::look_for_the_end() {
  const std::string& cut_off = history_.header().cut_off;
  if (cut_off.empty()) return;
  report("cut-off", {std::nullopt, 1}, cut_off + ": was the recorder stopped? Operations without a recorded completion are treated as unknown",
         cut_off + "; was the recorder stopped?");
}

void Linter::look_for_notes() {
  for (const Warning& note : history_.header().notes) findings_.push_back({kReaderNote, note.text, std::nullopt, 1, note.brief, note.code});
  if (const std::optional<UnreadMember> unread = unread_member_of(history_))
    report("unread-members", {unread->first, 1}, unread->text + " (first: " + op_text(unread->first) + "), so no verdict depends on it", unread->text);
}

void Linter::look_for_times() {
  const std::string& why = history_.header().order_for_times;
  if (why.empty() || history_.empty()) return;
  report("order-for-times", {std::nullopt, 1},
         why + ", so the order of the events in the file is used as real time. Real-time verdicts can be wrong unless a single observer recorded the events as they happened",
         why + ", so the order in the file is used as real time");
}

void Linter::look_for_gaps() {
  Gaps gaps = gaps_of(history_, {});
  const bool lacks_answers = gaps.codes.erase(std::string(needs::kAllAnswers.code)) != 0;  // that rule says more itself
  if (const Need* const need = gaps.first()) report(need->code, {std::nullopt, 1}, warning_of(*need).text, std::string(need->lack) + ", so a \"satisfied\" verdict means little");
  std::size_t succeeded = 0;
  for_each_operation([&](OpId op) { succeeded += history_.status(op) == Status::ok ? 1 : 0; });
  if (gaps.first() == nullptr && succeeded * 10 < history_.size() && !is_lock(history_))
    report("unanswered", {std::nullopt, history_.size() - succeeded},
           "only " + std::to_string(succeeded) + " of " + counted(history_.size(), "operation", "operations") + " succeeded, so a \"satisfied\" verdict means little");
  if (lacks_answers) findings_.push_back(look_for_missing_answers(history_).value());
}

void Linter::look_for_unused_initial() {
  const Value& initial = history_.header().initial;
  bool unused = false;
  initial.each_member([&](const std::string&, const Value& member) { unused = unused || !member.is_null(); });
  for (std::size_t key = 0; key < history_.key_count(); ++key) unused = unused && history_.initial(id_at<KeyId>(key)) == kNull;
  if (!unused || history_.empty()) return;
  report("unused-initial", {std::nullopt, 1}, "`initial` was read as a map from keys to their initial values, but no operation uses any of these keys; if a key's initial value is itself a JSON object, write {\"KEY\":{...}}",
         "no operation uses a key listed in `initial`; for an object value, write {\"KEY\":{...}}");
}

void Linter::look_for_similar_names() {
  // 1 and "1" are different; whoever wrote both rarely meant that.
  const auto look = [&](std::size_t count, auto name_of_position, std::string_view what) {
    std::map<std::string_view, const std::string*> with_blanks;  // by the part that one sees
    for (std::size_t i = 0; i < count; ++i) {
      const std::string* text = name_of_position(i).as_string();
      if (text == nullptr) continue;
      if (const std::string_view seen = without_blanks(*text); seen.size() != text->size()) with_blanks.emplace(seen, text);
    }
    for (std::size_t i = 0; i < count && !with_blanks.empty(); ++i) {
      const std::string* text = name_of_position(i).as_string();
      const auto same = text == nullptr ? with_blanks.end() : with_blanks.find(*text);
      if (same == with_blanks.end()) continue;
      const std::string message =
          "the " + std::string(what) + " names " + Value(*text).to_json() + " and " + Value(*same->second).to_json() + " differ only in spaces, but are treated as different";
      report("similar-names", {std::nullopt, 1}, message, message);
      return;
    }
    std::map<std::string, const std::string*> by_look;
    // Generated keys may well differ only in capitals.
    const std::size_t compared = is_typed(history_) ? count : what == "key" ? 0 : std::min(count, kLookAlikesMax);
    for (std::size_t i = 0; i < compared; ++i) {
      const std::string* text = name_of_position(i).as_string();
      const std::string* other = text == nullptr ? text : by_look.emplace(look_of(*text), text).first->second;
      if (other == text) continue;
      const std::string message = about_look_alikes(*other, *text, what);
      report("similar-names", {std::nullopt, 1}, message, message);
      return;
    }
    std::unordered_set<std::int64_t> integers;
    for (std::size_t i = 0; i < count; ++i) {
      if (const std::int64_t* n = name_of_position(i).as_int()) integers.insert(*n);
    }
    if (integers.empty() || integers.size() == count) return;
    for (std::size_t i = 0; i < count; ++i) {
      const std::string* text = name_of_position(i).as_string();
      std::int64_t number = 0;
      if (text == nullptr || std::from_chars(text->data(), text->data() + text->size(), number).ec != std::errc()) continue;
      if (std::to_string(number) != *text || integers.count(number) == 0) continue;
      const std::string brief = "the " + std::string(what) + " names " + *text + " and \"" + *text + "\" are treated as different";
      report("similar-names", {std::nullopt, 1}, brief + ", because one is a number and the other a string", brief);
      return;
    }
  };
  look(history_.key_count(), [&](std::size_t i) -> const Value& { return history_.key_name(id_at<KeyId>(i)); }, "key");
  look(history_.process_count(), [&](std::size_t i) -> const Value& { return history_.process_name(id_at<ProcessId>(i)); }, "process");
}

void Linter::look_at_failed_writes() {
  const FailedPuts failed(history_);
  if (failed.empty()) return;
  OpsByValue put;
  if (!is_register()) {
    for_each_operation([&](OpId op) {
      if (history_.status(op) != Status::fail && puts_in(history_.kind(op))) put.add({history_.key(op), history_.value(op)}, op);
    });
  }
  Tally tally;
  OpId first_write{};
  const auto look = [&](OpId op, ValueId value) {
    const OpId write = failed.seen_by(op, value);
    if (write != kNoOp && tally.add(op)) first_write = write;
  };
  if (is_register()) {
    for_each_operation([&](OpId op) {
      if (!reads_exactly(op)) return;
      const CellId cell = base_.read_cell(op);
      if (base_.writers(cell).empty() && !base_.is_initial(cell)) look(op, history_.kind(op) == Kind::cas ? history_.expected(op) : history_.value(op));
    });
  } else {
    for_each_taken(history_, [&](OpId op, const Value& value) {
      ValueId id = kNull;
      if (history_.values().find(value, id) && !put.contains({history_.key(op), id})) look(op, id);
    });
  }
  if (tally.count == 0) return;
  const std::string subject = counted(tally.count, "read", "reads");
  const bool own = recorded_by_clio() || is_typed(history_);
  report("failed-writes-observed", tally,
         subject + " returned a value that was written only by a failed write (first: " + op_text(*tally.first) + " read the value of " +
             op_text(first_write) + "): this violates every model; " +
             (own ? "a write that failed never takes effect" : "was a timeout recorded as a failure? Record a timeout as \"unknown\""),
         subject + " saw a failed write" + (own ? "" : "; if it timed out, record it as \"unknown\""));
}

void Linter::look_at_slow_failures() {
  if (!clocked_ || recorded_by_clio()) return;
  std::vector<Time> durations;
  std::size_t failed = 0;
  for_each_operation([&](OpId op) {
    if (history_.status(op) == Status::fail) ++failed;
  });
  if (failed == 0) return;
  const auto duration = [&](OpId op) { return history_.response(op) - history_.call(op); };
  for_each_operation([&](OpId op) {
    if (history_.status(op) == Status::ok) durations.push_back(duration(op));
  });
  if (durations.size() < kOkForDurationsMin) return;
  const auto at = [&](std::size_t percent) {
    const auto place = durations.begin() + static_cast<std::ptrdiff_t>((durations.size() - 1) * percent / 100);
    std::nth_element(durations.begin(), place, durations.end());
    return *place;
  };
  const Time median = at(50), slow = at(99);
  const Time suspicious = std::max(slow, median > kNever / 10 ? kNever : median * 10);
  Tally tally;
  for_each_operation([&](OpId op) {
    if (history_.status(op) != Status::fail || history_.kind(op) == Kind::read || duration(op) <= suspicious || writes_shadow(op)) return;
    if (!kafka::is_kafka(history_.header()) || operation_name(history_, op) == "send") tally.add(op);
  });
  if (tally.count == 0) return;
  const std::string subject = counted(tally.count, "failed operation", "failed operations");
  report("slow-failures", tally,
         subject + " took more than ten times as long as the median ok operation, and longer than the 99th percentile (first: " +
             op_text(*tally.first) + ", " + measured_time(duration(*tally.first), history_.header().time_unit) +
             "): was a timeout recorded as a failure? A write that timed out may still have taken effect; record a timeout as \"unknown\"",
         subject + " took very long; record a timeout as \"unknown\"");
}

void Linter::look_at_unwritten_values() {
  UnwrittenReads reads = look_at_unwritten_reads(base_);
  std::move(reads.findings.begin(), reads.findings.end(), std::back_inserter(findings_));
  too_early_ = std::move(reads.too_early);
}

void Linter::look_at_repeated_values() {
  if (history_.header().version_order && !history_.columns().version.empty()) return;
  if (history_.object() == Object::set || history_.object() == Object::counter || history_.object() == Object::mutex ||
      history_.object() == Object::text || history_.object() == Object::user) {
    return;  // what repeats there has no one source anyway
  }
  Tally tally;
  OpId earlier{};
  bool initial = false;
  if (is_register()) {
    for (std::size_t c = 0; c < base_.cell_count(); ++c) {
      const CellId cell = id_at<CellId>(c);
      std::optional<OpId> before;
      for (const OpId op : base_.writers(cell)) {
        if (history_.kind(op) == Kind::erase || writes_shadow(op)) continue;
        if ((before || base_.is_initial(cell)) && tally.add(op)) {
          earlier = before.value_or(op);
          initial = !before;
        }
        if (!before) before = op;
      }
    }
  } else {
    OpsByValue put;
    for_each_operation([&](OpId op) {
      if (history_.status(op) == Status::fail || !puts_in(history_.kind(op))) return;
      const OpId before = put.add({history_.key(op), history_.value(op)}, op);
      if (before != kNoOp && tally.add(op)) earlier = before;
    });
  }
  if (tally.count == 0) return;
  const std::string subject = counted(tally.count, "write repeats a value", "writes repeat a value");
  report("repeated-values", tally,
         subject + " on the same key (first: " + op_text(*tally.first) +
             of_key(*tally.first) + (initial ? " writes the initial value" : " writes the same value as " + op_text(earlier)) +
             "): a read of a repeated value has several possible sources, so violations can go undetected and the check may be slower",
         subject + ", which can hide violations");
}

/// A process surely holds a lock from the answer of its acquire to the call of its release. Where others do so at the same time, again and again, it may be no lock.
void Linter::look_at_holders() {
  if (history_.object() != Object::mutex) return;
  if (const OpId again = first_reentry(base_); again != kNoOp) {
    const std::string what = "a process acquired a lock that it already held", advice = "; if the lock is reentrant, add --object reentrant-mutex";
    report("reentrant-lock", {again, 1}, what + " (first: " + op_text(again) + ")" + advice, what + advice);
  }
  if (!history_.timed()) return;
  struct Hold {
    OpId acquire;
    Time until;
  };
  std::map<KeyId, std::vector<Hold>> holds;
  for (std::size_t p = 0; p < base_.session_count(); ++p) {
    std::map<KeyId, OpId> acquired;
    for (const OpId op : base_.session(id_at<ProcessId>(p))) {
      if (history_.kind(op) == Kind::acquire) {
        if (history_.status(op) == Status::ok) acquired.emplace(history_.key(op), op);
      } else if (const auto held = acquired.find(history_.key(op)); held != acquired.end()) {
        holds[history_.key(op)].push_back({held->second, history_.call(op)});
        acquired.erase(held);
      }
    }
  }
  Tally tally;
  for (auto& [key, all] : holds) {
    std::sort(all.begin(), all.end(), [&](const Hold& a, const Hold& b) { return history_.response(a.acquire) < history_.response(b.acquire); });
    Time held_until = std::numeric_limits<Time>::min();
    for (const Hold& hold : all) {
      if (history_.response(hold.acquire) < std::min(held_until, hold.until)) tally.add(hold.acquire);
      held_until = std::max(held_until, hold.until);
    }
  }
  if (tally.count == 0) return;
  const std::string subject = counted(tally.count, "acquire", "acquires");
  report("several-holders", tally,
         subject + " succeeded while another process held the lock (first: " + op_text(*tally.first) +
             "): a lock allows only one holder; if the object is a semaphore with several permits, "
             "add --object semaphore --initial PERMITS",
         subject + " got a held lock; for a semaphore, add --object semaphore --initial PERMITS");
}

void Linter::look_at_sessions() {
  if (!history_.timed()) return;
  Tally decreasing, touching, abandoned;
  std::vector<OpId> latest(history_.process_count(), kNoOp);
  for_each_operation([&](OpId op) {
    OpId& before = latest[index(history_.process(op))];
    if (before != kNoOp && history_.call(op) < history_.call(before)) decreasing.add(op);
    before = op;
  });
  for (std::size_t p = 0; p < base_.session_count(); ++p) {
    const auto session = base_.session(id_at<ProcessId>(p));
    OpId before = kNoOp;  // the last that precedes what follows
    for (const OpId op : session) {
      if (writes_shadow(op)) continue;
      if (base_.optional(op)) {
        if (history_.transaction(op) != history_.transaction(session.back()) && !are_one_write(history_, op, session.back())) abandoned.add(op);
      }
      if (before != kNoOp && history_.transaction(before) != history_.transaction(op) && !are_of_one_scan(history_, before, op) &&
          !base_.before_in_real_time(before, op)) touching.add(op);
      if (!base_.optional(op)) before = op;
    }
  }
  if (decreasing.count != 0 && clocked_) {
    const std::string subject = counted(decreasing.count, "operation appears", "operations appear");
    report("decreasing-calls", decreasing,
           subject + " in the file after a later operation of the same process (first: " + op_text(*decreasing.first) +
               "): a process's operations are ordered by call time, not by line; were times recorded by several clocks?",
           subject + " out of time order within a process; are there several clocks?");
  }
  if (touching.count != 0 && clocked_ && !has_single_times(history_)) {
    const Time uncertainty = history_.header().clock_uncertainty;
    const std::string subject = counted(touching.count, "operation is", "operations are");
    report("touching-operations", touching,
           subject + " called no later than the return time of the process's previous operation" +
               (uncertainty != 0 ? ", allowing for the clock uncertainty" : "") + " (first: " + op_text(*touching.first) +
               "): Clio keeps the process's order, but a finer clock would also order them with the operations of other processes",
           subject + " called just as the previous one returns; is the clock too coarse?");
  }
  if (abandoned.count != 0 && !recorded_by_clio()) {
    report("abandoned-operations", abandoned,
           counted(abandoned.count, "unknown operation is", "unknown operations are") + " followed by other operations of the same process (first: " + op_text(*abandoned.first) +
               "): an unknown operation may take effect at any later time or never, so it is not assumed to precede the later operations",
           counted(abandoned.count, "unknown operation is", "unknown operations are") + " followed by others of the same process");
  }
}

void Linter::look_at_clocks() {
  if (!clocked_) return;
  if (!too_early_.empty()) {
    const OpId first = too_early_.front();
    const std::string subject = counted(too_early_.size(), "read", "reads");
    report("reads-from-the-future", {first, too_early_.size()},
           subject + " returned a value before that value was written (first: " + op_text(first) + " read the value of " + op_text(base_.writers(base_.read_cell(first)).front()) +
               "): do the times come from unsynchronised clocks? If so, the clock uncertainty is missing or too small",
           subject + " returned a value before it was written; do the clocks differ?");
  }
  if (history_.node_count() > 1 && history_.process_count() > 1 && history_.header().clock_uncertainty == 0 && !history_.header().one_clock) {
    report("several-hosts", {std::nullopt, history_.node_count()},
           std::to_string(history_.node_count()) + " nodes responded, and no clock uncertainty is specified: if the times were taken on several hosts, specify by how much their "
                                                   "clocks may differ, or real-time verdicts can be wrong",
           std::to_string(history_.node_count()) + " nodes responded; if the times come from their clocks, set the clock uncertainty");
  }
}

void Linter::look_at_final_reads() {
  FinalReads finals = final_reads(history_);
  std::erase_if(finals.unread, [&](KeyId key) { return is_shadow(key); });
  if (!finals.early.empty()) {
    const auto [read, update] = finals.early.front();
    const std::string subject = counted(finals.early.size(), "read is", "reads are");
    report("early-final-reads", {read, finals.early.size()},
           subject + " marked final but called before an ok update of the same key returned (first: " + op_text(read) +
               " was called before " + op_text(update) + " returned): the model 'eventual' does not treat such a read as final; stop the updates before the final reads",
           subject + " marked final too early; stop the updates before the final reads");
  }
  if (finals.reads.empty() && finals.early.empty() && finals.unread.empty() && !history_.transactional() && has_final_marks(history_)) {
    report("no-final-read", {std::nullopt, 1}, "every read that is marked final failed or timed out, so the model 'eventual' does not apply; retry final reads until they succeed",
           "no final read succeeded, so the model 'eventual' does not apply");
  }
  if (finals.unread.empty()) return look_for_silent_readers(finals.reads);
  const Value& name = history_.key_name(finals.unread.front());
  const std::string subject = counted(finals.unread.size(), "key was", "keys were");
  report("no-final-read", {std::nullopt, finals.unread.size()},
         subject + " written but had no final read" + (history_.object() == Object::set ? " of all elements" : "") +
             (name.is_null() ? "" : " (first: " + shortened(name).to_json() + ")") +
             ": a lost write to such a key would go unnoticed, so Clio cannot confirm eventual consistency; read every key at the end",
         subject + " written without a final read, so eventual consistency cannot be confirmed");
}

void Linter::look_for_silent_readers(const std::vector<OpId>& finals) {
  if (finals.empty() || history_.object() == Object::queue) return;
  std::set<std::pair<ProcessId, KeyId>> answered;
  for (const OpId read : finals) answered.emplace(history_.process(read), history_.key(read));
  Tally silent;
  for_each_operation([&](OpId op) {
    if (history_.marked_final(op) && history_.status(op) != Status::ok && !answered.contains({history_.process(op), history_.key(op)})) silent.add(op);
  });
  if (silent.count == 0) return;
  const std::string subject = counted(silent.count, "final read", "final reads");
  report("unanswered-final-reads", silent,
         subject + " failed or timed out (first: " + op_text(*silent.first) +
             "): replicas that did not respond are not checked for eventual consistency",
         subject + " failed or timed out, so some replicas may not have been checked");
}

void Linter::look_at_the_bound() {
  const std::optional<Time> bound = history_.header().staleness;
  if (!bound || *bound == 0 || !history_.timed() || history_.empty()) return;
  Time first = kNever, last = std::numeric_limits<Time>::min();
  bool marked = false;
  for_each_operation([&](OpId op) {
    marked = marked || history_.marked_final(op);
    if (history_.marked_final(op)) return;  // the pause before final reads is no part of the workload
    first = std::min(first, history_.call(op));
    last = std::max(last, history_.status(op) == Status::unknown ? history_.call(op) : history_.response(op));
  });
  const std::uint64_t length = static_cast<std::uint64_t>(last) - static_cast<std::uint64_t>(first);
  if (last < first || length > static_cast<std::uint64_t>(*bound)) return;
  const TimeUnit& unit = history_.header().time_unit;
  report("long-staleness", {std::nullopt, 1},
         "the staleness bound is " + duration_text(*bound, unit) + (marked ? ", but the history without its final reads lasts only " : ", but the whole history lasts only ") +
             measured_time(static_cast<Time>(length), unit) + (marked ? ": only a final read can" : ": no read can") + " exceed the bound, so the verdict on bounded-staleness means little; record for longer, or check the unit of the bound",
         "the staleness bound of " + duration_text(*bound, unit) + " is too long to be tested by a run of " + measured_time(static_cast<Time>(length), unit));
}

std::vector<LintFinding> Linter::run() && {
  look_for_the_end();
  look_for_notes();
  look_for_times();
  look_for_gaps();
  look_for_unused_initial();
  look_for_similar_names();
  look_at_failed_writes();
  look_at_slow_failures();
  look_at_unwritten_values();
  look_at_repeated_values();
  look_at_holders();
  look_at_sessions();
  look_at_clocks();
  look_at_final_reads();
  look_at_the_bound();
  return std::move(findings_);
}

}  // namespace

Warning warning_of(const LintFinding& finding) {
  return {finding.note_code.empty() ? std::string(finding.rule) : finding.note_code, finding.message, finding.brief};
}

std::vector<LintFinding> lint(const History& history) { return lint(BaseRelations(history)); }

std::vector<LintFinding> without_missing_writes(std::vector<LintFinding> findings) {
  std::erase_if(findings, [](const LintFinding& finding) {
    return std::ranges::contains(std::array{"unwritten-values", "earlier-data", "initial-value", "other-key", "reads-from-the-future"}, finding.rule);
  });
  return findings;
}

std::vector<LintFinding> lint(const BaseRelations& relations) {
  const std::size_t keys = relations.history().key_count();
  if (is_declared_partial(relations.history().header())) return without_missing_writes(Linter(relations, keys).run());
  if (!relations.history().has_scans()) return Linter(relations, keys).run();
  const SubHistory reads = scans::with_reads(relations.history());
  std::vector<LintFinding> findings = Linter(BaseRelations(reads.history), keys).run();
  for (LintFinding& finding : findings) {
    if (finding.first) finding.first = reads.origin[index(*finding.first)];
  }
  if (scans::can_match_nothing(relations.history(), reads.history)) {
    const std::string what = "no key or value in this history matches the range or predicate of any scan";
    findings.push_back({"scans-match-nothing", what + ": note that the bound \"to\" is exclusive, a prefix cannot contain wildcards, and the string \"1\" does not match the number 1",
                        first_scan(relations.history()), 1, what + "; check the ranges and predicates"});
  }
  return findings;
}

}  // namespace clio
