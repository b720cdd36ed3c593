// Tested by tests/site/site_test.py, which compares it with the page.
#include "src/apps/cli/help/options_page.hpp"

#include <algorithm>
#include <map>

#include "src/support/text/joined.hpp"

namespace clio {
namespace {

/// Escapes what Markdown would take for markup, and links the pages that the text names.
std::string description_in_markdown(std::string_view text) {
  constexpr std::string_view kFolder = "docs/", kEnding = ".md";
  std::string cell;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (const std::size_t ending = text.find(kEnding, i); text.substr(i).starts_with(kFolder) && ending != std::string_view::npos) {
      const std::string_view page = text.substr(i + kFolder.size(), ending + kEnding.size() - i - kFolder.size());
      cell.append("[").append(page).append("](").append(page).append(")");
      i = ending + kEnding.size() - 1;
    } else {
      if (std::string_view("|*_[").contains(text[i])) cell += '\\';
      cell += text[i] == '<' ? "&lt;" : std::string(1, text[i]);
    }
  }
  return cell;
}

/// A bar would end the cell, so the choices of a value stand apart.
std::string option_in_markdown(const OptionView& option) {
  std::string cell = "`" + joined(option.names, ", ") + (option.type.empty() ? "" : " ");
  for (const char c : option.type) cell += c == '|' ? "` or `" : std::string(1, c);
  return cell + "`";
}

std::string link_to_command(std::string name) {
  const std::string text = "[`clio " + name + "`]";
  std::ranges::replace(name, ' ', '-');
  return text + "(#clio-" + name + ")";
}

}  // namespace

std::string options_page(const std::vector<CommandView>& commands) {
  std::string page =
      "<!-- Written by scripts/reference.py. -->\n# Options\n\n`clio COMMAND --help` shows the same options, with examples.\n";
  std::map<std::string, std::string> command_of_row;
  for (const CommandView& command : commands) {
    if (command.has_commands) continue;
    std::string rows;
    std::map<std::string, std::vector<std::string>> shared;  // by the earlier command
    for (const OptionView& option : command.options) {
      if (option.names.back() == "--help") continue;
      const std::string row = "| " + option_in_markdown(option) + " | " + description_in_markdown(described_with_default(option)) + " |\n";
      if (const auto [earlier, is_new] = command_of_row.emplace(row, command.name); is_new) {
        rows += row;
      } else {
        shared[earlier->second].push_back("`" + option.names.back() + "`");
      }
    }
    page += "\n## clio " + command.name + "\n\n" + description_in_markdown(command.description) + ".\n";
    if (!rows.empty()) page += "\n| option | meaning |\n| --- | --- |\n" + rows;
    for (const auto& [earlier, names] : shared) page += "\nAs in " + link_to_command(earlier) + ": " + joined(names, ", ") + ".\n";
  }
  return page;
}

}  // namespace clio
