#pragma once

#include <uriparser/Uri.h>

#include <string>

// Percent-encoding in URLs (RFC 3986, section 2.1). Programs that use these functions link uriparser; the installed libraries do not.
namespace clio {

/// Encodes all bytes except letters, digits and "-._~". Precondition: the text contains no NUL.
[[nodiscard]] inline std::string percent_encoded(const std::string& text) {
  std::string encoded((3 * text.size()) + 1, '\0');
  const char* const end = uriEscapeA(text.c_str(), encoded.data(), /*spaceToPlus=*/URI_FALSE, /*normalizeBreaks=*/URI_FALSE);
  encoded.resize(static_cast<std::size_t>(end - encoded.data()));
  return encoded;
}

/// A "%" that begins no escape stays as it is.
[[nodiscard]] inline std::string percent_decoded(std::string text) {
  text.resize(static_cast<std::size_t>(uriUnescapeInPlaceA(text.data()) - text.data()));
  return text;
}

}  // namespace clio
