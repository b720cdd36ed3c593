// Tested by tests/apps/cli/record_safety_test.cpp.
#include "src/testing/gate/kept_secret.hpp"

#include <nlohmann/json.hpp>

#include "adapters/names/names.hpp"
#include "src/support/text/secrets.hpp"

namespace clio::gate {

std::string configuration_without_secrets(std::string_view configuration) {
  std::string kept, before;
  std::size_t copied = 0;
  for (std::size_t begin = configuration.find('"'); begin != std::string_view::npos; begin = configuration.find('"', copied)) {
    std::size_t end = begin + 1;
    while (end < configuration.size() && configuration[end] != '"') end += configuration[end] == '\\' ? 2U : 1U;
    if (end >= configuration.size()) break;
    const std::string_view between = configuration.substr(copied, begin - copied), literal = configuration.substr(begin, end + 1 - begin);
    const nlohmann::json parsed = nlohmann::json::parse(literal, nullptr, false);
    const std::string text = parsed.is_string() ? parsed.get<std::string>() : std::string();
    const Secrets secrets(before == "command" || before == "client" || before == "system" || before == "server" || before == "maelstrom" ||
                                  text.starts_with('-')
                              ? text
                              : std::string());
    kept += between;
    kept += secrets.empty() ? std::string(literal) : nlohmann::json(secrets.command()).dump();
    before = names::plain_word(text);
    copied = end + 1;
  }
  return kept.append(configuration.substr(copied));
}

}  // namespace clio::gate
