// Reads the :error of a completion, which the shared log does not keep. Tested by tests/testing/maelstrom/analysis_results_test.cpp.
#include "src/testing/maelstrom/analysis/error_text.hpp"

#include <algorithm>
#include <map>

#include "adapters/formats/jepsen/values.hpp"
#include "src/testing/maelstrom/clients/client.hpp"

namespace clio::maelstrom::judging {
namespace {

/// The kind of the error, and the node's own words.
std::pair<std::string, std::string> error_parts(const Evidence& evidence, const Recorded& operation) {
  constexpr std::string_view kTimeout = " :error :net-timeout", kOfNode = " :error [:";
  constexpr std::size_t kTextMax = 200;
  std::string_view rest;
  if (!operation.answered.absent()) rest = evidence.events().text.substr(operation.answered.begin + operation.answered.size);
  rest = rest.substr(0, rest.find('\n'));
  const std::size_t at = std::min(rest.find(" :error "), rest.size());
  if (rest.substr(0, at).contains(":malformed-rpc-response")) return {"a malformed reply", ""};
  rest.remove_prefix(at);
  if (rest.starts_with(kTimeout)) return {"a timeout", ""};
  if (!rest.starts_with(kOfNode)) return {"an error", ""};

  rest = rest.substr(0, rest.rfind(']')).substr(kOfNode.size());
  const std::string_view name = rest.substr(0, rest.find(' ')), said = rest.substr(std::min(name.size() + 1, rest.size()));
  const std::optional<std::int64_t> code = clients::code_of_error(name);
  return {code ? "error " + std::to_string(*code) + " (" + std::string(name) + ")" : "an error whose code Maelstrom does not define",
          said.empty() || said == "nil" ? "" : ": " + jepsen::shown(said, kTextMax)};
}

}  // namespace

std::string error_text(const Evidence& evidence, const Recorded& operation) {
  const auto [kind, words] = error_parts(evidence, operation);
  return kind + words;
}

std::string commonest_error_text(const Evidence& evidence, const std::string& function) {
  // Texts often differ in a key or a value, so errors are counted by their codes.
  std::map<std::string, std::pair<std::size_t, std::string>> by_code;
  for (const Recorded& operation : evidence.operations()) {
    if (operation.outcome == Outcome::open || evidence.function(operation) != function) continue;
    const auto [kind, words] = error_parts(evidence, operation);
    auto& [count, first] = by_code[kind];
    if (count++ == 0) first = kind + words;
  }
  const auto most = std::ranges::max_element(by_code, [](const auto& a, const auto& b) { return a.second < b.second; });
  return " " + std::to_string(most->second.first) + " of them ended with " + most->second.second + ".";
}

}  // namespace clio::maelstrom::judging
