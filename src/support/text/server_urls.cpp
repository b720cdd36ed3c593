// Tested by tests/adapters/systems/access_test.cpp.
#include "src/support/text/server_urls.hpp"

#include <algorithm>
#include <cctype>
#include <cstdlib>

namespace clio {
namespace {

std::string in_small_letters(std::string_view text) {
  std::string small(text);
  for (char& c : small) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return small;
}

/// With its "://"; empty if the text begins with none.
std::string url_scheme_of(std::string_view at) {
  const std::size_t end = at.find_first_of(":@,?");
  return end != std::string_view::npos && at.substr(end).starts_with("://") ? in_small_letters(at.substr(0, end + 3)) : "";
}

/// The URLs without their scheme, as parts of `at`.
std::vector<std::string_view> urls_after_scheme(std::string_view at) {
  const std::string scheme = url_scheme_of(at), small = in_small_letters(at);
  if (scheme.empty()) return {at};
  std::vector<std::string_view> urls;
  for (std::size_t begin = scheme.size(), end = 0; begin <= at.size(); begin = end + 1 + scheme.size()) {
    end = std::min(small.find("," + scheme, begin), at.size());
    urls.push_back(at.substr(begin, end - begin));
  }
  return urls;
}

/// Where the login ends if it is a single word in a URL of Redis.
std::size_t end_of_lone_word(std::string_view at, std::string_view url) {
  const std::size_t login_end = url.rfind('@');
  return system_of_urls(at) == "redis" && url.find(':') > login_end ? login_end : std::string_view::npos;
}

}  // namespace

std::string with_users_marked(std::string_view at, bool has_password_file) {
  const auto is_set = [](const char* name) {
    const char* const value = std::getenv(name);
    return value != nullptr && *value != '\0';
  };
  const std::vector<std::string_view> urls = urls_after_scheme(at);
  const auto has_password = [](std::string_view url) {
    const std::size_t colon = url.find(':'), login_end = url.rfind('@');
    return login_end != std::string_view::npos && colon < login_end && colon + 1 < login_end;
  };
  std::string marked(at);
  if (!has_password_file && !is_set("CLIO_PASSWORD") && !is_set("REDISCLI_AUTH") && std::ranges::none_of(urls, has_password)) return marked;
  for (auto url = urls.rbegin(); url != urls.rend(); ++url) {
    if (const std::size_t end = end_of_lone_word(at, *url); end != std::string_view::npos)
      marked.insert(static_cast<std::size_t>(url->data() - at.data()) + end, ":");
  }
  return marked;
}

std::vector<PasswordPlace> passwords_in_urls(std::string_view at) {
  static constexpr std::string_view kName = "password=";
  std::vector<PasswordPlace> places;
  for (const std::string_view url : urls_after_scheme(at)) {
    const auto offset = static_cast<std::size_t>(url.data() - at.data());
    const auto add = [&](std::size_t begin, std::size_t end) {
      if (begin < end) places.push_back({offset + begin, offset + end});
    };
    const std::size_t colon = url.find(':'), login_end = url.rfind('@');
    if (login_end != std::string_view::npos && colon < login_end) add(colon + 1, login_end);
    if (const std::size_t end = end_of_lone_word(at, url); end != std::string_view::npos) add(0, end);
    const std::string small = in_small_letters(url);
    for (std::size_t name = small.find(kName); name != std::string::npos; name = small.find(kName, name + 1))
      add(name + kName.size(), std::min(url.find('&', name), url.size()));
  }
  return places;
}

std::string urls_without_passwords(std::string_view at) {
  std::vector<bool> hidden(at.size(), false);
  for (const PasswordPlace& place : passwords_in_urls(at)) {
    for (std::size_t i = place.begin; i < place.end; ++i) hidden[i] = true;
  }
  std::string shown;
  for (std::size_t i = 0; i < at.size(); ++i) {
    if (!hidden[i]) {
      shown += at[i];
    } else if (i == 0 || !hidden[i - 1]) {
      shown += "***";
    }
  }
  return shown;
}

std::size_t servers_in_urls(std::string_view at) {
  std::size_t count = 0;
  for (std::string_view url : urls_after_scheme(at)) {
    url.remove_prefix(url.rfind('@') + 1);
    url = url.substr(0, url.find('?'));
    count += 1 + static_cast<std::size_t>(std::count(url.begin(), url.end(), ','));
  }
  return count;
}

std::string system_of_urls(std::string_view at) {
  const std::string scheme = url_scheme_of(at);
  if (scheme == "redis://" || scheme == "rediss://") return "redis";
  return scheme == "postgresql://" || scheme == "postgres://" ? "postgres" : "";
}

}  // namespace clio
