// Checks a witness of causal convergence: an order of the transactions that took effect, or of single writes. There each reading is put in first, as late as its process allows: just before its next write.
// Its source stands before that write in any case, since the order extends happens-before.
//
// Idea: walk along the order; each transaction gets a clock, how far into each session it sees: its session's clock, joined with those of its sources. Since a
// read of T3 sees whatever T3 sees, through any of its reads, all of them are joined first. Then each read's source has to be the last write of its variable, in the
// order, that the clock holds; or there is none and it read the initial value. The walk joins only what stands before T3: so happens-before is
// acyclic and within the order.
//
// Without sources, those of values that were written once are known. The others are chosen: as long as some read does not fit the clock (the last write of its variable that
// it holds is not of a right value), its source is a later one; one of these is joined. Once all fit, what they see last are their sources.
// - Sound: what is joined and given up again for a later source only makes clocks larger, and with a smaller clock the same sources are seen last.
// - Complete: if a choice of sources satisfies the row, joining only its sources always goes on until all fit, and no clock gets larger than its clocks.
// Where there are several such later writes the walk takes the first, and on failure goes back to the last choice and walks again, up to a bound of steps.
//
// An unknown transaction precedes nothing in its session: it stands aside of the clocks, and whoever sees one of its readers sees it; of each session the first
// reader tells. It reads nothing; its own clock is that of its predecessor in its session. Only an unknown compare-and-set over operations has found what it expected. It is no reader of this kind: whoever
// sees what it read from through it sees itself, which is of the same key and later in the order, and only the latest counts.
//
// Cost: O(n * sessions) where choices do not fail; O(sessions) memory for each transaction that has readers to come. Beyond the bounds: undecided.
// Tested by tests/checker/evidence/arbitration_test.cpp and transactions_witness_test.cpp.

#include <algorithm>
#include <unordered_map>

#include "checker/models/judged_as.hpp"
#include "checker/budget/limit_reached.hpp"
#include "checker/validate/closed.hpp"
#include "checker/validate/transactions.hpp"

namespace clio::validate {
namespace {

constexpr std::size_t kCandidatesMax = 64;  // of a read
constexpr std::uint32_t kForGood = kNoPlace;
constexpr std::uint32_t kChosen = kNoPlace - 1;  // as a source: not the same in every walk
static_assert(kChosen != kNoPlace);

class CausalWalk {
 public:
  CausalWalk(const Order& order, const Model& model, std::span<const OpId> sources, UnknownCas unknown_cas)
      : order_(order), accesses_(order, unknown_cas, judged_as_plain_lists(model, order.history())), sources_(sources),
        sessions_(static_cast<std::uint32_t>(order.history().process_count())), whole_lists_(model.sees_whole_lists && accesses_.object() == Object::list) {}

  ~CausalWalk() {
    if (budget_ != nullptr) budget_->release(held_);
  }
  CausalWalk(const CausalWalk&) = delete;
  CausalWalk& operator=(const CausalWalk&) = delete;

  WitnessCheck check(const WitnessBounds& bounds) {
    budget_ = bounds.budget;
    if (!accesses_.wrong().empty()) return {.wrong = accesses_.wrong()};
    if (std::uint64_t{sessions_} * std::max<std::uint64_t>(order_.size(), 128 * std::uint64_t{sessions_}) > bounds.work_max) {
      return {.undecided = "too many operations and processes to work out which writes each read must see"};
    }
    Writers writers(order_, accesses_);
    writers_ = &writers;
    place_in_sessions();
    if (std::string text = count_readers(); !text.empty()) return {.wrong = std::move(text)};
    if (std::uint64_t{sessions_} * kept_for_good_ > bounds.work_max / 32) return {.undecided = "too many operations and processes to work out which writes each read must see"};
    const std::vector<std::uint32_t> left = choices_matter_ ? left_ : std::vector<std::uint32_t>();
    for (std::uint64_t steps = 0;;) {
      std::string text = walk_once();
      if (text.empty()) return {};
      if (!choices_matter_) return {.wrong = std::move(text)};
      steps += order_.size();
      if (steps > bounds.steps_max) return {.undecided = "too many ways to match reads with writes"};
      if (!next_choice()) return untried_ ? WitnessCheck{.undecided = "a read matches too many writes to try them all"} : WitnessCheck{.wrong = std::move(text)};
      left_ = left;
    }
  }

 private:
  struct Read {
    OpId op;
    std::uint32_t variable;
    Wanted wanted;
    std::uint32_t source;  // a place, kNoPlace for the initial value, or kChosen
  };
  struct Seat {  // where a transaction appears in clocks
    std::uint32_t session, position;
  };
  struct Add {
    std::uint32_t place, variable;
  };
  struct Choice {
    std::uint32_t taken, of;
  };

  [[nodiscard]] bool aside(std::uint32_t place) const { return position_[place] == 0; }

  void place_in_sessions() {
    position_.assign(order_.size(), 0);
    std::vector<std::uint32_t> passed(sessions_, 0);
    bool unknown = false;
    for (std::uint32_t place = 0; place < order_.size(); ++place) {
      if (order_.certain(place)) position_[place] = ++passed[order_.process(place)];
      else unknown = true;
    }
    left_.assign(order_.size(), 0);
    if (!unknown) return;
    const History& history = order_.history();
    std::vector<std::vector<std::uint32_t>> certain(sessions_);  // places, which are in session order
    for (std::uint32_t place = 0; place < order_.size(); ++place) {
      if (!aside(place)) certain[order_.process(place)].push_back(place);
    }
    for (std::uint32_t place = 0; place < order_.size(); ++place) {
      if (!aside(place)) continue;
      const OpId op = order_.first(place);
      const std::vector<std::uint32_t>& session = certain[order_.process(place)];
      const auto after = std::partition_point(session.begin(), session.end(), [&](std::uint32_t before) { return session_ordered(history, order_.first(before), op); });
      if (after == session.begin()) continue;
      predecessor_.emplace(place, *(after - 1));
      ++left_[*(after - 1)];
    }
  }

  /// Looks up the sources that no walk has to choose, and counts who may still need each transaction's clock.
  std::string count_readers() {
    if (accesses_.object() == Object::set) {  // a read has a source for each element
      choices_matter_ = true;
      keep_all();
      list_only_adds();
      return {};
    }
    source_.assign(order_.history().size(), kNoPlace);
    std::vector<bool> kept(accesses_.variables(), false);
    std::string wrong;
    for (std::uint32_t place = 0; place < order_.size() && wrong.empty(); ++place) {
      std::string internal = accesses_.each_external_read(order_.at(place), [&](OpId op, std::uint32_t variable, Wanted wanted) {
        if (!wrong.empty()) return;
        std::uint32_t& source = source_[index(op)];
        if (!sources_.empty()) {
          wrong = given_source(order_, *writers_, sources_, op, wanted, place, source);
        } else {
          source = only_source(variable, wanted, place);
          if (source == kNoPlace && !wanted.fits(accesses_.initial(variable))) wrong = named(op) + " has a result that no earlier transaction in the order explains";
        }
        if (source == kChosen) {
          choices_matter_ = kept[variable] = true;
        } else if (source != kNoPlace) {
          ++left_[source];
          each_inner_appender(variable, source, [&](std::uint32_t inner) { ++left_[inner]; });
        }
      });
      if (wrong.empty()) wrong = std::move(internal);
    }
    for (std::uint32_t v = 0; v < kept.size(); ++v) {
      if (!kept[v]) continue;
      for (const Writers::Write& write : writers_->of(v)) {
        if (left_[write.place] != kForGood) ++kept_for_good_;
        left_[write.place] = kForGood;
      }
    }
    return wrong;
  }
  /// Visits the places of the appenders that a list shows before its source, if the reader has seen them.
  void each_inner_appender(std::uint32_t variable, std::uint32_t source, auto visit) const {
    for (std::uint32_t at = 0; whole_lists_ && writers_->of(variable)[at].place != source; ++at) visit(writers_->of(variable)[at].place);
  }
  /// Fills only_adds_ if the history is plain, nothing is removed, and no element is added twice.
  void list_only_adds() {
    const History& history = order_.history();
    if (history.transactional()) return;
    std::vector<std::vector<Add>> adds(history.key_count());
    bool only = true;
    for (std::uint32_t place = 0; place < order_.size(); ++place) {
      accesses_.each_final_write(order_.at(place), [&](OpId op, std::uint32_t variable, std::uint32_t there) {
        only = only && there == 1 && writers_->of(variable).size() == 1;
        adds[index(history.key(op))].push_back({place, variable});
      });
    }
    if (!only) return;
    only_adds_ = std::move(adds);
    found_.resize(accesses_.variables());
  }
  void keep_all() {
    left_.assign(order_.size(), kForGood);
    kept_for_good_ = order_.size();
  }
  /// The one source before `place`, kNoPlace where there is none but perhaps the initial value, kChosen where there are several.
  std::uint32_t only_source(std::uint32_t variable, Wanted wanted, std::uint32_t place) {
    const std::span<const Writers::Write> writes = writers_->of(variable);
    const std::uint32_t at = writers_->next(variable, wanted, 0);
    if (at == kNoPlace || writes[at].place >= place) return kNoPlace;
    if (wanted.fits(accesses_.initial(variable))) return kChosen;
    const std::uint32_t another = writers_->next(variable, wanted, at + 1);
    return another != kNoPlace && writes[another].place < place ? kChosen : writes[at].place;
  }

  // ---- one walk

  std::string walk_once() {
    walked_.assign(accesses_.variables(), 0);
    hold_clocks(sessions_);
    clocks_.assign(std::size_t{sessions_} * sessions_, 0);
    pool_.clear();
    free_.clear();
    slots_ = 0;
    slot_of_.assign(order_.size(), kNoPlace);
    seen_by_.clear();
    used_ = 0;
    std::vector<std::uint32_t> unknown_clock(sessions_, 0);
    for (std::uint32_t place = 0; place < order_.size(); ++place) {
      if (place % kPlacesBetweenPolls == 0) stop_if_spent_now(budget_);
      std::uint32_t* clock = clocks_.data() + order_.process(place) * sessions_;
      if (aside(place)) {
        clock = unknown_clock.data();
        std::fill(unknown_clock.begin(), unknown_clock.end(), 0);
        if (const auto before = predecessor_.find(place); before != predecessor_.end()) {
          const std::uint32_t* other = kept_clock(before->second);
          std::copy(other, other + sessions_, clock);
          release(before->second);
        }
      } else {
        clock[order_.process(place)] = position_[place];
      }
      if (std::string text = take_reads(place, clock); !text.empty()) return text;
      if (left_[place] != 0) keep_clock(place, clock);
      accesses_.each_final_write(order_.at(place), [&](OpId, std::uint32_t variable, std::uint32_t) { ++walked_[variable]; });
    }
    return {};
  }

  std::string take_reads(std::uint32_t place, std::uint32_t* clock) {
    if (!order_.history().transactional() && !choices_matter_) return take_operation(place, clock);
    if (!only_adds_.empty() && order_.history().kind(order_.first(place)) == Kind::read) return take_growing_set(place, clock);
    reads_.clear();
    const bool looked_up = !source_.empty();
    std::string text = accesses_.each_external_read(order_.at(place), [&](OpId op, std::uint32_t variable, Wanted wanted) {
      reads_.push_back({op, variable, wanted, looked_up ? source_[index(op)] : kChosen});
    });
    if (!text.empty()) return text;
    const Seat reader{static_cast<std::uint32_t>(order_.process(place)), position_[place]};
    for (const Read& read : reads_) {
      if (read.source == kChosen || read.source == kNoPlace) continue;
      const auto see = [&](std::uint32_t source) {
        join(source, clock, reader);
        release(source);
      };
      see(read.source);
      each_inner_appender(read.variable, read.source, see);
    }
    for (bool joined = choices_matter_; joined;) {
      joined = false;
      for (const Read& read : reads_) {
        if (read.source != kChosen) continue;
        stop_if_spent(budget_);
        const std::uint32_t seen = last_seen(read.variable, clock);
        if (read.wanted.fits(seen == kNoPlace ? accesses_.initial(read.variable) : writers_->of(read.variable)[seen].value)) continue;
        const std::uint32_t source = choose(read, seen == kNoPlace ? 0 : seen + 1);
        if (source == kNoPlace) return named(read.op) + " has a result that is inconsistent with the order and the writes that it must see";
        join(source, clock, reader);
        joined = reader.position != 0;  // what stands aside reads once, and need not see what else does
      }
    }
    for (const Read& read : reads_) {
      if (std::string wrong = read.source == kChosen ? std::string() : wrong_source(read.op, read.variable, read.source, clock, reader); !wrong.empty()) return wrong;
    }
    return {};
  }
  /// The same of a read of a set that only grows, in one pass from the latest add back: an earlier add never brings a later one into sight.
  std::string take_growing_set(std::uint32_t place, std::uint32_t* clock) {
    const OpId op = order_.first(place);
    if (aside(place)) return {};
    stop_if_spent(budget_);
    std::size_t without_source = 0;
    static_cast<void>(accesses_.each_external_read(order_.at(place), [&](OpId, std::uint32_t variable, Wanted wanted) {
      found_[variable] = static_cast<std::uint8_t>(wanted.value);
      without_source += wanted.value;
    }));
    const std::vector<Add>& adds = only_adds_[index(order_.history().key(op))];
    const auto later = std::partition_point(adds.begin(), adds.end(), [&](const Add& add) { return add.place < place; });
    for (auto add = std::make_reverse_iterator(later); add != adds.rend(); ++add) {
      const bool found = found_[add->variable] != 0, seen = sees(clock, add->place);
      if (seen && !found) return named(op) + " sees the transaction of " + named(order_.first(add->place)) + ", but did not return an element that this transaction added";
      if (found && !seen) join(add->place, clock, {static_cast<std::uint32_t>(order_.process(place)), position_[place]});
      if (found) --without_source;
    }
    return without_source == 0 ? std::string() : named(op) + " has a result that is inconsistent with the order and the writes that it must see";
  }
  /// The same of a single operation whose source is known: what most histories consist of.
  std::string take_operation(std::uint32_t place, std::uint32_t* clock) {
    const OpId op = order_.first(place);
    const Kind kind = order_.history().kind(op);
    if (kind != Kind::read && kind != Kind::cas) return {};
    const Seat reader{static_cast<std::uint32_t>(order_.process(place)), position_[place]};
    const std::uint32_t source = source_[index(op)];
    if (source != kNoPlace) {
      join(source, clock, reader);
      release(source);
    }
    return wrong_source(op, static_cast<std::uint32_t>(order_.history().key(op)), source, clock, reader);
  }
  [[nodiscard]] std::string wrong_source(OpId op, std::uint32_t variable, std::uint32_t source, const std::uint32_t* clock, Seat reader) {
    const std::uint32_t seen = last_seen(variable, clock);
    const std::uint32_t last = seen == kNoPlace ? kNoPlace : writers_->of(variable)[seen].place;
    if (last == source) return {};
    if (reader.position == 0 && source != kNoPlace && (last == kNoPlace || last < source)) return {};  // it stands aside, and so may what it read
    return named(op) + " is claimed to have read " + (source == kNoPlace ? std::string("the initial value") : "from " + named(order_.first(source))) + ", but sees " +
           named(order_.first(last)) + (source == kNoPlace ? "" : ", which overwrote that value");
  }

  void join(std::uint32_t source, std::uint32_t* clock, Seat reader) {
    if (!aside(source) && clock[order_.process(source)] >= position_[source]) return;  // and with it all that it sees
    const std::uint32_t* other = kept_clock(source);
    for (std::uint32_t s = 0; s < sessions_; ++s) clock[s] = std::max(clock[s], other[s]);
    if (!aside(source) || reader.position == 0) return;
    std::vector<Seat>& readers = seen_by_[source];
    if (std::none_of(readers.begin(), readers.end(), [&](const Seat& r) { return r.session == reader.session; })) readers.push_back(reader);
  }
  [[nodiscard]] bool sees(const std::uint32_t* clock, std::uint32_t place) const {
    if (!aside(place)) return clock[order_.process(place)] >= position_[place];
    const auto readers = seen_by_.find(place);
    return readers != seen_by_.end() &&
           std::any_of(readers->second.begin(), readers->second.end(), [&](const Seat& r) { return clock[r.session] >= r.position; });
  }

  /// The last write of the variable, of those walked, that the clock holds. Nearly always one of the last that were walked.
  std::uint32_t last_seen(std::uint32_t variable, const std::uint32_t* clock) {
    const std::span<const Writers::Write> writes = writers_->of(variable);
    std::uint32_t at = walked_[variable];
    for (std::uint32_t tries = 16 + 2 * sessions_; at > 0; --at) {
      if (sees(clock, writes[at - 1].place)) return at - 1;
      if (--tries == 0) return last_seen_by_session(variable, clock);
    }
    return kNoPlace;
  }
  std::uint32_t last_seen_by_session(std::uint32_t variable, const std::uint32_t* clock) {
    if (by_session_.empty()) by_session_.resize(accesses_.variables());
    std::vector<std::uint32_t>& sorted = by_session_[variable];  // positions within the variable's writes: session by session (aside: last), in the order
    const std::span<const Writers::Write> writes = writers_->of(variable);
    const auto group = [&](std::uint32_t at) { return aside(writes[at].place) ? sessions_ : static_cast<std::uint32_t>(order_.process(writes[at].place)); };
    if (sorted.empty()) {
      for (std::uint32_t at = 0; at < writes.size(); ++at) sorted.push_back(at);
      std::stable_sort(sorted.begin(), sorted.end(), [&](std::uint32_t a, std::uint32_t b) { return group(a) < group(b); });
    }
    std::uint32_t last = kNoPlace;
    const auto later = [&](std::uint32_t at) { return at < walked_[variable] && (last == kNoPlace || at > last); };
    for (auto first = sorted.begin(); first != sorted.end();) {
      const std::uint32_t of = group(*first);
      const auto end = std::upper_bound(first, sorted.end(), of, [&](std::uint32_t g, std::uint32_t at) { return g < group(at); });
      if (of == sessions_) {
        for (auto at = first; at != end; ++at) {
          if (later(*at) && sees(clock, writes[*at].place)) last = *at;
        }
      } else {
        const auto after = std::partition_point(first, end, [&](std::uint32_t at) { return at < walked_[variable] && sees(clock, writes[at].place); });
        if (after != first && later(*(after - 1))) last = *(after - 1);
      }
      first = end;
    }
    return last;
  }

  // ---- clocks that are kept

  /// Raises the budget's account to so many clocks.
  void hold_clocks(std::size_t count) {
    const std::size_t bytes = count * sessions_ * sizeof(std::uint32_t);
    if (budget_ == nullptr || bytes <= held_) return;
    budget_->hold(bytes - held_);
    held_ = bytes;
    stop_if_spent(budget_);
  }
  void keep_clock(std::uint32_t place, const std::uint32_t* clock) {
    std::uint32_t slot = slots_;
    if (free_.empty()) {
      hold_clocks(std::size_t{sessions_} + slots_ + 1);
      pool_.resize(pool_.size() + sessions_);
      ++slots_;
    } else {
      slot = free_.back();
      free_.pop_back();
    }
    slot_of_[place] = slot;
    std::copy(clock, clock + sessions_, pool_.data() + std::size_t{slot} * sessions_);
  }
  [[nodiscard]] const std::uint32_t* kept_clock(std::uint32_t place) const { return pool_.data() + std::size_t{slot_of_[place]} * sessions_; }
  void release(std::uint32_t place) {
    if (left_[place] == kForGood || --left_[place] != 0) return;
    free_.push_back(slot_of_[place]);
    slot_of_[place] = kNoPlace;
  }

  // ---- choices

  /// A write of a right value from `from` on that the walk has passed: the one whose turn it is. Its place, or kNoPlace.
  std::uint32_t choose(const Read& read, std::uint32_t from) {
    candidates_.clear();
    for (std::uint32_t at = from; at < walked_[read.variable]; ++at) {
      at = writers_->next(read.variable, read.wanted, at);
      if (at == kNoPlace || at >= walked_[read.variable]) break;
      if (candidates_.size() == kCandidatesMax) {
        untried_ = true;
        break;
      }
      candidates_.push_back(writers_->of(read.variable)[at].place);
    }
    if (candidates_.empty()) return kNoPlace;
    if (candidates_.size() == 1) return candidates_.front();
    if (used_ == choices_.size()) choices_.push_back({0, static_cast<std::uint32_t>(candidates_.size())});
    return candidates_[choices_[used_++].taken];
  }
  /// Prepares the next walk: the last choice that was used and has an untried alternative takes it. False: all were tried.
  bool next_choice() {
    choices_.resize(used_);
    while (!choices_.empty() && choices_.back().taken + 1 == choices_.back().of) choices_.pop_back();
    if (choices_.empty()) return false;
    ++choices_.back().taken;
    return true;
  }

  const Order& order_;
  Accesses accesses_;
  std::span<const OpId> sources_;
  std::uint32_t sessions_;
  bool whole_lists_;
  Budget* budget_ = nullptr;
  std::size_t held_ = 0;  // bytes of clocks on its account
  Writers* writers_ = nullptr;
  std::vector<std::uint32_t> position_;  // by place: in its session, from 1; 0: it stands aside
  std::unordered_map<std::uint32_t, std::uint32_t> predecessor_;  // of those aside
  std::vector<std::uint32_t> source_;    // by operation, as Read::source; empty for sets
  std::vector<std::uint32_t> left_;      // by place: readers that still need its clock
  std::uint64_t kept_for_good_ = 0;
  bool choices_matter_ = false;
  std::vector<std::vector<Add>> only_adds_;  // of sets that only grow, by key, in the order; otherwise empty
  std::vector<std::uint8_t> found_;          // by variable: whether the read at hand returned it

  // Of one walk.
  std::vector<std::uint32_t> walked_;    // by variable: how many of its writes
  std::vector<std::uint32_t> clocks_;    // of the sessions
  std::vector<std::uint32_t> pool_;      // kept clocks
  std::uint32_t slots_ = 0;
  std::vector<std::uint32_t> slot_of_, free_;
  std::unordered_map<std::uint32_t, std::vector<Seat>> seen_by_;  // of those aside
  std::vector<Read> reads_;
  std::vector<std::vector<std::uint32_t>> by_session_;
  std::vector<std::uint32_t> candidates_;
  std::vector<Choice> choices_;
  std::size_t used_ = 0;
  bool untried_ = false;
};

}  // namespace

WitnessCheck check_causality(const Order& order, const Model& model, std::span<const OpId> sources, const WitnessBounds& bounds, UnknownCas unknown_cas) {
  if (!sources.empty() && sources.size() != order.history().size()) return {.wrong = "the list of sources does not have one entry for each operation"};
  return CausalWalk(order, model, sources, unknown_cas).check(bounds);
}

WitnessCheck check_arbitration(const History& history, std::span<const OpId> witness, std::span<const OpId> sources, const WitnessBounds& bounds) {
  std::vector<bool> listed(history.size());
  for (const OpId op : witness) {
    if (index(op) >= history.size()) return {.wrong = named(op) + " does not exist"};
    if (history.status(op) == Status::fail || !writes_register(history, op)) return {.wrong = named(op) + " is in the witness, but is not a write that took effect"};
    listed[index(op)] = true;
  }
  std::vector<std::vector<OpId>> readings(history.process_count());
  const auto earlier = [&](OpId a, OpId b) { return history.timed() && history.call(a) != history.call(b) ? history.call(a) < history.call(b) : a < b; };
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (listed[i] || history.status(op) != Status::ok) continue;
    if (writes_register(history, op)) return {.wrong = named(op) + " is a write that took effect, but is missing from the witness"};
    readings[index(history.process(op))].push_back(op);
  }
  for (std::vector<OpId>& session : readings) {
    if (!std::is_sorted(session.begin(), session.end(), earlier)) std::sort(session.begin(), session.end(), earlier);
  }
  std::vector<OpId> order;
  order.reserve(history.size());
  std::vector<std::size_t> next(readings.size(), 0);
  for (const OpId write : witness) {
    const std::size_t process = index(history.process(write));
    for (; next[process] < readings[process].size() && earlier(readings[process][next[process]], write); ++next[process]) order.push_back(readings[process][next[process]]);
    order.push_back(write);
  }
  for (std::size_t p = 0; p < readings.size(); ++p) order.insert(order.end(), readings[p].begin() + static_cast<std::ptrdiff_t>(next[p]), readings[p].end());
  Order all(history, order);
  if (std::string text = all.wrong(kCausalConvergent); !text.empty()) return {.wrong = std::move(text)};
  return check_causality(all, kCausalConvergent, sources, bounds, UnknownCas::found_expected);
}

}  // namespace clio::validate
