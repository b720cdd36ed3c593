// Taking what only observes as soon as its answer is right loses nothing, since nobody else notices it. That is all that a lagging replica
// needs: its reads end up at the old states that they returned. So only updates and unknown transactions are choices.
//
// The prices only rank states of one layer. They were chosen by trial on histories of lagging replicas, with exact and with skewed clocks.
#include "checker/engines/along_times/moves.hpp"

#include <algorithm>

namespace clio::along_times {
namespace {

// An update costs 1 for each layer by which its window ends later, so that the most urgent one is tried first.
constexpr std::int64_t kPriceOfOpenTransaction = 4;
// Lateness is by how many updates those who still wait are overtaken, in sum.
constexpr std::int64_t kPriceOfLateness = 8, kLastingPriceOfLateness = 2;
// An unknown transaction is free within its window.
constexpr std::int64_t kPriceOfDelay = 2, kPriceOfDelayMax = 16;

// In layers, at level 0.
constexpr std::int32_t kReach = 8;           // how long before its window an update is tried
constexpr std::int32_t kSessionsAhead = 96;  // how long before its first window a session may observe
constexpr std::int32_t kUnknownsAround = 4;  // how long around its window an unknown transaction is tried
constexpr std::ptrdiff_t kUnknownsMax = 64;  // State::used has no more bits

std::uint64_t mixed(std::uint32_t slot, std::uint32_t value) {
  std::uint64_t bits = (std::uint64_t{slot} << 32 | value) * 0x9e3779b97f4a7c15ULL;
  bits = (bits ^ bits >> 32) * 0xd6e8feb86659fd93ULL;
  return bits ^ bits >> 32;
}

std::uint64_t bit_for(std::size_t number) { return std::uint64_t{1} << number % 64; }

bool only_grows(const History& history, std::span<const OpId> operations) {
  const auto rises = [&](OpId op) { return history.kind(op) == Kind::read || ValueTable::is_small(history.value(op)); };
  return history.object() == Object::list || (history.object() == Object::counter && std::ranges::all_of(operations, rises));
}

}  // namespace

Moves::Moves(const BaseRelations& relations, std::span<const KeyId> keys, const OrderUnits& units, const Timetable& table, Budget& budget)
    : history_(relations.history()),
      units_(units),
      grows_(only_grows(history_, units.operations)),
      work_of_step_(history_.object() == Object::user ? 30 : 1) {
  items_.reserve(units.units.size() + units.optionals.size());
  for (std::size_t i = 0; i < units.units.size(); ++i) items_.push_back({units.units[i], table.units[i]});
  for (const OrderUnits::Session& session : units.sessions) lanes_.push_back({session.next, session.end});
  for (std::size_t i = 0; i < units.optionals.size(); ++i) {
    const auto item = static_cast<std::uint32_t>(items_.size());
    lanes_.push_back({item, item + 1, units.optionals[i].session, units.optionals[i].after, !table.optionals[i].expected});
    items_.push_back({units.optionals[i].unit, table.optionals[i]});
  }
  std::vector<std::uint32_t> slots;
  for (std::uint32_t number = 0; number < lanes_.size(); ++number) {
    const Lane& lane = lanes_[number];
    slots.push_back(lane.begin);
    if (lane.begin != lane.end) (lane.spare ? spares_ : needed_).push_back(number);
    for (std::uint32_t i = lane.begin; i < lane.end && !lane.spare; ++i) {
      ++required_;
      if (!items_[i].unit.observes) ++updates_;
    }
  }
  for (const KeyId key : keys) {
    spaces_.push_back(ObjectSpace::of(relations, key, nullptr, &budget));
    slots.push_back(static_cast<std::uint32_t>(spaces_.back()->initial()));
  }
  trail_ = Trail(std::move(slots));
  for (std::vector<std::uint32_t>* lanes : {&needed_, &spares_}) {
    std::ranges::stable_sort(*lanes, [&](std::uint32_t a, std::uint32_t b) { return first_window(a).early < first_window(b).early; });
  }
  for (std::size_t i = 0; i < spares_.size(); ++i) lanes_[spares_[i]].used = bit_for(i);
  mark_observations();
}

/// Observations get their bits in the order of time, so that those which wait together seldom share one. Who waits at one waits for the
/// next few as well.
void Moves::mark_observations() {
  constexpr std::uint32_t kInARow = 4;
  std::vector<std::uint32_t> all;
  for (std::uint32_t i = 0; i < items_.size(); ++i) {
    if (items_[i].unit.observes) all.push_back(i);
  }
  std::ranges::stable_sort(all, [&](std::uint32_t a, std::uint32_t b) { return items_[a].window.late < items_[b].window.late; });
  for (std::size_t i = 0; i < all.size(); ++i) items_[all[i]].waits = bit_for(i);
  for (const Lane& lane : lanes_) {
    for (std::uint32_t i = lane.begin; i < lane.end; ++i) {
      for (std::uint32_t j = i; j < std::min(lane.end, i + kInARow) && items_[j].unit.observes; ++j) items_[i].waits |= items_[j].waits;
    }
  }
}

void Moves::begin_layer(std::int32_t layer, std::int32_t level, Punctuality punctuality) {
  layer_ = layer;
  punctuality_ = punctuality;
  reach_ = kReach << level;
  placed_until_ = 0;
  changes_.clear();
  std::erase_if(scope_.lanes, [&](std::uint32_t lane) { return lanes_[lane].open_in != rounds_; });
  ++rounds_;
  known_lanes_ = scope_.lanes.size();
  while (scope_.begun < needed_.size() && first_window(needed_[scope_.begun]).early <= layer + (kSessionsAhead << level)) {
    scope_.lanes.push_back(needed_[scope_.begun++]);
  }
  const std::int32_t around = kUnknownsAround * (1 + level);
  const auto end = std::ranges::partition_point(spares_, [&](std::uint32_t lane) { return first_window(lane).early <= layer + around; });
  auto begin = std::partition_point(spares_.begin(), end, [&](std::uint32_t lane) { return first_window(lane).late + around < layer; });
  // A request that timed out may also have waited long, for instance for the end of a partition.
  if (punctuality_ == Punctuality::loose && level > 0) begin -= std::min<std::ptrdiff_t>(begin - spares_.begin(), 2 << level);
  const auto count = static_cast<std::size_t>(std::min(end - begin, kUnknownsMax));
  near_ = std::span(spares_).first(static_cast<std::size_t>(end - spares_.begin())).last(count);
}

/// Takes the lane's next item on trial, if the specification gives its results.
bool Moves::take(std::uint32_t lane) {
  const std::uint32_t item = trail_[lane];
  const std::size_t kept = trail_.trial().size();
  for (std::uint32_t at = items_[item].unit.begin; at < items_[item].unit.end; ++at) {
    work_ += work_of_step_;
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

/// Takes the lane's next items as long as they only observe and are right. False: the next one can never be right again.
bool Moves::observe(std::uint32_t lane) {
  for (const Item* next = next_of(lane); next != nullptr && next->unit.observes; next = next_of(lane)) {
    if (take(lane)) continue;
    const std::uint32_t at = next->unit.begin;
    return !grows_ || !spaces_[units_.key_of[at]]->exceeds(StateId{trail_[slot_of_key(at)]}, units_.operations[at]);
  }
  return true;
}

/// The same for all who wait and may notice the update.
bool Moves::observe_after(const OrderUnits::Unit& update) {
  return std::ranges::all_of(waiting_, [&](std::uint32_t lane) {
    const OrderUnits::Unit& waits = items_[trail_[lane]].unit;
    const bool plain = update.end - update.begin == 1 && waits.end - waits.begin == 1;
    return (plain && units_.key_of[update.begin] != units_.key_of[waits.begin]) || observe(lane);
  });
}

/// Brings the state up to date with the changes on trial, but for the first `from`.
void Moves::account(State& state, std::size_t from) const {
  for (const Trail::Change& change : trail_.trial().subspan(from)) {
    if (change.slot >= lanes_.size()) {
      state.hash += mixed(change.slot, change.after) - mixed(change.slot, change.before);
    } else if (lanes_[change.slot].spare) {
      state.used |= lanes_[change.slot].used;
    } else {
      --state.left;
      if (!items_[change.before].unit.observes) state.hash += mixed(change.slot, change.after);
    }
  }
}

/// Loads a state and looks at its lanes. False: it leads nowhere.
bool Moves::enter(State& state) {
  work_ += trail_.load(state.version) / 4 + scope_.lanes.size();
  waiting_.clear();
  updating_.clear();
  due_ = updates_;
  for (std::size_t i = 0; i < scope_.lanes.size(); ++i) {
    const std::uint32_t lane = scope_.lanes[i];
    if (i >= known_lanes_ && !observe(lane)) return false;
    const Item* const next = next_of(lane);
    if (next == nullptr) continue;
    lanes_[lane].open_in = rounds_;
    due_ = std::min(due_, next->window.late);
    (next->unit.observes ? waiting_ : updating_).push_back(lane);
  }
  account(state, 0);
  state.used = 0;
  for (const std::uint32_t lane : near_) state.used |= next_of(lane) == nullptr ? lanes_[lane].used : 0;
  placed_until_ = std::max(placed_until_, due_);
  return true;
}

std::int64_t Moves::lateness(std::int32_t clock) {
  if (clock <= due_) return 0;
  work_ += scope_.lanes.size() / 4;
  std::int64_t sum = 0;
  for (const std::uint32_t lane : scope_.lanes) {
    if (const Item* const next = next_of(lane)) sum += std::max(0, clock - next->window.late);
  }
  return sum;
}

/// Offers what becomes of the state that was entered if the lane's next item is taken.
void Moves::offer(State state, std::uint32_t lane, std::vector<Offer>& offers) {
  const Lane& its = lanes_[lane];
  const Item* const item = next_of(lane);
  if (item == nullptr || (its.session != kNoLane && trail_[its.session] < its.after)) return;
  if (item->window.early > (punctuality_ == Punctuality::strict ? due_ : layer_ + reach_)) return;
  const std::size_t kept = trail_.trial().size();
  if (!take(lane)) return;
  const bool changed = trail_.trial().size() > kept + 1;
  if ((changed || !its.spare) && observe(lane) && (!changed || observe_after(item->unit))) {
    work_ += 4;
    account(state, kept);
    const auto waits = [&](std::uint32_t other) { return next_of(other) == nullptr ? 0 : next_of(other)->waits; };
    state.waits = waits(lane);
    for (const std::uint32_t other : waiting_) state.waits |= waits(other);
    state.clock = std::max(state.clock, item->window.early);
    const std::int64_t late = lateness(state.clock);
    state.on_time = late == 0;
    const std::int64_t delay = layer_ - item->window.late;
    state.paid += its.spare ? std::clamp<std::int64_t>(kPriceOfDelay * delay, 0, kPriceOfDelayMax) : kLastingPriceOfLateness * late - delay;
    state.cost = state.paid + kPriceOfLateness * late + kPriceOfOpenTransaction * state.left;
    const auto begin = static_cast<std::uint32_t>(changes_.size());
    changes_.insert(changes_.end(), trail_.trial().begin(), trail_.trial().end());
    offers.push_back({state, begin, static_cast<std::uint32_t>(changes_.size())});
  }
  trail_.undo_to(kept);
}

bool Moves::expand(State& state, std::vector<Offer>& by_update, std::vector<Offer>* by_unknown) {
  if (!enter(state)) return false;
  if (state.left == 0) {
    state.version = trail_.extend(state.version, trail_.trial());
    return true;
  }
  for (const std::uint32_t lane : updating_) offer(state, lane, by_update);
  for (std::size_t i = 0; by_unknown != nullptr && i < near_.size(); ++i) offer(state, near_[i], *by_unknown);
  return false;
}

State Moves::accept(const Offer& offer) {
  State state = offer.state;
  state.version = trail_.extend(state.version, std::span(changes_).subspan(offer.changes, offer.changes_end - offer.changes));
  return state;
}

void Moves::go_back(Scope scope, Trail::Version newest) {
  scope_ = std::move(scope);
  for (const std::uint32_t lane : scope_.lanes) lanes_[lane].open_in = rounds_;
  trail_.go_back_to(newest);
}

void Moves::commit(Trail::Version version, std::vector<OpId>& order) {
  const auto begin = static_cast<std::ptrdiff_t>(order.size());
  trail_.each_change(version, [&](const Trail::Change& change) {
    if (change.slot < lanes_.size()) order.push_back(history_.first_of(history_.transaction(units_.first(items_[change.before].unit))));
  });
  std::reverse(order.begin() + begin, order.end());
  trail_.begin_with(version);
}

std::size_t Moves::bytes() const {
  std::size_t bytes =
      trail_.bytes() + items_.capacity() * sizeof(Item) + lanes_.capacity() * sizeof(Lane) + changes_.capacity() * sizeof(Trail::Change);
  for (const std::unique_ptr<ObjectSpace>& space : spaces_) bytes += space->unreserved_bytes();
  return bytes;
}

}  // namespace clio::along_times
