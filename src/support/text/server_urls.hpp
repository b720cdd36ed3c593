#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

// What Clio itself must know of --at. The system's program reads and checks it (adapters/systems/access.hpp), so these functions take any
// text.

namespace clio {

struct PasswordPlace {
  std::size_t begin, end;
};

/// In redis://WORD@host the word is the password, as for redis-cli. But it is the user if a password comes from a file, a variable or
/// another URL, since released versions took it so. Returns `at` with a colon after each such user.
[[nodiscard]] std::string with_users_marked(std::string_view at, bool has_password_file);
/// Where passwords stand: between the user and the last @ of each URL, in redis://WORD@host, and after `password=` in a query. Places may
/// overlap.
[[nodiscard]] std::vector<PasswordPlace> passwords_in_urls(std::string_view at);
/// The text with *** in these places.
[[nodiscard]] std::string urls_without_passwords(std::string_view at);
/// 3 for "a:1,b:2,c:3", and for "redis://:x,y@a,b/0,redis://c/0".
[[nodiscard]] std::size_t servers_in_urls(std::string_view at);
/// "redis" or "postgres" if the scheme says so, else empty.
[[nodiscard]] std::string system_of_urls(std::string_view at);

}  // namespace clio
