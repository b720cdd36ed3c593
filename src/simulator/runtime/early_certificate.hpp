#pragma once

#include <string>
#include <string_view>

namespace clio {

/// Searches one output stream for an error saying that a certificate is not yet valid.
class EarlyCertificateFinder {
 public:
  /// Scans the next bytes of the stream, and returns true if it finds the error, even if the error text is split over several calls. Later
  /// calls may return true again for the same error.
  [[nodiscard]] bool finds(std::string_view bytes);

 private:
  std::string letters_;  ///< the last letters of the stream in lower case, to find a message that spans two calls
};

}  // namespace clio
