// Tested by tests/apps/cli/record_safety_test.cpp and tests/simulator/api/defaults_test.py.
#include "src/testing/gate/config/kept_secret.hpp"

#include <nlohmann/json.hpp>

#include "adapters/names/names.hpp"
#include "base/json/configuration_text.hpp"
#include "src/support/text/request_text.hpp"
#include "src/support/text/secrets.hpp"
#include "src/testing/gate/config/config.hpp"

namespace clio::gate {

std::string configuration_without_secrets(std::string_view configuration) {
  std::string kept, before;
  std::size_t copied = 0;
  bool in_headers = false;
  for (std::size_t begin = configuration.find('"'); begin != std::string_view::npos; begin = configuration.find('"', copied)) {
    std::size_t end = begin + 1;
    while (end < configuration.size() && configuration[end] != '"') end += configuration[end] == '\\' ? 2U : 1U;
    if (end >= configuration.size()) break;
    const std::string_view between = configuration.substr(copied, begin - copied), literal = configuration.substr(begin, end + 1 - begin);
    const nlohmann::json parsed = nlohmann::json::parse(literal, nullptr, false);
    const std::string text = parsed.is_string() ? parsed.get<std::string>() : std::string();
    in_headers = (in_headers || before == "headers") && is_header(text);
    const std::string hidden = in_headers
                                   ? header_with_secrets_replaced(text, [](const std::string&) { return std::string(Secrets::kHidden); })
                                   : Secrets(text).command();
    kept += between;
    kept += hidden == text ? std::string(literal) : nlohmann::json(hidden).dump();
    before = names::plain_word(text);
    copied = end + 1;
  }
  return kept.append(configuration.substr(copied));
}

std::string configuration_with_secrets(const std::string& saved, const std::string& source) {
  if (saved.find(Secrets::kHidden) == std::string::npos) return saved;
  const Result<std::string, std::string> text = configuration_text(source);
  return text && configuration_without_secrets(*text) == saved ? *text : saved;
}

std::optional<TestDescription> test_in_gate_file(const std::string& source, const std::string& case_name) {
  const Result<std::string, std::string> text = configuration_text(source);
  const Result<Config, std::string> config = read_config(text ? *text : "");
  if (!config) return std::nullopt;
  const auto one = std::ranges::find(config->cases, case_name, &Case::name);
  return one == config->cases.end() ? std::nullopt : std::optional<TestDescription>(*one);
}

}  // namespace clio::gate
