// A beam search for one order, along a timetable. Stores with lagging replicas apply updates at about the recorded times, and only their
// reads are old. So updates are kept near their windows, and what only observes is taken as soon as its answer is right, which loses
// nothing.
//
// A state is how far each session has come, what each key holds, and which unknown transactions are used. A layer holds the states that
// have taken the same number of updates, so they can be compared with each other and with the timetable. A state costs what its sessions
// are behind their windows, what its updates are ahead of theirs, and a price for each unknown transaction. The cheapest few states stay.
// If none is left, or a session has waited too long, the search goes back some layers and tries again with a wider beam.
//
// Every step is the specification's and keeps session order, so an order that is found is right; the validator checks it all the same.
// Cost: linear in the operations, by a count of the work. Tested by tests/sequential/along_times_test.cpp, and against the oracle.
#include "checker/engines/along_times.hpp"

#include <algorithm>
#include <bit>
#include <memory>
#include <utility>

#include "checker/engines/order_units.hpp"
#include "checker/engines/reservation.hpp"
#include "checker/engines/timetable.hpp"
#include "checker/engines/trail.hpp"
#include "checker/objects/object_state.hpp"

namespace clio {
namespace {

constexpr int kLate = 4, kEarly = 4, kDone = 1, kUnknown = 8, kFar = 1, kFarMax = 8, kNarrow = 4, kWork = 3000, kReach = 4, kAhead = 64,
              kPatience = 64, kRounds = 2, kBack = 16, kMark = 64, kOld = 2;

class Beam {
 public:
  Beam(const BaseRelations& relations, std::span<const KeyId> keys, const OrderUnits& units, const Timetable& table, Budget& budget)
      : history_(relations.history()), units_(units), budget_(budget), reservation_(budget), spares_(keys.size()) {
    for (const KeyId key : keys) spaces_.push_back(ObjectSpace::of(relations, key, nullptr, &budget));
    for (const OrderUnits::Session& session : units.sessions) {
      lanes_.push_back({session.next, session.end});
      for (std::uint32_t i = session.next; i < session.end; ++i) add_item(units.units[i], table.units[i], i == session.next);
    }
    for (std::uint32_t i = 0; i < units.optionals.size(); ++i) {
      const OrderUnits::Optional& optional = units.optionals[i];
      const auto item = static_cast<std::uint32_t>(items_.size());
      if (!table.optionals[i].expected) spares_[units.key_of[optional.unit.begin]].push_back(static_cast<std::uint32_t>(lanes_.size()));
      lanes_.push_back({item, item + 1, optional.session, optional.after, !table.optionals[i].expected});
      add_item(optional.unit, table.optionals[i], true);
    }
    std::vector<std::uint32_t> slots;
    for (std::uint32_t lane = 0; lane < lanes_.size(); ++lane) {
      slots.push_back(lanes_[lane].begin);
      if (lanes_[lane].spare || lanes_[lane].begin == lanes_[lane].end) continue;
      by_beginning_.push_back(lane);
      for (std::uint32_t i = lanes_[lane].begin; i < lanes_[lane].end; ++i) ++required_, layers_ += items_[i].unit.observes ? 0 : 1;
    }
    for (const auto& space : spaces_) slots.push_back(static_cast<std::uint32_t>(space->initial()));
    trail_ = Trail(std::move(slots));
    const auto earlier = [&](std::uint32_t a, std::uint32_t b) { return beginning(a) < beginning(b); };
    std::stable_sort(by_beginning_.begin(), by_beginning_.end(), earlier);
    for (std::vector<std::uint32_t>& spares : spares_) std::stable_sort(spares.begin(), spares.end(), earlier);
    for (std::uint32_t lane = 0; lane < lanes_.size(); ++lane)
      if (lanes_[lane].spare) all_spares_.push_back(lane);
    std::stable_sort(all_spares_.begin(), all_spares_.end(), earlier);
    const auto adds_little = [&](OpId op) { return history_.kind(op) == Kind::read || ValueTable::is_small(history_.value(op)); };
    grows_ = history_.object() == Object::list ||
             (history_.object() == Object::counter && std::all_of(units.operations.begin(), units.operations.end(), adds_little));
  }

  std::optional<std::vector<OpId>> run(std::uint64_t work_of_layer) {
    states_.push_back({.left = required_});
    std::int32_t hard = -1, furthest = 0;  // the layer up to which the beam stays as wide as it is
    while (!found_) {
      furthest = std::max(furthest, layer_);
      if (work_ > work_of_layer * static_cast<std::uint64_t>(furthest + std::min<std::int64_t>(required_, 2000)) || budget_.spent()) {
        return std::nullopt;
      }
      if (layer_ % kLayersOfCheckpoint == 0) checkpoint();
      const std::optional<std::int32_t> stuck = advance();
      if (stuck) {
        hard = std::max(hard, layer_);
        if (++level_ > kLevelMax) return std::nullopt;
        go_back(std::max(0, *stuck - (kBack << level_)));
      } else if (level_ > 0 && layer_ > hard + kLayersOfCheckpoint && layer_ + 64 < layers_) {
        --level_;
        hard = layer_;
      }
    }
    std::vector<OpId> order;
    trail_.each_change(*found_, [&](const Trail::Change& change) {
      if (change.slot < lanes_.size()) order.push_back(history_.first_of(history_.transaction(units_.first(items_[change.before].unit))));
    });
    std::reverse(order.begin(), order.end());
    return order;
  }

 private:
  static constexpr std::uint32_t kNone = ~std::uint32_t{0};
  static constexpr std::int32_t kLayersOfCheckpoint = 16, kLevelMax = 7;

  struct Item {
    OrderUnits::Unit unit;
    Window window;
    std::uint32_t last_update;  // of its lane, up to and including it
  };
  /// A session, or an unknown transaction. Its slot holds its next item.
  struct Lane {
    std::uint32_t begin, end;
    std::uint32_t session = kNone, after = 0;
    bool spare = false;
  };
  struct State {
    Trail::Version version = 0;
    std::uint32_t left = 0;
    std::int64_t paid = 0, cost = 0;
    std::uint64_t hash = 0;
    std::uint32_t family = 0;
    std::uint32_t changes = 0, changes_end = 0;
  };
  struct Checkpoint {
    std::vector<State> states;
    std::vector<std::uint32_t> active;
    std::size_t begun;
    Trail::Version newest;
  };

  void add_item(const OrderUnits::Unit& unit, Window window, bool first) {
    const std::uint32_t before = first ? kNone : items_.back().last_update;
    items_.push_back({unit, window, unit.observes ? before : static_cast<std::uint32_t>(items_.size())});
  }
  [[nodiscard]] std::int32_t beginning(std::uint32_t lane) const { return items_[lanes_[lane].begin].window.early; }
  [[nodiscard]] std::uint32_t slot_of_key(std::uint32_t at) const { return static_cast<std::uint32_t>(lanes_.size()) + units_.key_of[at]; }
  [[nodiscard]] std::size_t width() const { return static_cast<std::size_t>(kNarrow) << (2 * level_); }
  [[nodiscard]] std::int32_t reach() const { return kReach << level_; }

  /// Takes the lane's next item, if the specification gives its results.
  bool take(std::uint32_t lane) {
    const std::uint32_t item = trail_[lane];
    const std::size_t kept = trail_.trial().size();
    for (std::uint32_t at = items_[item].unit.begin; at < items_[item].unit.end; ++at) {
      ++work_;
      const StateId state{trail_[slot_of_key(at)]};
      const std::optional<StateId> next = spaces_[units_.key_of[at]]->step(state, units_.operations[at]);
      if (!next) {
        trail_.undo_to(kept);
        return false;
      }
      if (*next != state) trail_.set(slot_of_key(at), static_cast<std::uint32_t>(*next));
    }
    trail_.set(lane, item + 1);
    return true;
  }

  /// Takes the lane's next items as long as they only observe. False: the next one can never be right again.
  bool observe(std::uint32_t lane) {
    while (trail_[lane] != lanes_[lane].end && items_[trail_[lane]].unit.observes) {
      if (take(lane)) continue;
      const std::uint32_t at = items_[trail_[lane]].unit.begin;
      return !grows_ || !spaces_[units_.key_of[at]]->exceeds(StateId{trail_[slot_of_key(at)]}, units_.operations[at]);
    }
    return true;
  }

  [[nodiscard]] std::int64_t cost_of(std::uint32_t lane, std::uint32_t next) const {
    const Lane& its = lanes_[lane];
    std::int64_t cost = next == its.end ? 0 : kLate * std::int64_t{std::max(0, layer_ + 1 - items_[next].window.late)};
    while (next != its.begin && (next = items_[next - 1].last_update) != kNone && items_[next].window.early > layer_)
      cost += kEarly * std::int64_t{items_[next].window.early - layer_};
    return cost;
  }

  static std::uint64_t mixed(std::uint32_t slot, std::uint32_t value) {
    std::uint64_t bits = (std::uint64_t{slot} << 32 | value) * 0x9e3779b97f4a7c15ULL;
    bits = (bits ^ bits >> 32) * 0xd6e8feb86659fd93ULL;
    return bits ^ bits >> 32;
  }

  /// Accounts for the changes on trial from `from` on.
  void account(State& state, std::size_t from) const {
    for (const Trail::Change& change : trail_.trial().subspan(from)) {
      const bool lane = change.slot < lanes_.size();
      if (lane && lanes_[change.slot].spare) continue;
      state.hash += mixed(change.slot, change.after) - mixed(change.slot, change.before);
      if (!lane) continue;
      --state.left;
      state.cost += cost_of(change.slot, change.after) - cost_of(change.slot, change.before) - kDone;
    }
  }

  /// Loads a state and looks at its lanes. False: it leads nowhere.
  bool enter(State& state) {
    work_ += trail_.load(state.version) / 4 + active_.size();
    waiting_.clear();
    ready_.clear();
    state.cost = state.paid + kDone * std::int64_t{state.left};
    for (std::size_t i = 0; i < active_.size(); ++i) {
      const std::uint32_t lane = active_[i];
      state.cost += cost_of(lane, trail_[lane]);
      if (i >= settled_ && !observe(lane)) return false;
      if (trail_[lane] == lanes_[lane].end) continue;
      const Item& next = items_[trail_[lane]];
      if (next.unit.observes)
        waiting_.push_back(lane);
      else if (next.window.early <= layer_ + reach())
        ready_.push_back(lane);
    }
    account(state, 0);
    if (state.left == 0) found_ = trail_.extend(state.version, trail_.trial());
    return true;
  }

  /// Offers the state that comes of taking the lane's next item in the one that was entered.
  void offer(State state, std::uint32_t lane, std::int64_t price, std::vector<State>& offers) {
    const Lane& its = lanes_[lane];
    const std::size_t kept = trail_.trial().size();
    if (trail_[lane] == its.end || (its.session != kNone && trail_[its.session] < its.after)) return;
    const OrderUnits::Unit& unit = items_[trail_[lane]].unit;
    if (!take(lane)) return;
    const bool changed = trail_.trial().size() > kept + 1;
    bool alive = (changed || !its.spare) && observe(lane);
    for (std::size_t i = 0; alive && changed && i < waiting_.size(); ++i) {
      const OrderUnits::Unit& other = items_[trail_[waiting_[i]]].unit;
      const bool plain = unit.end - unit.begin == 1 && other.end - other.begin == 1;
      if (!plain || units_.key_of[unit.begin] == units_.key_of[other.begin]) alive = observe(waiting_[i]);
    }
    if (alive) {
      work_ += 4;
      account(state, kept);
      state.paid += price;
      state.cost += price;
      state.changes = static_cast<std::uint32_t>(changes_.size());
      changes_.insert(changes_.end(), trail_.trial().begin(), trail_.trial().end());
      state.changes_end = static_cast<std::uint32_t>(changes_.size());
      offers.push_back(state);
    }
    trail_.undo_to(kept);
  }

  /// The cheapest different offers, as states of their own, in the order in which they were offered: that of the tree.
  void choose(std::vector<State>& offers, std::vector<State>& chosen) {
    ranking_.clear();
    for (std::uint32_t i = 0; i < offers.size(); ++i) ranking_.emplace_back(offers[i].cost, i);
    std::sort(ranking_.begin(), ranking_.end());
    seen_.assign(std::bit_ceil(2 * std::min(width(), offers.size()) + 1), 0);
    picked_.clear();
    for (const auto& [cost, i] : ranking_) {
      if (picked_.size() == width()) break;
      const std::uint64_t hash = offers[i].hash | 1;
      std::size_t slot = (hash >> 1) & (seen_.size() - 1);
      while (seen_[slot] != 0 && seen_[slot] != hash) slot = (slot + 1) & (seen_.size() - 1);
      if (std::exchange(seen_[slot], hash) == 0) picked_.push_back(i);
    }
    std::sort(picked_.begin(), picked_.end());
    chosen.clear();
    for (const std::uint32_t i : picked_) {
      State& state = chosen.emplace_back(offers[i]);
      state.version = trail_.extend(state.version, std::span(changes_).subspan(state.changes, state.changes_end - state.changes));
    }
    offers.clear();
  }

  /// Makes the next layer. If the search is stuck: the layer to blame.
  std::optional<std::int32_t> advance() {
    settled_ = active_.size();
    for (; begun_ < by_beginning_.size() && beginning(by_beginning_[begun_]) <= layer_ + (kAhead << level_); ++begun_)
      active_.push_back(by_beginning_[begun_]);
    // The unknown transactions to try: those near by, and a few older ones.
    auto last = std::partition_point(all_spares_.begin(), all_spares_.end(),
                                     [&](std::uint32_t lane) { return beginning(lane) <= layer_ + reach() / 2; });
    near_.clear();
    std::size_t old = level_ == 0 ? 0 : std::size_t(kOld) << level_;
    while (last != all_spares_.begin()) {
      const Window& window = items_[lanes_[*--last].begin].window;
      if (window.late + reach() < layer_ && old-- == 0) break;
      near_.emplace_back(*last, kUnknown + std::min(kFarMax, kFar * std::max({0, window.early - layer_, layer_ - window.late})));
    }
    changes_.clear();
    for (int round = 0; !states_.empty(); ++round) {
      for (State& state : states_) {
        if (!enter(state)) continue;
        if (found_ || budget_.spent()) return std::nullopt;
        for (const std::uint32_t lane : ready_) offer(state, lane, 0, updated_);
        if (round >= kRounds + level_ / 2) continue;
        for (const auto& [lane, price] : near_) offer(state, lane, price, with_unknown_);
      }
      choose(with_unknown_, states_);
    }
    choose(updated_, states_);
    if (states_.empty()) return layer_;
    ++layer_;
    return layer_ % kLayersOfCheckpoint == 0 ? tidy() : std::nullopt;
  }

  std::optional<std::int32_t> tidy() {
    const State best = *std::min_element(states_.begin(), states_.end(), [](const State& a, const State& b) { return a.cost < b.cost; });
    trail_.load(best.version);
    std::int32_t oldest = layer_;
    for (const std::uint32_t lane : active_) {
      if (trail_[lane] != lanes_[lane].end) oldest = std::min(oldest, items_[trail_[lane]].window.late);
    }
    if (layer_ - oldest > (kPatience << level_)) return oldest;
    if (layer_ % (kMark << level_) == 0) {
      std::erase_if(states_, [&](const State& state) { return state.family != best.family; });
      for (std::uint32_t i = 0; i < states_.size(); ++i) states_[i].family = i;
    }
    std::vector<bool> needed(active_.size());
    for (const State& state : states_) {
      trail_.load(state.version);
      for (std::size_t i = 0; i < active_.size(); ++i) {
        const std::uint32_t lane = active_[i];
        if (trail_[lane] != lanes_[lane].end || cost_of(lane, trail_[lane]) != 0) needed[i] = true;
      }
    }
    std::size_t i = 0;
    std::erase_if(active_, [&](std::uint32_t) { return !needed[i++]; });
    return std::nullopt;
  }

  void checkpoint() {
    checkpoints_.resize(static_cast<std::size_t>(layer_ / kLayersOfCheckpoint));
    checkpoints_.push_back({states_, active_, begun_, trail_.newest()});
    std::size_t bytes =
        trail_.bytes() + changes_.capacity() * sizeof(Trail::Change) + (updated_.capacity() + with_unknown_.capacity()) * sizeof(State);
    reservation_.set(bytes);
  }

  void go_back(std::int32_t layer) {
    Checkpoint& point = checkpoints_[static_cast<std::size_t>(layer / kLayersOfCheckpoint)];
    layer_ = layer - layer % kLayersOfCheckpoint;
    states_ = std::move(point.states);
    active_ = std::move(point.active);
    begun_ = point.begun;
    trail_.go_back_to(point.newest);
  }

  const History& history_;
  const OrderUnits& units_;
  Budget& budget_;
  Reservation reservation_;
  std::vector<std::unique_ptr<ObjectSpace>> spaces_;
  std::vector<Item> items_;
  std::vector<Lane> lanes_;
  std::vector<std::uint32_t> by_beginning_, all_spares_;
  std::vector<std::vector<std::uint32_t>> spares_;
  std::uint32_t required_ = 0;
  std::int32_t layers_ = 0;
  bool grows_ = false;

  Trail trail_{{}};
  std::int32_t layer_ = 0, level_ = 0;
  std::vector<State> states_, updated_, with_unknown_;
  std::vector<std::uint32_t> active_, waiting_, ready_, picked_;
  std::vector<std::pair<std::uint32_t, std::int64_t>> near_;
  std::vector<std::pair<std::int64_t, std::uint32_t>> ranking_;
  std::vector<std::uint64_t> seen_;
  std::size_t begun_ = 0, settled_ = 0;
  std::vector<Trail::Change> changes_;
  std::vector<Checkpoint> checkpoints_;
  std::uint64_t work_ = 0;
  std::optional<Trail::Version> found_;
};

}  // namespace

std::optional<std::vector<OpId>> order_along_times(const BaseRelations& relations, std::span<const KeyId> keys, Effort effort,
                                                   Budget& budget) try {
  if (effort == Effort::thorough) budget.begin_search();
  const OrderUnits units(relations, keys, true);
  for (const Hint hint : {Hint::versions, Hint::linearization, Hint::times}) {
    const std::optional<Timetable> table = timetable(relations, units, hint, budget);
    if (!table) continue;
    if (auto order = Beam(relations, keys, units, *table, budget).run(std::uint64_t(kWork) * (effort == Effort::brief ? 1 : 30)))
      return order;
  }
  return std::nullopt;
} catch (const SpaceBudgetSpent&) {
  return std::nullopt;
}

}  // namespace clio
