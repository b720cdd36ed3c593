#pragma once

#include <string>
#include <string_view>

namespace clio {

/// Searches one output stream for an error saying that a certificate is not yet valid.
class EarlyCertificateFinder {
 public:
  /// Scans the next bytes of the stream. Returns true if the error message is found in these bytes or in the output just before them. The
  /// message may span several calls.
  [[nodiscard]] bool finds(std::string_view bytes);

 private:
  std::string letters_;  ///< the most recent letters of the stream, in lower case
};

}  // namespace clio
