// Logs that hold an object in each line are rewritten as JSON, so that one reader knows what operations in JSON look like.
// Tested by tests/adapters/printed_test.cpp and tests/fuzz/.
#include "adapters/formats/json/printed.hpp"

#include <algorithm>

#include "adapters/formats/json/json.hpp"
#include "adapters/formats/json/log_line.hpp"
#include "adapters/table/table.hpp"
#include "base/text/blanks.hpp"
#include "base/text/encoding.hpp"
#include "checker/history/history.hpp"

namespace clio {
namespace {

constexpr std::size_t kLinesLookedAt = 50;

/// The operation that a line holds, as JSON, and what stands before it; empty where it holds none.
std::string json_of_line(std::string_view line, std::string_view& before) {
  const std::size_t object = std::min(line.find("{\""), line.find("{'"));
  if (object == std::string_view::npos) return {};
  before = without_blanks(line.substr(0, object));
  line = line.substr(object);
  return line[1] == '"' ? std::string(line) : json_of_python(line);
}

/// Puts what the words before an object say about its outcome into the object.
void add_words(std::string& json, std::string_view before) {
  const LogWords words = log_words(before);
  for (const auto& [name, text] : {std::pair(LogWords::kMessage, words.message), std::pair(LogWords::kLevel, words.level)}) {
    if (!text.empty()) json.insert(1, Value(std::string(name)).to_json() + ":" + Value(text).to_json() + ",");
  }
}

/// The first characters that are no blanks: of JSON {" or [{.
std::string_view first_token(std::string_view text) { return text.substr(std::min(text.find_first_not_of(" \t\r\n["), text.size()), 2); }

template <class Take>
void for_each_line(std::string_view text, const Take& take) {
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    if (!take(text.substr(begin, end - begin))) return;
    begin = end + 1;
  }
}

}  // namespace

LogNotation notation_of_log(std::string_view beginning, const names::Names& names) {
  constexpr std::size_t kBeginning = std::size_t{1} << 16;
  beginning = beginning.substr(0, kBeginning);
  if (beginning.starts_with(kByteOrderMark)) beginning.remove_prefix(kByteOrderMark.size());
  const std::string_view first = first_token(beginning);
  const auto has_operations = [](std::string_view json) {
    const JsonNames found = names_in_json(json);
    return found == JsonNames::operations || found == JsonNames::native;
  };
  if (first == "{'") return has_operations(json_of_python(beginning)) ? LogNotation::objects : LogNotation::none;
  if (first.starts_with('{') || first.starts_with('"') || first == "//") return LogNotation::none;  // JSON, perhaps below a comment
  LogNotation notation = LogNotation::none;
  std::size_t lines = 0;
  std::vector<LogPair> pairs;
  for_each_line(beginning, [&](std::string_view line) {
    std::string_view before = split_pairs(line, pairs);
    if (!before.contains('{') && names_operation(pairs, names))
      notation = LogNotation::pairs;
    else if (has_operations(json_of_line(line, before)))
      notation = LogNotation::objects;
    return notation == LogNotation::none && ++lines < kLinesLookedAt;
  });
  return notation;
}

bool prints_operations(std::string_view beginning) { return notation_of_log(beginning, names::Names({})) != LogNotation::none; }

void note_left_out(const Printed& printed, Header& header) {
  if (!printed.before.empty())
    add_reader_note(header, "the text before the operation on each line was ignored, such as " + table::shown(printed.before));
  if (printed.others != 0) {
    add_reader_note(header, std::to_string(printed.others) + (printed.others == 1 ? " line contains" : " lines contain") +
                                " no operation and " + (printed.others == 1 ? "was" : "were") + " skipped (first: line " +
                                std::to_string(printed.first_other) + ")");
  }
}

std::optional<Printed> json_of_printed(std::string_view text) {
  const names::Names names({});
  if (notation_of_log(text, names) != LogNotation::objects) return std::nullopt;
  Printed printed;
  if (first_token(text) == "{'") {
    printed.json = json_of_python(text);
    return printed;
  }
  printed.json.reserve(text.size());
  std::size_t number = 0;
  for_each_line(text, [&](std::string_view line) {
    ++number;
    std::string_view before;
    std::string json = json_of_line(line, before);
    if (!before.empty()) add_words(json, before);
    if (json.empty() && printed.first_pairs == 0 && notation_of_log(line, names) == LogNotation::pairs) printed.first_pairs = number;
    if (json.empty() && line.find_first_not_of(" \t\r") != std::string_view::npos && printed.others++ == 0) printed.first_other = number;
    if (json.empty()) printed.skipped.emplace_back(number, line);
    if (printed.before.empty()) printed.before = before;
    if (number > 1) printed.json += '\n';
    printed.json += json;
    return true;
  });
  return printed;
}

}  // namespace clio
