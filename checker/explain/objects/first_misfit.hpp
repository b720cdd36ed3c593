#pragma once

#include <cstddef>
#include <optional>
#include <span>

#include "checker/explain/objects/certain_order.hpp"

namespace clio {

/// A read of a list or text, and the appends that have to explain it.
struct ListRead {
  OpId read{};
  OpId base = kNoOp;  ///< the write that a text begins with; kNoOp: the initial value
  std::span<const ValueId> elements;
};

/// The first place of a read that no append can fill.
struct Misfit {
  std::size_t place = 0;  ///< from 0; the length of the read if it ends too early
  OpId overdue = kNoOp;   ///< the acknowledged append that has to come before all that could fill the place, if there is one
  OpId twin = kNoOp;      ///< the append that filled the last equal element before the place, if there is one
};

/// A guess at what went wrong: this append was lost, or the element at this place is surplus.
struct LeftOut {
  OpId append = kNoOp;
  std::optional<std::size_t> place = std::nullopt;
};

/// Matches the elements of a read with appends in an order that keeps real time. Returns nothing if that works. Values may repeat.
/// Precondition: `order` is by time. Cost: O(n log n) for n appends.
[[nodiscard]] std::optional<Misfit> first_misfit(const CertainOrder& order, const Timeline& appends, const ListRead& list,
                                                 const LeftOut& left_out = {});

}  // namespace clio
