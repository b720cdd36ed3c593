#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "src/simulator/run/fault.hpp"

namespace clio::run {

/// What the faults of one kind did. A fault that lasts for the whole run, such as loss, comes once in each run.
struct FaultEffect {
  std::uint64_t came = 0, had_effect = 0;
  std::uint64_t amount = 0;  ///< the messages or nodes that they hit; of "disk", the bytes that were forgotten

  /// Counts one fault.
  void count(std::uint64_t its_amount) { ++came, had_effect += its_amount > 0 ? 1 : 0, amount += its_amount; }
  friend bool operator==(const FaultEffect&, const FaultEffect&) = default;
};

/// By the name of the kind. A kind that was asked for has an entry even if it never came.
using FaultEffects = std::map<std::string, FaultEffect, std::less<>>;

/// The entry that counts power failures.
inline constexpr const char* kPowerFailures = "disk";

inline void add_asked(const std::vector<Fault::Kind>& kinds, FaultEffects& effects) {
  for (const Fault::Kind kind : kinds) effects.try_emplace(std::string(name_of(kind)));
}

/// The nodes that a client has sent something to, and those that have sent it data.
struct Contacts {
  NodeSet asked, heard;
  Node last_heard = kNobody;
  Time last_sent_at = 0;  ///< by that node
  NodeSet behind = {};    ///< those that got a request from an asked node meanwhile, or from another of these
};

}  // namespace clio::run
