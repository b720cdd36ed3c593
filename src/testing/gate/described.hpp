#pragma once

#include <map>
#include <string>
#include <vector>

#include "src/testing/record/description.hpp"

namespace clio::gate {

/// The parts of a test by name, such as "ops" or "server_file/processes/0/command". It holds no password. Results and shards keep it.
using Described = std::map<std::string, std::string>;

/// Everything that decides the runs and their reading, but not what they promise. It reads the server file.
[[nodiscard]] Described described_test(const TestDescription& test);

struct Difference {
  std::string name, before, now;  ///< a side that lacks the part is empty
  /// Whether clients or faults ask something else of the store, so that figures are bound to differ.
  [[nodiscard]] bool changes_the_load() const;
};
[[nodiscard]] std::vector<Difference> differences(const Described& before, const Described& now);

}  // namespace clio::gate
