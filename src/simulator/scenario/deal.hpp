#pragma once

#include <cstddef>
#include <cstdint>
#include <numeric>
#include <string_view>
#include <utility>
#include <vector>

#include "src/simulator/scenario/random.hpp"

namespace clio::run {

/// Returns a number below `count`, as if dealt from a shuffled deck: `turn` counts the cards dealt so far, from 0. Each block of `count`
/// turns returns every number exactly once, and the deck is then reshuffled. Each `name` has its own deck. Precondition: count > 0.
[[nodiscard]] inline std::size_t dealt(std::string_view name, std::uint64_t turn, std::size_t count) {
  Random shuffle = Random(hash_of(name)).fork(turn / count);
  std::vector<std::size_t> deck(count);
  std::iota(deck.begin(), deck.end(), 0);  // NOLINT(modernize-use-ranges)
  for (std::size_t left = count; left > 1; --left) std::swap(deck[left - 1], deck[shuffle.below(left)]);
  return deck[turn % count];
}

}  // namespace clio::run
