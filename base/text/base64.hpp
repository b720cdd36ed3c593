#pragma once

#include <boost/beast/core/detail/base64.hpp>
#include <string>
#include <string_view>

// Base64 with padding (RFC 4648, section 4).
namespace clio {

[[nodiscard]] inline std::string base64_of(std::string_view bytes) {
  std::string text(boost::beast::detail::base64::encoded_size(bytes.size()), '\0');
  return text.erase(boost::beast::detail::base64::encode(text.data(), bytes.data(), bytes.size()));
}

/// Decodes the text up to its first invalid character.
[[nodiscard]] inline std::string base64_decoded(std::string_view text) {
  std::string bytes(text.size(), '\0');
  return bytes.erase(boost::beast::detail::base64::decode(bytes.data(), text.data(), text.size()).first);
}

}  // namespace clio
