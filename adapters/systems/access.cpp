// Reads --at, and finds the password.
//
// People type passwords into URLs without percent-encoding them, so the user and the password reach up to the last @. If RFC 3986 would
// name another server than that reading does, the URL is refused: a password must not go to the wrong host. Any part of a URL that
// cannot be read may be a password, so messages do not quote URLs.
//
// Tested by tests/adapters/systems/access_test.cpp.
#include "adapters/systems/access.hpp"

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <stdexcept>

#include "base/text/percent.hpp"
#include "checker/support/number_text.hpp"

namespace clio::systems {
namespace {

constexpr std::size_t kNowhere = std::string_view::npos;
constexpr std::size_t kPasswordBytesMax = 65536;
constexpr std::size_t kDistinctPasswordMin = 4;  // a shorter one occurs by chance inside words and addresses

[[noreturn]] void refuse_at(const std::string& why) { throw std::invalid_argument("--at: " + why); }

bool is_alphanumeric_or(char c, std::string_view others) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || others.find(c) != kNowhere;
}

bool consists_of(std::string_view text, std::string_view others) {
  return !text.empty() && std::ranges::all_of(text, [&](char c) { return is_alphanumeric_or(c, others); });
}

std::vector<std::string_view> split(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  for (std::size_t begin = 0, end = 0; begin <= text.size(); begin = end + 1) {
    end = std::min(text.find(separator, begin), text.size());
    parts.push_back(text.substr(begin, end - begin));
  }
  return parts;
}

/// "redis" of "redis://a"; empty if the text is no URL.
std::string_view scheme_of(std::string_view text) {
  const std::size_t end = text.find("://");
  return end != kNowhere && consists_of(text.substr(0, end), "+.-") ? text.substr(0, end) : std::string_view();
}

/// A text in which some % begins no escape was not encoded, and stays as it is.
std::string decoded_part(std::string_view text) {
  std::string bytes = percent_decoded(std::string(text));
  const auto percent_signs = static_cast<std::size_t>(std::count(text.begin(), text.end(), '%'));
  if (bytes.size() + (2 * percent_signs) != text.size()) return std::string(text);
  if (bytes.find('\0') != kNowhere) refuse_at("a URL must not contain %00");
  return bytes;
}

/// HOST:PORT, or nothing if `text` is no server. `default_port` 0: the port is required.
std::optional<std::string> address_of(std::string_view text, int default_port) {
  const std::size_t colon = text.ends_with(']') ? kNowhere : text.rfind(':');
  std::string_view host = text.substr(0, colon);
  int port = default_port;
  if (colon != kNowhere && !read_number_text(text.substr(colon + 1), port)) return std::nullopt;
  if (port < 1 || port > 65535) return std::nullopt;
  const bool brackets = host.starts_with('[') && host.ends_with(']');
  if (brackets) host = host.substr(1, host.size() - 2);
  const bool ipv6 = std::count(host.begin(), host.end(), ':') >= 2 && consists_of(host, ":.%");
  if (ipv6 && (brackets || default_port == 0)) return "[" + std::string(host) + "]:" + std::to_string(port);
  if (brackets || !consists_of(host, host.starts_with('/') ? "._-/" : "._-")) return std::nullopt;
  return std::string(host) + ":" + std::to_string(port);
}

bool are_servers(std::string_view list, int default_port) {
  const std::vector<std::string_view> servers = split(list, ',');
  return std::ranges::all_of(servers, [&](std::string_view one) { return address_of(one, default_port).has_value(); });
}

/// The position of the @ that ends the user and the password, in a URL without its scheme.
std::size_t end_of_login(std::string_view url) {
  const std::size_t last = url.rfind('@'), strict_end = url.find_first_of("/?");
  if (last == kNowhere || last < strict_end) return last;
  const std::string_view authority = url.substr(0, strict_end), strict = authority.substr(authority.rfind('@') + 1);
  const std::string_view lenient = url.substr(last + 1, url.find_first_of("/?", last) - last - 1);
  const bool only_lenient_has_port = are_servers(lenient, 0) && strict.find(':') == kNowhere;
  if (are_servers(strict, 1) && !only_lenient_has_port)
    refuse_at(
        "it is not clear which part of the URL is the server; in a password, a path or a query, write @ as %40, / as %2F and ? as %3F");
  return last;
}

/// One URL may leave out what another says.
void agree(std::string& known, const std::string& said, const std::string& what) {
  if (!known.empty() && !said.empty() && known != said) refuse_at("the " + what + " is given twice, with different values");
  if (known.empty()) known = said;
}

void agree_on_password(Access& access, const std::string& said) {
  if (said.empty()) return;
  if (!access.password) access.password.emplace();
  agree(*access.password, said, "password");
}

void read_query(std::string_view query, const UrlForm& form, Access& access) {
  if (!form.takes_parameters) refuse_at("this system does not accept a query string (the part after ?)");
  for (const std::string_view parameter : split(query, '&')) {
    const std::size_t sign = parameter.find('=');
    if (sign == kNowhere || sign == 0) refuse_at("expected NAME=VALUE after the ? and after each &; in a value, write & as %26");
    const std::string name = decoded_part(parameter.substr(0, sign)), value = decoded_part(parameter.substr(sign + 1));
    if (name == "password") {
      agree_on_password(access, value);
    } else if (name == "user") {
      agree(access.user, value, "user");
    } else {
      agree(access.parameters[name], value, "same query parameter");
    }
  }
}

std::string expected_forms(const UrlForm& form) {
  std::string forms = "expected HOST:PORT";
  for (const auto* schemes : {&form.plain_schemes, &form.tls_schemes}) {
    for (const std::string& scheme : *schemes) forms += " or " + scheme + "://HOST:PORT";
  }
  return forms;
}

/// Adds one URL, or a list of servers without a scheme. `quotable`: no part of --at can be a password.
void read_url(std::string_view url, const UrlForm& form, bool quotable, Deployment& deployment) {
  Access& access = deployment.access;
  std::string scheme(scheme_of(url));
  for (char& c : scheme) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  if (!deployment.addresses.empty() && scheme != deployment.scheme) refuse_at("all servers must have the same scheme");
  deployment.scheme = scheme;
  if (!scheme.empty()) {
    const auto among = [&](const std::vector<std::string>& all) { return std::ranges::contains(all, scheme); };
    access.tls = among(form.tls_schemes);
    if (!access.tls && !among(form.plain_schemes)) refuse_at("found " + scheme + "://; " + expected_forms(form));
    url.remove_prefix(scheme.size() + 3);
    if (const std::size_t end = end_of_login(url); end != kNowhere) {
      const std::size_t colon = std::min(url.find(':'), end);
      const std::string word = decoded_part(url.substr(0, colon));
      colon == end&& form.lone_word_is_password ? agree_on_password(access, word) : agree(access.user, word, "user");
      if (colon < end) agree_on_password(access, decoded_part(url.substr(colon + 1, end - colon - 1)));
      url.remove_prefix(end + 1);
    }
  } else if (url.find('@') != kNowhere) {
    refuse_at("found @ outside a URL; " + expected_forms(form) +
              ". Put the user in a URL or --user, and the password in CLIO_PASSWORD or --password-file");
  }

  const bool socket_folders = scheme.empty() && url.starts_with('/');  // as libpq takes them: /run/postgresql:5432
  const std::size_t query = std::min(url.find('?'), url.size()), path = socket_folders ? query : std::min(url.find('/'), query);
  for (const std::string_view server : split(url.substr(0, path), ',')) {
    const std::optional<std::string> address = address_of(server, scheme.empty() ? 0 : form.default_port);
    if (!address && quotable) refuse_at("found \"" + std::string(server) + "\"; " + expected_forms(form));
    if (!address) refuse_at("server " + std::to_string(deployment.addresses.size() + 1) + " cannot be parsed; " + expected_forms(form));
    deployment.addresses.push_back(*address);
  }
  if (path + 1 < query) {
    const std::string_view text = url.substr(path + 1, query - path - 1);
    if (form.path_means.empty()) refuse_at("this system does not accept a path after the servers");
    if (text.find(',') != kNowhere)
      refuse_at("the " + form.path_means + " must come after the last server; if the " + form.path_means +
                " contains a comma, write it as %2C");
    agree(access.path, decoded_part(text), form.path_means);
  }
  if (query + 1 < url.size()) read_query(url.substr(query + 1), form, access);
}

}  // namespace

Deployment deployment_of(std::string_view at, const UrlForm& form) {
  const bool quotable = at.find_first_of("@?=") == kNowhere && at.find("//") == kNowhere;
  Deployment deployment;
  std::size_t begin = 0;
  for (std::size_t comma = at.find(','); comma != kNowhere; comma = at.find(',', comma + 1)) {
    if (scheme_of(at.substr(comma + 1)).empty()) continue;
    read_url(at.substr(begin, comma - begin), form, quotable, deployment);
    begin = comma + 1;
  }
  read_url(at.substr(begin), form, quotable, deployment);
  return deployment;
}

std::string password_in_file(const std::string& path, const std::string& option) {
  const auto refusal = [&](const std::string& why) { return std::invalid_argument(option + ": " + path + ": " + why); };
  const auto close = [](std::FILE* open) { (void)std::fclose(open); };
  const std::unique_ptr<std::FILE, decltype(close)> file(std::fopen(path.c_str(), "rb"), close);
  if (!file) throw refusal(std::strerror(errno));
  std::string text(kPasswordBytesMax + 1, '\0');
  text.resize(std::fread(text.data(), 1, text.size(), file.get()));
  if (std::ferror(file.get()) != 0) throw refusal(std::strerror(errno));
  if (text.size() > kPasswordBytesMax) throw refusal("the file is too long for a password");
  if (text.starts_with("\xEF\xBB\xBF")) text.erase(0, 3);
  text.erase(text.find_last_not_of("\r\n") + 1);
  if (text.empty()) throw refusal("the file is empty; expected the password on one line");
  if (text.find('\0') != kNowhere) throw refusal("the file is not plain text; save it as UTF-8");
  if (text.find_first_of("\r\n") != kNowhere) throw refusal("the file has several lines; expected only the password");
  return text;
}

std::string without_password(std::string text, std::string_view password) {
  if (password.empty()) return text;
  const auto joins = [&](std::size_t at) { return at < text.size() && is_alphanumeric_or(text[at], ".:-_"); };
  for (std::size_t at = text.find(password); at != kNowhere; at = text.find(password, at + 1)) {
    if (password.size() < kDistinctPasswordMin && ((at > 0 && joins(at - 1)) || joins(at + password.size()))) continue;
    text.replace(at, password.size(), "***");
    at += 2;
  }
  return text;
}

}  // namespace clio::systems
