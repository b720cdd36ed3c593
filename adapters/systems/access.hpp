#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace clio::systems {

/// How to get into running servers, beside their addresses. It comes from the URLs of --at, from options and from the environment.
/// The user manual is docs/deployments.md.
struct Access {
  std::string user;                               ///< empty: the store's default
  std::optional<std::string> password;            ///< must appear in no output and on no command line
  std::string path;                               ///< what follows the servers in --at, decoded, without its first slash
  std::map<std::string, std::string> parameters;  ///< the URL's query, decoded

  bool tls = false;              ///< the URL's scheme asks for it, or one of these files is given
  std::string ca_file;           ///< PEM; empty: the system's trusted certificates
  std::string certificate_file;  ///< the client's own, PEM; may be empty
  std::string key_file;          ///< empty: the key is in certificate_file
};

/// What a store's URLs look like.
struct UrlForm {
  std::vector<std::string> plain_schemes;  ///< "redis"
  std::vector<std::string> tls_schemes;    ///< "rediss"
  int default_port = 0;
  std::string path_means;              ///< for messages: "database"; empty: a path is refused
  bool takes_parameters = false;       ///< false: a query is refused
  std::string password_variable;       ///< the store's own, such as REDISCLI_AUTH; CLIO_PASSWORD comes first
  bool lone_word_is_password = false;  ///< of scheme://WORD@host; otherwise it is the user
};

/// The servers of --at, and what their URLs say.
struct Deployment {
  std::vector<std::string> addresses;  ///< HOST:PORT, with an IPv6 address in brackets
  Access access;
  std::string scheme;  ///< in small letters; empty: --at holds no URL
};

/// Reads "a:1,b:2", "redis://me:pw@a:1/3,redis://b:2/3", "postgresql://me@a:1,b:2/db?sslmode=require" or "a:1,b:2/chroot".
/// Throws std::invalid_argument, also if two URLs disagree. The message never repeats a password.
[[nodiscard]] Deployment deployment_of(std::string_view at, const UrlForm& form);

/// The one line of a file, without its line end and byte order mark. Throws std::invalid_argument.
[[nodiscard]] std::string password_in_file(const std::string& path, const std::string& option = "--password-file");
/// A message with *** in place of the password. A very short password is replaced only where it is a word of its own.
[[nodiscard]] std::string without_password(std::string text, std::string_view password);

/// The server will not let this client in, and asking again cannot help: a wrong password, an untrusted certificate, no such database.
/// Throw it only if no operation may have taken effect. `why` begins with the address and goes on in the server's own words.
///
/// Before the client's first successful operation, it ends the client with that message, so the run stops at once. Later it is a refusal.
struct Denied {
  std::string why;
};

}  // namespace clio::systems
