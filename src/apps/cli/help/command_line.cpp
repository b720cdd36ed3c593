#include "src/apps/cli/help/command_line.hpp"

#include <algorithm>

#include "adapters/format.hpp"
#include "checker/models/catalogue.hpp"
#include "checker/support/listed.hpp"
#include "src/apps/cli/options/known_words.hpp"

namespace clio {
namespace {

/// The type name says what may stand there: MODEL, FORMAT, a file or folder, or the words themselves, "a|b|c".
Completion completion_of(const std::string& type) {
  Completion completion;
  if (type == "OUT" || type == "FOLDER" || type.starts_with("DIR") || type.find("FILE") != std::string::npos) {
    completion.files = true;
  } else if (type == "MODEL") {
    for (const Model* model : catalogue()) completion.words.emplace_back(model->id);
  } else if (type == "FORMAT") {
    for (const Format& format : formats()) completion.words.emplace_back(format.id);
  } else {
    for (const std::string_view word : words_of_type(type)) {
      if (word != "LIST") completion.words.emplace_back(word);
    }
  }
  return completion;
}

OptionView option_view(const CLI::Option& option) {
  OptionView view;
  view.positional = option.get_positional();
  if (view.positional) {
    view.names.push_back(option.get_name(true));
  } else {
    for (const std::string& name : option.get_snames()) view.names.push_back("-" + name);
    for (const std::string& name : option.get_lnames()) view.names.push_back("--" + name);
  }
  view.type = option.get_type_size_max() == 0 ? "" : option.get_type_name();
  view.description = option.get_description();
  view.default_value = option.get_default_str();
  view.group = view.positional ? "Arguments" : option.get_group();
  view.required = option.get_required();
  view.repeatable = option.get_expected_max() > 1 || option.get_multi_option_policy() == CLI::MultiOptionPolicy::TakeAll;
  view.completion = completion_of(view.type);
  if (!option.get_option_text().empty()) {  // a short name for the value; its choices move into the description
    view.type = option.get_option_text();
    if (!view.completion.words.empty()) view.description += ": " + listed(view.completion.words, "or");
  }
  return view;
}

}  // namespace

std::string full_name_of(const CLI::App& command) {
  if (command.get_parent() == nullptr) return "";
  const std::string above = full_name_of(*command.get_parent());
  return above.empty() ? command.get_name() : above + " " + command.get_name();
}

CommandView view_of_command(const CLI::App& command) {
  CommandView view{.name = full_name_of(command), .description = command.get_description(), .footer = command.get_footer(), .options = {}};
  const auto add = [&](OptionView option) {  // behind the last option of its group
    const auto last = std::find_if(view.options.rbegin(), view.options.rend(), [&](const OptionView& one) { return one.group == option.group; });
    view.options.insert(last == view.options.rend() ? view.options.end() : last.base(), std::move(option));
  };
  for (const CLI::Option* option : command.get_options()) {
    if (!option->get_group().empty() && option != command.get_help_ptr() && option != command.get_help_all_ptr()) add(option_view(*option));
  }
  add(option_view(*command.get_help_ptr()));
  if (command.get_help_all_ptr() != nullptr) add(option_view(*command.get_help_all_ptr()));
  view.has_commands = !command.get_subcommands([](const CLI::App*) { return true; }).empty();
  return view;
}

std::string described_with_default(const OptionView& option) {
  return option.description + (option.default_value.empty() ? "" : " (default: " + option.default_value + ")");
}

std::vector<CommandView> view_of(const CLI::App& program) {
  std::vector<CommandView> commands{view_of_command(program)};
  for (const CLI::App* command : program.get_subcommands([](const CLI::App*) { return true; })) {
    if (command->get_group().empty()) continue;
    const std::vector<CommandView> below = view_of(*command);
    commands.insert(commands.end(), below.begin(), below.end());
  }
  return commands;
}

}  // namespace clio
