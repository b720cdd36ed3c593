// Tested by tests/asynchronous/stories_test.cpp.

#include "checker/asynchronous/stories.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <vector>

#include "checker/asynchronous/subset_sum.hpp"
#include "checker/engines/elements.hpp"
#include "checker/explain/describe.hpp"
#include "checker/explain/phrases.hpp"
#include "checker/explain/small.hpp"
#include "checker/explain/words.hpp"
#include "checker/history/duration.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/measures/missed_writes.hpp"
#include "checker/support/listed.hpp"

namespace clio::asynchronous {
namespace {

std::string as_sentence(std::string text) { return with_capital(std::move(text)) + "."; }

/// "1, 2, 3 and 17 more".
std::string some_of(std::span<const Value> values) {
  constexpr std::size_t kNamedMax = 5;
  std::vector<std::string> names;
  for (const Value& value : values.first(std::min(values.size(), kNamedMax))) names.push_back(describe(value));
  if (values.size() > kNamedMax) names.push_back(std::to_string(values.size() - kNamedMax) + " more");
  return listed(names);
}

/// What a counter holds with the additions that `certain` picks, and how far those that `possible` picks can move it.
struct SumRange {
  Sum sum = 0, least = 0, most = 0;
  std::size_t certain = 0, possible = 0;
};
SumRange range_of(const History& history, KeyId key, const auto& certain, const auto& possible) {
  const auto number = [&](ValueId value) { return *history.value_at(value).as_int(); };
  SumRange range{.sum = number(history.initial(key))};
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.key(op) != key || history.kind(op) != Kind::add || history.status(op) == Status::fail) continue;
    const Sum delta = number(history.value(op));
    if (certain(op)) {
      range.sum += delta, ++range.certain;
    } else if (possible(op)) {
      (delta < 0 ? range.least : range.most) += delta, ++range.possible;
    }
  }
  range.least += range.sum, range.most += range.sum;
  return range;
}

class EventualTeller {
 public:
  EventualTeller(const History& history, std::span<const Value> elements, Counterexample& counterexample)
      : history_(history),
        elements_(elements),
        result_(counterexample),
        key_(history.key(counterexample.operations.front())),
        finals_(final_reads(history).reads),
        reads_(reads_of(counterexample.operations)),
        words_(Words(history, std::span(reads_).first(std::min<std::size_t>(reads_.size(), 4))).with_keys()) {
    for (std::size_t i = 0; i < history.size(); ++i) {
      if (history.key(id_at<OpId>(i)) == key_) on_key_.push_back(id_at<OpId>(i));
    }
  }

  void tell() {
    if (reads_.empty()) return say(Anomaly::order_violation, "The object allows no order of the acknowledged updates");
    const OpId read = reads_.front();
    if (history_.object() == Object::queue) return tell_queue();
    if (reads_.size() > 1) return tell_divergence();
    if (history_.object() == Object::counter) return tell_counter(read);
    if (history_.object() == Object::register_ && (from_nowhere(read, value_of(read)) || lost(read, std::nullopt))) return;
    for (const Value& element : elements_) {
      if (count_in(read, element) > 0 ? from_nowhere(read, element) : lost(read, element)) return;
    }
    if (is_final(read)) return say(Anomaly::order_violation, reader(read) + ", which no order of the acknowledged updates gives");
    say(Anomaly::thin_air_read, reader(read) + ", which no choice and order of the updates before it gives");
  }

 private:
  [[nodiscard]] std::vector<OpId> reads_of(std::span<const OpId> operations) const {
    std::vector<OpId> reads;
    std::copy_if(operations.begin(), operations.end(), std::back_inserter(reads), [&](OpId op) { return observes(op); });
    return reads;
  }
  [[nodiscard]] bool observes(OpId op) const {
    return history_.status(op) == Status::ok && (is_read(history_, op) || history_.kind(op) == Kind::dequeue);
  }
  [[nodiscard]] bool is_final(OpId read) const { return std::binary_search(finals_.begin(), finals_.end(), read); }
  [[nodiscard]] Value value_of(OpId op) const { return history_.value_at(history_.value(op)); }
  [[nodiscard]] bool puts(OpId op) const {
    const Kind kind = history_.kind(op);
    return sets_register(history_, op) || kind == Kind::add || kind == Kind::append || kind == Kind::enqueue;
  }
  [[nodiscard]] bool reads_all(OpId op) const {
    return history_.kind(op) == Kind::read && (history_.object() == Object::set || history_.object() == Object::list);
  }
  /// How often an ok read shows the value.
  [[nodiscard]] std::size_t count_in(OpId read, const Value& value) const {
    if (!reads_all(read)) return value_of(read) == value && history_.success(read) ? 1 : 0;
    return static_cast<std::size_t>(std::count(shown_by(history_, read).begin(), shown_by(history_, read).end(), value));
  }

  /// "P2 at n1".
  [[nodiscard]] std::string who(OpId op) const {
    return words_.process(op) + (history_.node(op) == kNoNode ? "" : " at " + describe(history_.node_name(history_.node(op))));
  }
  [[nodiscard]] std::string place(OpId op) const { return " (" + words_.number(op) + ")"; }
  [[nodiscard]] std::string reader(OpId read) const {
    return who(read) + " " + words_.did(read) + (is_final(read) ? " in its final read" : "") + place(read);
  }
  [[nodiscard]] std::string final_read(OpId read) const {
    return "The final read" + words_.of_key(read, "of") + " by " + who(read) + place(read);
  }

  void say(Anomaly anomaly, std::string text) {
    result_.anomaly = anomaly;
    result_.explanation = as_sentence(std::move(text));
  }
  void add(std::string text) { result_.explanation += " " + as_sentence(std::move(text)); }

  /// Explains a read that shows the value more often than updates can have put it there. False if it does not.
  bool from_nowhere(OpId read, const Value& value) {
    if (history_.object() == Object::register_ && history_.value(read) == history_.initial(key_)) return false;
    std::size_t sources = 0;
    OpId failed = kNoOp, later = kNoOp;
    for (const OpId op : on_key_) {
      if (!puts(op) || value_of(op) != value) continue;
      if (history_.status(op) == Status::fail) {
        failed = op;
      } else if (in_real_time_order(history_, read, op)) {
        later = later == kNoOp ? op : later;
      } else {
        ++sources;
      }
    }
    const std::size_t count = count_in(read, value);
    if (count <= (history_.object() == Object::set ? std::min<std::size_t>(sources, 1) : sources)) return false;
    const std::string put(words_.put());
    const std::string found =
        reads_all(read) ? who(read) + " found " + describe(value) + words_.of_key(read, "in") + place(read) : reader(read);
    if (sources > 0) {
      const std::string limit = history_.object() == Object::set ? "a set holds it once" : "it was " + put + " " + how_often(sources);
      say(Anomaly::duplicate_elements,
          "The read by " + who(read) + place(read) + " shows " + describe(value) + " " + how_often(count) + ", but " + limit);
    } else if (later != kNoOp) {
      say(Anomaly::future_read, found + ", but it was " + put + " only after that had returned" + place(later));
    } else if (failed != kNoOp) {
      say(Anomaly::aborted_read, found + ", but the attempt to put it there failed" + place(failed));
    } else {
      say(Anomaly::thin_air_read, found + ", but nobody had " + put + " it");
    }
    return true;
  }

  /// Explains an ok update (of that element) that the final read lacks. False if the counterexample has none.
  bool lost(OpId read, const std::optional<Value>& element) {
    const auto wanted = [&](OpId op) { return puts(op) && history_.status(op) == Status::ok && (!element || value_of(op) == *element); };
    const auto write = std::find_if(result_.operations.begin(), result_.operations.end(), wanted);
    if (!is_final(read) || write == result_.operations.end()) return false;
    say(Anomaly::lost_write, element ? final_read(read) + " lacks " + describe(*element) : reader(read));
    tell_acknowledged(*write);
    tell_last_seen(value_of(*write));
    if (reads_all(read)) tell_others_lost(read);
    return true;
  }

  void tell_acknowledged(OpId write) {
    const std::string node = history_.node(write) == kNoNode ? "" : " by " + describe(history_.node_name(history_.node(write)));
    add(words_.process(write) + " " + words_.had_done(write) + place(write) + ", acknowledged" + node +
        (history_.timed() ? " at " + Words::at(history_.response(write)) : ""));
  }

  void tell_last_seen(const Value& value) {
    std::vector<OpId> reads = reads_of(on_key_);
    if (history_.timed()) std::stable_sort(reads.begin(), reads.end(), [&](OpId a, OpId b) { return history_.call(a) < history_.call(b); });
    const auto last = std::find_if(reads.rbegin(), reads.rend(), [&](OpId read) { return count_in(read, value) > 0; });
    if (last == reads.rend()) return add("No read ever showed it");
    if (is_final(*last)) {
      const bool later = in_real_time_order(history_, reads_.front(), *last);
      return add(final_read(*last) + " has it" + (later ? ", so the store may not have settled yet" : ""));
    }
    add("It was last seen by " + who(*last) + (history_.timed() ? " at " + Words::at(history_.response(*last)) : "") + place(*last));
  }

  void tell_others_lost(OpId read) {
    std::set<Value> excused(shown_by(history_, read).begin(), shown_by(history_, read).end());
    for (const OpId op : on_key_) {
      if (history_.kind(op) == Kind::remove && history_.status(op) != Status::fail) excused.insert(value_of(op));
    }
    std::vector<Value> lacking;
    for (const OpId op : on_key_) {
      if (puts(op) && history_.status(op) == Status::ok && excused.insert(value_of(op)).second) lacking.push_back(value_of(op));
    }
    if (lacking.size() > 1) add("In all, that read lacks " + how_many(lacking.size(), "acknowledged element") + ": " + some_of(lacking));
  }

  /// What a read shows, of a set or list only among the blamed elements.
  [[nodiscard]] std::string view_of(OpId read) const {
    if (!reads_all(read)) return words_.did(read);
    Value::Array shown;
    std::copy_if(shown_by(history_, read).begin(), shown_by(history_, read).end(), std::back_inserter(shown),
                 [&](const Value& value) { return std::binary_search(elements_.begin(), elements_.end(), value); });
    if (history_.object() == Object::set) std::sort(shown.begin(), shown.end());
    if (shown.empty()) return elements_.size() == 1 ? "lacks it" : "has none of them";
    return "has " + some_of(shown) + (history_.object() == Object::list && shown.size() > 1 ? " in this order" : "");
  }

  void tell_divergence() {
    const OpId first = reads_.front();
    const auto other = std::find_if(reads_.begin(), reads_.end(), [&](OpId read) {
      return history_.expected(read) == history_.expected(first) && view_of(read) != view_of(first);
    });
    if (other == reads_.end()) {
      return say(Anomaly::order_violation,
                 "No one order of the updates gives what " + how_many(reads_.size(), "final read") + " returned. For one, " + reader(first));
    }
    say(Anomaly::divergence, "The final reads" + (elements_.empty() ? "" : words_.of_key(first, "of")) + " differ" +
                                 (elements_.empty() ? "" : " in " + some_of(elements_)) + ": " + who(first) + " " + view_of(first) +
                                 place(first) + ", but " + who(*other) + " " + view_of(*other) + place(*other));
    const auto timed_out = [&](OpId op) { return history_.status(op) == Status::unknown && !is_read(history_, op); };
    if (std::any_of(on_key_.begin(), on_key_.end(), timed_out)) add("No update that timed out explains that by coming late");
  }

  void tell_counter(OpId read) {
    const auto counts = [&](OpId add) { return !in_real_time_order(history_, read, add); };
    const SumRange any = range_of(
        history_, key_, [](OpId) { return false; }, counts);
    const std::int64_t value = *value_of(read).as_int();
    if (value < any.least || value > any.most) {
      return say(Anomaly::thin_air_read, reader(read) + ", but the additions before it can give " +
                                             (value > any.most ? "at most " + sum_text(any.most) : "no less than " + sum_text(any.least)));
    }
    if (!is_final(read)) return say(Anomaly::thin_air_read, reader(read) + ", but no choice of the additions before it gives that sum");
    const SumRange range = range_of(
        history_, key_, [&](OpId add) { return history_.status(add) == Status::ok; }, counts);
    say(Anomaly::lost_write,
        reader(read) + ", but with the " + how_many(range.certain, "acknowledged addition") + " the counter holds " + sum_text(range.sum));
    if (range.possible > 0) add("The " + how_many(range.possible, "addition") + " that timed out cannot make up the difference");
    const auto right = std::find_if(finals_.begin(), finals_.end(),
                                    [&](OpId other) { return history_.key(other) == key_ && *value_of(other).as_int() == range.sum; });
    if (right != finals_.end()) add(final_read(*right) + " has that sum");
  }

  void tell_queue() {
    const auto unexplained = [&](OpId dequeue) { return history_.value(dequeue) != kNull && from_nowhere(dequeue, value_of(dequeue)); };
    if (reads_.size() == 1 && unexplained(reads_.front())) return;
    const auto timed_out = static_cast<std::size_t>(std::count_if(on_key_.begin(), on_key_.end(), [&](OpId op) {
      return history_.kind(op) == Kind::dequeue && history_.status(op) == Status::unknown;
    }));
    std::vector<Value> missing;
    OpId first = kNoOp;
    for (const OpId op : unmatched_enqueues(history_)) {
      if (history_.key(op) != key_) continue;
      if (missing.empty()) first = op;
      missing.push_back(value_of(op));
    }
    say(Anomaly::lost_write, "The queue" + words_.of_key(first, "of") + " was drained, but " +
                                 how_many(missing.size(), "acknowledged element") + " never came out: " + some_of(missing));
    if (timed_out > 0) add("Only " + how_many(timed_out, "dequeue") + " timed out");
    tell_acknowledged(first);
  }

  const History& history_;
  std::span<const Value> elements_;
  Counterexample& result_;
  KeyId key_;
  std::vector<OpId> finals_;
  std::vector<OpId> reads_;  // of the counterexample
  Words words_;
  std::vector<OpId> on_key_;
};

}  // namespace

void tell_eventual(const History& history, std::span<const Value> elements, Counterexample& counterexample) {
  EventualTeller(history, elements, counterexample).tell();
}

void tell_impossible_sum(const History& history, const History& view, Counterexample& counterexample) {
  const auto& operations = counterexample.operations;
  const OpId read = *std::find_if(operations.begin(), operations.end(), [&](OpId op) { return is_read(history, op); });
  const SumRange range = range_of(
      history, history.key(read), [&](OpId add) { return in_real_time_order(view, add, read); },
      [&](OpId add) { return !in_real_time_order(view, read, add); });
  const std::int64_t value = *history.value_at(history.value(read)).as_int();
  const Words words = Words(history, std::span(&read, 1)).with_keys();
  std::string text = words.deed(read) + " (" + words.number(read) + "), but the counter held " + sum_text(range.sum) + " after the " +
                     how_many(range.certain, "addition") + " that the read must see";
  if (range.possible > 0) text += ", and those that it may see (" + std::to_string(range.possible) + ") cannot make up the difference";
  const bool behind =
      range.sum - *history.value_at(history.initial(history.key(read))).as_int() >= 0 ? value < range.least : value > range.most;
  counterexample.anomaly = behind ? Anomaly::stale_read : Anomaly::order_violation;
  counterexample.explanation = as_sentence(std::move(text));
}

Time age_of(const History& history, OpId earlier, OpId later) {
  if (!in_real_time_order(history, earlier, later)) return 0;
  return static_cast<Time>(std::min<Sum>(Sum{history.call(later)} - settled(history, earlier), kNever));
}

void tell_too_stale(const History& history, const LeastStaleness& needed, Counterexample& counterexample) {
  const TimeUnit& unit = history.header().time_unit;
  const std::string bound = duration_text(*history.header().staleness, unit), age = duration_text(needed.at_least, unit);
  const std::vector<OpId>& operations = counterexample.operations;
  const OpId read = needed.outcome == LeastStaleness::Outcome::exact ? needed.read : kNoOp;
  const auto missed = std::find_if(operations.begin(), operations.end(),
                                   [&](OpId op) { return read != kNoOp && age_of(history, op, read) == needed.at_least; });
  if (missed == operations.end()) {
    std::string lead = "A staleness of " + bound + " does not explain this.";
    if (needed.outcome == LeastStaleness::Outcome::none) lead = "No bound on staleness would allow this.";
    if (needed.outcome == LeastStaleness::Outcome::none && !counterexample.cycle.empty()) {
      lead += " The model asks for one order of all updates; for the lag alone, see `visible in` of `clio stats`.";
    }
    if (*history.header().staleness > 0) lead += " Even with the calls of all reads moved " + bound + " earlier:";
    counterexample.explanation.insert(0, lead + " ");
    return;
  }
  const Words words = Words(history, std::vector{*missed, read}).with_keys();
  const std::string unseen = words.deed(read) + " (" + words.number(read) + "), though " + words.whose(*missed, read) + " " +
                             words.had_done(*missed) + " (" + words.number(*missed) + ")";
  const std::string times = words.brief(*missed) + " returned at " + Words::at(history.response(*missed)) + ", and " + words.brief(read) +
                            " was called at " + Words::at(history.call(read));
  counterexample.anomaly = Anomaly::stale_read;
  counterexample.explanation =
      as_sentence(unseen) + " The read is at least " + age + " stale, and the bound is " + bound + ": " + times + ".";
  counterexample.cycle = {{.from = *missed, .to = read, .relation = Relation::real_time, .because = times}};
  const std::string older = words.deed(read) + ", which does not reflect it";
  counterexample.cycle.push_back({read, *missed, Relation::anti_dependency, history.key(read), older});
  if (is_read(history, *missed)) counterexample.cycle.clear();  // two reads are no anti-dependency
}

}  // namespace clio::asynchronous
