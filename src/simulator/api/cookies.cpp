// The sections are those of RFC 6265.
//
// Tested by tests/simulator/api/response_test.cpp.
#include "src/simulator/api/cookies.hpp"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/split.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <cstdlib>
#include <ctime>
#include <optional>

#include "base/text/utf8.hpp"

namespace clio::api {
namespace {

/// Reads the three forms of a date that servers send (section 5.1.1). An invalid date has no effect.
std::optional<WallTime> time_of(std::string date) {
  constexpr int kYearZero = 1900, kFirstShortYear = 70, kCentury = 100;
  std::ranges::replace(date, '-', ' ');
  for (const char* const format : {"%a, %d %b %Y %T", "%a %b %d %T %Y"}) {
    std::tm time{};
    if (strptime(date.c_str(), format, &time) == nullptr) continue;
    if (const int year = time.tm_year + kYearZero; year < kCentury) time.tm_year = year < kFirstShortYear ? year + kCentury : year;
    return WallTime(std::chrono::seconds(timegm(&time)));
  }
  return std::nullopt;
}

std::pair<std::string, std::string> name_and_value(const std::string& text) {
  const std::size_t equals = text.find('=');
  return {boost::trim_copy(text.substr(0, equals)), equals == std::string::npos ? "" : boost::trim_copy(text.substr(equals + 1))};
}

/// Section 5.2. Max-Age takes precedence over Expires.
std::optional<Cookie> parsed_cookie(const std::string& header) {
  std::vector<std::string> parts;
  boost::split(parts, header, [](char c) { return c == ';'; });
  const auto [name, value] = name_and_value(parts.front());
  if (name.empty() || !parts.front().contains('=')) return std::nullopt;
  Cookie cookie{name, value};
  constexpr long long kAgeMax = 1LL << 40;
  std::optional<WallTime> end_of_age;
  for (std::size_t i = 1; i < parts.size(); ++i) {
    const auto [attribute, text] = name_and_value(parts[i]);
    const bool is_number = text.find_first_not_of("0123456789", text.starts_with('-') ? 1 : 0) == std::string::npos && !text.empty();
    if (boost::iequals(attribute, "Max-Age") && is_number)
      end_of_age = wall_time() + std::chrono::seconds(std::clamp(std::strtoll(text.c_str(), nullptr, 10), 0LL, kAgeMax));
    if (boost::iequals(attribute, "Expires")) cookie.expiry = time_of(text).value_or(cookie.expiry);
    if (boost::iequals(attribute, "Domain")) cookie.domain = boost::to_lower_copy(text.substr(text.starts_with('.') ? 1 : 0));
    if (boost::iequals(attribute, "Path")) cookie.path = text.starts_with('/') ? text : "";
  }
  cookie.expiry = end_of_age.value_or(cookie.expiry);
  return cookie;
}

}  // namespace

/// Section 5.1.4.
bool Cookie::is_for(std::string_view request_path) const {
  if (!request_path.starts_with(path)) return false;
  return path.empty() || path.ends_with('/') || request_path.size() == path.size() || request_path[path.size()] == '/';
}

/// Section 5.3.
std::vector<Cookie> cookies_of(const Response& response) {
  std::vector<Cookie> cookies;
  for (const auto& [name, value] : response.headers) {
    const std::optional<Cookie> cookie =
        boost::iequals(name, "Set-Cookie") && !first_invalid_utf8(value) ? parsed_cookie(value) : std::nullopt;
    if (!cookie) continue;
    std::erase_if(cookies,
                  [&](const Cookie& old) { return old.name == cookie->name && old.domain == cookie->domain && old.path == cookie->path; });
    cookies.push_back(*cookie);
  }
  return cookies;
}

}  // namespace clio::api
