// The moves of the search over any object. The rules are explained in object_search.cpp; here each is marked by its letter.

#include "checker/engines/linearizable/object_system.hpp"

#include <algorithm>

namespace clio::linearizable {

template <std::size_t kWords>
ObjectSystem<kWords>::ObjectSystem(const ObjectProblem& problem, const Timeline& times, const Foresight& foresight, Budget& budget)
    : problem_(problem), times_(times), foresight_(foresight), budget_(budget), reservation_(budget), space_(problem.space()),
      item_at_(times.slots) {}

template <std::size_t kWords>
void ObjectSystem<kWords>::move_to(std::uint32_t layer) {
  const auto mark = [&](std::uint32_t i, bool open) {
    const std::uint32_t slot = times_.slot[i];
    item_at_[slot] = i;
    open ? open_.insert(slot) : open_.erase(slot);
    if (!problem_.items[i].observes) open ? changing_.insert(slot) : changing_.erase(slot);
  };
  while (layer_ < layer || arrived_ < times_.arrived[layer_]) {
    if (arrived_ == times_.arrived[layer_]) mark(times_.leaving[layer_++], false);
    for (; arrived_ < times_.arrived[layer_]; ++arrived_) mark(times_.by_call[arrived_], true);
  }
  while (layer_ > layer) {
    --layer_;
    while (arrived_ > times_.arrived[layer_]) mark(times_.by_call[--arrived_], false);
    mark(times_.leaving[layer_], true);
  }
}

/// (a): relieves the item of its duty if it would take effect now without changing anything.
template <std::size_t kWords>
void ObjectSystem<kWords>::look(Config& config, std::uint32_t slot) {
  if (space_->step(config.state, problem_.items[item_at_[slot]].op) == config.state) config.needs.erase(slot);
}

/// The same for all that may change something elsewhere: before the state is left, and not earlier, since many are never left.
template <std::size_t kWords>
void ObjectSystem<kWords>::look_around(Config& config) {
  config.needs.both(changing_).each([&](std::uint32_t slot) { look(config, slot); });
}

template <std::size_t kWords>
void ObjectSystem<kWords>::enter(std::uint32_t layer, Config& config) {
  for (std::uint32_t p = layer == 0 ? 0 : times_.arrived[layer - 1]; p < times_.arrived[layer]; ++p) {
    const std::uint32_t i = times_.by_call[p];
    if (problem_.items[i].optional) continue;
    config.needs.insert(times_.slot[i]);
    if (problem_.items[i].observes) look(config, times_.slot[i]);
  }
}

/// (b): of items that ask the same and are under the same duty, the one that settles first.
template <std::size_t kWords>
typename ObjectSystem<kWords>::Slots ObjectSystem<kWords>::firsts_of_alike(const Config& config) {
  firsts_.clear();
  changing_.minus(config.used).each([&](std::uint32_t slot) {
    const ObjectProblem::Item& item = problem_.items[item_at_[slot]];
    const auto rival = std::find_if(firsts_.begin(), firsts_.end(), [&](std::uint32_t other) {
      return problem_.items[item_at_[other]].alike == item.alike && config.needs.has(other) == config.needs.has(slot);
    });
    if (rival == firsts_.end()) firsts_.push_back(slot);
    else if (item.settled < problem_.items[item_at_[*rival]].settled) *rival = slot;
  });
  Slots firsts{};
  for (const std::uint32_t slot : firsts_) firsts.insert(slot);
  return firsts;
}

/// (c): of a counter that only rises.
template <std::size_t kWords>
bool ObjectSystem<kWords>::passed_a_read(const Config& config) const {
  if (!foresight_.rises()) return false;
  const auto passed = [&](std::uint32_t read) { return space_->exceeds(config.state, problem_.items[read].op); };
  const std::uint32_t later = foresight_.least_read(arrived_);
  bool any = later != Foresight::kNoRead && passed(later);
  config.needs.each([&](std::uint32_t slot) { any = any || (problem_.items[item_at_[slot]].observes && passed(item_at_[slot])); });
  return any;
}

/// The configuration after the item took effect, if it may, changes the state, and passes no read (c).
template <std::size_t kWords>
bool ObjectSystem<kWords>::take(const Config& from, std::uint32_t slot, Config& to) {
  const std::uint32_t item = item_at_[slot];
  const std::optional<StateId> state = space_->step(from.state, problem_.items[item].op);
  if (!state || *state == from.state) return false;
  to = from;
  to.state = *state;
  to.needs.erase(slot);
  to.used.insert(slot);
  to.trace = trace_.add(from.trace, {item, layer_});
  to.needs.minus(changing_).each([&](std::uint32_t other) { look(to, other); });
  return !passed_a_read(to);
}

template <std::size_t kWords>
std::uint32_t ObjectSystem<kWords>::successors_from(std::uint32_t length, std::uint32_t layer, Config config, std::vector<Config>& out) {
  move_to(layer);
  enter(layer, config);
  closure_.begin(length, out);
  const std::uint32_t slot = times_.slot[times_.leaving[layer]];
  const auto leave = [&](Config next) {
    next.needs.erase(slot);
    next.used.erase(slot);
    closure_.result(next);
  };
  const bool observes = problem_.items[item_at_[slot]].observes;
  if (!observes && config.needs.has(slot)) look(config, slot);
  const bool duty = config.needs.has(slot);
  if (config.used.has(slot) || !duty) leave(config);
  if (config.used.has(slot) || (!duty && observes)) return kNoLonger;
  closure_.add(*this, config);
  Config next = config;
  while (closure_.lengthen()) {
    for (std::size_t i = closure_.first(); i < closure_.end() && !spent(); ++i) {
      Config from = closure_.at(i);
      look_around(from);
      if (!observes && take(from, slot, next)) leave(next);
      firsts_of_alike(from).each([&](std::uint32_t other) {
        if (other == slot || !take(from, other, next)) return;
        if (!observes && next.needs.has(slot)) look(next, slot);
        if (from.needs.has(slot) && !next.needs.has(slot)) leave(next);
        if (!observes || next.needs.has(slot)) closure_.add(*this, next);
      });
    }
  }
  return closure_.next_length();
}

template <std::size_t kWords>
void ObjectSystem<kWords>::account() {
  reservation_.set(trace_.bytes() + space_->unreserved_bytes() + closure_.bytes());
}

/// One layer alone can exceed any limit, so the account is kept up to date on the way.
template <std::size_t kWords>
bool ObjectSystem<kWords>::spent() {
  if ((++asked_ & 255u) == 0) account();
  return budget_.spent();
}

template class ObjectSystem<1>;
template class ObjectSystem<2>;
template class ObjectSystem<4>;
template class ObjectSystem<16>;
template class ObjectSystem<128>;

}  // namespace clio::linearizable
