// Tested by tests/apps/cli/transcripts/did_you_mean.txt.
#include "src/apps/cli/options/known_words.hpp"

#include <algorithm>

#include "checker/support/nearest.hpp"
#include "src/apps/cli/command.hpp"
#include "src/simulator/scenario/fault_table.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/store/script/script.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

/// Of a list such as "loss,crsh=0.5": what is wrong in it.
std::string hint_for_faults(std::string_view list) {
  std::vector<std::string_view> known{"none", "all", "kill"};
  for (const std::string_view name : run::fault_names()) known.push_back(name);
  while (!list.empty()) {
    const std::size_t end = std::min(list.find(','), list.size());
    const std::string_view name = list.substr(0, std::min(list.find('='), end));
    const bool is_member = name.size() < end && run::faults_named(std::string(name) + "=0");  // then only its value can be wrong
    if (!is_member && !std::ranges::contains(known, name)) return did_you_mean(name, known);
    list.remove_prefix(std::min(end + 1, list.size()));
  }
  return {};
}

}  // namespace

std::vector<std::string_view> words_of_type(std::string_view type) {
  std::vector<std::string_view> words;
  for (std::size_t begin = 0; type.contains('|') && begin <= type.size();) {
    const std::size_t end = std::min(type.find('|', begin), type.size());
    words.push_back(type.substr(begin, end - begin));
    begin = end + 1;
  }
  return words;
}

void set_asked(store::RunConfig& config, const Setting& setting, const std::string& value) {
  if (const std::optional<std::string> expected = setting.set(config, value)) refuse_value_of(setting, value, *expected);
}

void refuse_value_of(const Setting& setting, const std::string& value, const std::string& expected) {
  std::vector<std::string_view> known = words_of_type(setting.type);
  if (setting.name == "protocol" && !store::names_script(value)) {
    for (const store::Entry* protocol : store::protocols()) known.push_back(protocol->id);
  }
  const std::string hint = setting.name == "faults" ? hint_for_faults(value) : did_you_mean(value, known);
  throw UsageError("--" + std::string(setting.name) + " is \"" + value + "\"; " + (hint.empty() ? "expected " + expected : hint));
}

std::string misspelt_option(const CLI::App& command) {
  std::vector<std::string> known;
  for (const CLI::Option* option : command.get_options()) {
    for (const std::string& name : option->get_lnames()) known.push_back("--" + name);
  }
  const std::vector<std::string_view> names(known.begin(), known.end());
  for (const std::string& typed : command.remaining()) {
    const std::string option = typed.substr(0, typed.find('='));
    if (!option.starts_with("--") || std::ranges::contains(known, option)) continue;
    if (const std::string hint = did_you_mean(option, names); !hint.empty()) return "unknown option " + option + "; " + hint;
  }
  return {};
}

}  // namespace clio
