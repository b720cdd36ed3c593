// Tested by tests/simulator/api/request_test.cpp.
#include "src/simulator/api/api.hpp"

#include <algorithm>

#include "src/simulator/api/pattern.hpp"
#include "src/simulator/api/request.hpp"
#include "src/support/text/request_text.hpp"

namespace clio::api {

std::string_view name_of(Protocol protocol) {
  return std::array{"http", "lines", "resp", "command"}.at(static_cast<std::size_t>(protocol));
}

std::string_view name_of(Readers readers) { return std::array{"any", "primary", "sticky"}.at(static_cast<std::size_t>(readers)); }

std::string name_of(Meaning meaning) {
  return std::array{"acknowledged", "value", "missing", "swapped", "mismatch", "rejected", "wrong_node", "unknown"}.at(
      static_cast<std::size_t>(meaning));
}

std::vector<std::string> Api::rules_for(Meaning meaning) const {
  const auto found = rules.find(meaning);
  return found == rules.end() ? std::vector<std::string>() : found->second;
}

void expect_valid(const Api& api, Rules rules, const std::function<std::string(const std::string& field)>& spelt) {
  for (const auto& [name, kind] : {std::pair("write", Kind::write), {"read", Kind::read}, {"cas", Kind::cas}}) {
    const std::string text = template_for(api, kind);
    if (const auto expectation = text.empty() ? std::nullopt : lack_of_template(api, kind))
      expected(spelt(name), secrets_of_requests(api).hidden_in_command(text), *expectation);
  }
  for (const std::string& header : api.headers) {
    if (api.protocol != Protocol::http) throw WrongMember{spelt("headers") + " is only allowed with the protocol \"http\""};
    if (!is_header(header)) throw WrongMember{spelt("headers") + " must be one line such as \"Accept: application/json\""};
  }
  if (api.reads != Readers::any && !chooses_node(api)) {
    throw WrongMember{spelt("reads") + " is \"" + std::string(name_of(api.reads)) +
                      "\", so each command must name one node, with {address} or {port}"};
  }
  if (!api.token.empty() && !sends_token(api)) {
    throw WrongMember{spelt("token_field") + " needs {token} in a request or a header, as in 'GET /kv/{key} {\"" + api.token +
                      "\": {token}}' or 'Cookie: " + api.token + "={token}'"};
  }
  for (const Meaning meaning : {Meaning::acknowledged, Meaning::value, Meaning::swapped}) {
    const bool is_needed = rules == Rules::required && (meaning != Meaning::swapped || !api.cas.empty());
    if (is_needed && api.rules_for(meaning).empty())
      throw WrongMember{spelt(name_of(meaning)) + " is missing; a gate does not learn response patterns, so run 'clio try' to learn them"};
  }
  for (const std::string& rule : api.rules_for(Meaning::value)) {
    if (std::ranges::count_if(tokens_of(with_variables(rule)), &Token::is_value) != 1)
      expected(spelt("value"), rule, "a pattern with exactly one {value} or {value64}");
  }
}

Api api_in(Members members, Rules rules) {
  Api api{.protocol = members.choice("protocol", kProtocols, std::optional(Protocol::http)),
          .write = members.required_text("write"),
          .read = members.required_text("read"),
          .cas = members.text("cas"),
          .headers = members.texts("headers"),
          .addresses = members.text("addresses")};
  api.timeout = std::chrono::milliseconds(members.number("timeout_ms", 1, kTimeoutMax.count(), api.timeout.count()));
  for (const Meaning meaning : kMeanings) api.rules[meaning] = members.texts(name_of(meaning));
  api.reads = members.choice("reads", kReaders, std::optional(Readers::any));
  api.token = members.text("token_field");  // "token" would count as a secret
  api.varies = members.texts("varies");
  members.nothing_else();
  expect_valid(api, rules, [&](const std::string& field) { return members.path(field); });
  return api;
}

nlohmann::ordered_json json_of(const Api& api) {
  nlohmann::ordered_json json{{"protocol", name_of(api.protocol)}, {"write", api.write}, {"read", api.read}};
  if (!api.cas.empty()) json["cas"] = api.cas;
  if (!api.headers.empty()) json["headers"] = api.headers;
  if (!api.addresses.empty()) json["addresses"] = api.addresses;
  if (api.reads != Readers::any) json["reads"] = name_of(api.reads);
  if (!api.token.empty()) json["token_field"] = api.token;
  if (!api.varies.empty()) json["varies"] = api.varies;
  if (api.timeout != Api().timeout) json["timeout_ms"] = api.timeout.count();
  for (const auto& [meaning, patterns] : api.rules) {
    if (!patterns.empty()) json[name_of(meaning)] = patterns;
  }
  return json;
}

}  // namespace clio::api
