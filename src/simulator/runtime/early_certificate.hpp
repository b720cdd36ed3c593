#pragma once

#include <string>
#include <string_view>

namespace clio {

/// Searches one stream of output for the complaint that a certificate is not yet valid.
class EarlyCertificateFinder {
 public:
  /// Whether the complaint ends in these bytes, or shortly before them.
  [[nodiscard]] bool finds(std::string_view bytes);

 private:
  std::string letters_;  ///< the last ones, in lower case
};

}  // namespace clio
