// One order of a key's operations, made the way people make one: take them up as they return, put each where it fits, and mend what turns
// out to be wrong.
//
// An operation fits into a place if it may stand there by real time, gives its answer there, and leaves all behind it theirs. The last
// place is tried first: whatever gives no telling answer fits there, for one step of the object. What fits nowhere shows that something
// before it is wrong. The object says what it would answer instead, and that names the culprits:
// - let_others_go_first(): an open operation was answered that, or put in what should be found; so it comes before;
// - exchange(): two that were called at once stand the wrong way round, one having put in what the object would answer, the other what it
// should;
// - bridge(): others that are open or stand later come first, shortest sequences first. Answers that grow (sums, revisions, offsets, lists)
// tell where, since the object is ahead of them from there on;
// - reorder(): all orders of the last few operations are looked through, with it and with open ones;
// - redo(): the last operations are taken out and put back in another order, ever more of them.
// Unknown operations are taken last: they give any answer, so they would hide the mistake.
//
// These are guesses, but the object checks every order, so one that is found is right. Where nothing helps, the search over configurations
// decides. Cost: O(1) steps of the object for what fits at once, and kStepsForEach for each operation on average at most. Tested by
// tests/adapters/objects/.

#include "checker/engines/linearizable/insertion.hpp"

#include <algorithm>
#include <memory>
#include <random>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "checker/budget/reservation.hpp"
#include "checker/engines/linearizable/time_order.hpp"
#include "checker/objects/object_state.hpp"
#include "checker/support/assert.hpp"

namespace clio::linearizable {
namespace {

class Insertion {
 public:
  Insertion(const ObjectProblem& problem, Budget& budget)
      : history_(problem.relations->history()),
        items_(problem.items),
        times_(timeline_of(problem)),
        budget_(budget),
        reservation_(budget),
        space_(problem.space()),
        initial_(space_->initial()),
        placed_(items_.size()),
        listed_(items_.size()) {
    for (const ObjectProblem::Item& item : items_) {
      given_.push_back(given_by(item));
      ever_given_.insert(given_.back());
      if (item.optional) continue;
      Time& last = last_answered_.try_emplace(history_.value(item.op), item.settled).first->second;
      last = std::max(last, item.settled);
    }
    steps_in_all_ = std::min(kStepsAtFirst, static_cast<std::int64_t>(items_.size()) * kStepsForEach / 2);
  }

  std::optional<std::vector<OpId>> run() {
    std::uint32_t arrived = 0;
    for (std::uint32_t layer = 0; layer < times_.layers(); ++layer) {
      for (; arrived < times_.arrived[layer]; ++arrived) open(times_.by_call[arrived]);
      const std::uint32_t leaving = times_.leaving[layer];
      now_ = items_[leaving].settled;
      if (layer % 8 == 0 && !forget()) return std::nullopt;
      floor_ = std::max(floor_, order_.size() - std::min(order_.size(), looked_back_));
      steps_in_all_ += kStepsForEach;
      start_anew();
      if (placed_[leaving] == 0 && !place(leaving)) {
        if (!mend(leaving, 0)) return std::nullopt;
      }
      std::erase_if(open_, [&](std::uint32_t i) {
        if (placed_[i] != 0) listed_[i] = 0;
        return placed_[i] != 0;
      });
      if (budget_.spent()) return std::nullopt;
    }
    for (const std::uint32_t certain : times_.leaving) CLIO_ASSERT(placed_[certain] != 0);
    std::vector<OpId> order;
    order.reserve(order_.size());
    for (const Placed& placed : order_) order.push_back(items_[placed.item].op);
    return order;
  }

 private:
  using Items = std::vector<std::uint32_t>;
  struct Placed {
    std::uint32_t item;
    StateId after;     // the object's state behind it
    Time latest_call;  // of those up to it
  };
  using Answers = std::vector<ValueId>;

  static constexpr std::int64_t kStepsForEach = 64, kStepsAtFirst = 1 << 14, kStepsAtOnce = 4096;
  static constexpr std::size_t kBytesAtMost = std::size_t{64} << 20, kAnswers = 4, kCandidates = 48, kSequences = 128, kLongest = 24,
                               kAttempts = 160, kWaiting = 4, kReordered = 15;
  static constexpr int kMendsInARow = 7;

  /// Drops the states that nothing asks for any more, where they take much; false where even the last few do.
  bool forget() {
    const std::size_t most = std::min(kBytesAtMost, budget_.memory_left() / 2 + space_->bytes() / 2);
    for (; space_->bytes() > most; looked_back_ /= 4) {
      if (looked_back_ < 16) return false;
      floor_ = std::max(floor_, order_.size() - std::min(order_.size(), looked_back_));
      StateId state = space_->compact(state_at(floor_));
      (floor_ == 0 ? initial_ : order_[floor_ - 1].after) = state;
      for (std::size_t p = floor_; p < order_.size(); ++p) order_[p].after = state = space_->step(state, items_[order_[p].item].op).value();
      if (2 * space_->bytes() < most) break;
    }
    reservation_.set(space_->unreserved_bytes() + order_.capacity() * sizeof(Placed));
    return true;
  }

  /// Each way of mending has steps of its own.
  void start_anew() { steps_left_ = std::min(steps_in_all_, kStepsAtOnce); }
  void count() { --steps_left_, --steps_in_all_; }
  [[nodiscard]] std::optional<StateId> step(StateId state, std::uint32_t i) {
    count();
    return space_->step(state, items_[i].op);
  }
  [[nodiscard]] bool ahead(StateId state, std::uint32_t i) {
    count();
    return space_->exceeds(state, items_[i].op);
  }
  [[nodiscard]] std::optional<ValueId> answer(StateId state, std::uint32_t i) {
    count();
    return space_->answer(state, items_[i].op);
  }

  /// The object's state at a place: before order_[place].
  [[nodiscard]] StateId state_at(std::size_t place) const { return place == 0 ? initial_ : order_[place - 1].after; }
  [[nodiscard]] bool reads_at(std::size_t place) const { return state_at(place) == order_[place].after; }
  /// Whether the operation may stand before order_[place] by real time.
  [[nodiscard]] bool may_precede(std::uint32_t i, std::size_t place) const { return items_[order_[place].item].settled >= items_[i].call; }
  /// Calls `visit(place)` for each place where it may stand, the last one first, until that answers true.
  template <class Visit>
  bool any_place(std::uint32_t i, Visit&& visit) const {
    for (std::size_t place = order_.size();; --place) {
      const bool called_in_time = place == 0 || order_[place - 1].latest_call <= items_[i].settled;
      if (called_in_time && visit(place)) return true;
      if (place == floor_ || !may_precede(i, place - 1) || steps_left_ < 0) return false;
    }
  }
  [[nodiscard]] Items from(std::size_t place) const {
    Items rest;
    for (std::size_t p = place; p < order_.size(); ++p) rest.push_back(order_[p].item);
    return rest;
  }

  /// Puts these behind the first `place` instead of what is there, if they may follow so and all give their answers. One that cannot give
  /// its answer waits until it can.
  bool arrange(std::size_t place, const Items& tail) {
    std::vector<Placed> placed;
    Items waiting;
    Time latest_call = place == 0 ? kBeforeAllTime : order_[place - 1].latest_call;
    StateId state = state_at(place);
    const auto take = [&](std::uint32_t i) {
      const std::optional<StateId> after = step(state, i);
      if (!after) return false;
      latest_call = std::max(latest_call, items_[i].call);
      placed.push_back({i, state = *after, latest_call});
      return true;
    };
    const auto too_late = [&](std::uint32_t i) { return items_[i].settled < latest_call; };
    for (const std::uint32_t i : tail) {
      if (too_late(i)) return false;
      if (!take(i)) {
        waiting.push_back(i);
        if (waiting.size() > kWaiting) return false;
        continue;
      }
      for (auto next = waiting.begin(); next != waiting.end();) {
        if (too_late(*next)) return false;
        if (!take(*next)) {
          ++next;
          continue;
        }
        waiting.erase(next);
        next = waiting.begin();
      }
    }
    if (!waiting.empty()) return false;
    const Items before = from(place);
    order_.resize(place);
    order_.insert(order_.end(), placed.begin(), placed.end());
    for (const std::uint32_t i : before) placed_[i] = 0;
    for (const std::uint32_t i : tail) placed_[i] = 1;
    for (const std::uint32_t i : before) {
      if (placed_[i] == 0) open(i);
    }
    return true;
  }
  void open(std::uint32_t i) {
    if (std::exchange(listed_[i], std::uint8_t{1}) == 0) open_.push_back(i);
  }
  [[nodiscard]] std::vector<Placed> kept() const { return {order_.begin() + static_cast<std::ptrdiff_t>(floor_), order_.end()}; }
  void go_back_to(const std::vector<Placed>& kept) {
    for (std::size_t p = floor_; p < order_.size(); ++p) placed_[order_[p].item] = 0;
    order_.resize(floor_);
    order_.insert(order_.end(), kept.begin(), kept.end());
    for (const Placed& placed : kept) placed_[placed.item] = 1;
  }

  /// Puts it where it fits, as late as possible.
  bool place(std::uint32_t i) {
    return any_place(i, [&](std::size_t place) {
      const std::optional<StateId> after = step(state_at(place), i);
      if (!after) return false;
      if (*after != state_at(place) && place != order_.size()) {
        Items tail = from(place);
        tail.insert(tail.begin(), i);
        return arrange(place, tail);
      }
      const Time latest_call = place == 0 ? items_[i].call : std::max(order_[place - 1].latest_call, items_[i].call);
      for (std::size_t p = place; p < order_.size() && order_[p].latest_call < latest_call; ++p) order_[p].latest_call = latest_call;
      order_.insert(order_.begin() + static_cast<std::ptrdiff_t>(place), {i, *after, latest_call});
      placed_[i] = 1;
      return true;
    });
  }

  /// Lets it fit by changing what is there.
  bool mend(std::uint32_t i, int depth) {
    const Answers instead = answers(i);
    const auto try_way = [&](bool (Insertion::*way)(std::uint32_t, const Answers&, int)) {
      if (depth == 0) start_anew();
      return steps_left_ > 0 && (this->*way)(i, instead, depth);
    };
    const auto try_quick_ways = [&] {
      return try_way(&Insertion::let_others_go_first) || try_way(&Insertion::exchange) || try_way(&Insertion::bridge_once);
    };
    if (depth > 0) return try_quick_ways();
    mends_in_a_row_ = 0;  // one change is likelier than several
    if (try_quick_ways() || try_way(&Insertion::reorder_known)) return true;
    mends_in_a_row_ = kMendsInARow;
    return try_quick_ways() || try_way(&Insertion::bridge_by_known) || try_way(&Insertion::exchange_unknown) ||
           try_way(&Insertion::bridge_by_all) || redo(i);
  }
  /// Whether it fits now, or can be mended from here.
  bool fits_then(std::uint32_t i, int depth) { return place(i) || (depth < mends_in_a_row_ && steps_left_ > 0 && mend(i, depth + 1)); }
  /// What the object would answer where it may stand, the last place first, each once.
  Answers answers(std::uint32_t i) {
    Answers answers;
    any_place(i, [&](std::size_t place) {
      const std::optional<ValueId> found = answer(state_at(place), i);
      if (found && *found != kNull && !std::ranges::contains(answers, *found)) answers.push_back(*found);
      return answers.size() == kAnswers;
    });
    return answers;
  }
  [[nodiscard]] static bool among(ValueId value, const Answers& answers) { return std::ranges::contains(answers, value); }

  /// Puts these behind the place if that `helps`; else all stays as it was.
  template <class Helps>
  bool arrange_if(std::size_t place, const Items& tail, const Helps& helps) {
    const std::vector<Placed> before = kept();
    if (!arrange(place, tail)) return false;
    if (helps()) return true;
    go_back_to(before);
    return false;
  }

  bool let_others_go_first(std::uint32_t i, const Answers& instead, int depth) {
    const ValueId wanted = history_.value(items_[i].op);
    const std::optional<ValueId> at_end = answer(state_at(order_.size()), i);
    // Nobody else will be answered what is there now: an unknown one may have taken it.
    const auto last = at_end && *at_end != kNull ? last_answered_.find(*at_end) : last_answered_.end();
    const bool taken = at_end && *at_end != kNull && (last == last_answered_.end() || last->second < items_[i].settled);
    for (const bool unknown : {false, true}) {
      for (const std::uint32_t other : Items(open_)) {
        if (other == i || placed_[other] != 0 || items_[other].optional != unknown) continue;
        const bool gives = wanted != kNull && given_[other] == wanted;
        const bool takes = unknown ? taken && given_[other] == kNull : among(history_.value(items_[other].op), instead);
        if (!gives && !takes) continue;
        const std::vector<Placed> before = kept();
        if (!place(other)) continue;
        const bool helps = !unknown || gives || answer(state_at(order_.size()), i) != at_end;
        if (helps && fits_then(i, depth)) return true;
        go_back_to(before);
      }
    }
    return false;
  }

  bool exchange(std::uint32_t i, const Answers& instead, int depth) {
    const ValueId wanted = history_.value(items_[i].op);
    if (wanted == kNull || !ever_given_.contains(wanted)) return false;
    const auto try_arranged = [&](std::size_t place, const Items& tail) {
      return arrange_if(place, tail, [&] { return fits_then(i, depth); });
    };
    for (const std::uint32_t other : Items(open_)) {
      if (other == i || placed_[other] != 0 || given_[other] != wanted) continue;
      for (std::size_t p = order_.size(); p-- > floor_ && may_precede(other, p) && steps_left_ > 0;) {
        if (!among(given_[order_[p].item], instead)) continue;
        Items tail = from(p);
        tail.insert(tail.begin(), other);
        if (try_arranged(p, tail)) return true;
      }
    }
    for (std::size_t later = order_.size(); later-- > floor_ && steps_left_ > 0;) {
      if (later % 32 == 0) count();  // looking is not free
      const std::uint32_t second = order_[later].item;
      const bool finds = given_[second] == wanted;
      if (!finds && !among(given_[second], instead)) continue;
      for (std::size_t earlier = later; earlier-- > floor_ && may_precede(second, earlier) && steps_left_ > 0;) {
        if (earlier % 32 == 0) count();
        const ValueId first = given_[order_[earlier].item];
        if (finds ? !among(first, instead) : first != wanted) continue;
        const auto distance = static_cast<std::ptrdiff_t>(later - earlier);
        Items tail = from(earlier);
        std::rotate(tail.begin(), tail.begin() + distance, tail.begin() + distance + 1);
        if (try_arranged(earlier, tail)) return true;
        tail = from(earlier);
        std::rotate(tail.begin(), tail.begin() + 1, tail.begin() + distance + 1);
        if (try_arranged(earlier, tail)) return true;
      }
    }
    return false;
  }

  /// Two unknown ones stand in each other's place, or one in that of another that did not happen.
  bool exchange_unknown(std::uint32_t i, const Answers&, int) {
    const auto try_arranged = [&](std::size_t place, const Items& tail) { return arrange_if(place, tail, [&] { return this->place(i); }); };
    for (std::size_t later = order_.size(); later-- > floor_ && steps_left_ > 0;) {
      if (!items_[order_[later].item].optional || reads_at(later)) continue;
      for (const std::uint32_t other : Items(open_)) {
        if (placed_[other] != 0 || !items_[other].optional) continue;
        Items tail = from(later);
        tail.front() = other;
        if (try_arranged(later, tail)) return true;
      }
      for (std::size_t earlier = later; earlier-- > floor_ && steps_left_ > 0;) {
        if (!items_[order_[earlier].item].optional || reads_at(earlier)) continue;
        Items tail = from(earlier);
        std::swap(tail.front(), tail[later - earlier]);
        if (try_arranged(earlier, tail)) return true;
      }
    }
    return false;
  }

  bool bridge_once(std::uint32_t i, const Answers&, int) { return bridge_anywhere(i, 1, false); }
  bool bridge_by_known(std::uint32_t i, const Answers&, int) { return bridge_anywhere(i, kLongest, false); }
  bool bridge_by_all(std::uint32_t i, const Answers&, int) {
    return bridge_anywhere(i, 1, true) || bridge_anywhere(i, kLongest, true) || reorder(i, {Open::all});
  }

  bool reorder_known(std::uint32_t i, const Answers&, int) { return reorder(i, {Open::none, Open::known}); }

  enum class Open : std::uint8_t { none, known, all };

  /// Looks through the orders of what stands last, with it and open ones; ever more of them.
  bool reorder(std::uint32_t i, std::initializer_list<Open> others) {
    std::size_t place = order_.size(), changes = 0;
    for (std::size_t most = 0; most <= kReordered; most = 2 * most + 1) {
      for (; changes < most && place > floor_; ++changes) {
        do --place;
        while (place > floor_ && reads_at(place));
      }
      for (const Open open : others) {
        steps_left_ = std::min(steps_in_all_, kStepsAtOnce / 8);
        if (Window window(*this, place, i, open); window.fits() && window.order() && arrange(place, window.path())) return true;
      }
      if (place == floor_ || steps_in_all_ <= 0) return false;
    }
    return false;
  }

  /// The operations behind a place and one that must join them: an order of them in which all give their answers. Depth first, and no state
  /// twice with the same ones taken.
  class Window {
   public:
    Window(Insertion& all, std::size_t place, std::uint32_t i, Open others) : all_(all), state_(all.state_at(place)) {
      items_ = all.from(place);
      items_.push_back(i);
      for (const std::uint32_t open : all.open_) {
        const bool wanted = others == Open::all || (others == Open::known && !all.items_[open].optional);
        if (open != i && all.placed_[open] == 0 && wanted) items_.push_back(open);
      }
      if (!fits()) return;
      std::ranges::stable_sort(items_, [&](std::uint32_t a, std::uint32_t b) { return all.items_[a].settled < all.items_[b].settled; });
      for (std::size_t c = 0; c < items_.size(); ++c) {
        const ObjectProblem::Item& item = all.items_[items_[c]];
        if (item.settled <= all.now_ || items_[c] == i) needed_ |= bit(c);
        before_.push_back(0);
        for (std::size_t other = 0; other < c && all.items_[items_[other]].settled < item.call; ++other) before_.back() |= bit(other);
      }
    }
    [[nodiscard]] bool fits() const { return items_.size() <= 64; }
    bool order() { return order(state_, 0); }
    [[nodiscard]] const Items& path() const { return path_; }

   private:
    static std::uint64_t bit(std::size_t c) { return std::uint64_t{1} << c; }
    [[nodiscard]] bool may_come(std::size_t c, std::uint64_t taken) const { return (taken & bit(c)) == 0 && (before_[c] & ~taken) == 0; }

    bool order(StateId state, std::uint64_t taken) {
      const std::size_t length = path_.size();
      for (std::size_t c = 0; c < items_.size(); ++c) {  // what changes nothing
        if (!may_come(c, taken) || all_.items_[items_[c]].optional || all_.step(state, items_[c]) != state) continue;
        taken |= bit(c);
        path_.push_back(items_[c]);
        c = ~std::size_t{0};
      }
      if ((needed_ & ~taken) == 0) return true;
      if (!std::ranges::contains(seen_, std::pair(state, taken))) {
        seen_.emplace_back(state, taken);
        for (std::size_t c = 0; c < items_.size() && all_.steps_left_ > 0; ++c) {
          if (!may_come(c, taken) || all_.items_[items_[c]].observes) continue;
          const std::optional<StateId> after = all_.step(state, items_[c]);
          if (!after || *after == state) continue;
          path_.push_back(items_[c]);
          if (order(*after, taken | bit(c))) return true;
          path_.pop_back();
        }
      }
      path_.resize(length);
      return false;
    }

    Insertion& all_;
    StateId state_;
    Items items_, path_;                 // by settling
    std::vector<std::uint64_t> before_;  // by item: those that real time puts before it
    std::uint64_t needed_ = 0;
    std::vector<std::pair<StateId, std::uint64_t>> seen_;
  };

  /// Where it may stand, or where the object went past it if that was earlier.
  bool bridge_anywhere(std::uint32_t i, std::size_t length, bool unknown) {
    std::vector<std::size_t> passed;
    std::size_t first = order_.size();
    const auto bridge_unless_passed = [&](std::size_t place) {
      first = place;
      if (!ahead(state_at(place), i)) return bridge(place, i, length, unknown);
      passed.push_back(place);
      return false;
    };
    if (any_place(i, bridge_unless_passed)) return true;
    if (!passed.empty() && passed.back() == first) {
      while (first > floor_ && ahead(state_at(first), i)) --first;
      if (first > floor_ && bridge(first, i, length, unknown)) return true;
    }
    return std::ranges::any_of(passed, [&](std::size_t place) { return steps_left_ > 0 && bridge(place, i, length, unknown); });
  }

  /// Puts others at the place, up to `length`, so that it fits behind them.
  bool bridge(std::size_t place, std::uint32_t i, std::size_t length, bool unknown) {
    struct Candidate {
      std::uint32_t item;
      std::uint64_t after = 0;  // of the candidates: those that must come before
    };
    std::vector<Candidate> candidates;
    for (std::size_t p = place; p < order_.size() && candidates.size() < kCandidates; ++p) {
      if (!reads_at(p)) candidates.push_back({order_[p].item});
    }
    for (auto open = open_.rbegin(); open != open_.rend() && candidates.size() < kCandidates; ++open) {
      if (*open != i && placed_[*open] == 0 && !items_[*open].observes && (unknown || !items_[*open].optional))
        candidates.push_back({*open});
    }
    // Of those that do the same the one that settles first is taken.
    std::ranges::stable_sort(candidates,
                             [&](const Candidate& a, const Candidate& b) { return items_[a.item].settled < items_[b.item].settled; });
    const auto settled_before = [&](Time call) {
      std::uint64_t settled = 0;
      for (std::size_t c = 0; c < candidates.size() && items_[candidates[c].item].settled < call; ++c) settled |= std::uint64_t{1} << c;
      return settled;
    };
    for (Candidate& candidate : candidates) candidate.after = settled_before(items_[candidate.item].call);
    const std::uint64_t first = settled_before(items_[i].call);  // those that must come before `i`
    struct Sequence {
      StateId state;
      std::uint64_t taken;
      std::size_t shorter, last;
    };
    std::vector<Sequence> sequences{{state_at(place), 0, 0, 0}};
    std::size_t longer = 1;  // the first that has one more
    for (std::size_t s = 0; s < sequences.size() && steps_left_ > 0; ++s) {
      if (s == longer) {
        if (--length == 0) return false;
        longer = sequences.size();
      }
      for (std::size_t c = 0; c < candidates.size(); ++c) {
        const std::uint64_t taken = sequences[s].taken | std::uint64_t{1} << c;
        if (taken == sequences[s].taken || (candidates[c].after & ~taken) != 0) continue;
        const std::optional<StateId> after = step(sequences[s].state, candidates[c].item);
        const auto no_worse = [&](const Sequence& known) { return known.state == *after && (known.taken & ~taken) == 0; };
        if (!after || std::ranges::any_of(sequences, no_worse)) continue;
        if ((first & ~taken) == 0 && step(*after, i)) {
          Items path{i, candidates[c].item};
          for (std::size_t n = s; n != 0; n = sequences[n].shorter) path.push_back(candidates[sequences[n].last].item);
          std::ranges::reverse(path);
          if (arrange(place, with_readers(place, path))) return true;
        }
        if (sequences.size() < kSequences && !ahead(*after, i)) sequences.push_back({*after, taken, s, c});
      }
    }
    return false;
  }
  /// The path and then what else stands behind the place; but who only read there goes with the state that it found.
  Items with_readers(std::size_t place, const Items& path) {
    Items readers, others, tail;
    for (std::size_t p = place; p < order_.size(); ++p) {
      if (!std::ranges::contains(path, order_[p].item)) (reads_at(p) ? readers : others).push_back(order_[p].item);
    }
    StateId state = state_at(place);
    const auto let_read = [&] {
      std::erase_if(readers, [&](std::uint32_t reader) {
        if (step(state, reader) != state) return false;
        tail.push_back(reader);
        return true;
      });
    };
    let_read();
    for (const Items* const part : {&path, static_cast<const Items*>(&others)}) {
      for (const std::uint32_t next : *part) {
        const std::optional<StateId> after = step(state, next);
        tail.push_back(next);
        if (!after) return tail;  // it will not do
        state = *after;
        let_read();
      }
    }
    tail.insert(tail.end(), readers.begin(), readers.end());
    return tail;
  }

  bool redo(std::uint32_t i) {
    const std::vector<Placed> before = kept();
    // An answer that nobody put in is seldom mended so: then there is probably no order.
    const std::int64_t least = ever_given_.contains(history_.value(items_[i].op)) ? 0 : steps_in_all_ - kStepsAtOnce;
    for (std::size_t attempt = 0; attempt < kAttempts && steps_in_all_ > std::max(least, std::int64_t{0}); ++attempt) {
      const std::size_t place = order_.size() - std::min(order_.size() - floor_, std::size_t{8} << attempt / 20);
      Items out = from(place);
      out.push_back(i);
      std::vector<AtTime> again, scratch;
      for (const std::uint32_t other : out) {
        placed_[other] = 0;
        open(other);
        if (items_[other].optional) continue;
        const Time length = std::min(items_[other].settled, now_) - items_[other].call;
        again.push_back(
            {items_[other].call + static_cast<Time>(static_cast<double>(length) * static_cast<double>(dice_() % 1024) / 1024), other});
      }
      order_.resize(place);
      sort_by_time(again, scratch);
      const bool all = std::ranges::all_of(again, [&](const AtTime& next) {
        steps_left_ = std::min(steps_in_all_, kStepsAtOnce / 8);
        return placed_[next.what] != 0 || this->place(next.what) || mend(next.what, 1);
      });
      if (all) return true;
      go_back_to(before);
    }
    return false;
  }

  /// What it puts in; null where it only takes out or reads.
  [[nodiscard]] ValueId given_by(const ObjectProblem::Item& item) const {
    if (item.observes) return kNull;
    if (history_.kind(item.op) != Kind::call) return history_.value(item.op);
    const Value* const value = history_.values().entry(history_.expected(item.op)).member("value");
    ValueId id = kNull;
    return value != nullptr && history_.values().find(*value, id) ? id : kNull;
  }

  const History& history_;
  const std::vector<ObjectProblem::Item>& items_;
  const Timeline times_;
  Budget& budget_;
  Reservation reservation_;
  std::unique_ptr<ObjectSpace> space_;
  StateId initial_;
  std::vector<Placed> order_;
  std::size_t floor_ = 0;  // nothing changes before this place
  std::size_t looked_back_ = 1024;
  std::vector<std::uint8_t> placed_;  // by item
  std::vector<std::uint8_t> listed_;  // by item: in open_
  Items open_;                        // called, and not in order_
  Time now_ = kBeforeAllTime;
  std::vector<ValueId> given_;  // by item
  std::unordered_set<ValueId> ever_given_;
  std::unordered_map<ValueId, Time> last_answered_;  // when an answer is given for the last time
  int mends_in_a_row_ = kMendsInARow;
  std::minstd_rand dice_;  // always the same
  std::int64_t steps_left_ = 0, steps_in_all_ = 0;
};

}  // namespace

std::optional<std::vector<OpId>> order_by_insertion(const ObjectProblem& problem, Budget& budget) {
  return Insertion(problem, budget).run();
}

}  // namespace clio::linearizable
