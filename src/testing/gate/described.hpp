#pragma once

#include <map>
#include <string>
#include <vector>

#include "src/testing/record/description.hpp"

namespace clio::gate {

/// A test's configuration as a flat map from names, such as "ops" or "server_file/processes/0/command", to values. It is stored in results
/// and shards, so it contains no passwords.
using Described = std::map<std::string, std::string>;

/// Returns all settings that affect how the test's runs are executed and how their histories are parsed. The guarantees that the runs must
/// satisfy are not included. This function reads the server file.
[[nodiscard]] Described described_test(const TestDescription& test);

struct Difference {
  std::string name, before, now;  ///< an empty value means that the setting was absent before, or is absent now
  /// True if the change affects the workload or the faults, so that performance figures are expected to differ.
  [[nodiscard]] bool changes_the_load() const;
};
[[nodiscard]] std::vector<Difference> differences(const Described& before, const Described& now);

}  // namespace clio::gate
