#pragma once

#include <filesystem>
#include <functional>
#include <set>
#include <string>
#include <string_view>

namespace clio {

/// Finds the passwords in a shell command, an HTTP request template or JSON, and hides them in everything that Clio prints or saves.
///
///     Secrets("psql 'user=me password=abc'").command()  // psql 'user=me password=***'
///
/// A password is recognised in these places, even inside a quoted command:
/// - in `NAME=VALUE`, `--NAME VALUE` and `"NAME": "VALUE"`, where NAME is a word such as `password`, `secret` or `token`;
/// - in a URI, and at its usual position in well-known commands, such as `--user NAME:VALUE`, `redis-cli -a VALUE` and `AUTH VALUE`;
/// - in an HTTP header that is not routine, after `-H` or `--header`, or in a JSON list called "headers".
/// A value that the shell expands, such as `$PGPASSWORD`, is not a secret. Neither is the placeholder {env.NAME}, but its value is.
class Secrets {
 public:
  static constexpr std::string_view kHidden = "***";

  /// Returns the text that takes the place of a secret. The default is kHidden.
  using Replacement = std::function<std::string(const std::string& secret)>;

  explicit Secrets(std::string_view command = {});
  /// Finds the secrets in a sentence or in a pattern for log lines. Ordinary words and parts of regular expressions do not count.
  [[nodiscard]] static Secrets of_pattern(const std::string& pattern);

  /// Makes hidden_in() hide the other's secrets too.
  void add(const Secrets& other);
  /// Makes hidden_in() hide a value that is secret because of its source, unless it is so short that it would also occur by chance.
  void add_value(const std::string& value);

  [[nodiscard]] bool empty() const { return !has_password_; }
  /// The command with *** in place of each password.
  [[nodiscard]] const std::string& command() const { return command_; }
  /// Everything that hidden_in() hides, in each of its encodings.
  [[nodiscard]] const std::set<std::string>& values() const { return values_; }

  /// Returns output, such as an error message of the command, without any occurrence of a secret.
  [[nodiscard]] std::string hidden_in(const std::string& text, const Replacement& replacement = {}) const;
  /// Rewrites a file, or each file in a directory, with hidden_in(). The path need not exist.
  void hide_in_files(const std::filesystem::path& path) const;
  /// Like hidden_in(), for a text that is part of a test. Ordinary words and numbers stay, because they may mean something else there.
  [[nodiscard]] std::string hidden_in_pattern(const std::string& text, const Replacement& replacement = {}) const;
  /// Like hidden_in_pattern(), but it also hides every password of the command itself.
  [[nodiscard]] std::string hidden_in_command(const std::string& command, const Replacement& replacement = {}) const;

 private:
  void insert_encodings(const std::string& value);

  std::string command_;
  bool has_password_ = false;
  std::set<std::string> values_;
};

/// True for the name of an option, a variable or a field whose value is a secret, such as DB_PASSWORD or api-key.
[[nodiscard]] bool names_a_secret(std::string_view written);

/// True if `original` results from `hidden` by replacing each *** with some text.
[[nodiscard]] bool may_hide(std::string_view hidden, std::string_view original);

}  // namespace clio
