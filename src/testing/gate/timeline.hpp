#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/run/record.hpp"

namespace clio::gate {

/// What a run that Clio has timed adds to its history.
struct Course {
  std::vector<run::Fault> faults = {};
  std::vector<run::Contacts> contacts = {};  ///< as in RunRecord
  run::Roles roles = {};
  bool has_power_failures = false;  ///< each crash is one, unless it is only a kill
};

/// A line for each of these operations, with its times, its client, the nodes that responded, and its line in `file`. The faults are
/// between them, if there are few. Empty if the history has no times with a unit, or there are too many operations.
[[nodiscard]] std::vector<std::string> timeline_of(const History& history, std::span<const OpId> operations, const Course& course,
                                                   const std::string& file);

/// The checker says "process 4", which reads like a server beside the names of nodes. This says "client 4".
[[nodiscard]] std::string with_clients(std::string_view explanation);
/// Turns each "(line 7)" of the checker into "(FILE:7)". Without a file, it removes them.
[[nodiscard]] std::string with_file(std::string_view explanation, const std::string& file);

}  // namespace clio::gate
