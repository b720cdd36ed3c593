#pragma once

#include <optional>
#include <span>

#include "checker/history/history.hpp"

namespace clio {

/// The same operations on a built-in queue, stack or list, where a user's object certainly does what one of these does; otherwise nothing.
/// Operations keep their ids. What is known of the built-in object then holds for the user's, too. Cost: O(n); the object is asked about a
/// few short states only, since it says that it treats all others alike (UserObject::alike_from).
[[nodiscard]] std::optional<History> as_built_in(const History& history);

/// Operations of a user's object, told as those of a queue, a stack or a list: what is given a value puts it in, everything else takes one
/// out or reads them. `empty`: what a server answers that has none to give out.
[[nodiscard]] History told_as(Object object, const History& history, std::span<const OpId> operations, const Value& empty = {});

}  // namespace clio
