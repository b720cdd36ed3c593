#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

namespace clio {

/// What completes an argument in a shell.
struct Completion {
  std::vector<std::string> words;
  bool files = false;  ///< file names; neither words nor these: nothing can be foreseen
};

/// One option of a command as the completion scripts and the manual show it; read from CLI11, so that they cannot drift from the program.
struct OptionView {
  std::vector<std::string> names;  ///< "-m", "--model"; of a positional argument: its name
  std::string type;                ///< "" for flags
  std::string description;
  std::string default_value;       ///< in words where it is no fixed value; empty: the option has none
  std::string group;
  bool positional = false;
  bool required = false;
  bool repeatable = false;
  Completion completion;
};

struct CommandView {
  std::string name;  ///< "check", "maelstrom test"; empty: the program itself
  std::string description;
  std::string footer;
  std::vector<OptionView> options;  ///< group by group, in the order of the groups' first definition
  bool has_commands = false;

  /// The last word of the name, and the name of the command above.
  [[nodiscard]] std::string word() const { return name.substr(name.rfind(' ') + 1); }
  [[nodiscard]] std::string parent() const { return word() == name ? "" : name.substr(0, name.rfind(' ')); }
};

/// "check", "maelstrom test"; empty for the program itself.
[[nodiscard]] std::string full_name_of(const CLI::App& command);
[[nodiscard]] CommandView view_of_command(const CLI::App& command);
/// "Threads to use (default: one per processor)".
[[nodiscard]] std::string described_with_default(const OptionView& option);

/// The program first, then its commands in the order of their definition, each followed by its own; hidden ones are left out.
[[nodiscard]] std::vector<CommandView> view_of(const CLI::App& program);

}  // namespace clio
