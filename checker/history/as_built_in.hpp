#pragma once

#include <optional>
#include <span>

#include "checker/history/history.hpp"

namespace clio {

/// If a user-defined object behaves like the built-in queue, stack or list, translates its history to that built-in object. Otherwise
/// returns nullopt. Operations keep their ids, so findings about the translation also apply to the original. Cost: O(n).
/// The object is recognised by running its operations on sample values (see UserObject::alike_from()).
[[nodiscard]] std::optional<History> as_built_in(const History& history);

}  // namespace clio
