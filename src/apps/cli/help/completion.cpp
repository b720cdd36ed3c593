#include "src/apps/cli/help/completion.hpp"

#include <algorithm>

#include "base/text/shell_word.hpp"
#include "src/support/text/joined.hpp"

namespace clio {
namespace {

/// The commands that may follow `parent`.
std::vector<CommandView> commands_below(const std::vector<CommandView>& commands, const CommandView& parent) {
  std::vector<CommandView> below;
  for (const CommandView& command : commands) {
    if (!command.name.empty() && command.parent() == parent.name) below.push_back(command);
  }
  return below;
}

/// The name as one word of a script: "check", "maelstrom/test".
std::string key_of(const CommandView& command) {
  std::string key = command.name;
  std::replace(key.begin(), key.end(), ' ', '/');
  return key;
}

/// Fish knows \' within single quotes.
std::string fish_quoted(const std::string& text) {
  std::string result = "'";
  for (const char c : text) {
    if (c == '\'' || c == '\\') result += '\\';
    result += c;
  }
  return result + "'";
}

/// Zsh reads brackets and colons of a specification.
std::string zsh_escaped(const std::string& text) {
  std::string result;
  for (const char c : text) {
    if (c == '[' || c == ']' || c == ':' || c == '\\') result += '\\';
    result += c;
  }
  return result;
}

/// Offers the commands below `parent` if the cursor is on the next word. Otherwise it takes that word from `words`.
std::string zsh_commands(const std::vector<CommandView>& commands, const CommandView& parent) {
  std::string described;
  for (const CommandView& command : commands_below(commands, parent)) {
    described += "        " + shell_quoted(zsh_escaped(command.word()) + ":" + command.description) + " \\\n";
  }
  return "  if [[ $command == " + shell_quoted(key_of(parent)) + " ]]; then\n"
         "    if (( CURRENT == 2 )); then\n"
         "      commands=( \\\n" +
         described +
         "      )\n"
         "      _describe command commands\n"
         "      return\n"
         "    fi\n"
         "    command=${command:+$command/}${words[2]}\n"
         "    shift words\n"
         "    (( CURRENT-- ))\n"
         "  fi\n";
}

/// Holds once the command has been typed.
std::string fish_seen(const CommandView& command) {
  const std::string seen = "__fish_seen_subcommand_from ";
  return (command.parent().empty() ? "" : seen + command.parent() + "; and ") + seen + command.word();
}

}  // namespace

std::string bash_completion(const std::vector<CommandView>& commands) {
  std::string values, options, subcommands;
  for (const CommandView& command : commands) {
    const std::string label = "    " + (command.name.empty() ? "''" : key_of(command)) + ") ";
    if (command.has_commands) subcommands += label + "_clio_words " + shell_quoted(joined(commands_below(commands, command), " ", &CommandView::word)) + " ;;\n";
    std::vector<std::string> names;
    for (const OptionView& option : command.options) {
      if (option.positional) continue;
      names.insert(names.end(), option.names.begin(), option.names.end());
      if (option.type.empty()) continue;
      std::vector<std::string> patterns;
      for (const std::string& name : option.names) patterns.push_back(key_of(command) + ":" + name);
      values += "    " + joined(patterns, "|") + ") ";
      if (option.completion.files) values += "_clio_files; ";
      if (!option.completion.words.empty()) values += "_clio_words " + shell_quoted(joined(option.completion.words, " ")) + "; ";
      values += "return ;;\n";
    }
    options += label + "options=" + shell_quoted(joined(names, " ")) + " ;;\n";
  }
  return "# Bash completion of clio; written by 'clio completion bash' from the program's own commands.\n"
         "_clio_words() {\n"
         "  local before=\n"
         "  case $cur in *,*) before=${cur%,*}, ;; esac\n"
         "  COMPREPLY=($(compgen -P \"$before\" -W \"$1\" -- \"${cur##*,}\"))\n"
         "}\n"
         "_clio_files() {\n"
         "  compopt -o filenames 2>/dev/null\n"
         "  local IFS=$'\\n'\n"
         "  COMPREPLY=($(compgen -f -- \"$cur\"))\n"
         "}\n"
         "_clio() {\n"
         "  local cur=${COMP_WORDS[COMP_CWORD]} previous=${COMP_WORDS[COMP_CWORD-1]} command= options= word\n"
         "  COMPREPLY=()\n"
         "  for word in \"${COMP_WORDS[@]:1:COMP_CWORD-1}\"; do\n"
         "    word=${command:+$command/}$word\n"
         "    case $word in " +
         joined(commands, "|", key_of) +
         ") command=$word ;; esac\n"
         "  done\n"
         "  case $command:$previous in\n" +
         values +
         "  esac\n"
         "  case $command in\n" +
         options +
         "  esac\n"
         "  case $cur in -*) COMPREPLY=($(compgen -W \"$options\" -- \"$cur\")); return ;; esac\n"
         "  case $command in\n" +
         subcommands +
         "    *) _clio_files ;;\n"
         "  esac\n"
         "}\n"
         "complete -F _clio clio\n";
}

std::string zsh_completion(const std::vector<CommandView>& commands) {
  std::string described, cases;
  for (const CommandView& command : commands) {
    if (command.has_commands) {
      described += zsh_commands(commands, command);
      continue;
    }
    cases += "    " + key_of(command) + ")\n      _arguments -s";
    for (const OptionView& option : command.options) {
      if (option.positional) continue;
      for (const std::string& name : option.names) {
        std::string action;
        if (!option.type.empty()) {
          const std::string values = option.completion.files           ? "_files"
                                     : option.completion.words.empty() ? " "
                                     : option.type == "MODEL"          ? "_values -s , model " + joined(option.completion.words, " ")
                                                                     : "(" + joined(option.completion.words, " ") + ")";
          action = ":" + zsh_escaped(option.type) + ":" + values;
        }
        cases += " \\\n        " +
                 shell_quoted(std::string(option.repeatable ? "*" : "") + name + "[" + zsh_escaped(option.description) + "]" + action);
      }
    }
    const bool paths =
        std::any_of(command.options.begin(), command.options.end(), [](const OptionView& option) { return option.positional; });
    cases += std::string(paths ? " \\\n        '*:file:_files'" : "") + " ;;\n";
  }
  return "#compdef clio\n"
         "# Zsh completion of clio; written by 'clio completion zsh' from the program's own commands.\n"
         "_clio() {\n"
         "  local -a commands\n"
         "  local command=\n" +
         described +
         "  case $command in\n" +
         cases +
         "  esac\n"
         "}\n"
         "_clio \"$@\"\n";
}

std::string fish_completion(const std::vector<CommandView>& commands) {
  std::string text = "# Fish completion of clio; written by 'clio completion fish' from the program's own commands.\n";
  for (const CommandView& command : commands) {
    const std::string condition = command.name.empty() ? "__fish_use_subcommand" : fish_seen(command);
    const std::vector<CommandView> below = commands_below(commands, command);
    const std::string undecided = command.name.empty() ? condition : fish_quoted(condition + "; and not __fish_seen_subcommand_from " + joined(below, " ", &CommandView::word));
    for (const CommandView& one : below) text += "complete -c clio -n " + undecided + " -f -a " + one.word() + " -d " + fish_quoted(one.description) + "\n";
    for (const OptionView& option : command.options) {
      if (option.positional) continue;
      text += "complete -c clio -n " + fish_quoted(condition);
      for (const std::string& name : option.names) text += name.starts_with("--") ? " -l " + name.substr(2) : " -s " + name.substr(1);
      if (!option.type.empty()) text += option.completion.files ? " -r" : " -x";
      if (!option.completion.words.empty()) text += " -a " + fish_quoted(joined(option.completion.words, " "));
      text += " -d " + fish_quoted(option.description) + "\n";
    }
  }
  return text;
}

}  // namespace clio
