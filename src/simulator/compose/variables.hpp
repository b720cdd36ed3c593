#pragma once

#include <string>
#include <vector>

#include "src/simulator/compose/compose.hpp"

namespace clio::compose {

/// Tells the text that the Compose files contain from the values that Compose took from elsewhere: from `.env`, an `env_file` or the
/// environment. Projects keep such values out of their repositories, so Clio must not save them.
class OutsideValues {
 public:
  /// Reads the Compose files and `.env`. `translation` is the result of server_file_of().
  OutsideValues(const Request& request, const std::string& translation);

  [[nodiscard]] const std::vector<std::string>& all() const { return values_; }
  /// True if this string of the translation may contain such a value. `path` is its JSON pointer.
  [[nodiscard]] bool may_be_in(const std::string& path, const std::string& text) const;

 private:
  std::string files_;
  std::vector<std::string> values_;
};

}  // namespace clio::compose
