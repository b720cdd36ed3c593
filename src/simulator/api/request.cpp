// Tested by tests/simulator/api/request_test.cpp.
#include "src/simulator/api/request.hpp"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>
#include <cctype>
#include <iomanip>
#include <sstream>

#include "base/json/shallow_json.hpp"
#include "base/text/base64.hpp"
#include "base/text/percent.hpp"
#include "src/support/text/regex.hpp"
#include "src/support/text/replace_all.hpp"
#include "src/support/text/request_text.hpp"

namespace clio::api {
namespace {

constexpr const char* kToken = "{token}";

/// How the text around a placeholder encodes strings.
enum class Encoding : std::uint8_t { none, percent, json };

std::string json_escaped(const std::string& text) {
  const std::string quoted = nlohmann::json(text).dump();
  return quoted.substr(1, quoted.size() - 2);
}

using Placeholders = std::map<std::string, std::string, std::less<>>;

/// Without Api::token, "{token}" is ordinary text.
Placeholders placeholders_of(const Api& api, const Request& request) {
  const std::string value = std::to_string(kValueBase + request.value), expected = std::to_string(kValueBase + request.expected);
  Placeholders values{{"{key}", request.key},
                      {"{value}", value},
                      {"{expected}", expected},
                      {"{key64}", base64_of(request.key)},
                      {"{value64}", base64_of(value)},
                      {"{expected64}", base64_of(expected)},
                      {"{length}", std::to_string(value.size())},
                      {"{request_id}", std::to_string(request.id)},
                      {"{client_id}", std::to_string(request.client)}};
  if (!api.token.empty()) values[kToken] = request.token.starts_with('"') ? parsed(request.token).get<std::string>() : request.token;
  return values;
}

/// `escape` gets the text so far, the placeholder and its value. Inserted text is not searched for placeholders again.
template <class Escape>
std::string filled_with(std::string_view text, Placeholders values, const Escape& escape) {
  for (const auto& [name, value] : variables_in(text)) values[std::string(kVariablePlaceholder) + name + "}"] = value.value_or("0");
  std::string result;
  while (!text.empty()) {
    const auto found = values.find(text.substr(0, text.find('}') + 1));
    result += found == values.end() ? std::string(1, text.front()) : escape(result, found->first, found->second);
    text.remove_prefix(found == values.end() ? 1 : found->first.size());
  }
  return result;
}

/// As long as the client has no token, a query, a form or a list of cookies omits its "name={token}".
std::string without_absent_token(const std::string& text, const Api& api, const Request& request) {
  if (api.token.empty() || request.token != kNoToken) return text;
  static const Regex kPair(R"([\w.-]+=\{token\}(&|; *)|[?&;]? *[\w.-]+=\{token\}$)");
  return kPair.replaced_in(text, "");
}

/// In JSON, the token is a whole value, whether or not the template has quotation marks around it.
std::string filled(std::string text, const Api& api, const Request& request, Encoding encoding) {
  if (encoding == Encoding::percent) text = without_absent_token(text, api, request);
  if (encoding == Encoding::json && !api.token.empty()) replace_all(text, R"("{token}")", kToken);
  return filled_with(text, placeholders_of(api, request), [&](const std::string&, const std::string& name, const std::string& value) {
    if (encoding == Encoding::json) return name == kToken ? request.token : json_escaped(value);
    return encoding == Encoding::percent ? percent_encoded(value) : value;
  });
}

std::string command_line(const Api& api, const Request& request, const Target& target) {
  const std::string& address = target.address();
  Placeholders values = placeholders_of(api, request);
  values["{address}"] = address;
  values["{host}"] = address.substr(0, address.rfind(':'));
  values["{port}"] = address.substr(address.rfind(':') + 1);
  values["{addresses}"] = api.reads == Readers::sticky ? address : joined(target.addresses, ",");
  const auto as_one_word = [](const std::string& before, const std::string&, const std::string& value) {
    return quoted_after(before, value);
  };
  return filled_with(template_for(api, request.kind), values, as_one_word);
}

struct HttpTemplate {
  explicit HttpTemplate(const std::string& text) {
    std::istringstream in(text);
    std::getline(in >> method >> path >> std::ws, body, '\0');
  }

  [[nodiscard]] bool has_json() const {
    const bool begins_with_placeholder = body.starts_with("{key") || body.starts_with("{value") || body.starts_with("{expected") ||
                                         body.starts_with(kToken) || body.starts_with(kVariablePlaceholder);
    return !begins_with_placeholder && body.find_first_of("{[\"") == 0;
  }
  [[nodiscard]] bool has_form() const { return !has_json() && body.contains('=') && !body.contains(' '); }
  [[nodiscard]] std::string body_for(const Api& api, const Request& request) const {
    return filled(body, api, request, has_json() ? Encoding::json : has_form() ? Encoding::percent : Encoding::none);
  }

  std::string method, path, body;
};

/// Returns the header with its line break, or "" if it would carry a token that the client does not have yet.
std::string header_line(const std::string& header, const Api& api, const Request& request) {
  const std::string text = without_absent_token(header, api, request);
  const bool lacks_token = !api.token.empty() && request.token == kNoToken && text.contains(kToken);
  if (lacks_token || (text != header && text.ends_with(':'))) return "";
  const auto as_one_line = [](const std::string&, const std::string& name, const std::string& value) {
    const bool is_verbatim = name == kToken || name.starts_with(kVariablePlaceholder);
    return is_verbatim ? value.substr(0, value.find_first_of("\r\n")) : percent_encoded(value);
  };
  return filled_with(text, placeholders_of(api, request), as_one_line) + "\r\n";
}

std::string http_request(const Api& api, const Request& request, const std::string& address) {
  const HttpTemplate parts(template_for(api, request.kind));
  const std::string body = parts.body_for(api, request);
  std::string head = parts.method + " " + filled(parts.path, api, request, Encoding::percent) + " HTTP/1.1\r\n";
  const auto add_default = [&](const std::string& name, const std::string& value) {
    const auto overrides = [&](const std::string& header) { return boost::istarts_with(header, name + ":"); };
    if (std::ranges::none_of(api.headers, overrides)) head += name + ": " + value + "\r\n";
  };
  add_default("Host", address);
  add_default("Accept", "*/*");
  add_default("Connection", "close");
  if (!body.empty())
    add_default("Content-Type", parts.has_json()   ? "application/json"
                                : parts.has_form() ? "application/x-www-form-urlencoded"
                                                   : "text/plain");
  if (!body.empty() || parts.method != "GET") add_default("Content-Length", std::to_string(body.size()));
  for (const std::string& header : api.headers) head += header_line(with_raw_variables(header), api, request);
  return head + "\r\n" + body;
}

/// A request is an array of bulk strings. Double quotes keep words of the template together.
std::string resp_request(const Api& api, const Request& request) {
  std::istringstream in(template_for(api, request.kind));
  std::string words;
  std::size_t count = 0;
  for (std::string word; in >> std::quoted(word); ++count) {
    word = filled(word, api, request, Encoding::none);
    words += "$" + std::to_string(word.size()) + "\r\n" + word + "\r\n";
  }
  return "*" + std::to_string(count) + "\r\n" + words;
}

std::optional<std::string> line_request(const Api& api, const Request& request) {
  std::string text = template_for(api, request.kind);
  const bool splits_line = std::ranges::any_of(request.key, [](unsigned char c) { return c <= ' '; });
  const bool is_json = text.starts_with("{\"");
  if (splits_line && !is_json && text.contains("{key}")) return std::nullopt;
  replace_all(text, "\\r", "\r");
  replace_all(text, "\\n", "\n");
  if (!text.ends_with('\n')) text += !(api.write + api.read).contains("\\r\\n") ? "\n" : "\r\n";
  return filled(text, api, request, is_json ? Encoding::json : Encoding::none);
}

}  // namespace

/// The nodes of roles have host names.
std::string name_of_node(const Api& api, const Target& target) {
  std::string host = target.address().substr(0, target.address().rfind(':'));
  const bool is_name = host != "localhost" && !host.starts_with('[') && host.find_first_not_of("0123456789.") != std::string::npos;
  if (is_name) return host;
  return api.addresses.empty() ? "n" + std::to_string(target.node) : "";
}

std::string template_for(const Api& api, Kind kind) {
  return with_raw_variables(kind == Kind::write ? api.write : kind == Kind::cas ? api.cas : api.read);
}

Secrets secrets_of_requests(const Api& api) {
  return Secrets(
      nlohmann::json{{"templates", {{"write", api.write}, {"read", api.read}, {"cas", api.cas}}}, {"headers", api.headers}}.dump());
}

std::optional<std::string> lack_of_template(const Api& api, Kind kind) {
  std::string text = template_for(api, kind);
  replace_all(text, std::string(Secrets::kHidden), "0");  // a saved configuration has it in place of a number too
  std::string with_headers = text;
  for (const std::string& header : api.headers) with_headers += header;
  for (const auto& [name, is_needed] :
       {std::pair<std::string, bool>("key", true), {"value", kind != Kind::read}, {"expected", kind == Kind::cas}}) {
    const auto is_in = [&name = name](const std::string& where) {
      return where.contains("{" + name + "}") || where.contains("{" + name + "64}");
    };
    if (is_needed ? !is_in(with_headers) : is_in(text))
      return std::string("a template ") + (is_needed ? "with {" : "without {") + name + "}";
  }
  if (api.protocol != Protocol::http) return std::nullopt;
  const HttpTemplate parts(text);
  if (!parts.path.starts_with('/') || !std::ranges::all_of(parts.method, [](unsigned char c) { return std::isupper(c) != 0; }))
    return std::string(
               "METHOD /PATH [BODY] without a host, such as 'PUT /kv/{key} {value}'. For lines of text or Redis commands, choose "
               "the protocol 'lines' or 'resp'. ") +
           kOtherProtocols;
  if (parts.has_json() && parse_shallow<nlohmann::json>(parts.body_for(api, {kind, "k0", 1, 2}), nullptr, false).is_discarded())
    return R"(a body that is valid JSON, such as {"key": "{key}", "value": "{value}"})";
  return std::nullopt;
}

bool sends_token(const Api& api, Kind kind) { return (template_for(api, kind) + joined(api.headers, "")).contains(kToken); }

bool chooses_node(const Api& api) {
  const auto names_node = [&](const std::string& command) {
    const auto is_in_command = [&](const char* placeholder) { return command.contains(placeholder); };
    if (api.reads == Readers::sticky && is_in_command("{addresses}")) return true;  // the list then has only the client's own node
    return command.empty() || std::ranges::any_of(std::array{"{address}", "{host}", "{port}"}, is_in_command);
  };
  return api.protocol != Protocol::command || std::ranges::all_of(std::array{api.write, api.read, api.cas}, names_node);
}

std::optional<std::string> bytes_of(const Api& api, const Request& request, const Target& target) {
  switch (api.protocol) {
    case Protocol::command: return command_line(api, request, target);
    case Protocol::http: return http_request(api, request, target.address());
    case Protocol::resp: return resp_request(api, request);
    case Protocol::lines: break;
  }
  return line_request(api, request);
}

}  // namespace clio::api
