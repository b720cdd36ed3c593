#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "checker/engines/backtracking.hpp"
#include "checker/engines/linearizable/closure.hpp"
#include "checker/engines/linearizable/trace.hpp"
#include "checker/budget/reservation.hpp"
#include "checker/limits.hpp"

// Depth-first search through a layered graph of configurations.
//
// A system has layers 0 .. layers()-1; a configuration that has passed them all is a solution. The search takes likely choices first and remembers what failed. A
// legal history is often followed to its end without one wrong turn, while a history that is not legal makes it walk the whole graph. A configuration also fails if
// one that failed dominates it.
//
// The sequences of choices that pass a layer can be exponentially many, and a short one usually will do. So the search asks for the shortest ones, and for longer ones
// only when it comes back. It drops its oldest frames when they take too much room, since it seldom comes back that far. If it does, it starts again with four times the
// room, and keeps what it knows to have failed. Effort is counted in steps, not in time, so that the evidence does not depend on the machine.
//
// A System offers:
//   Config                           copyable; has a member `Trace::Node trace`, which is no part of its identity
//   layers(), start()
//   successors_from(length, layer, config, out)   appends what the configuration may become on passing `layer`, likely ones first: of those that take at least
//                                    `length` choices, the ones that take fewest. Answers the length to ask for next, or kNoLonger. May stop early once budget is spent
//   hash(config), same(a, b)
//   dominates(a, b)                  whether a can do whatever b can; false is always sound.
//   group(config)                    configurations of different groups do not dominate each other
//   trace(), account()               the latter tells the budget what the system itself holds
namespace clio::linearizable {

template <class System>
class DepthFirst {
 public:
  using Config = typename System::Config;

  /// `frame_bytes`: the room for frames at first.
  DepthFirst(System& system, Budget& budget, std::size_t frame_bytes = std::size_t{32} << 20)
      : system_(system), budget_(budget), reservation_(budget), config_(system.start()), frame_bytes_(frame_bytes) {}

  Search run(std::uint64_t steps) {
    while (layer_ < system_.layers()) {
      if (steps-- == 0 || budget_.spent()) return Search::paused;
      last_layer_ = std::max(last_layer_, layer_);
      const std::size_t begin = pending_.size();
      std::uint32_t longer = kNoLonger;
      if (failed_.empty() || !failed(layer_, config_)) longer = system_.successors_from(0, layer_, config_, pending_);
      if (budget_.spent()) return Search::paused;
      const std::size_t count = pending_.size() - begin;
      likely_last(begin);
      if (count > 1 || longer != kNoLonger || (layer_ % kCheckpointEvery == 0 && count > 0)) {
        frames_.push_back({config_, layer_, longer, begin, system_.trace().size()});
      }
      if (count == 0 && !backtrack()) {
        if (budget_.spent()) return Search::paused;
        if (!forgetful_) return Search::exhausted;
        start_again();
        continue;
      }
      config_ = pending_.back();
      pending_.pop_back();
      ++layer_;
      if ((++turns_ & 1023u) == 0) housekeeping();
    }
    return Search::found;
  }
  [[nodiscard]] std::uint32_t last_layer() const { return last_layer_; }
  [[nodiscard]] std::vector<Chosen> choices() { return system_.trace().path(config_.trace); }

 private:
  static constexpr std::uint32_t kCheckpointEvery = 16;
  static constexpr std::uint32_t kComparedAtMost = 32;

  struct Frame {
    Config config;
    std::uint32_t layer;
    std::uint32_t longer;  // the length of the sequences to ask for next
    std::size_t pending_begin;
    std::size_t trace_size;
  };
  struct Failed {
    Config config;
    std::uint32_t layer;
    std::uint32_t before;  // the last that failed before it in the same layer and group; + 1
  };

  void likely_last(std::size_t begin) { std::reverse(pending_.begin() + static_cast<std::ptrdiff_t>(begin), pending_.end()); }

  /// To the last configuration with an alternative: layer_ becomes its layer. What has none left has failed.
  bool backtrack() {
    while (!frames_.empty() && !budget_.spent()) {
      Frame& frame = frames_.back();
      layer_ = frame.layer;
      system_.trace().truncate(std::min(frame.trace_size, system_.trace().size()));
      if (pending_.size() == frame.pending_begin && frame.longer != kNoLonger) {
        frame.longer = system_.successors_from(frame.longer, layer_, frame.config, pending_);
        frame.trace_size = system_.trace().size();
        likely_last(frame.pending_begin);
      }
      if (pending_.size() > frame.pending_begin) return true;
      remember(frame.layer, frame.config);
      frames_.pop_back();
    }
    return false;
  }

  /// Where a configuration that failed is looked up: by itself, or by all that share its layer and group.
  [[nodiscard]] std::uint64_t own_place(std::uint32_t layer, const Config& config) const { return scattered(system_.hash(config) ^ layer); }
  [[nodiscard]] std::uint64_t group_place(std::uint32_t layer, const Config& config) const {
    return scattered((std::uint64_t{system_.group(config)} << 32 ^ layer) + 0x51ed270b);
  }
  static std::uint64_t scattered(std::uint64_t bits) { return bits * 0x9e3779b97f4a7c15ULL >> 20; }

  /// The slot of the last entry that is alike, or the empty one where it belongs.
  template <class Alike>
  [[nodiscard]] std::size_t find(const std::vector<std::uint32_t>& slots, std::uint64_t place, Alike&& alike) const {
    std::size_t i = place & (slots.size() - 1);
    while (slots[i] != 0 && !alike(failed_[slots[i] - 1])) i = (i + 1) & (slots.size() - 1);
    return i;
  }
  [[nodiscard]] std::size_t find_own(std::uint32_t layer, const Config& config) const {
    return find(own_slots_, own_place(layer, config), [&](const Failed& entry) { return entry.layer == layer && system_.same(entry.config, config); });
  }
  [[nodiscard]] std::size_t find_group(std::uint32_t layer, const Config& config) const {
    return find(group_slots_, group_place(layer, config),
                [&](const Failed& entry) { return entry.layer == layer && system_.group(entry.config) == system_.group(config); });
  }

  [[nodiscard]] bool failed(std::uint32_t layer, const Config& config) const {
    if (own_slots_[find_own(layer, config)] != 0) return true;
    std::uint32_t entry = group_slots_[find_group(layer, config)];
    for (std::uint32_t compared = 0; entry != 0 && compared < kComparedAtMost; ++compared) {
      if (system_.dominates(failed_[entry - 1].config, config)) return true;
      entry = failed_[entry - 1].before;
    }
    return false;
  }
  /// Where the memory for it is left: what is not remembered may only be searched again.
  void remember(std::uint32_t layer, const Config& config) {
    if (failed_.size() == failed_.capacity() || 2 * (failed_.size() + 1) > own_slots_.size()) {
      // While a table grows, what it was is there too.
      reservation_.set(bytes() + 2 * failed_.capacity() * sizeof(Failed) + 2 * (own_slots_.size() + group_slots_.size()) * sizeof(std::uint32_t));
      if (budget_.spent_now()) return;
    }
    failed_.push_back({config, layer, 0});
    if (2 * failed_.size() > own_slots_.size()) {
      own_slots_.assign(std::max<std::size_t>(64, 2 * own_slots_.size()), 0);
      group_slots_.assign(own_slots_.size(), 0);
      for (std::uint32_t i = 0; i < failed_.size(); ++i) enter(i);
      reservation_.set(bytes());
    } else {
      enter(static_cast<std::uint32_t>(failed_.size() - 1));
    }
  }
  void enter(std::uint32_t i) {
    Failed& entry = failed_[i];
    own_slots_[find_own(entry.layer, entry.config)] = i + 1;
    std::uint32_t& last = group_slots_[find_group(entry.layer, entry.config)];
    entry.before = last;
    last = i + 1;
  }

  /// Gives up the older half of the frames when they take too much room.
  void forget() {
    if (frames_.size() * sizeof(Frame) + pending_.size() * sizeof(Config) <= frame_bytes_) return;
    const std::size_t gone = (frames_.size() + 1) / 2;
    const std::size_t gone_pending = gone < frames_.size() ? frames_[gone].pending_begin : pending_.size();
    frames_.erase(frames_.begin(), frames_.begin() + static_cast<std::ptrdiff_t>(gone));
    pending_.erase(pending_.begin(), pending_.begin() + static_cast<std::ptrdiff_t>(gone_pending));
    for (Frame& frame : frames_) frame.pending_begin -= gone_pending;
    forgetful_ = true;
  }
  void start_again() {
    frame_bytes_ *= 4;
    forgetful_ = false;
    layer_ = 0;
    config_ = system_.start();
    system_.trace().truncate(0);
  }
  void housekeeping() {
    forget();
    if (system_.trace().size() > trace_limit_) {
      const std::size_t p = pending_.size(), f = frames_.size();
      system_.trace().compact(p + f + 1, [&, p, f](std::size_t i) -> Trace::Node& {
        return i < p ? pending_[i].trace : i < p + f ? frames_[i - p].config.trace : config_.trace;
      });
      for (Frame& frame : frames_) frame.trace_size = system_.trace().size();
      trace_limit_ = std::max(trace_limit_, 2 * system_.trace().size());
    }
    reservation_.set(bytes());
    system_.account();
  }
  [[nodiscard]] std::size_t bytes() const {
    return frames_.capacity() * sizeof(Frame) + pending_.capacity() * sizeof(Config) + failed_.capacity() * sizeof(Failed) +
           (own_slots_.capacity() + group_slots_.capacity()) * sizeof(std::uint32_t);
  }

  System& system_;
  Budget& budget_;
  Reservation reservation_;
  Config config_;
  std::size_t frame_bytes_;
  std::uint32_t layer_ = 0, last_layer_ = 0;
  std::vector<Frame> frames_;     // the configurations on the way that may have alternatives left, and every 16th
  std::vector<Config> pending_;   // their alternatives
  bool forgetful_ = false;        // frames were given up: what is left does not cover everything
  std::vector<Failed> failed_;
  std::vector<std::uint32_t> own_slots_, group_slots_;  // into failed_, + 1
  std::uint32_t turns_ = 0;
  std::size_t trace_limit_ = 1 << 14;
};

struct SearchResult {
  Search outcome = Search::paused;  ///< paused: the budget is spent, or steps_max
  std::vector<Chosen> choices;           ///< found
  std::uint32_t last_layer = 0;          ///< exhausted
  std::uint64_t steps = 0;               ///< granted to the search
  bool by_other = false;                 ///< decided by a search that raced the depth-first one
};

/// Depth first alone, with as many steps as find an order at first sight if one can be found so.
template <class System>
SearchResult plunge(System& system, Budget& budget) {
  DepthFirst<System> depth_first(system, budget);
  const std::uint64_t steps = 2 * std::uint64_t{system.layers()} + 256;
  switch (depth_first.run(steps)) {
    case Search::found: return {Search::found, depth_first.choices(), 0, steps};
    case Search::exhausted: return {Search::exhausted, {}, depth_first.last_layer(), steps};
    case Search::paused:
    case Search::spent: break;
  }
  return {};
}

/// Depth first, in turns that double. Other searches of the same problem join where no order is found soon; their steps are smaller.
template <class System, class... Others>
SearchResult race(System& system, Budget& budget, std::uint64_t steps_max = ~std::uint64_t{0}, Others&... others) {
  DepthFirst<System> depth_first(system, budget);
  budget.begin_search();
  constexpr std::uint64_t kJoinAfter = 4, kSmallSteps = 128;
  std::uint64_t granted = 0;
  SearchResult found;
  const auto decides = [&](auto& way, std::uint64_t steps) {
    const Search outcome = way.run(steps);
    if (outcome == Search::paused) return false;
    found = outcome == Search::found ? SearchResult{outcome, way.choices(), 0, granted} : SearchResult{outcome, {}, way.last_layer(), granted};
    return true;
  };
  const std::uint64_t first = 2 * std::uint64_t{system.layers()} + 256;
  for (std::uint64_t steps = first; !budget.spent() && granted < steps_max; steps *= 2) {
    granted += steps;
    if (decides(depth_first, steps)) return found;
    if (granted > kJoinAfter * first && (decides(others, kSmallSteps * steps) || ...)) {
      found.by_other = true;
      return found;
    }
  }
  return {};
}

}  // namespace clio::linearizable
