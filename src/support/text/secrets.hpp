#pragma once

#include <filesystem>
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
/// - in a URI, in `--user NAME:VALUE`, and after `redis-cli -a` or `curl -b`;
/// - in an HTTP header that is not routine, after `-H` or `--header`, or in a JSON list called "headers".
/// A value that the shell expands, such as `$PGPASSWORD`, is not a secret. Neither is the placeholder {env.NAME}, but its value is.
class Secrets {
 public:
  static constexpr std::string_view kHidden = "***";

  explicit Secrets(std::string_view command = {});

  /// Makes hidden_in() hide the other's secrets too.
  void add(const Secrets& other);
  /// Makes hidden_in() hide a value that is secret because of its source, unless it is so short that it would also occur by chance.
  void add_value(const std::string& value);

  [[nodiscard]] bool empty() const { return replaced_.empty(); }
  /// The command with *** in place of each password.
  [[nodiscard]] const std::string& command() const { return command_; }
  /// The text that each *** in command() replaces.
  [[nodiscard]] const std::vector<std::string>& replaced() const { return replaced_; }
  /// Returns `text`, such as an error message of the command, with every occurrence of a password replaced by ***.
  [[nodiscard]] std::string hidden_in(std::string text) const;
  /// Rewrites a file, or each file in a directory, with hidden_in(). The path need not exist.
  void hide_in_files(const std::filesystem::path& path) const;

 private:
  void insert(const std::string& value);

  std::string command_;
  std::vector<std::string> replaced_;
  std::vector<std::string> values_;  ///< the longest first
};

}  // namespace clio
