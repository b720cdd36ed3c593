#pragma once

#include <cstddef>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "checker/history/warning.hpp"

namespace clio {

class FoundBefore;

/// The keys that a run is about to write and that may hold somebody's data.
struct Overwritten {
  std::vector<std::string> foreign;   ///< keys with a value that no run writes, and that value: k0 ("Alice")
  std::vector<std::string> unread;    ///< keys that could not be read
  std::vector<std::string> integers;  ///< keys with a value such as runs write; nothing tells whose it is

  [[nodiscard]] bool is_alarming() const { return !foreign.empty() || !unread.empty(); }
  [[nodiscard]] bool empty() const { return !is_alarming() && integers.empty(); }
  /// One for each alarming kind of key.
  [[nodiscard]] std::vector<Warning> warnings() const;
  /// A sentence about `integers`; empty if there are none.
  [[nodiscard]] std::string note() const;
};

[[nodiscard]] Overwritten overwritten_by_run(const FoundBefore& found, const std::set<std::size_t>& written_keys,
                                             const std::function<std::string(std::size_t key)>& name_of_key);

}  // namespace clio
