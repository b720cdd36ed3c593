#pragma once

#include <cstddef>
#include <optional>
#include <span>

#include "checker/explain/objects/certain_order.hpp"

namespace clio {

/// A read of a list or text, split into the elements that must be matched with appends.
struct ListRead {
  OpId read{};
  OpId base = kNoOp;  ///< for a text: the write that the appends extend, or kNoOp if they extend the initial value
  std::span<const ValueId> elements;
};

/// The first position in a read's result whose element cannot be matched with any append.
struct Misfit {
  std::size_t place = 0;  ///< the 0-based position; equals the number of elements if the read ends too early
  OpId overdue = kNoOp;   ///< of the acknowledged appends not yet matched, the one that returned first; may be kNoOp
  OpId twin = kNoOp;      ///< the append that was matched with the previous occurrence of the same value, or kNoOp
};

/// Tells first_misfit() to ignore one append, or the read's element at index `place`. This tests a guess that the append was lost, or that
/// the element is spurious: the guess fits if the rest of the read matches.
struct LeftOut {
  OpId append = kNoOp;
  std::optional<std::size_t> place = std::nullopt;
};

/// Matches the elements of a read with appends, in an order that respects real time. Values may repeat. Returns the first mismatch, or
/// nullopt if everything matches.
/// Precondition: order.by_time(). Cost: O(n log n) for n appends.
[[nodiscard]] std::optional<Misfit> first_misfit(const CertainOrder& order, const Timeline& appends, const ListRead& list,
                                                 const LeftOut& left_out = {});

}  // namespace clio
