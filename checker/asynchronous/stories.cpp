// Tested by tests/checker/asynchronous/stories_test.cpp.

#include "checker/asynchronous/stories.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <ranges>
#include <vector>

#include "checker/asynchronous/subset_sum.hpp"
#include "checker/engines/elements.hpp"
#include "checker/explain/object_story.hpp"
#include "checker/explain/objects/key_teller.hpp"
#include "checker/history/duration.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/parts.hpp"
#include "checker/measures/missed_writes.hpp"
#include "checker/wording/describe.hpp"
#include "checker/wording/rounded_time.hpp"
#include "checker/wording/version_words.hpp"

namespace clio::asynchronous {
namespace {

/// The sum of a counter's certain additions, and the range that its possible additions allow.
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

/// The ok reads and dequeues among the operations.
std::vector<OpId> answers_among(const History& history, std::span<const OpId> operations) {
  std::vector<OpId> reads;
  std::ranges::copy_if(operations, std::back_inserter(reads), [&](OpId op) {
    return history.status(op) == Status::ok && (is_read(history, op) || history.kind(op) == Kind::dequeue);
  });
  return reads;
}

class EventualTeller : KeyTeller {
 public:
  EventualTeller(const ViolatedKey& key, std::span<const Value> elements)
      : KeyTeller(key),
        elements_(elements),
        key_(history_.key(core_.front())),
        finals_(final_reads(history_).reads),
        reads_(answers_among(history_, core_)) {}

  [[nodiscard]] Story tell() const {
    if (reads_.empty()) {
      const OpId last = core_.back();
      if (kind(last) == Kind::cas) return of_cas(last);
      return make_story(Anomaly::order_violation, "No order of the acknowledged updates explains why " + event(last), last, {});
    }
    const OpId read = reads_.front();
    if (history_.object() == Object::queue) return of_queue();
    if (reads_.size() > 1) return divergence();
    if (history_.object() == Object::counter) return of_counter(read);
    if (history_.object() == Object::register_) {
      if (std::optional<Story> story = from_nowhere(read)) return *story;
      if (std::optional<Story> story = lost(read)) return *story;
    }
    if (is_final(read))
      return make_story(Anomaly::order_violation, event(read) + ", but no order of the acknowledged updates produces that result", read,
                        {read});
    return make_story(Anomaly::thin_air_read, event(read) + ", but no combination or order of the updates before it produces that result",
                      read, {read});
  }

 private:
  [[nodiscard]] bool is_final(OpId read) const { return std::ranges::binary_search(finals_, read); }
  [[nodiscard]] Value value_of(OpId op) const { return history_.value_at(value(op)); }
  [[nodiscard]] bool puts(OpId op) const { return sets_register(history_, op) || kind(op) == Kind::enqueue; }
  [[nodiscard]] bool reads_all(OpId op) const {
    return kind(op) == Kind::read && (history_.object() == Object::set || history_.object() == Object::list);
  }

  [[nodiscard]] std::string event(OpId op) const {
    const bool final = is_final(op) && kind(op) != Kind::dequeue;
    return words_.deed(op) + words_.at_node(op) + (final ? " in its final read" : "") + place(op);
  }
  [[nodiscard]] std::string final_read(OpId read) const { return process(read) + "'s final read" + where(read); }

  /// A read of a register, or a dequeue, of a value that no update can have put there.
  [[nodiscard]] std::optional<Story> from_nowhere(OpId read) const {
    if (value(read) == (history_.object() == Object::queue ? kNull : history_.initial(key_))) return std::nullopt;
    const Timeline sources(order_, on_key_, [&](OpId op) { return puts(op) && value(op) == value(read); });
    if (sources.not_after(read) > 0) return std::nullopt;
    return without_source(read, event(read), sources);
  }

  /// A compare-and-set that found a value which no update can have put there.
  [[nodiscard]] Story of_cas(OpId cas) const {
    const Timeline sources(order_, on_key_, [&](OpId op) { return op != cas && puts(op) && may_observe(history_, cas, value(op)); });
    const std::string found = VersionWords(history_, words_).finding(cas, kNoOp);
    if (history_.success(cas)) return without_source(cas, found, sources);
    return make_story(Anomaly::thin_air_read, found + ", but no operation had changed the key yet", cas, {cas});
  }

  /// A final read of a register that lacks an acknowledged write of the counterexample.
  [[nodiscard]] std::optional<Story> lost(OpId read) const {
    const auto write = std::ranges::find_if(core_, [&](OpId op) { return puts(op) && ok(op); });
    if (!is_final(read) || write == core_.end()) return std::nullopt;
    const std::string change = kind(*write) == Kind::erase ? " had deleted the key" : " had written " + words_.written(*write);
    Story story = make_story(Anomaly::lost_write,
                             event(read) + ", though " + whose(*write, read) + change + where(*write) + " and that update was acknowledged",
                             *write, {*write, read});
    const std::vector<OpId> sights = of_key([&](OpId op) {
      const bool finds = kind(op) == Kind::read || (kind(op) == Kind::cas && !is_failed_cas(history_, op));
      return finds && ok(op) && observed_value(history_, op) == value(*write);
    });
    const auto last = std::ranges::max_element(sights, [&](OpId a, OpId b) { return earlier_in_program(history_, a, b); });
    if (last == sights.end()) {
      story.remarks = {"No read ever showed that update."};
    } else if (*last != *write) {
      story.remarks = {last_sight(*last, read)};
      story.shown.push_back(*last);
      if (in_real_time_order(history_, read, *last)) story.anomaly = Anomaly::stale_read, story.blamed = read;
    }
    return story;
  }

  /// What a read shows. Of a set or list, only the blamed elements count.
  [[nodiscard]] std::string view_of(OpId read) const {
    if (!reads_all(read)) return words_.did(read);
    Value::Array shown;
    std::copy_if(shown_by(history_, read).begin(), shown_by(history_, read).end(), std::back_inserter(shown),
                 [&](const Value& one) { return std::ranges::binary_search(elements_, one); });
    if (history_.object() == Object::set) std::ranges::sort(shown);
    if (shown.empty()) return elements_.size() == 1 ? "does not have it" : "has none of them";
    return "has " + some_of(shown) + (history_.object() == Object::list && shown.size() > 1 ? " in this order" : "");
  }

  [[nodiscard]] Story divergence() const {
    const OpId first = reads_.front();
    const auto other = std::ranges::find_if(
        reads_, [&](OpId read) { return history_.expected(read) == history_.expected(first) && view_of(read) != view_of(first); });
    if (other == reads_.end()) {
      return make_story(Anomaly::order_violation,
                        "No single order of the updates explains what " + how_many(reads_.size(), "final read") +
                            " returned. For example, " + event(first),
                        first, {});
    }
    const std::string subject = elements_.empty() ? " differ" : words_.of_key(first, "of") + " disagree about " + some_of(elements_);
    const auto says = [&](OpId read) { return process(read) + words_.at_node(read) + " " + view_of(read) + place(read); };
    Story story = make_story(Anomaly::divergence, "The final reads" + subject + ": " + says(first) + ", but " + says(*other), *other,
                             {first, *other});
    const auto timed_out = [&](OpId op) { return history_.status(op) == Status::unknown && !is_read(history_, op); };
    if (std::ranges::any_of(on_key_, timed_out))
      story.remarks = {"The difference cannot be explained by an update with an unknown outcome taking effect late."};
    return story;
  }

  [[nodiscard]] Story of_counter(OpId read) const {
    const auto counts = [&](OpId add) { return !before(read, add); };
    const SumRange any = range_of(history_, key_, [](OpId) { return false; }, counts);
    const std::int64_t answer = *value_of(read).as_int();
    if (answer < any.least || answer > any.most) {
      const std::string limit = answer > any.most ? "above " + sum_text(any.most) : "below " + sum_text(any.least);
      return make_story(Anomaly::thin_air_read, event(read) + ", but the additions before that read cannot bring the counter " + limit,
                        read, {read});
    }
    if (!is_final(read)) {
      return make_story(Anomaly::thin_air_read, event(read) + ", but no subset of the additions before it produces that sum", read, {read});
    }
    const SumRange range = range_of(history_, key_, [&](OpId add) { return ok(add); }, counts);
    const std::string sum =
        ", but after the " + how_many(range.certain, "acknowledged addition") + " the counter should be at " + sum_text(range.sum);
    Story story = make_story(Anomaly::lost_write, event(read) + sum, read, {read});
    if (range.possible > 0)
      story.remarks = {"The " + how_many(range.possible, "addition") + " with an unknown outcome cannot make up the difference."};
    const auto right =
        std::ranges::find_if(finals_, [&](OpId other) { return history_.key(other) == key_ && *value_of(other).as_int() == range.sum; });
    if (right != finals_.end()) {
      story.remarks.push_back(final_read(*right) + " returned the expected sum.");
      story.shown.push_back(*right);
    }
    return story;
  }

  [[nodiscard]] Story of_queue() const {
    if (std::optional<Story> story = reads_.size() == 1 ? from_nowhere(reads_.front()) : std::nullopt) return *story;
    const auto timed_out = static_cast<std::size_t>(std::count_if(
        on_key_.begin(), on_key_.end(), [&](OpId op) { return kind(op) == Kind::dequeue && history_.status(op) == Status::unknown; }));
    std::map<ValueId, std::size_t> came_out;
    for (const OpId op : answers_among(history_, on_key_)) ++came_out[value(op)];
    std::vector<Value> missing;
    OpId first = kNoOp;  // one whose value also came out is preferred
    for (const OpId op : unmatched_enqueues(history_)) {
      if (history_.key(op) != key_) continue;
      if (missing.empty() || (came_out.contains(value(op)) && !came_out.contains(value(first)))) first = op;
      missing.push_back(value_of(op));
    }
    const auto drain = std::ranges::find_if(std::views::reverse(reads_), [&](OpId op) { return is_final(op); });
    const OpId last = drain == reads_.rend() ? kNoOp : *drain;
    const std::string enqueued = ". " + with_capital(process(first)) + " had enqueued " + text(value(first)) + where(first);
    std::string fate = (missing.size() == 1 ? " was never dequeued: " : " were never dequeued: ") + some_of(missing) + enqueued;
    if (const auto out = came_out.find(value(first)); out != came_out.end()) {
      const std::size_t in = of_key([&](OpId op) { return puts(op) && ok(op) && value(op) == value(first); }).size();
      fate = (missing.size() == 1 ? " is missing" : " are missing") + enqueued + "; that value was enqueued " + how_often(in) +
             " but dequeued only " + how_often(out->second);
    }
    Story story = make_story(Anomaly::lost_write,
                             "The queue" + words_.of_key(first, "of") + " was drained" + (last == kNoOp ? "" : place(last)) + ", but " +
                                 how_many(missing.size(), "acknowledged element") + fate,
                             first, {first, last});
    if (timed_out > 0)
      story.remarks = {"Only " + how_many(timed_out, "dequeue") + " had an unknown outcome, which is too few to explain the loss."};
    return story;
  }

  std::span<const Value> elements_;
  KeyId key_;
  std::vector<OpId> finals_;
  std::vector<OpId> reads_;  // of the counterexample
};

}  // namespace

Story story_of_eventual(const History& history, std::span<const OpId> operations, std::span<const Value> elements) {
  constexpr std::size_t kComparedMax = 4;  // a long answer is cut to where it differs among this many reads
  std::vector<OpId> compared = answers_among(history, operations);
  compared.resize(std::min(compared.size(), kComparedMax));
  std::ranges::copy_if(operations, std::back_inserter(compared), [&](OpId op) { return !is_read(history, op); });
  const Words words = Words(history, compared).with_keys();
  std::vector<OpId> on_key = all_operations(history);
  std::erase_if(on_key, [&](OpId op) { return history.key(op) != history.key(operations.front()); });
  const CertainOrder real_time(history, kLinearizable);
  Budget unused{Limits{}};
  return EventualTeller({history, kEventual, real_time, words, operations, on_key, unused}, elements).tell();
}

Story story_of_impossible_sum(const History& history, const History& view, OpId read) {
  const SumRange range = range_of(
      history, history.key(read), [&](OpId add) { return in_real_time_order(view, add, read); },
      [&](OpId add) { return !in_real_time_order(view, read, add); });
  const std::int64_t value = *history.value_at(history.value(read)).as_int();
  const Words words = Words(history, std::span(&read, 1)).with_keys();
  const bool behind =
      range.sum - *history.value_at(history.initial(history.key(read))).as_int() >= 0 ? value < range.least : value > range.most;
  Story story = make_story(behind ? Anomaly::stale_read : Anomaly::order_violation,
                           words.event(read) + ", but the counter was at " + sum_text(range.sum) + " after the " +
                               how_many(range.certain, "addition") + " that the read must see",
                           read, {read});
  if (range.possible > 0)
    story.remarks = {"The " + how_many(range.possible, "addition") + " that the read may have seen cannot make up the difference."};
  return story;
}

Time age_of(const History& history, OpId earlier, OpId later) {
  if (!in_real_time_order(history, earlier, later)) return 0;
  return static_cast<Time>(std::min<Sum>(Sum{history.call(later)} - settled(history, earlier), kNever));
}

std::optional<Story> story_of_late_read(const History& history, std::span<const OpId> operations, const LeastStaleness& needed) {
  if (needed.outcome != LeastStaleness::Outcome::exact || needed.read == kNoOp) return std::nullopt;
  const OpId read = needed.read;
  const auto missed = std::ranges::find_if(operations, [&](OpId op) { return age_of(history, op, read) == needed.at_least; });
  if (missed == operations.end()) return std::nullopt;
  const Words words = Words(history, std::vector{*missed, read}).with_keys();
  std::string contrast = ", though ";
  if (history.object() == Object::counter && !is_read(history, *missed)) {  // one addition alone contradicts no sum
    const SumRange range = range_of(
        history, history.key(read), [&](OpId add) { return age_of(history, add, read) > history.header().staleness.value_or(0); },
        [&](OpId add) { return !in_real_time_order(history, read, add); });
    const std::int64_t answer = *history.value_at(history.value(read)).as_int();
    if (range.least <= answer && answer <= range.most) return std::nullopt;
    const char* or_beyond = range.least == range.most ? "" : answer < range.least ? " or more" : " or less";
    contrast = ", but the counter must have been at " + sum_text(answer < range.least ? range.least : range.most) + or_beyond + " after ";
  }
  Story story = make_story(Anomaly::stale_read,
                           words.event(read) + contrast + words.whose(*missed, read) + " " + words.had_done(*missed) + words.where(*missed),
                           read, {*missed, read});
  const std::string times = words.returned_before(*missed, read), older = words.deed(read) + ", which does not reflect that operation";
  story.proof = times + ".\nBut " + older + ".";
  if (!is_read(history, *missed)) {  // two reads are no anti-dependency
    story.cycle = {{.from = *missed, .to = read, .relation = Relation::real_time, .because = times},
                   {.from = read, .to = *missed, .relation = Relation::anti_dependency, .key = history.key(read), .because = older}};
  }
  return story;
}

Story with_bound(const History& history, const LeastStaleness& needed, Story story) {
  const TimeUnit& unit = history.header().time_unit;
  const std::string bound = duration_text(*history.header().staleness, unit);
  const auto missed = [&](OpId op) { return age_of(history, op, needed.read) == needed.at_least; };
  if (needed.outcome == LeastStaleness::Outcome::exact && story.blamed == needed.read && story.blamed != kNoOp &&
      !story.explanation.contains(". ") && std::ranges::any_of(story.shown, missed)) {
    const bool can_round = rounded_time(needed.at_least, unit, Rounding::down) > *history.header().staleness;
    const std::string age = can_round ? measured_time(needed.at_least, unit) : duration_text(needed.at_least, unit);
    // A story about elements has the age already, but with two digits. Close to the bound, that may look like less than the bound.
    const bool is_close = needed.at_least - needed.at_least / 10 <= *history.header().staleness;
    const bool has_age = !is_close && has_elements(history.object()) && unit.exponent && history.header().order_for_times.empty();
    story.explanation += (has_age ? " The staleness" : " The read is stale by at least " + age + ", and the") + " bound is " + bound + ".";
    return story;
  }
  const bool none = needed.outcome == LeastStaleness::Outcome::none;
  std::vector<std::string> remarks{none ? "This would be a violation with any staleness bound."
                                        : "This is a violation even if reads may be stale by up to " + bound + "."};
  if (none && !story.cycle.empty()) {
    remarks.emplace_back(
        "This model also requires a single order of all updates. To measure only the lag, see the `visible in` line of `clio stats`.");
  } else if (!story.remarks.empty()) {
    remarks.push_back(story.remarks.front());
  }
  story.remarks = std::move(remarks);
  return story;
}

}  // namespace clio::asynchronous
