// The layout of -h and --help. It reads the same view of a command as the manual page and the completion scripts.
//
// Tested by tests/apps/cli/help_test.cpp.
#include "src/apps/cli/help/help.hpp"

#include <algorithm>

#include "src/apps/cli/help/command_line.hpp"
#include "src/apps/cli/help/short_help.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr std::size_t kHelpWidth = 100;
constexpr std::size_t kHelpNameMax = 32;  // a longer name gets a line of its own

struct HelpGroup {
  std::string heading;
  HelpRows rows;
};

void add_row(std::vector<HelpGroup>& groups, const std::string& heading, const std::string& name, const std::string& description) {
  if (groups.empty() || groups.back().heading != heading) groups.push_back({.heading = heading, .rows = {}});
  groups.back().rows.emplace_back(name, description);
}

/// Never breaks a line between "(default:" and its value.
std::string wrapped_description(std::string description, const std::string& indent) {
  constexpr std::string_view kDefault = "(default:";
  const auto put_behind_default = [&](std::string& text, char c) {
    if (const std::size_t at = text.find(kDefault); at != std::string::npos) text[at + kDefault.size()] = c;
  };
  put_behind_default(description, '_');
  std::string lines = wrapped(description, kHelpWidth, indent);
  put_behind_default(lines, ' ');
  return lines;
}

/// The groups, with the descriptions of all in one column and an empty line after each.
std::string laid_out(const std::vector<HelpGroup>& groups) {
  std::size_t widest = 0;
  for (const HelpGroup& group : groups) {
    for (const auto& [name, description] : group.rows) {
      if (name.size() <= kHelpNameMax) widest = std::max(widest, name.size());
    }
  }
  const std::string indent(widest + 4, ' ');
  std::string text;
  for (const HelpGroup& group : groups) {
    text += group.heading + ":\n";
    for (const auto& [name, description] : group.rows) {
      std::string lines = wrapped_description(description, indent);
      if (name.size() > widest || lines.empty()) {
        text += "  " + name + "\n";
      } else {
        lines.replace(2, name.size(), name);
      }
      text += lines + "\n";
    }
    text += "\n";
  }
  return text;
}

/// "-m, --model MODEL", or "PATH..." for an argument.
std::string as_typed(const OptionView& option) {
  if (option.positional) return option.names.front() + (option.repeatable ? "..." : "");
  return joined(option.names, ", ") + (option.type.empty() ? "" : " " + option.type);
}

std::string usage_line(const CommandView& command) {
  if (command.has_commands) return "Usage: clio " + command.name + (command.name.empty() ? "" : " ") + "COMMAND [OPTIONS]";
  std::string required;
  std::string arguments;
  for (const OptionView& option : command.options) {
    if (option.positional) {
      arguments += option.required ? " " + as_typed(option) : " [" + as_typed(option) + "]";
    } else if (option.required) {
      required += " " + option.names.back() + " " + option.type;
    }
  }
  return "Usage: clio " + command.name + required + " [OPTIONS]" + arguments;
}

/// Removes the examples from a footer, and returns them with the empty line that follows.
std::string take_examples(std::string& footer) {
  const std::size_t begin = footer.find("Examples:\n");
  const std::size_t end = footer.find("\n\n", begin);
  if (end == std::string::npos) return "";
  std::string examples = footer.substr(begin, end + 2 - begin);
  footer.erase(begin, examples.size());
  return examples;
}

void add_option_row(std::vector<HelpGroup>& groups, const std::string& heading, const OptionView& option) {
  const bool long_only = option.names.front().starts_with("--");
  add_row(groups, heading, (long_only ? "    " : "") + as_typed(option), described_with_default(option));
}

std::string opening(const CommandView& command) {
  return wrapped(command.description, kHelpWidth, "") + "\n\n" + usage_line(command) + "\n\n";
}

std::string short_help_of_program(const CLI::App& program) {
  const CommandView view = view_of_command(program);
  HelpRows rows;
  for (const std::string_view name : common_commands())
    rows.emplace_back(name, program.get_subcommand(std::string(name))->get_description());
  std::string footer = view.footer;
  return opening(view) + help_section("Common commands", rows) + take_examples(footer) +
         "'clio --help' lists all commands, and 'clio COMMAND -h' shows the usual options of one.\n";
}

}  // namespace

std::string help_section(const std::string& heading, const HelpRows& rows) { return laid_out({{.heading = heading, .rows = rows}}); }

std::string help_text(const CLI::App& app, CLI::AppFormatMode mode) {
  const CommandView command = view_of_command(app);
  std::vector<HelpGroup> groups;
  for (const CLI::App* listed : app.get_subcommands([](const CLI::App* one) { return !one->get_group().empty(); })) {
    add_row(groups, listed->get_group(), listed->get_name(), listed->get_description());
  }
  for (const OptionView& option : command.options) {
    if (app.get_help_all_ptr() != nullptr && mode != CLI::AppFormatMode::All && option.group.starts_with("Protocol")) continue;
    add_option_row(groups, option.group, option);
  }
  std::string footer = command.footer;
  // A command with --help-all has so many options that nobody would find examples below them.
  const std::string examples = app.get_help_all_ptr() != nullptr ? take_examples(footer) : "";
  return opening(command) + examples + laid_out(groups) + footer + "\n";
}

HelpLength help_length_in(std::span<const std::string> arguments) {
  const auto is_long = [](const std::string& word) { return word.starts_with("--help"); };
  return std::ranges::any_of(arguments, is_long) ? HelpLength::complete : HelpLength::one_screen;
}

const char* help_description(std::string_view command) {
  return usual_options(command).empty() ? "Show this help and exit" : "Show the usual options (-h), or all options (--help)";
}

std::string short_help_text(const CLI::App& app) {
  if (app.get_parent() == nullptr) return short_help_of_program(app);
  const CommandView command = view_of_command(app);
  const std::span<const std::string_view> usual = usual_options(command.name);
  if (usual.empty()) return help_text(app);
  std::vector<HelpGroup> groups;
  for (const OptionView& option : command.options) {
    if (option.positional) add_option_row(groups, option.group, option);
  }
  for (const OptionView& option : command.options) {
    if (std::ranges::count(usual, option.names.back()) > 0) add_option_row(groups, "Usual options", option);
  }
  std::string footer = command.footer;
  return opening(command) + laid_out(groups) + take_examples(footer) + "'clio " + command.name +
         " --help' shows all options and the exit statuses.\n";
}

}  // namespace clio
