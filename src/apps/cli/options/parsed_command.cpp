// Tested by tests/apps/cli/suggested_commands_test.cpp and advice_test.cpp.
#include "src/apps/cli/options/parsed_command.hpp"

#include "base/text/shell_word.hpp"
#include "src/apps/cli/help/command_line.hpp"

namespace clio {
namespace {

/// An inherited file descriptor, as of `<(zcat run.gz)`, is gone when the command is pasted. Standard input stands in for a single one.
std::string as_argument(const std::string& path, std::size_t paths) {
  if (path == "/dev/stdin") return "-";
  if (path.starts_with("/dev/fd/") || path.starts_with("/proc/self/fd/")) return paths == 1 ? "-" : "<(...)";
  return shell_quoted(path.starts_with('-') && path != "-" ? "./" + path : path);
}

void add_given_option(const CLI::Option& option, UserCommand& command) {
  const std::string name = option.get_name();
  if (option.get_type_size_max() == 0 || option.get_expected_max() == 0) {
    if (option.as<bool>()) command.options.push_back({name, name});
    return;
  }
  const std::string usual_name = name == "--model" ? "-m" : name;
  for (const std::string& value : option.results()) {
    const std::string prefix = value.starts_with('-') ? name + "=" : usual_name + " ";
    command.options.push_back({name, prefix + shell_quoted(value)});
  }
}

}  // namespace

UserCommand parsed_command(const CLI::App& command) {
  UserCommand parsed{.name = full_name_of(command)};
  std::vector<std::string> paths;
  for (const CLI::Option* option : command.get_options()) {
    if (option->get_positional()) {
      paths.insert(paths.end(), option->results().begin(), option->results().end());
    } else if (option->count() > 0) {
      add_given_option(*option, parsed);
    }
  }
  parsed.arguments = as_arguments(paths);
  return parsed;
}

std::vector<std::string> as_arguments(std::span<const std::string> paths) {
  std::vector<std::string> arguments;
  for (const std::string& path : paths) arguments.push_back(as_argument(path, paths.size()));
  return arguments;
}

UserCommand without_reports(UserCommand check) {
  for (const char* option : {"--report", "--trace", "--dot", "--junit", "--json-file"}) check.remove(option);
  return check;
}

std::string command_for_other_seeds(UserCommand gate) {
  for (const char* option : {"--seeds", "--from", "--shrink", "--base"}) gate.remove(option);
  return gate.text();
}

}  // namespace clio
