// Tested by tests/apps/cli/suggested_commands_test.cpp.
#include "adapters/load/user_command.hpp"

#include <algorithm>

#include "adapters/format.hpp"
#include "base/text/shell_word.hpp"

namespace clio {

void UserCommand::set(const std::string& option, std::string_view value) {
  remove(option);
  options.insert(options.begin(), {option, option + " " + shell_quoted(value)});
}

void UserCommand::remove(std::string_view option) {
  std::erase_if(options, [&](const Option& given) { return given.name == option; });
}

std::string UserCommand::text() const {
  std::string line = "clio " + name;
  for (const Option& option : options) line += " " + option.words;
  for (const std::string& argument : arguments) line += " " + argument;
  return line;
}

UserCommand command_for_input(const ReadOptions& options, std::string_view input) {
  UserCommand command = options.command ? *options.command : UserCommand();
  const auto file = std::ranges::find(command.arguments, shell_quoted(options.file));
  if (file != command.arguments.end()) *file = shell_quoted(input);
  if (command.arguments.empty()) command.arguments = {shell_quoted(input)};
  return command;
}

bool is_for_check_command(const ReadOptions& options) { return options.asked && options.command && options.command->name == "check"; }

}  // namespace clio
