#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "adapters/format.hpp"

namespace clio {

/// If a file cannot be read, the error message may suggest other options, such as a --columns mapping. This class tests the suggestions
/// first, by rereading the file with them. Thread-safe.
class Rereading {
 public:
  /// Reads the file with the given options and returns the first error, if any.
  using Read = std::function<std::optional<InputError>(const ReadOptions&)>;

  struct Outcome {
    /// True if the file can be read with these options, either directly or after following the suggestions in further error messages.
    bool works = false;
    std::optional<InputError> error;  ///< the first error if `works` is false; nullopt if the file was not reread
  };

  explicit Rereading(Read read) : read_(std::move(read)) {}

  /// Tries each set of options in `alternatives` by rereading the file, and returns one Outcome for each. The sets must be equal except for
  /// `columns` and `object`. Across all calls, the file is reread at most 16 times.
  [[nodiscard]] std::vector<Outcome> attempt(std::vector<ReadOptions> alternatives);
  /// True if the caller is running inside attempt(). Error messages built during an attempt are never shown to the user.
  [[nodiscard]] bool is_attempting();
  /// True if any attempt has succeeded.
  [[nodiscard]] bool has_found_a_way() const { return successes_ != 0; }

 private:
  Outcome attempt_one(ReadOptions& options);

  Read read_;
  std::recursive_mutex mutex_;
  std::map<std::pair<std::map<std::string, std::string>, std::string>, Outcome> outcomes_;  // key: (column mapping, object name)
  std::size_t depth_ = 0;
  std::size_t successes_ = 0;
};

}  // namespace clio
