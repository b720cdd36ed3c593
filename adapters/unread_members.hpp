#pragma once

#include <optional>
#include <string>

#include "checker/history/history.hpp"

namespace clio {

/// A member of requests that the script of the history's object never names.
struct UnreadMember {
  std::string text;  ///< says so
  OpId first{};
  /// Some kinds of operations lack it, and no request has one of the script's arguments. So the script may judge another question.
  bool may_be_argument = false;
};

/// One that may be an argument, if there is any. Cost: O(n).
[[nodiscard]] std::optional<UnreadMember> unread_member_of(const History& history);

}  // namespace clio
