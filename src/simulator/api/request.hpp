#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"
#include "src/simulator/api/api.hpp"

namespace clio::api {

/// The value v is sent as kValueBase + v. These nine digits stand out from the versions and status codes in a response.
inline constexpr std::int64_t kValueBase = 731'000'000;
inline constexpr std::int64_t kValueMax = 8'999'999;

/// A read, a write or a compare-and-set. Values are from 1 to kValueMax, and 0 where the operation has none.
struct Request {
  Kind kind = Kind::read;
  std::string key;
  std::int64_t value = 0, expected = 0;
};

[[nodiscard]] std::string base64_of(std::string_view bytes);
[[nodiscard]] const std::string& template_for(const Api& api, Kind kind);
/// What was expected instead of this template. Nothing if it is valid.
[[nodiscard]] std::optional<std::string> lack_of_template(const Api& api, Kind kind);
/// The bytes to send to `address`. Nothing if the protocol cannot carry the key, such as one with a space in a line of text.
[[nodiscard]] std::optional<std::string> bytes_of(const Api& api, const Request& request, const std::string& address);

}  // namespace clio::api
