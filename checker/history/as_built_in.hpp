#pragma once

#include <optional>
#include <span>

#include "checker/history/history.hpp"

namespace clio {

/// If a user-defined object behaves like the built-in queue, stack or list, translates its history to that built-in object. Otherwise
/// returns nullopt. Operations keep their ids, so findings about the translation also apply to the original. Cost: O(n).
/// The object is recognised by running its operations on sample values (see UserObject::alike_from()).
[[nodiscard]] std::optional<History> as_built_in(const History& history);

/// Translates operations on a user-defined object to those of a queue, stack or list. An operation with a value argument inserts that
/// value; every other operation removes a value or reads all values. `empty` is the result that the object returns when it is empty.
[[nodiscard]] History told_as(Object object, const History& history, std::span<const OpId> operations, const Value& empty = {});

}  // namespace clio
