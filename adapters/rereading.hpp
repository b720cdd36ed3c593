#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "adapters/format.hpp"

namespace clio {

/// Rereads a file with different options, so that error messages suggest only options that work. Thread-safe.
class Rereading {
 public:
  /// Reads the file with the given options and returns the first error, if any.
  using Read = std::function<std::optional<InputError>(const ReadOptions&)>;

  struct Outcome {
    /// True if the file was read without errors, either directly or after adding options that later errors suggested.
    bool works = false;
    std::optional<InputError> error;  ///< the first error if `works` is false; nullopt if the file was not reread
  };

  /// `format` is the id of the format that the user specified, if any.
  explicit Rereading(Read read, std::string_view format = {}) : read_(std::move(read)), format_(format) {}

  /// Rereads the file once with each of the `alternatives`, which may differ only in `columns` or `object`. Across all calls, the file is
  /// reread at most 16 times.
  [[nodiscard]] std::vector<Outcome> attempt(std::vector<ReadOptions> alternatives);
  /// True if the caller is running inside attempt(). Error messages built during an attempt are never shown to the user.
  [[nodiscard]] bool is_attempting();
  /// True if any attempt has succeeded.
  [[nodiscard]] bool has_found_a_way() const { return successes_ != 0; }
  [[nodiscard]] std::string_view format() const { return format_; }

 private:
  Outcome attempt_one(ReadOptions& options);

  Read read_;
  std::string_view format_;
  std::recursive_mutex mutex_;
  std::map<std::pair<std::map<std::string, std::string>, std::string>, Outcome> outcomes_;  // by columns and the name of the object
  std::size_t depth_ = 0;
  std::size_t successes_ = 0;
};

}  // namespace clio
