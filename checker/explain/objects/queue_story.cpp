// Queues and stacks: a value that came from nowhere, came out twice, was lost or was overtaken. queue_ledger.cpp finds them.
//
// A small core says which fault to tell. The whole history says what became of the value: it came out later, or never. Where values
// repeat, the whole history also says where the fault is, because a core that keeps only a few values shows it too late.
// Tested by tests/checker/evidence/planted_objects_test.cpp and transcript_test.cpp.

#include "checker/explain/objects/key_teller.hpp"
#include "checker/explain/objects/queue_ledger.hpp"
#include "checker/support/listed.hpp"

namespace clio {
namespace {

class QueueTeller : public KeyTeller {
 public:
  explicit QueueTeller(const ViolatedKey& key) : KeyTeller(key), whole_(order_, on_key_, budget_) {}

  [[nodiscard]] std::optional<Story> story() const {
    const std::vector<OpId> core = of_key([&](OpId op) { return in_core(op); });
    const bool repeats = std::ranges::any_of(
        core, [&](OpId op) { return (kind(op) == Kind::enqueue || kind(op) == Kind::push) && whole_.copies(op).puts.size() > 1; });
    if (core.size() > kSmallCoreMax || repeats) return story_by(whole_);
    const QueueLedger small(order_, core, budget_);
    std::optional<Story> story = story_by(small);
    if (!story) return real_time() ? never_empty(small) : std::nullopt;
    if (story->anomaly != Anomaly::lost_write || history_.size() <= kSmallCoreMax) return story;
    // The core may show a loss by a take that came long after it. The first sign is more useful.
    std::optional<Story> first_sign = story_by(whole_);
    return first_sign && first_sign->blamed == story->blamed ? first_sign : story;
  }

 private:
  static constexpr std::size_t kSmallCoreMax = 64, kValuesListedMax = 5;
  static constexpr std::size_t kLaterTakesOfALoss = 4;  // so many more must pass over a value before it counts as lost
  using Copies = QueueLedger::Copies;
  using Skip = QueueLedger::Skip;

  [[nodiscard]] std::optional<Story> story_by(const QueueLedger& ledger) const {
    const OpId extra = ledger.first_surplus();
    const std::optional<Skip> skip = ledger.first_skip();
    if (extra != kNoOp && (!skip || !earlier_in_program(history_, skip->take, extra))) return surplus(extra, extra);
    if (!skip) return std::nullopt;
    // Where values repeat, an extra copy first looks like a later copy that overtakes others. The counts show it only afterwards.
    const OpId later = value(skip->take) == kNull ? kNoOp : whole_.first_surplus(whole_.copies(skip->take));
    if (later == kNoOp) return skipped(*skip);
    return surplus(whole_.copies(later).puts.size() > 1 ? skip->take : later, later);
  }

  [[nodiscard]] bool queue() const { return history_.object() == Object::queue; }
  [[nodiscard]] std::string container() const { return queue() ? "queue" : "stack"; }
  [[nodiscard]] std::string put_word() const { return std::string(words_.put()); }
  [[nodiscard]] std::string taken_word() const { return queue() ? "dequeued" : "popped"; }
  [[nodiscard]] std::string put_noun() const { return queue() ? "enqueue" : "push"; }
  [[nodiscard]] std::string take_noun() const { return queue() ? "dequeue" : "pop"; }

  // ---- a value came out too often

  /// `take` most likely got the extra copy. `proven` is the take at which the counts first show that there is one.
  [[nodiscard]] Story surplus(OpId take, OpId proven) const {
    const Copies& copies = whole_.copies(take);
    if (copies.puts.not_after(take) == 0) return unfounded(take);
    const OpId refused = failed_source(take);
    if (refused == kNoOp) return doubled(take, proven);
    const std::string attempt = process(refused) + "'s failed " + put_noun() + " of that value had taken effect" + place(refused);
    Story story = make_story(Anomaly::aborted_read, opening(take) + " once too often, as if " + attempt, take, {take, refused});
    story.proof = as_steps({counts(take, whole_.first_surplus(copies))});
    return story;
  }

  /// The latest failed put that may have supplied the value. Among many puts it counts only if it stands where the extra copy does.
  [[nodiscard]] OpId failed_source(OpId take) const {
    const Copies& copies = whole_.copies(take);
    const std::span<const OpId> puts = copies.puts.by_begin();
    const std::size_t own = std::min(queue() ? copies.takes.before(take).size() : copies.puts.before(take).size(), puts.size());
    OpId latest = kNoOp;
    for (const OpId put : copies.puts.failed()) {
      const bool too_old = puts.size() > 1 && own > 1 && earlier_in_program(history_, put, puts[own - 2]);
      const bool too_new = puts.size() > 1 && own + 1 < puts.size() && earlier_in_program(history_, puts[own + 1], put);
      if (before(take, put) || too_old || too_new) continue;
      if (latest == kNoOp || earlier_in_program(history_, latest, put)) latest = put;
    }
    return latest;
  }

  [[nodiscard]] Story unfounded(OpId take) const {
    const Timeline& puts = whole_.copies(take).puts;
    Story story = without_source(take, opening(take), puts);
    if (story.anomaly != Anomaly::future_read) return story;
    const OpId put = puts.by_begin().front();
    const std::string source = process(take) + " got the " + text(value(put)) + " that " + whose(put, take) + " " + put_word();
    story.proof = as_steps({in_order(take, put), "No other " + put_noun() + " of " + text(value(put)) + " can have come earlier"});
    story.cycle = against_order(take, put, in_order(take, put), Relation::reads_from, source);
    return story;
  }

  /// "7 was dequeued 3 times but enqueued only twice".
  [[nodiscard]] std::string counts(OpId take, OpId proven) const {
    const Copies& copies = whole_.copies(take);
    const bool in_all = copies.takes.size() > copies.puts.size();
    const std::size_t in = in_all ? copies.puts.size() : copies.puts.not_after(proven);
    const std::string times = how_often(in_all ? copies.takes.size() : in + 1);
    return text(value(take)) +
           (in_all ? " was " + taken_word() + " " + times + " but " + put_word()
                   : " had been " + taken_word() + " " + times + " at a time when it had been " + put_word()) +
           " only " + how_often(in);
  }

  [[nodiscard]] Story doubled(OpId take, OpId proven) const {
    const Copies& copies = whole_.copies(take);
    OpId other = kNoOp;  // the take before it, or else any
    for (const OpId op : copies.takes.by_end()) {
      if (op != take && (other == kNoOp || order_.end(op) <= order_.end(take))) other = op;
    }
    Story story{.anomaly = Anomaly::double_success, .blamed = take, .shown = {take, other}};
    const std::string what = text(value(take));
    if (copies.puts.size() > 1) {
      story.explanation = opening(take) + ", as if the " + what + " that " + whose(other, take) + " got" + place(other) + " had been " +
                          taken_word() + " twice: " + counts(take, proven) + ".";
      return story;
    }
    const OpId put = copies.puts.by_begin().front();
    const bool same = history_.process(take) == history_.process(other);
    story.explanation =
        same ? opening(other) + " and then again" + where(take) : opening(other) + ", and so did " + process(take) + where(take);
    story.explanation += ". It was " + put_word() + " only once" + place(put) + ".";
    story.shown.push_back(put);
    const auto had = [&](OpId op) { return process(op) + " got " + what + place(op) + ", so that value was still present"; };
    story.proof = as_steps({"Only " + process(put) + " " + put_word() + " " + what + place(put), words_.event(other) + ", which removed it",
                            "But " + had(take)});
    story.cycle = each_first(other, take, had(other), had(take));
    return story;
  }

  // ---- a value did not come out when it had to

  /// A value that never came out may still be inside. It counts as lost only if the object was emptied, or many more takes followed.
  [[nodiscard]] bool lost(const Skip& skip) const {
    if (skip.taken_later) return false;
    const std::span<const OpId> later = whole_.takes().after(skip.take);
    const auto empties = [&](OpId take) { return value(take) == kNull || history_.marked_final(take); };
    if (later.size() < kLaterTakesOfALoss && !empties(skip.take) && std::ranges::none_of(later, empties)) return false;
    return (!queue() && whole_.copies(skip.skipped).takes.size() == 0 && !later.empty()) || whole_.left_behind(skip.skipped);
  }

  [[nodiscard]] Story skipped(const Skip& skip) const {
    const Copies& copies = whole_.copies(skip.skipped);
    Story story{.anomaly = skip.source == kNoOp ? Anomaly::stale_read : Anomaly::order_violation,
                .blamed = skip.take,
                .shown = {skip.take, skip.skipped}};
    if (skip.source != kNoOp) story.shown.push_back(skip.source);
    if (lost(skip)) {
      story.anomaly = Anomaly::lost_write;
      story.blamed = skip.skipped;
      story.explanation = loss(skip);
    } else {
      story.explanation = passing(skip);
      if (const std::span<const OpId> later = copies.takes.after(skip.take); !later.empty()) {
        story.explanation += " " + with_capital(deed(later.front())) + " only later" + place(later.front()) + ".";
        story.shown.push_back(later.front());
      }
    }
    prove(skip, story);
    if (copies.puts.size() > 1 || (skip.source != kNoOp && whole_.copies(skip.source).puts.size() > 1)) {
      story.remarks.push_back("Some values repeat, but no other pairing of " + take_noun() + "s with " + (queue() ? "enqueues" : "pushes") +
                              " explains the results any better.");
    }
    if (const std::size_t timed_out = whole_.timed_out_takes().not_after(skip.take); timed_out > 0) {
      const bool too_few = !skip.taken_later && skip.missing > timed_out;
      story.remarks.push_back("The " + how_many(timed_out, take_noun()) + " with an unknown outcome cannot account for " +
                              (too_few ? how_many(skip.missing, "missing value") : "the violation") + ".");
    }
    return story;
  }

  [[nodiscard]] std::string passing(const Skip& skip) const {
    const OpId put = skip.skipped;
    const std::string what = text(value(put));
    if (skip.source == kNoOp) {
      return opening(skip.take) + " " + words_.after(put, skip.take) + " " + whose(put, skip.take) + " had " + put_word() + " " + what +
             place(put) + ".";
    }
    if (!queue()) return opening(skip.take) + " from below " + what + ", which had been pushed on top of it" + place(put) + ".";
    return opening(skip.take) + " ahead of " + what + ", though " + text(value(skip.take)) + " was enqueued" + place(skip.source) + " " +
           words_.after(put, skip.source) + " " + what + place(put) + ".";
  }

  [[nodiscard]] std::string loss(const Skip& skip) const {
    const Copies& copies = whole_.copies(skip.skipped);
    const std::string fate =
        copies.takes.size() == 0 ? ", but no " + take_noun() + " ever returned it. " : ", and that value seems to be lost. ";
    std::string sign = process(skip.take);
    if (skip.source == kNoOp) {
      sign += " later found the " + container() + " empty" + where(skip.take);
    } else {
      sign = words_.event(skip.take) + (queue() ? ", which was enqueued" : ", which was pushed") + place(skip.source) +
             (queue() ? " after " : " before ") + text(value(skip.skipped));
    }
    if (copies.takes.size() > 0) {
      sign += "; " + text(value(skip.skipped)) + " was " + put_word() + " " + how_often(copies.puts.size()) + " and " + taken_word() + " " +
              how_often(copies.takes.size());
    }
    return opening(skip.skipped) + fate + with_capital(sign) + ".";
  }

  void prove(const Skip& skip, Story& story) const {
    const OpId put = skip.skipped;
    const std::string what = text(value(put));
    const std::string inside = whole_.copies(put).puts.size() > 1 ? "too few " + take_noun() + "s had returned " + what + " by then"
                                                                  : "no " + take_noun() + " had returned " + what + " by then";
    const std::string answer = deed(skip.take) + place(skip.take) + ", and " + inside;
    const bool overtaken = queue() && skip.source != kNoOp;
    const OpId later = overtaken ? skip.source : skip.take;
    std::vector<std::string> steps{in_order(put, later), "So " + what + " had to be " + taken_word() + " first", "But " + answer};
    if (!queue() && skip.source != kNoOp) steps.insert(steps.begin(), in_order(skip.source, put));
    story.proof = as_steps(steps);
    const Relation relation = overtaken ? Relation::write_order : Relation::anti_dependency;
    if (before(put, later)) story.cycle = against_order(put, later, in_order(put, later), relation, answer);
  }

  // ---- no single value is to blame

  /// Several values keep the object from being empty for a while. No take can find it empty then, and a stack keeps one value at its
  /// bottom.
  [[nodiscard]] std::optional<Story> never_empty(const QueueLedger& ledger) const {
    const std::vector<OpId> run = ledger.unbroken_run();
    if (run.size() < 2) return std::nullopt;
    const auto take_of = [&](OpId put) { return ledger.copies(put).takes.size() == 0 ? kNoOp : ledger.copies(put).takes.by_end().front(); };
    const auto outlasted = [&](OpId take) {
      return std::ranges::any_of(run, [&](OpId put) { return take_of(put) == kNoOp || before(take, take_of(put)); });
    };
    std::vector<std::string> names, steps;
    for (const OpId put : run) {
      names.push_back(text(value(put)));
      steps.push_back(words_.event(put) +
                      (take_of(put) == kNoOp ? ", and that value was never " + taken_word() : ", and " + words_.event(take_of(put))));
    }
    steps.push_back("Each later value was " + put_word() + " while an earlier value was still present, so the " + container() +
                    " was never empty in between");
    const std::string values = run.size() > kValuesListedMax ? how_many(run.size(), "value") : "the values " + listed(names);
    const auto told = [&](Anomaly anomaly, OpId take, const std::string& rest) {
      Story story{.anomaly = anomaly, .explanation = opening(take) + rest, .proof = as_steps(steps), .blamed = take};
      if (core_.size() > kShownOperationsMax) story.shown = {run.front(), run.back(), take};
      return story;
    };
    for (const OpId take : ledger.takes().by_end()) {
      if (value(take) != kNull || !before(run.front(), take) || !outlasted(take)) continue;
      return told(Anomaly::stale_read, take,
                  ", but throughout that call the " + container() + " contained at least one of " + values + ".");
    }
    if (queue()) return std::nullopt;
    OpId last = kNoOp;  // of the pops of the values that may have been pushed first
    std::vector<std::string> bottoms;
    for (const OpId put : run) {
      if (before(run.front(), put)) continue;
      if (take_of(put) == kNoOp || !outlasted(take_of(put))) return std::nullopt;
      if (last == kNoOp || earlier_in_program(history_, last, take_of(put))) last = take_of(put);
      bottoms.push_back(text(value(put)));
    }
    const auto leaves = [&](OpId put) { return take_of(put) == kNoOp ? kNever : history_.call(take_of(put)); };
    const OpId top = *std::ranges::max_element(run, [&](OpId a, OpId b) { return leaves(a) < leaves(b); });
    const std::string stayed = text(value(top));
    std::string rest =
        take_of(top) == kNoOp ? ", but " + stayed + " was never popped." : " before " + stayed + " was popped" + place(take_of(top)) + ".";
    rest += bottoms.size() == 1
                ? " But " + bottoms.front() + " had to be popped last: it was pushed first, and the stack was never empty in between."
                : " The stack was never empty in between, so the value that was pushed first had to be popped last.";
    Story story = told(Anomaly::order_violation, last, rest);
    if (bottoms.size() > 1) {
      story.remarks.push_back("Any of " +
                              (bottoms.size() > kValuesListedMax ? how_many(bottoms.size(), "value") : "the values " + listed(bottoms)) +
                              " may have been pushed first, but all of them were popped before " + stayed + ".");
    }
    if (!story.shown.empty() && take_of(top) != kNoOp) story.shown.push_back(take_of(top));
    return story;
  }

  QueueLedger whole_;
};

}  // namespace

std::optional<Story> story_of_queue(const ViolatedKey& key) { return QueueTeller(key).story(); }

}  // namespace clio
