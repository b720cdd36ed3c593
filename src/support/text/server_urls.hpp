#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

// Extracts the few things that Clio itself needs from the server URLs in the option --at. These functions accept any text, because the
// client program for the system under test parses and validates the option (adapters/systems/access.hpp).

namespace clio {

struct PasswordPlace {
  std::size_t begin, end;
};

/// Resolves the ambiguous form redis://WORD@host. Normally WORD is the password, as in redis-cli, and `at` is returned unchanged. If a
/// file, an environment variable or another URL supplies a password, WORD is the user name, as in released versions of Clio. The URL is
/// then rewritten to redis://WORD:@host.
[[nodiscard]] std::string with_users_marked(std::string_view at, bool has_password_file);
/// Returns the positions of passwords: between the user and the last @ of each URL, in redis://WORD@host, and after `password=` in a query.
/// The ranges may overlap.
[[nodiscard]] std::vector<PasswordPlace> passwords_in_urls(std::string_view at);
/// Returns `at` with each password replaced by ***.
[[nodiscard]] std::string urls_without_passwords(std::string_view at);
/// Returns the number of servers: 3 for "a:1,b:2,c:3", and also for "redis://:x,y@a,b/0,redis://c/0".
[[nodiscard]] std::size_t servers_in_urls(std::string_view at);
/// Returns "redis" or "postgres" if the URL scheme identifies the system. Otherwise returns an empty string.
[[nodiscard]] std::string system_of_urls(std::string_view at);

}  // namespace clio
