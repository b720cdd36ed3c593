#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace clio {

/// Finds the passwords in a shell command, so that reports and histories can show the command without them.
///
///     Secrets("psql 'user=me password=abc'").command()  // psql 'user=me password=***'
///
/// A password is recognised by its position: after a name such as `password`, `secret` or `token` (`NAME=VALUE`, `--NAME VALUE`,
/// `"NAME": "VALUE"`), in a URI, in `--user NAME:VALUE`, and after `redis-cli -a`. Quoted commands inside the command are searched too.
/// A value that the shell expands, such as `$PGPASSWORD`, is not a secret. The text may also be a JSON object, such as the configuration
/// file that describes the servers under test.
class Secrets {
 public:
  explicit Secrets(std::string_view command);

  [[nodiscard]] bool empty() const { return values_.empty(); }
  /// The command with *** in place of each password.
  [[nodiscard]] const std::string& command() const { return command_; }
  /// Returns `text`, such as an error message of the command, with every occurrence of a password replaced by ***.
  [[nodiscard]] std::string hidden_in(std::string text) const;

 private:
  std::string command_;
  std::vector<std::string> values_;  ///< the longest first
};

}  // namespace clio
