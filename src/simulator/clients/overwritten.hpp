#pragma once

#include <cstddef>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "checker/history/warning.hpp"

namespace clio {

class FoundBefore;

/// The keys that a run is about to write and that may contain someone else's data.
struct Overwritten {
  std::vector<std::string> foreign;   ///< keys with a value that Clio never writes, each with that value: k0 ("Alice")
  std::vector<std::string> unread;    ///< keys that could not be read
  std::vector<std::string> integers;  ///< keys with an integer that may come from an earlier run, or from someone else

  /// Says why the run must not begin. Precondition: `foreign` is not empty.
  [[nodiscard]] std::string refusal() const;
  /// Returns a warning about the keys in `foreign`, if there are any, and another about the keys in `unread`, if there are any.
  [[nodiscard]] std::vector<Warning> warnings() const;
  /// Returns a sentence about the keys in `integers`, or an empty string if that list is empty.
  [[nodiscard]] std::string note() const;
};

[[nodiscard]] Overwritten overwritten_by_run(const FoundBefore& found, const std::set<std::size_t>& written_keys,
                                             const std::function<std::string(std::size_t key)>& name_of_key);

}  // namespace clio
