#pragma once

#include <optional>
#include <string>

#include "checker/history/history.hpp"

namespace clio {

/// A request field that the object's script never refers to.
struct UnreadMember {
  std::string text;  ///< the warning text
  OpId first{};
  /// True if the field may be a misnamed argument, which would make the script check the wrong thing. For example, requests have "amount"
  /// but the script reads `op.value`. Always false for a field that occurs in all kinds of operations.
  bool may_be_argument = false;
};

/// Returns a request field that the script never reads, or nullopt if there is none. Prefers a field that may be a misnamed argument.
/// Cost: O(n).
[[nodiscard]] std::optional<UnreadMember> unread_member_of(const History& history);

}  // namespace clio
