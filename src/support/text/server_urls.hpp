#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

// Helpers for the option --at, which lists the URLs of the servers under test. They accept any text. Validating the URLs is left to the
// client program that connects to the servers (adapters/systems/access.hpp).

namespace clio {

struct PasswordPlace {
  std::size_t begin, end;
};

/// Resolves the ambiguous URL redis://WORD@host. Normally WORD is the password, as in redis-cli, and `at` is returned unchanged. If a file,
/// an environment variable or another URL already supplies a password, WORD is the user name instead. To mark it as one, the function
/// appends a colon: redis://WORD:@host.
[[nodiscard]] std::string with_users_marked(std::string_view at, bool has_password_file);
/// Returns the positions of the passwords in `at`. It recognises the forms user:PASSWORD@host (up to the last @), redis://PASSWORD@host and
/// ?password=PASSWORD. The ranges may overlap.
[[nodiscard]] std::vector<PasswordPlace> passwords_in_urls(std::string_view at);
/// Returns `at` with each password replaced by ***.
[[nodiscard]] std::string urls_without_passwords(std::string_view at);
/// Returns the number of servers: 3 for "a:1,b:2,c:3", and also for "redis://a,b/0,redis://c/0". Commas in passwords are ignored.
[[nodiscard]] std::size_t servers_in_urls(std::string_view at);
/// Returns "redis" or "postgres" if the URL scheme identifies the system. Otherwise returns an empty string.
[[nodiscard]] std::string system_of_urls(std::string_view at);

}  // namespace clio
