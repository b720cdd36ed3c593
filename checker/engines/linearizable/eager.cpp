// The search of Wing and Gong (1993) with the memory of Lowe (2017): from a configuration, any open operation may take effect next, and no
// configuration is looked at twice. Configurations are those of object_search.cpp, and its rules (a) and (b) hold here, too: what changes
// nothing is relieved of its duty as soon as it is legal, and of operations that ask the same the first to settle goes first. Nor is a
// configuration looked at where one is known that has no more duties and has used up no other unknown operations.
//
// All the rest is the order in which configurations are looked at, which loses none:
// - operations are tried in the order in which they settle, and unknown ones last;
// - where answers grow (growth.hpp), a state that is past one still to come is put off until nothing else is left;
// - the search goes on from the latest layer. While that gets no further, every other turn goes to the earliest one: a mistake may lie
//   there, and what is found there first makes later configurations needless.
//
// Cost: with k open operations at most 2^k configurations for each layer and state, all of which are kept; about 2 k steps of the object
// for each operation where no guess is wrong. Tested by tests/adapters/objects/search_test.cpp.
#include "checker/engines/linearizable/eager.hpp"

#include <algorithm>
#include <iterator>

namespace clio::linearizable {

template <std::size_t kWords>
Eager<kWords>::Eager(const ObjectProblem& problem, const Timeline& times, Budget& budget)
    : items_(problem.items),
      times_(times),
      budget_(budget),
      reservation_(budget),
      space_(problem.space()),
      growth_(problem, times),
      guessing_(growth_.seen()),
      rank_(items_.size()) {
  for (std::uint32_t layer = 0; layer < times_.layers(); ++layer) rank_[times_.leaving[layer]] = layer;
  layers_.reserve(times_.layers());
  nodes_.reserve(std::min<std::size_t>(items_.size() + 1, 1024));
}

/// Lists what is open at the next layer.
template <std::size_t kWords>
void Eager<kWords>::add_layer() {
  const auto layer = static_cast<std::uint32_t>(layers_.size());
  const Layer before = layer == 0 ? Layer{} : layers_.back();
  const std::uint32_t first_called = layer == 0 ? 0 : times_.arrived[layer - 1];
  const auto list = [&](std::size_t begin, std::size_t end, bool observers) {
    const std::size_t first = open_.size();
    if (begin < end && rank_[open_[begin].item] < layer) ++begin;
    for (; begin < end; ++begin) open_.push_back(open_[begin]);
    for (std::uint32_t p = first_called; p < times_.arrived[layer]; ++p) {
      const std::uint32_t i = times_.by_call[p];
      if (items_[i].optional || items_[i].observes != observers) continue;
      std::size_t place = open_.size();
      open_.emplace_back();
      for (; place > first && rank_[open_[place - 1].item] > rank_[i]; --place) open_[place] = open_[place - 1];
      open_[place] = {i, times_.slot[i]};
    }
    return first;
  };
  for (std::uint32_t p = first_called; p < times_.arrived[layer]; ++p) {
    const std::uint32_t i = times_.by_call[p];
    if (!items_[i].optional || items_[i].observes) continue;
    const auto alike = [&](const Open& other) { return items_[other.item].alike == items_[i].alike; };
    const auto last = std::find_if(unknown_.rbegin(), unknown_.rend(), alike);
    rank_[i] = last == unknown_.rend() ? kNothing : last->slot;
    unknown_.push_back({i, times_.slot[i]});
  }
  const std::size_t observers = list(before.observers, before.changers, true), changers = list(before.changers, before.end, false);
  layers_.push_back({observers, changers, open_.size(), static_cast<std::uint32_t>(unknown_.size())});
}

template <std::size_t kWords>
std::optional<StateId> Eager<kWords>::step(StateId state, std::uint32_t item) {
  ++steps_;
  return space_->step(state, items_[item].op);
}

/// (a), and whether it relieved any.
template <std::size_t kWords>
bool Eager<kWords>::look(Config& config, std::span<const Open> open) {
  bool any = false;
  for (const auto& [item, slot] : open) {
    if (!config.needs.has(slot) || step(config.state, item) != config.state) continue;
    config.needs.erase(slot);
    any = true;
  }
  return any;
}

template <std::size_t kWords>
void Eager<kWords>::enter(Config& config) {
  if (config.layer == times_.layers()) return;
  if (config.layer == layers_.size()) add_layer();
  for (std::uint32_t p = config.layer == 0 ? 0 : times_.arrived[config.layer - 1]; p < times_.arrived[config.layer]; ++p) {
    const std::uint32_t i = times_.by_call[p];
    if (!items_[i].optional && (!items_[i].observes || step(config.state, i) != config.state)) config.needs.insert(times_.slot[i]);
  }
}

template <std::size_t kWords>
void Eager<kWords>::leave(Config& config) {
  config.used.erase(times_.slot[times_.leaving[config.layer++]]);
  enter(config);
}

/// One that was relieved, and may still change something, leaves a choice.
template <std::size_t kWords>
bool Eager<kWords>::only_passes(const Config& config) const {
  const std::uint32_t i = times_.leaving[config.layer], slot = times_.slot[i];
  return items_[i].observes ? !config.needs.has(slot) : config.used.has(slot);
}

template <std::size_t kWords>
bool Eager<kWords>::is_ahead(const Config& config) {
  const Layer& layer = layers_[config.layer];
  std::uint32_t lowest = growth_.lowest_from(times_.arrived[config.layer]);
  for (const auto& [item, slot] : part(layer.observers, layer.end)) {
    if (config.needs.has(slot)) lowest = growth_.lower(lowest, item);
  }
  ++steps_;
  return lowest != Growth::kNoItem && space_->exceeds_in(growth_.member(), config.state, items_[lowest].op);
}

/// Its place in the table, which has room for one more.
template <std::size_t kWords>
std::uint32_t& Eager<kWords>::last_alike(const Config& config) {
  const auto place_of = [&](const Config& wanted) -> std::uint32_t& {
    const std::size_t mask = table_.size() - 1;
    std::size_t at =
        wanted.used.hash((std::uint64_t{wanted.layer} << 32 | static_cast<std::uint32_t>(wanted.state)) * 0xff51afd7ed558ccdULL);
    for (at = at >> 16 & mask; table_[at] != kNothing; at = (at + 1) & mask) {
      const Config& known = nodes_[table_[at]].config;
      if (known.state == wanted.state && known.layer == wanted.layer && known.used == wanted.used) break;
    }
    return table_[at];
  };
  if (2 * nodes_.size() >= table_.size()) {
    table_.assign(std::max<std::size_t>(1024, 4 * table_.size()), kNothing);
    for (std::uint32_t node = 0; node < nodes_.size(); ++node) place_of(nodes_[node].config) = node;
  }
  return place_of(config);
}

/// Whether it is new, and is to be gone on from.
template <std::size_t kWords>
bool Eager<kWords>::add(Config config, std::uint32_t parent, std::uint32_t item) {
  constexpr std::uint32_t kLayersAtOnce = 16;  // limits are looked at in between
  while (config.layer < times_.layers() && only_passes(config)) {
    leave(config);
    if (config.layer % kLayersAtOnce == 0) break;
  }
  const auto dominates = [](const Config& a, const Config& b) { return a.needs.within(b.needs) && a.spent.within(b.spent); };
  std::uint32_t& last = last_alike(config);
  for (std::uint32_t* link = &last; *link != kNothing;) {
    Node& known = nodes_[*link];
    if (dominates(known.config, config)) return false;
    if (dominates(config, known.config)) known.move = kNothing;
    link = &known.alike_before;
  }
  const auto node = static_cast<std::uint32_t>(nodes_.size());
  nodes_.push_back({config, parent, item, std::exchange(last, node), kNothing});
  if (config.layer > last_layer_) last_layer_ = config.layer, advanced_at_ = steps_;
  if (config.layer == times_.layers()) return found_ = node, true;
  if (guessing_ && parent != kNothing && is_ahead(config)) return put_off_.push_back(node), false;
  wait(node);
  return true;
}

template <std::size_t kWords>
void Eager<kWords>::wait(std::uint32_t node) {
  const std::uint32_t layer = nodes_[node].config.layer;
  nodes_[node].below = std::exchange(layers_[layer].waiting, node);
  first_ = std::min(first_, layer);
  last_ = std::max(last_, layer);
}

/// (b)
template <std::size_t kWords>
bool Eager<kWords>::first_of_alike(const Config& config, std::span<const Open> earlier, const Open& open) const {
  return std::none_of(earlier.begin(), earlier.end(), [&](const Open& other) {
    return items_[other.item].alike == items_[open.item].alike && !config.used.has(other.slot) &&
           config.needs.has(other.slot) == config.needs.has(open.slot);
  });
}

/// Move 0 leaves the layer, the next ones are its certain operations, and the rest the unknown ones, latest first. Answers whether the
/// search has something new to go on from.
template <std::size_t kWords>
bool Eager<kWords>::try_move(std::uint32_t node, std::uint32_t move) {
  Config config = nodes_[node].config;
  const Layer layer = layers_[config.layer];
  if (move == 0) {
    if (config.needs.has(times_.slot[times_.leaving[config.layer]])) return false;
    if (only_passes(config)) nodes_[node].move = kNothing;
    leave(config);
    return add(config, node, kNothing);
  }
  const std::size_t at = layer.changers + move - 1;
  const bool certain = at < layer.end;
  const Open open = certain ? open_[at] : unknown_[layer.unknown - 1 - (at - layer.end)];
  const bool may = certain ? !config.used.has(open.slot) && first_of_alike(config, part(layer.changers, at), open)
                           : !config.spent.has(open.slot) && (rank_[open.item] == kNothing || config.spent.has(rank_[open.item]));
  const std::optional<StateId> after = may ? step(config.state, open.item) : std::nullopt;
  if (!after) return false;
  if (*after == config.state) {
    if (!config.needs.has(open.slot)) return false;
    nodes_[node].config.needs.erase(open.slot);
    nodes_[node].move = 0;
    return false;
  }
  config.state = *after;
  config.needs.erase(open.slot);
  (certain ? config.used : config.spent).insert(open.slot);
  look(config, part(layer.observers, layer.changers));
  return add(config, node, open.item);
}

/// From the last node that waits there, until it has a new one or none.
template <std::size_t kWords>
void Eager<kWords>::go_on(std::uint32_t at) {
  const Layer layer = layers_[at];
  const std::uint32_t node = layer.waiting;
  const std::size_t moves = 1 + layer.end - layer.changers + layer.unknown;
  // The first try often leads to the end. Who comes back relieves all, so that each further try has the fewest duties.
  Node& mine = nodes_[node];
  if (mine.move != 0 && mine.move != kNothing && look(mine.config, part(layer.changers, layer.end))) mine.move = 0;
  while (nodes_[node].move < moves) {
    if (try_move(node, nodes_[node].move++)) return;
  }
  layers_[at].waiting = nodes_[node].below;
}

/// False once nothing is left.
template <std::size_t kWords>
bool Eager<kWords>::turn() {
  constexpr std::uint64_t kPatience = 256;  // steps
  if (nodes_.empty()) {
    Config start{.state = space_->initial()};
    enter(start);
    return add(start, kNothing, kNothing);
  }
  while (first_ < last_ && layers_[last_].waiting == kNothing) --last_;
  while (first_ < last_ && layers_[first_].waiting == kNothing) ++first_;
  if (layers_[last_].waiting == kNothing) {
    guessing_ = false;
    for (const std::uint32_t node : put_off_) wait(node);
    return !std::exchange(put_off_, {}).empty();
  }
  go_on(++turns_ % 2 == 0 && steps_ - advanced_at_ > kPatience ? first_ : last_);
  return true;
}

template <std::size_t kWords>
Search Eager<kWords>::run(std::uint64_t steps) {
  constexpr std::uint64_t kStepsAtOnce = 32;  // any of which may take long, or make a large state
  for (const std::uint64_t before = steps_; found_ == kNothing;) {
    if (!given_up_ && steps_ - accounted_at_ >= kStepsAtOnce) account();
    if (given_up_ || steps_ - before >= steps || budget_.spent()) return Search::paused;
    if (!turn()) return Search::exhausted;
  }
  return Search::found;
}

template <std::size_t kWords>
Search Eager<kWords>::run_within(std::uint64_t steps, std::size_t bytes) {
  constexpr std::uint64_t kStepsAtOnce = 256, kStepsForEachLayer = 24;
  Search outcome = Search::paused;
  while (outcome == Search::paused && !given_up_ && steps_ < steps + kStepsForEachLayer * last_layer_ && !budget_.spent()) {
    if (reservation_.bytes() > bytes) give_up();
    outcome = run(kStepsAtOnce);
  }
  return outcome;
}

/// Tables may double, and are there twice while they do.
template <std::size_t kWords>
void Eager<kWords>::account() {
  accounted_at_ = steps_;
  if (budget_.spent_now()) return;
  const std::size_t bytes = 3 * (nodes_.size() * sizeof(Node) + open_.size() * sizeof(Open)) + 4 * table_.size() * sizeof(std::uint32_t) +
                            put_off_.capacity() * sizeof(std::uint32_t) + layers_.capacity() * sizeof(Layer) + space_->unreserved_bytes();
  if (bytes + space_->bytes() - space_->unreserved_bytes() > budget_.memory_left()) return give_up();
  reservation_.set(bytes);
}

template <std::size_t kWords>
void Eager<kWords>::give_up() {
  given_up_ = true;
  nodes_ = decltype(nodes_)(), open_ = decltype(open_)(), table_ = decltype(table_)(), put_off_ = decltype(put_off_)();
  static_cast<void>(space_->compact(space_->initial()));
  reservation_.set(0);
}

template <std::size_t kWords>
std::vector<Chosen> Eager<kWords>::choices() const {
  std::vector<Chosen> choices;
  for (const Node* node = &nodes_[found_]; node->parent != kNothing; node = &nodes_[node->parent]) {
    if (node->item != kNothing) choices.push_back({node->item, nodes_[node->parent].config.layer});
  }
  std::ranges::reverse(choices);
  return choices;
}

template class Eager<1>;
template class Eager<2>;
template class Eager<4>;
template class Eager<16>;
template class Eager<128>;

}  // namespace clio::linearizable
