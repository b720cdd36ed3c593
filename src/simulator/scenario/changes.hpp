#pragma once

#include <string_view>

#include "src/simulator/scenario/membership.hpp"
#include "src/simulator/scenario/versions.hpp"

namespace clio::run {

/// In a run's list of faults, these two names enable the membership changes and the version changes that the server file defines.
inline constexpr const char *kMembersName = "members", *kVersionsName = "versions";

/// A cluster's current members and versions, and the rules for changing them.
struct Changes {
  Membership members = {};
  Versions versions = {};

  /// Returns the reason why this change is not allowed now. Returns an empty string if it is allowed, or if the fault is not a change.
  [[nodiscard]] std::string_view why_not(const Fault& fault) const {
    if (fault.kind == Fault::Kind::add || fault.kind == Fault::Kind::remove)
      return members.why_not(fault.node(), fault.kind == Fault::Kind::add);
    return fault.kind == Fault::Kind::finalize || fault.moves_version() ? versions.why_not(fault.kind, fault.node()) : "";
  }
  /// True if `name` is "members" or "versions", and the server file defines that kind of change. Without such a definition, the name is
  /// free for a user-defined fault.
  [[nodiscard]] bool are_named(std::string_view name) const {
    return (name == kMembersName && !members.nodes().empty()) || (name == kVersionsName && !versions.nodes().empty());
  }
};

inline const Changes kNoChanges;

}  // namespace clio::run
