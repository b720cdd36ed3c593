#pragma once

#include <map>
#include <string>
#include <vector>

#include "src/testing/record/description.hpp"

namespace clio::gate {

/// A test's configuration as a flat map from names, such as "ops" or "server_file/processes/0/command", to values. Passwords are removed,
/// because the map is saved in result files.
using Described = std::map<std::string, std::string>;

/// Returns all settings that affect how the test's runs are executed and how their histories are parsed. The guarantees that the runs must
/// satisfy are not included. If a file describes how to start the servers (`server_file`), this function reads it.
[[nodiscard]] Described described_test(const TestDescription& test);

struct Difference {
  std::string name, before, now;  ///< `before` or `now` is empty if the setting is absent from that configuration
  /// True if the change affects the workload or the faults, so that performance figures are expected to differ.
  [[nodiscard]] bool changes_the_load() const;
};
[[nodiscard]] std::vector<Difference> differences(const Described& before, const Described& now);

}  // namespace clio::gate
