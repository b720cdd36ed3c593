// Tested by tests/adapters/table_rules_test.cpp.
#include "adapters/table/rules.hpp"

#include <algorithm>

#include "adapters/formats/native/line.hpp"
#include "adapters/names/names.hpp"
#include "adapters/table/cells.hpp"
#include "base/text/plain_text.hpp"

namespace clio::table {
namespace {

/// Empty if the word names no operation.
std::string operation_in_rule(const ReadOptions& options, const std::string& word) {
  const names::Names names(options);
  if (word == "commit") return word;
  if (options.object) return names.call(word).value_or("");
  const std::optional<Kind> kind = word == "scan" ? Kind::scan : names.operation(word);
  return kind ? std::string(name_in_rules(*kind)) : "";
}

/// Nothing if `meaning` is no outcome.
std::optional<WordRule> word_rule(const std::string& meaning, std::string_view word, const std::vector<std::string>& columns) {
  constexpr std::string_view kReturns = "returns.";
  const std::optional<Status> status = native::status_named(meaning);
  WordRule rule{.word = std::string(word), .status = status.value_or(Status::ok), .says_no = meaning == "no"};
  if (meaning.starts_with(kReturns)) {
    const Cell answer{Cell::Type::bare, std::string_view(meaning).substr(kReturns.size())};
    if (!read_value(answer, true, rule.answer.emplace()).empty()) return std::nullopt;
  } else if (!status && !rule.says_no) {
    return std::nullopt;
  }
  for (std::size_t c = 0; c < columns.size(); ++c) {
    if (!word.starts_with(columns[c] + ":")) continue;
    rule.column = c;
    rule.word = word.substr(columns[c].size() + 1);
  }
  return rule;
}

}  // namespace

std::string_view name_in_rules(Kind kind) { return name_of(kind == Kind::scan ? Kind::read : kind == Kind::remove ? Kind::erase : kind); }

Result<Rules, std::string> rules_of(const ReadOptions& options, const std::vector<std::string>& columns) {
  Rules rules;
  for (const auto& [clio, words] : options.columns) {
    if (options.object && names::Names(options).has_operation(clio)) continue;
    const auto refuse = [&](const std::string& why) { return Unexpected("found " + shown(clio) + " in the mapping; " + why); };
    const std::size_t dot = clio.find('.');
    const std::string operation = dot == std::string::npos ? "" : operation_in_rule(options, clio.substr(0, dot));
    const std::string meaning = clio.substr(dot + 1);  // npos + 1 is 0
    if (dot != std::string::npos && operation.empty()) return refuse("expected an operation before the dot, as in cas.value");
    for (const std::string_view word : lines_of(words)) {
      if (std::optional<WordRule> rule = word_rule(meaning, word, columns)) {
        if (rule->answer && !options.object) return refuse("this entry requires --object. For a cas that did not swap, use no=WORD");
        rule->operation = operation;
        if (!operation.empty() || rule->column || rule->says_no) rules.words.push_back(*std::move(rule));  // Names has the others
      } else if (!operation.empty()) {
        if (!options.object && !std::string_view(" key value expected success result version ").contains(" " + meaning + " "))
          return refuse("expected key, value, expected, success, result, version, ok, no, fail or unknown after the dot");
        const auto column = std::ranges::find(columns, word);
        if (column == columns.end()) return refuse("this entry must name a column, but the file has no column " + shown(word));
        if (word != words) return refuse("this entry may appear only once");
        rules.fields.push_back({operation, meaning, static_cast<std::size_t>(column - columns.begin())});
      }
    }
  }
  return rules;
}

}  // namespace clio::table
