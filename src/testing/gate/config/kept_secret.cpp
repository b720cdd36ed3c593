// Tested by tests/apps/cli/record_safety_test.cpp and tests/simulator/api/defaults_test.py.
#include "src/testing/gate/config/kept_secret.hpp"

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>

#include "adapters/names/names.hpp"
#include "base/json/configuration_text.hpp"
#include "src/support/text/regex.hpp"
#include "src/support/text/request_text.hpp"
#include "src/support/text/secrets.hpp"
#include "src/testing/gate/config/config.hpp"
#include "src/testing/record/fields_in_gate.hpp"
#include "src/testing/record/test_secrets.hpp"

namespace clio::gate {
namespace {

/// A string or a number in a configuration. A string is a member's name or a value.
struct Literal {
  /// An identifier names a case, a model or a file, so Clio cannot hide parts of it.
  enum class Use : std::uint8_t { identifier, command, pattern };

  std::string text;
  std::string field;   ///< the subject's field that contains it, as a plain word; empty outside of subjects
  std::string member;  ///< the name of the last member that begins before it
  bool is_name = false;

  [[nodiscard]] Use use() const {
    if (field == "command" || field == "maelstrom") return Use::command;
    if (field == "advice" || (field == "known" && names::plain_word(member) == "log")) return Use::pattern;
    for (const TestField& known : test_fields()) {
      if (names::plain_word(known.name) == field && may_have_secret(known)) return is_pattern(known) ? Use::pattern : Use::command;
    }
    return Use::identifier;
  }
};

/// Returns the position after the literal that begins at `begin`, or npos if the text ends inside it.
std::size_t end_of_literal(std::string_view json, std::size_t begin) {
  if (json[begin] != '"') return json.find_first_not_of("0123456789+-.eE", begin);
  std::size_t end = begin + 1;
  while (end < json.size() && json[end] != '"') end += json[end] == '\\' ? 2U : 1U;
  return end < json.size() ? end + 1 : std::string_view::npos;
}

/// A literal that `replacement` changes is written as a string. Line numbers do not change.
std::string with_literals_replaced(std::string_view configuration, const std::function<std::string(const Literal&)>& replacement) {
  constexpr std::ptrdiff_t kDepthOfSubject = 2;
  std::string kept;
  std::size_t copied = 0;
  std::ptrdiff_t depth = 0;
  Literal literal;
  bool is_in_subjects = false;
  for (std::size_t begin = 0; (begin = configuration.find_first_of("\"-0123456789", copied)) != std::string_view::npos;) {
    const std::size_t end = end_of_literal(configuration, begin);
    if (end == std::string_view::npos) break;
    const std::string_view between = configuration.substr(copied, begin - copied), source = configuration.substr(begin, end - begin);
    const nlohmann::json parsed = nlohmann::json::parse(source, nullptr, false);
    const std::size_t next = configuration.find_first_not_of(" \t\r\n", end);
    depth += std::ranges::count(between, '{') - std::ranges::count(between, '}');
    literal.text = parsed.is_string() ? parsed.get<std::string>() : std::string(source);
    literal.is_name = next != std::string_view::npos && configuration[next] == ':';
    if (literal.is_name) literal.member = literal.text;
    if (literal.is_name && depth < kDepthOfSubject) is_in_subjects = names::plain_word(literal.text) == "subjects";
    if (literal.is_name && depth <= kDepthOfSubject)
      literal.field = is_in_subjects && depth == kDepthOfSubject ? names::plain_word(literal.text) : "";
    const std::string hidden = replacement(literal);
    kept.append(between).append(hidden == literal.text ? std::string(source) : nlohmann::json(hidden).dump());
    copied = end;
  }
  return kept.append(configuration.substr(copied));
}

/// Returns the secrets of each literal, and those of the subjects up to the first invalid one, which include the server files' secrets.
Secrets secrets_of_configuration(std::string_view configuration) {
  Secrets secrets;
  with_literals_replaced(configuration, [&](const Literal& literal) {
    if (literal.use() == Literal::Use::command) secrets.add(Secrets(literal.text));
    if (literal.use() == Literal::Use::pattern) secrets.add(Secrets::of_pattern(literal.text));
    return literal.text;
  });
  try {
    const nlohmann::ordered_json json = parsed(configuration);
    for (const nlohmann::ordered_json& subject : Members(json, "").required("subjects")) {
      Members members(subject, "");
      secrets.add(secrets_in(fields_of_subject(members)));
    }
  } catch (const WrongMember&) {
    return secrets;
  }
  return secrets;
}

}  // namespace

std::string configuration_without_secrets(std::string_view configuration) {
  const Secrets secrets = secrets_of_configuration(configuration);
  return with_literals_replaced(configuration, [&](const Literal& literal) {
    const std::string& text = literal.text;
    if (literal.use() == Literal::Use::identifier) return Secrets(text).command();
    if (names::plain_word(literal.member) == "headers")
      return secrets.hidden_in_pattern(
          header_with_secrets_replaced(text, [](const std::string&) { return std::string(Secrets::kHidden); }));
    if (literal.use() == Literal::Use::pattern && text.starts_with('/')) return secrets.hidden_in_pattern(text);  // a regular expression
    const bool is_chosen_secret = literal.field == "choose" && !literal.is_name && names_a_secret(literal.member);
    return is_chosen_secret ? std::string(Secrets::kHidden) : secrets.hidden_in_command(text);
  });
}

std::string without_secrets_of(std::string_view configuration, const std::string& text) {
  return secrets_of_configuration(configuration).hidden_in(text);
}

std::optional<std::string> name_with_secret(std::string_view configuration) {
  static const Regex kRandom(R"(^(?=.*([a-z][A-Z]|[A-Za-z][0-9]|[0-9][A-Za-z]))[^ -]{8,}$)");  // unlike "auth=scram-sha-256"
  std::optional<std::string> found;
  with_literals_replaced(configuration, [&](const Literal& literal) {
    const Secrets secrets = literal.use() == Literal::Use::identifier ? Secrets::of_pattern(literal.text) : Secrets();
    const auto is_random = [](const std::string& value) { return !kRandom.matches_in(value.substr(0, 100)).empty(); };
    if (!found && std::ranges::any_of(secrets.values(), is_random)) found = secrets.hidden_in(literal.text);
    return literal.text;
  });
  return found;
}

std::string configuration_with_secrets(const std::string& saved, const std::string& source) {
  if (!saved.contains(Secrets::kHidden)) return saved;
  const Result<std::string, std::string> text = configuration_text(source);
  if (!text) return saved;
  const std::string hidden = configuration_without_secrets(*text);
  return hidden == saved || hidden == configuration_without_secrets(saved) ? *text : saved;  // earlier releases hid fewer secrets
}

std::optional<TestDescription> test_in_gate_file(const std::string& source, const std::string& case_name) {
  const Result<std::string, std::string> text = configuration_text(source);
  const Result<Config, std::string> config = read_config(text ? *text : "");
  if (!config) return std::nullopt;
  const auto one = std::ranges::find(config->cases, case_name, &Case::name);
  return one == config->cases.end() ? std::nullopt : std::optional<TestDescription>(*one);
}

}  // namespace clio::gate
