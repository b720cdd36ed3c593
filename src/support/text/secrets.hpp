#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace clio {

/// Finds the passwords in a shell command or a JSON configuration, so that reports and histories can hide them.
///
///     Secrets("psql 'user=me password=abc'").command()  // psql 'user=me password=***'
///
/// A password is recognised in these places, even inside a quoted command:
/// - in `NAME=VALUE`, `--NAME VALUE` and `"NAME": "VALUE"`, where NAME is a word such as `password`, `secret` or `token`;
/// - in a URI, in `--user NAME:VALUE`, and after `redis-cli -a`.
/// A value that the shell expands, such as `$PGPASSWORD`, is not a secret.
class Secrets {
 public:
  explicit Secrets(std::string_view command);

  [[nodiscard]] bool empty() const { return is_empty_; }
  /// The command with *** in place of each password.
  [[nodiscard]] const std::string& command() const { return command_; }
  /// Returns `text`, such as an error message of the command, with every occurrence of a password replaced by ***.
  [[nodiscard]] std::string hidden_in(std::string text) const;

 private:
  std::string command_;
  bool is_empty_ = true;
  std::vector<std::string> values_;  ///< the longest first
};

}  // namespace clio
