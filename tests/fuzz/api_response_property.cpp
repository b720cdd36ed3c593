#include "tests/fuzz/api_response_property.hpp"

#include <cstdio>
#include <cstdlib>

#include "base/text/utf8.hpp"
#include "src/simulator/api/rules.hpp"

namespace clio::fuzz {

void check_api_response(std::string_view input) {
  for (const api::Protocol protocol : api::kProtocols) {
    const api::Response response = api::parse_response(protocol, input, input.size() % 2 == 0);
    const api::Tokens tokens = api::masked(response.text, "k1");
    const std::string pattern = text_of(tokens);
    const api::RuleSet rules({.protocol = protocol,
                              .rules = {{api::Meaning::value, {"200 {any} {value} {word}", "OK 1 {value}", R"("{value}")"}},
                                        {api::Meaning::acknowledged, {R"(200 {"code":1,"role":"leader"})", ""}}}});
    const std::string derived = rules.interpret({Kind::read, "k1"}, response).unmatched +
                                rules.interpret({Kind::write, "k1", 1}, response).unmatched + api::pattern_text(tokens, 70);
    const bool is_one_line = !first_invalid_utf8(response.text + derived) && response.text.find_first_of("\r\n") == std::string::npos;
    if (is_one_line && match(api::tokens_of(pattern), tokens)) continue;
    (void)std::fputs("does not hold: a response is one line of UTF-8 that matches its own pattern\n", stderr);
    std::abort();
  }
}

}  // namespace clio::fuzz
