#pragma once

#include <string>
#include <vector>

namespace clio::migrations {

/// Splits a command whose words shell_quoted() has quoted. Variables such as "$here" stay as they are. The result has at least one word.
[[nodiscard]] inline std::vector<std::string> shell_words(const std::string& command) {
  std::vector<std::string> words(1);
  bool is_quoted = false;
  for (std::size_t i = 0; i < command.size(); ++i) {
    if (command[i] == '\'') {
      is_quoted = !is_quoted;
    } else if (!is_quoted && command[i] == ' ') {
      words.emplace_back();
    } else {
      words.back() += !is_quoted && command[i] == '\\' ? command[++i] : command[i];
    }
  }
  return words;
}

}  // namespace clio::migrations
