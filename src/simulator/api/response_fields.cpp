// Tested by tests/simulator/api/response_test.cpp.
#include "src/simulator/api/response_fields.hpp"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>
#include <deque>
#include <functional>
#include <tuple>

#include "base/json/shallow_json.hpp"
#include "base/text/utf8.hpp"
#include "src/simulator/api/cookies.hpp"
#include "src/simulator/api/pattern.hpp"

namespace clio::api {
namespace {

/// Erases the field together with one separator, or with the parentheses around a single header.
void erase_field(std::string& text, const std::string& field) {
  for (const std::string& form : {field + ",", "," + field, field + "; ", "; " + field, " (" + field + ")", field}) {
    if (const std::size_t at = text.find(form); at != std::string::npos) return void(text.erase(at, form.size()));
  }
}

/// Returns the member's value as the server wrote it, but on one line. Printing the parsed value would round a long number.
std::string source_of(const Field& field, const std::string& body) {
  const std::string name = nlohmann::json(field.name).dump();
  const nlohmann::ordered_json leaves = field.value.flatten();
  const bool may_be_rounded = std::ranges::any_of(leaves, std::mem_fn(&nlohmann::ordered_json::is_number_float));
  for (std::size_t at = body.find(name); at != std::string::npos && may_be_rounded; at = body.find(name, at + 1)) {
    std::string text = body.substr(std::min(body.size(), body.find_first_not_of(": \t\r\n", at + name.size())));
    std::erase_if(text, [](char c) { return c == '\r' || c == '\n'; });
    const std::string ends = field.value.is_structured() ? "]}" : ", \t}";
    for (std::size_t end = text.find_first_of(ends); end != std::string::npos; end = text.find_first_of(ends, end + 1)) {
      std::string source = text.substr(0, field.value.is_structured() ? end + 1 : end);
      if (parse_shallow<nlohmann::ordered_json>(source, nullptr, false) == field.value) return source;
    }
  }
  return field.value.dump();
}

bool may_report_failure(const Field& field, Kind kind) {
  const bool is_blank =
      field.value.is_null() || field.value == false || field.value.dump().find_first_not_of("0\"[]{},./:") == std::string::npos;
  return has_error_word(tokens_of(field.text)) || (kind != Kind::read && is_blank);
}

std::vector<Field> members_and_headers(const Response& response) {
  using OrderedJson = nlohmann::ordered_json;
  std::vector<Field> fields;
  const OrderedJson body = parse_shallow<OrderedJson>(response.body, nullptr, false);
  for (std::deque<const OrderedJson*> open{&body}; !open.empty(); open.pop_front()) {
    if (!open.front()->is_structured()) continue;
    for (const auto& [name, value] : open.front()->items()) {
      open.push_back(&value);
      if (open.front()->is_object())
        fields.push_back({name, value, one_line(OrderedJson(name).dump() + ":" + nlohmann::json(value).dump())});
    }
  }
  for (const auto& [name, value] : response.headers) {
    if (!first_invalid_utf8(value)) fields.push_back({name, value, one_line(std::string(name).append(": ").append(value))});
  }
  return fields;
}

/// Names of cookies are case-sensitive, but the requests may show how the token's cookie is spelt. Of several cookies with that name, a
/// server reads the one with the longest path. Without a Path attribute, a path depends on the request, so the later cookie is taken.
void take_token_from_cookies(Response& response, const Api& api, Kind kind) {
  const std::string request = template_for(api, kind), headers = joined(api.headers, "");
  const std::size_t begin = std::min(request.find('/'), request.size());
  const std::string path = request.substr(begin, request.find_first_of("? ", begin) - begin);
  const auto rank = [&](const Cookie& cookie) { return std::tuple(cookie.is_for(path), !cookie.has_expired(), cookie.path.size()); };
  std::optional<Cookie> best;
  for (const Cookie& cookie : cookies_of(response)) {
    const bool is_token =
        cookie.name == api.token || (boost::iequals(cookie.name, api.token) && headers.contains(cookie.name + "={token}"));
    if (is_token && (!best || rank(cookie) >= rank(*best))) best = cookie;
  }
  if (!best || (best->has_expired() && !best->is_for(path))) return;
  response.token = best->has_expired() ? kNoToken : nlohmann::json(best->value).dump();
  response.token_expiry = best->expiry;
}

}  // namespace

std::vector<Field> fields_of(const Response& response) {
  std::vector<Field> fields = members_and_headers(response);
  for (const Cookie& cookie : cookies_of(response)) {
    if (!cookie.has_expired()) fields.push_back({cookie.name, cookie.value, "Set-Cookie: " + cookie.name + "=" + cookie.value});
  }
  return fields;
}

Response with_fields_set_aside(Response response, const Api& api, Kind kind) {
  if (api.token.empty() && api.varies.empty()) return response;
  for (const Field& field : members_and_headers(response)) {
    const auto is_named = [&](const std::string& name) { return boost::iequals(name, field.name); };
    const bool is_token = is_named(api.token) && !response.token;
    if (is_token && !field.value.is_null()) response.token = source_of(field, response.body);
    if (!is_token && (std::ranges::none_of(api.varies, is_named) || may_report_failure(field, kind))) continue;
    erase_field(response.text, field.text);
    erase_field(response.without_errors, field.text);
  }
  if (!response.token) take_token_from_cookies(response, api, kind);
  return response;
}

}  // namespace clio::api
