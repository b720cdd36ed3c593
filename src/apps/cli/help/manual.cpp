#include "src/apps/cli/help/manual.hpp"

#include <algorithm>

#include "src/support/text/joined.hpp"

namespace clio {
namespace {

/// Text as roff reads it: its own characters escaped, no line that looks like a request.
std::string roff(std::string_view text) {
  std::string result;
  bool line_begins = true;
  for (const char c : text) {
    if (line_begins && (c == '.' || c == '\'')) result += "\\&";
    if (c == '\\') {
      result += "\\e";
    } else if (c == '-') {
      result += "\\-";
    } else {
      result += c;
    }
    line_begins = c == '\n';
  }
  return result;
}

std::string bold(std::string_view text) { return "\\fB" + roff(text) + "\\fR"; }
std::string italic(std::string_view text) { return "\\fI" + roff(text) + "\\fR"; }

std::string option_entry(const OptionView& option) {
  std::string names = joined(option.names, ", ", option.positional ? italic : bold);
  if (!option.type.empty()) names += " " + italic(option.type);
  return ".TP\n" + names + "\n" + roff(described_with_default(option)) + ".\n";
}

/// "check [OPTIONS] PATH..."
std::string synopsis(const CommandView& command) {
  std::string text = bold("clio " + command.name) + " [" + italic("OPTIONS") + "]";
  for (const OptionView& option : command.options) {
    if (!option.positional && option.required) text += " " + bold(option.names.back()) + " " + italic(option.type);
    if (!option.positional) continue;
    const std::string argument = italic(option.names.front()) + (option.repeatable ? "..." : "");
    text += option.required ? " " + argument : " [" + argument + "]";
  }
  return text;
}

/// The footer's example block, as it is set in a terminal.
std::string example_block(const std::string& footer) { return ".nf\n" + roff(footer) + "\n.fi\n"; }

}  // namespace

std::string manual_page(const std::vector<CommandView>& commands, std::string_view version) {
  const CommandView& program = commands.front();
  std::string text = ".\\\" Written by 'clio man' from the program's own commands.\n.TH CLIO 1 \"\" \"clio " + std::string(version) +
                     "\" \"User Commands\"\n";
  text += ".SH NAME\nclio \\- check recorded histories against consistency models\n.SH SYNOPSIS\n";
  for (const CommandView& command : commands) {
    if (!command.has_commands) text += synopsis(command) + "\n.br\n";
  }
  text += ".SH DESCRIPTION\n" + roff(program.description) +
          "\n.PP\nA history is a file of operations: JSON Lines, lecture notation, or a format that Clio imports. A PATH is a file, a "
          "directory (every history below it), or - for "
          "standard input.\n";
  text += ".SH OPTIONS\n";
  for (const OptionView& option : program.options) text += option_entry(option);
  text += ".SH COMMANDS\n";
  for (const CommandView& command : commands) {
    if (command.name.empty()) continue;
    text += ".SS " + roff(command.name) + "\n" + roff(command.description) + ".\n";
    std::string group;
    for (const OptionView& option : command.options) {
      if (option.group != group) text += ".PP\n" + roff(option.group) + ":\n";
      group = option.group;
      text += option_entry(option);
    }
    if (!command.footer.empty()) text += ".PP\n" + example_block(command.footer);
  }
  text +=
      ".SH \"EXIT STATUS\"\n"
      "Each command lists its exit statuses above. If several apply, the first of 4, 2, 1, 3 and 0 is used.\n"
      ".SH FILES\nThe pages and histories mentioned here, such as docs/gate.md, are in share/doc/clio under the installation prefix (/usr/share/doc/clio).\n"
      ".SH ENVIRONMENT\n.TP\n.B NO_COLOR\nIf it is set and not empty, Clio uses no colours, except with \\-\\-color always.\n";
  return text;
}

}  // namespace clio
