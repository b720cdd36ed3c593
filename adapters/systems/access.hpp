#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace clio::systems {

/// The credentials and connection settings for servers that are already running (docs/deployments.md). The values come from the URLs in
/// --at, from other options and from the environment. The servers' addresses are stored separately.
struct Access {
  std::string user;                               ///< empty for the store's default
  std::optional<std::string> password;            ///< must never appear in output or on a command line
  std::string path;                               ///< the part of --at after the servers, decoded, without the leading slash
  std::map<std::string, std::string> parameters;  ///< the URL's query, decoded

  bool tls = false;              ///< true if the URL's scheme requires TLS or one of the files below is set
  std::string ca_file;           ///< trusted certificates, in PEM; if empty, the system's certificates are used
  std::string certificate_file;  ///< the client certificate, in PEM; may be empty
  std::string key_file;          ///< empty if the key is in certificate_file
};

/// The URL syntax that a store accepts.
struct UrlForm {
  std::vector<std::string> plain_schemes;  ///< "redis"
  std::vector<std::string> tls_schemes;    ///< "rediss"
  int default_port = 0;
  std::string path_means;         ///< what the path is called in messages, such as "database"; if empty, a path is rejected
  bool takes_parameters = false;  ///< if false, a query string is rejected
  /// The store's usual environment variable for the password, such as REDISCLI_AUTH. CLIO_PASSWORD takes precedence over it.
  std::string password_variable;
  bool lone_word_is_password = false;  ///< true if WORD in scheme://WORD@host is the password rather than the user
};

/// The servers listed in --at, and the settings from their URLs.
struct Deployment {
  std::vector<std::string> addresses;  ///< HOST:PORT, with an IPv6 address in brackets
  Access access;
  std::string scheme;  ///< in lower case; empty if --at contains no URL
};

/// Parses "a:1,b:2", "redis://me:pw@a:1/3,redis://b:2/3", "postgresql://me@a:1,b:2/db?sslmode=require" or "a:1,b:2/chroot".
/// Throws std::invalid_argument if `at` is malformed or two URLs conflict. The message never contains a password.
[[nodiscard]] Deployment deployment_of(std::string_view at, const UrlForm& form);

/// Reads a password file, which must have exactly one line. Removes the line ending and any byte order mark. Throws std::invalid_argument
/// if the file is unreadable or malformed.
[[nodiscard]] std::string password_in_file(const std::string& path, const std::string& option = "--password-file");
/// Replaces each occurrence of `password` in `text` with ***. A very short password is replaced only where it is a separate word.
[[nodiscard]] std::string without_password(std::string text, std::string_view password);

/// A permanent access failure that retrying cannot fix, such as a wrong password, an untrusted certificate or a missing database. Throw it
/// only if the request certainly had no effect. `why` is the address followed by the server's own message.
///
/// If none of the client's operations has succeeded yet, the client program prints `why` and exits, which stops the run immediately.
/// Otherwise only the current operation fails.
struct Denied {
  std::string why;
};

}  // namespace clio::systems
