#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace clio {

struct ReadOptions;

/// The command line that the user ran. A message that suggests a command copies this one and changes only what it must, so the suggestion
/// keeps every other option.
struct UserCommand {
  struct Option {
    std::string name;   ///< the long name, such as "--model"
    std::string words;  ///< the option with its value, quoted for a shell: "-m causal"
  };

  std::string name = "check";  ///< the words after "clio"
  std::vector<Option> options = {};
  std::vector<std::string> arguments = {};  ///< quoted for a shell; empty if the command applies to each file separately

  /// Replaces the option, if present, and moves it to the front.
  void set(const std::string& option, std::string_view value);
  void remove(std::string_view option);
  [[nodiscard]] std::string text() const;
};

/// Returns the user's command with `input` in place of the file that is being read. Without such a command, returns `clio check INPUT`.
[[nodiscard]] UserCommand command_for_input(const ReadOptions& options, std::string_view input);

/// True if the history is read for `clio check`, whose user can answer a question with any option.
[[nodiscard]] bool is_for_check_command(const ReadOptions& options);

}  // namespace clio
