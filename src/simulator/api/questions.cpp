// Tested by tests/simulator/api/try_test.py.
#include "src/simulator/api/questions.hpp"

#include <algorithm>
#include <ranges>
#include <set>

#include "base/text/shell_word.hpp"
#include "base/text/utf8.hpp"
#include "checker/support/listed.hpp"

namespace clio::api {
namespace {

constexpr std::size_t kShownMax = 4, kShownLengthMax = 300;

/// If the shapes differ only in single words, such as names, returns their pattern with {word} in these places.
std::optional<Shape> with_words_replaced(const Shapes& shapes) {
  Shape common = shapes.front();
  const Tokens any_word{{"{word}"}};
  for (const Shape& shape : shapes) {
    if (shape.pattern.size() != common.pattern.size()) return std::nullopt;
    for (std::size_t i = 0; i < shape.pattern.size(); ++i) {
      const Token &first = shapes.front().pattern[i], &its = shape.pattern[i];
      if (first.text == its.text) continue;
      if (first.is_value() || its.is_value() || !match(any_word, {first}) || !match(any_word, {its})) return std::nullopt;
      common.pattern[i].text = "{word}";
    }
  }
  return common;
}

/// If the shapes differ only within one field, such as a list, returns their pattern with {any} in that place.
std::optional<Shape> with_part_replaced(const Shapes& shapes) {
  const Tokens& first = shapes.front().pattern;
  std::ptrdiff_t before = std::ssize(first), after = before;
  for (const Shape& shape : shapes) {
    before = std::min(before, std::ranges::mismatch(first, shape.pattern, {}, &Token::text, &Token::text).in1 - first.begin());
    const auto last = std::ranges::mismatch(std::views::reverse(first), std::views::reverse(shape.pattern),
                                            [](const Token& a, const Token& b) { return a.text == b.text; });
    after = std::min(after, last.in1 - first.rbegin());
  }
  for (const Shape& shape : shapes) after = std::min(after, std::ssize(shape.pattern) - before);
  Shape common{.pattern = Tokens(first.begin(), first.begin() + before)};
  common.pattern.push_back({"{any}"});
  common.pattern.insert(common.pattern.end(), first.end() - after, first.end());
  const auto hides_field = [&](const Shape& shape) {
    const auto begins_value = [](const Token& token) { return token.text == ":" || token.text == "=" || token.is_value(); };
    return std::any_of(shape.pattern.begin() + before, shape.pattern.end() - after, begins_value);
  };
  return before > 2 && std::ranges::none_of(shapes, hides_field) ? std::optional(common) : std::nullopt;
}

/// The options that give all these shapes the meaning.
std::string options(Meaning meaning, const Shapes& shapes) {
  const bool has_fields = shapes.front().pattern.size() > 3;  // otherwise a wildcard would be the whole response
  for (const auto generalised : {with_words_replaced, with_part_replaced}) {
    const std::optional<Shape> common = shapes.size() > 2 && has_fields ? generalised(shapes) : std::nullopt;
    if (common) return option(meaning, *common);
  }
  return joined(shapes, " ", [&](const Shape& shape) { return option(meaning, shape); });
}

/// The tokens that `one` has more often than `other`.
std::multiset<std::string> surplus(const Shape& one, const Shape& other) {
  std::multiset<std::string> tokens;
  for (const Token& token : one.pattern) tokens.insert(token.text);
  for (const Token& token : other.pattern) tokens.extract(token.text);
  for (const char* punctuation : {",", ";", "(", ")"}) tokens.erase(punctuation);
  return tokens;
}

auto difference_of(const Ambiguity& one) { return std::pair(surplus(one.first, one.second), surplus(one.second, one.first)); }

std::string question_about(const std::vector<Ambiguity>& alike) {
  std::string quotations;
  std::vector<std::string> if_same;
  for (const Ambiguity& one : alike) {
    quotations += quotation({one.first, one.second});
    const std::string its_options = one.field.empty() ? options(one.meaning, one.candidates) : "--varies " + shell_quoted(one.field);
    if (std::ranges::count(if_same, its_options) == 0) if_same.push_back(its_options);
  }
  const auto as_unknown = [&](Shape Ambiguity::* which) {
    return joined(alike, " ", [&](const Ambiguity& one) { return option(Meaning::unknown, one.*which); });
  };
  const std::string response = alike.size() > 1 ? "response of each pair" : "response";
  return "cannot determine whether these responses to " + listed(alike, "and", [](const Ambiguity& one) { return one.subject; }) +
         " have the same meaning:" + quotations + "\nIf they mean the same, pass " + joined(if_same, " ") + "\nIf the first " + response +
         " guarantees less than the second, pass " + as_unknown(&Ambiguity::first) + "\nIf the second " + response +
         " guarantees less than the first, pass " + as_unknown(&Ambiguity::second);
}

bool is_key(const Token& token) { return token.text == "{key}" || token.text == "{key64}"; }

/// Returns a part of a response as a pattern, in which all numbers may vary.
std::string with_wildcards(Tokens part) {
  for (Token& token : part) {
    if (token.has_digit()) token.text = "{word}";
  }
  return text_of(part);
}

/// Returns the options that keep the errors among the responses from matching the pattern.
std::string options_for_errors(Protocol protocol, const Tokens& pattern, const Observations& reads) {
  Observations errors;
  for (const Observation* one : reads) {
    const Tokens tokens = masked(one->response.text, one->request.key);
    const bool lists_no_entry = std::ranges::none_of(tokens, &Token::is_value);
    const bool is_error = has_error_word(tokens) || (lists_no_entry && one->last_value != 0 && tokens.size() > pattern.size() + 1);
    if (is_error && match(pattern, tokens)) errors.push_back(one);
  }
  std::string text;
  for (const Shape& shape : shapes_of(protocol, errors, {})) text += " " + option(Meaning::unknown, shape);
  return text;
}

}  // namespace

std::string quotation(const Observations& seen, const std::string& text) {
  std::set<std::string> nodes;
  for (const Observation* one : seen) nodes.insert(one->node_name);
  return "\n  " + joined(nodes, ", ") + ": " + (text.empty() ? "(an empty line)" : text);
}

std::string quotation(const Shapes& shapes) {
  std::string text;
  for (std::size_t i = 0; i < std::min(shapes.size(), kShownMax); ++i) text += quotation(shapes[i].seen, shapes[i].text());
  return text;
}

std::string last_responses(const std::vector<Observation>& all, Kind kind) {
  std::map<std::size_t, const Observation*> last;
  for (const Observation& one : all) {
    if (one.request.kind == kind && one.phase != Observation::Phase::without_server) last[one.node] = &one;
  }
  std::map<std::string, Observations> by_text;
  for (const auto& [node, one] : last) by_text[text_of(masked(one->response.text, one->request.key))].push_back(one);
  std::string text;
  for (const auto& [response, seen] : by_text) text += quotation(seen, shortened(response, kShownLengthMax));
  return text;
}

std::string option(Meaning meaning, const std::string& rule) { return "--" + name_of(meaning) + " " + shell_quoted(rule); }

std::string option(Meaning meaning, const Shape& shape) { return option(meaning, shape.text()); }

std::vector<std::string> questions_about(const std::vector<Ambiguity>& ambiguities) {
  std::vector<std::vector<Ambiguity>> groups;
  for (Ambiguity one : ambiguities) {
    const auto differs_alike = [&](const std::vector<Ambiguity>& group) { return difference_of(group.front()) == difference_of(one); };
    auto group = std::ranges::find_if(groups, differs_alike);
    if (group == groups.end() && !groups.empty()) {
      std::swap(one.first, one.second);
      group = std::ranges::find_if(groups, differs_alike);
    }
    (group == groups.end() ? groups.emplace_back() : *group).push_back(std::move(one));
  }
  std::vector<std::string> questions(groups.size());
  std::ranges::transform(groups, questions.begin(), question_about);
  return questions;
}

std::optional<std::string> question_about_other_keys(Protocol protocol, const Observations& reads) {
  std::set<std::string> keys;
  for (const Observation* one : reads) keys.insert(one->request.key);
  const auto is_other_key = [&](const Token& token) { return keys.contains(token.text); };
  for (const Observation* one : reads) {
    const Tokens tokens = masked(one->response.text, one->request.key);
    const auto key = std::ranges::find_if(tokens, is_key);
    const auto value = std::ranges::find_if(tokens, [&](const Token& token) { return token.is_value() && token.value == one->last_value; });
    const bool has_other_entries = std::ranges::any_of(tokens, is_other_key) && std::ranges::count_if(tokens, &Token::is_value) > 1;
    if (!has_other_entries || key == tokens.end() || value == tokens.end()) continue;
    const auto body = tokens.begin() + static_cast<std::ptrdiff_t>(status_length(protocol));
    const std::string status = text_of(Tokens(tokens.begin(), body));
    const std::string entry = with_wildcards(Tokens(std::min(key, value), std::max(key, value) + 1));
    auto entries =
        std::find_if(body, tokens.end(), [&](const Token& token) { return is_key(token) || token.has_digit() || token.is_value(); });
    if (entries != body && (entries - 1)->text == "\"") --entries;
    const std::string missing = text_of(Tokens(tokens.begin(), entries)) + "{any}";
    return "a read returns other keys too:" + quotation({one}, shortened(text_of(tokens), kShownLengthMax)) +
           "\nIf a key is missing whenever such a response does not list it, pass " +
           option(Meaning::value, status + " {any} " + entry + " {any}") + " " + option(Meaning::missing, missing) +
           options_for_errors(protocol, tokens_of(missing), reads) + "\nOtherwise, replace --missing with --no-missing";
  }
  return std::nullopt;
}

}  // namespace clio::api
