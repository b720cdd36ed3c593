// Every suggestion of a mapping passes through here, so that none is printed untried.
// Tested by tests/adapters/advice_test.cpp.
#include "adapters/table/advice.hpp"

#include <algorithm>

#include "adapters/load/rereading.hpp"
#include "adapters/names/hints.hpp"
#include "adapters/names/names.hpp"
#include "adapters/objects/shipped.hpp"
#include "adapters/table/columns.hpp"
#include "adapters/table/table.hpp"
#include "base/text/plain_text.hpp"
#include "base/text/shell_word.hpp"
#include "checker/history/scan.hpp"

namespace clio::table {
namespace {

bool is_supported(const Mapping& mapping) {
  return std::ranges::none_of(mapping, [](const auto& pair) { return pair.second.empty(); });
}

/// The option with a placeholder for each of the file's words.
std::string form_of(const ReadOptions& options, Mapping mapping) {
  for (auto& [clio, word] : mapping) {
    const bool is_column = names::is_field_name(clio.substr(clio.find('.') + 1)) || is_member_of_scan(clio) || clio == "answer" ||
                           clio == "exact" || clio == "loose";
    if (clio != "ties" && (clio != "ignore" || word.empty())) word = is_column ? "COLUMN" : "WORD";
  }
  return columns_option(options, mapping);
}

/// What was found, without what was expected and without further advice.
std::string obstacle_text(const InputError& error) {
  const std::string& text = error.message;
  const std::string found = text.substr(0, std::min({text.find("; "), text.find(". "), text.find(".\n"), text.find('\n')}));
  return " (which leads to another error" + (error.line == 0 ? "" : " on line " + std::to_string(error.line)) + ": " + found + ")";
}

/// A caller of a bare reader has no Rereading, and gets what is supported.
std::vector<Rereading::Outcome> outcomes_of(const ReadOptions& options, const std::vector<Reading>& readings) {
  std::vector<ReadOptions> alternatives;
  for (const Reading& reading : readings) {
    if (is_supported(reading.mapping)) alternatives.push_back(with_mapping(options, reading.mapping));
  }
  std::vector<Rereading::Outcome> outcomes(alternatives.size(), {.works = true});
  if (options.rereading != nullptr) outcomes = options.rereading->attempt(std::move(alternatives));
  for (std::size_t i = 0; i < readings.size(); ++i) {
    if (!is_supported(readings[i].mapping)) outcomes.emplace(outcomes.begin() + static_cast<std::ptrdiff_t>(i));
  }
  return outcomes;
}

}  // namespace

std::string offer(const ReadOptions& options, const std::vector<Reading>& readings) {
  const std::vector<Rereading::Outcome> outcomes = outcomes_of(options, readings);
  std::string text, last_obstacle;
  for (std::size_t i = 0; i < readings.size(); ++i) {
    const auto& [works, error] = outcomes[i];
    text += choice("If " + readings[i].condition);
    if (works) {
      text += ": " + command(options, readings[i].mapping);
    } else {
      text += ", use " + form_of(options, readings[i].mapping);
      const std::string obstacle = error ? obstacle_text(*error) : "";
      if (error) text += obstacle == last_obstacle ? " (same error)" : obstacle;
      last_obstacle = obstacle;
    }
  }
  return text;
}

Reading ignoring(const Columns& columns, const std::vector<std::size_t>& which) {
  Reading reading{which.size() == 1 ? "the column can be ignored" : "all these columns can be ignored", {}};
  for (const std::size_t column : which) reading.mapping.emplace_back("ignore", columns[column].name);
  return reading;
}

std::string tried_option(const ReadOptions& options, const Mapping& mapping) {
  const bool is_seen = options.rereading == nullptr || !options.rereading->is_attempting();
  if (!is_seen) return form_of(options, mapping);
  return outcomes_of(options, {{"", mapping}}).front().works ? columns_option(options, mapping) : form_of(options, mapping);
}

bool is_read_with_object(const ReadOptions& options, const std::string& name) {
  ReadOptions with_object = options;
  with_object.object = shipped_object(name);
  return options.rereading == nullptr || options.rereading->attempt({with_object}).front().works;
}

Mapping with_earlier_answers(const ReadOptions& options, const Mapping& more) {
  Mapping all;
  for (const auto& [clio, words] : options.columns) {
    const auto replaces = [&](const auto& pair) {
      const auto is_single = [](const std::string& word) {
        return word == "answer" || (names::is_field_name(word) && word != "ignore" && word != "error");
      };
      return is_single(clio) && is_single(pair.first) && (pair.first == clio || pair.second == words);
    };
    if (std::ranges::any_of(more, replaces)) continue;
    for (const std::string_view word : lines_of(words)) all.emplace_back(clio, word);
  }
  for (const auto& pair : more) {
    if (!std::ranges::contains(all, pair)) all.push_back(pair);
  }
  return all;
}

ReadOptions with_mapping(const ReadOptions& options, const Mapping& more) {
  ReadOptions other = options;
  other.columns.clear();
  for (const auto& [clio, word] : with_earlier_answers(options, more)) {
    std::string& words = other.columns[clio];
    words += (words.empty() ? "" : "\n") + word;
  }
  return other;
}

std::string only_reads_message(const std::string& initial) {
  return "found only reads, so Clio cannot tell whether the initial value is null (as for a register) or " + initial +
         ". Pass either --initial null or --initial " + shell_quoted(initial);
}

std::string offer_for_operation(const ReadOptions& options, const std::string& word) {
  const std::string meaning(names::hinted_operation(word));
  if (meaning.empty()) return offer(options, {{"it is another name for a known operation, such as write", {{"write", ""}}}});
  return offer(options, {{"it means " + meaning, {{meaning, word}}}});
}

}  // namespace clio::table
