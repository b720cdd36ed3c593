#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/api/response.hpp"

namespace clio::api {

/// What a Set-Cookie header says (RFC 6265).
struct Cookie {
  std::string name, value;
  std::string domain = {}, path = {};  ///< empty if the header does not set them
  WallTime expiry = WallTime::max();

  [[nodiscard]] bool has_expired() const { return expiry <= wall_time(); }
  /// True if a request for this path would carry the cookie.
  [[nodiscard]] bool is_for(std::string_view request_path) const;
};

/// Returns the cookies that a response sets or deletes. A later header replaces an earlier one with the same name, domain and path.
[[nodiscard]] std::vector<Cookie> cookies_of(const Response& response);

}  // namespace clio::api
