#pragma once

#include <string_view>

#include "src/simulator/run/membership.hpp"
#include "src/simulator/run/versions.hpp"

namespace clio::run {

/// Lists of faults name the changes of a server file as they name its own faults.
inline constexpr const char *kMembersName = "members", *kVersionsName = "versions";

/// How a cluster may change, and how it has changed so far.
struct Changes {
  Membership members = {};
  Versions versions = {};

  /// Empty if the fault may begin now, or is no change.
  [[nodiscard]] std::string_view why_not(const Fault& fault) const {
    if (fault.kind == Fault::Kind::add || fault.kind == Fault::Kind::remove)
      return members.why_not(fault.node(), fault.kind == Fault::Kind::add);
    return fault.kind == Fault::Kind::finalize || fault.moves_version() ? versions.why_not(fault.kind, fault.node()) : "";
  }
  /// Whether a name among the server file's faults stands for changes. A file without them may have a command of that name.
  [[nodiscard]] bool are_named(std::string_view name) const {
    return (name == kMembersName && !members.nodes().empty()) || (name == kVersionsName && !versions.nodes().empty());
  }
};

inline const Changes kNoChanges;

}  // namespace clio::run
