#pragma once

#include <optional>
#include <string>

#include "checker/history/history.hpp"

namespace clio {

/// A request field that the object's script never refers to.
struct UnreadMember {
  std::string text;  ///< the warning text
  OpId first{};
  /// True if the field may be a misnamed argument, in which case the script does not check what the user intended. Clio suspects this if
  /// two conditions hold: only some kinds of operations have the field, and the script reads another field that no request has.
  bool may_be_argument = false;
};

/// Returns a request field that the script never reads, or nullopt if there is none. Prefers a field that may be a misnamed argument. Cost:
/// O(n).
[[nodiscard]] std::optional<UnreadMember> unread_member_of(const History& history);

}  // namespace clio
