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

/// Reads a file again with other options, so that a message suggests only options that work. Several threads may use it.
class Rereading {
 public:
  /// Returns the first error, if the file has one with these options.
  using Read = std::function<std::optional<InputError>(const ReadOptions&)>;

  struct Outcome {
    bool works = false;               ///< the file was read without an error, at once or with answers to the questions that followed
    std::optional<InputError> error;  ///< otherwise; nothing if the file was not read
  };

  /// `format` is the id of the format that the user has asked for, if any.
  explicit Rereading(Read read, std::string_view format = {}) : read_(std::move(read)), format_(format) {}

  /// Tries each of these options, which differ only in their columns or their object. A file is read again at most 16 times in all.
  [[nodiscard]] std::vector<Outcome> attempt(std::vector<ReadOptions> alternatives);
  /// Whether the caller is inside an attempt, whose messages nobody will see.
  [[nodiscard]] bool is_attempting();
  /// Whether some attempt has worked.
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
