// What messages tell people to type.
// Tested by tests/adapters/table_test.cpp.
#include <algorithm>
#include <map>

#include "adapters/load/user_command.hpp"
#include "adapters/objects/shipped.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/table.hpp"
#include "base/text/plain_text.hpp"
#include "base/text/shell_word.hpp"
#include "base/text/utf8.hpp"
#include "checker/history/user_object.hpp"

namespace clio::table {
namespace {

constexpr std::size_t kShownInCommand = 100;  // bytes of a word

bool is_control(char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; }

/// The option that names the user's object again, with a space before it.
std::string object_option(const ReadOptions& options) {
  if (!options.object) return options.built_in ? " --object " + std::string(name_of(*options.built_in)) : "";
  const std::string& name = options.object->name();
  if (std::ranges::any_of(name, is_control) || options.object->in_header() != Value(name)) return " --object OBJECT";
  const auto shipped = object_named_or_built_in(name);
  return " --object " + shell_quoted(shipped && shipped->source() == options.object->source() ? name : name + ".lua");
}

std::string mapping_json(const Mapping& mapping) {
  std::map<std::string, Value::Array> lists;
  for (const auto& [clio, word] : mapping) lists[clio].emplace_back(word);
  std::string json;
  for (const auto& [clio, words] : lists)
    json += (json.empty() ? "" : ",") + Value(clio).to_json() + ":" + (words.size() == 1 ? words.front() : Value(words)).to_json();
  return "{" + json + "}";
}

Mapping with_short_words(Mapping mapping) {
  for (auto& [clio, word] : mapping) {
    if (word.size() > kShownInCommand) word = "WORD";  // nobody types that
  }
  return mapping;
}

}  // namespace

std::string shown(std::string_view text) {
  std::string word = shortened(text, 24);
  std::ranges::replace_if(word, is_control, ' ');
  return "'" + word + "'";
}

std::string typed(const std::string& clio, std::string_view word) {
  const bool hard = word.size() > kShownInCommand || std::ranges::any_of(word, is_control);
  return clio + "=" + (hard ? "WORD" : std::string(word));
}

std::string columns_option(const ReadOptions& options, const std::vector<std::pair<std::string, std::string>>& more) {
  if (options.is_for_a_gate) return "\"columns\": " + mapping_json(with_earlier_answers(options, with_short_words(more)));
  return "--columns " + shell_quoted(mapping_text(options, with_short_words(more))) + object_option(options);
}

std::string command(const ReadOptions& options, const std::vector<std::pair<std::string, std::string>>& more) {
  if (options.is_for_a_gate) return "set the subject's " + columns_option(options, more);
  const bool named = std::ranges::none_of(options.file, is_control) && !options.file.empty() && options.file != "-" &&
                     options.file.size() <= kShownInCommand && !first_invalid_utf8(options.file);
  const std::string file = named ? options.file : "FILE";
  if (!options.command) return "clio check " + columns_option(options, more) + " " + shell_quoted(file);
  UserCommand suggested = command_for_input(options, file);
  suggested.set("--columns", mapping_text(options, with_short_words(more)));
  return suggested.text();
}

std::string mapping_text(const ReadOptions& options, const std::vector<std::pair<std::string, std::string>>& more) {
  const Mapping all = with_earlier_answers(options, more);
  std::string mapping;
  const auto needs_json = [](const auto& pair) {
    return std::any_of(pair.second.begin(), pair.second.end(), [](char c) { return c == ',' || c == '=' || is_control(c); });
  };
  if (std::ranges::any_of(all, needs_json)) return mapping_json(all);
  for (const auto& [clio, word] : all) mapping += (mapping.empty() ? "" : ",") + clio + "=" + word;
  return mapping;
}

}  // namespace clio::table
