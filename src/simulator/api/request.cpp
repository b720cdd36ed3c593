// Tested by tests/simulator/api/request_test.cpp.
#include "src/simulator/api/request.hpp"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/beast/core/detail/base64.hpp>
#include <cctype>
#include <iomanip>
#include <sstream>

#include "base/json/shallow_json.hpp"
#include "base/text/percent.hpp"
#include "base/text/shell_word.hpp"
#include "src/support/text/replace_all.hpp"
#include "src/support/text/request_text.hpp"

namespace clio::api {
namespace {

using Escape = std::string (*)(const std::string&);

std::string unescaped(const std::string& text) { return text; }

std::string json_escaped(const std::string& text) {
  const std::string quoted = nlohmann::json(text).dump();
  return quoted.substr(1, quoted.size() - 2);
}

using Placeholders = std::map<std::string, std::string, std::less<>>;

Placeholders placeholders_of(const Request& request) {
  const std::string value = std::to_string(kValueBase + request.value), expected = std::to_string(kValueBase + request.expected);
  return {{"{key}", request.key},
          {"{value}", value},
          {"{expected}", expected},
          {"{key64}", base64_of(request.key)},
          {"{value64}", base64_of(value)},
          {"{expected64}", base64_of(expected)},
          {"{length}", std::to_string(value.size())},
          {"{request_id}", std::to_string(request.id)},
          {"{client_id}", std::to_string(request.client)}};
}

/// `escape` gets the text so far and the text to insert. Inserted text is not searched for placeholders again.
template <class EscapeAfter>
std::string filled_with(std::string_view text, Placeholders values, const EscapeAfter& escape) {
  for (const auto& [name, value] : variables_in(text)) values[std::string(kVariablePlaceholder) + name + "}"] = value.value_or("0");
  std::string result;
  while (!text.empty()) {
    const auto found = values.find(text.substr(0, text.find('}') + 1));
    result += found == values.end() ? std::string(1, text.front()) : escape(result, found->second);
    text.remove_prefix(found == values.end() ? 1 : found->first.size());
  }
  return result;
}

std::string filled(std::string_view text, const Request& request, Escape escape) {
  return filled_with(text, placeholders_of(request), [&](const std::string&, const std::string& inserted) { return escape(inserted); });
}

/// Returns the quotation mark that is open at the end of this part of a shell command, or "".
std::string open_quote(const std::string& command) {
  char open = 0;
  for (std::size_t i = 0; i < command.size(); ++i) {
    const char c = command[i];
    if (c == '\\' && open != '\'') {
      ++i;
    } else if (c == open) {
      open = 0;
    } else if (open == 0 && (c == '\'' || c == '"')) {
      open = c;
    }
  }
  return open == 0 ? "" : std::string(1, open);
}

std::string command_line(const std::string& text, const Request& request, const Target& target) {
  const std::string& address = target.address();
  Placeholders values = placeholders_of(request);
  values["{address}"] = address;
  values["{host}"] = address.substr(0, address.rfind(':'));
  values["{port}"] = address.substr(address.rfind(':') + 1);
  values["{addresses}"] = joined(target.addresses, ",");
  return filled_with(text, values, [](const std::string& before, const std::string& inserted) {
    const std::string word = shell_quoted(inserted);
    return word == inserted ? word : open_quote(before) + word + open_quote(before);
  });
}

struct HttpTemplate {
  explicit HttpTemplate(const std::string& text) {
    std::istringstream in(text);
    std::getline(in >> method >> path >> std::ws, body, '\0');
  }

  [[nodiscard]] bool has_json() const {
    const bool begins_with_placeholder =
        body.starts_with("{key") || body.starts_with("{value") || body.starts_with("{expected") || body.starts_with(kVariablePlaceholder);
    return !begins_with_placeholder && body.find_first_of("{[\"") == 0;
  }
  [[nodiscard]] bool has_form() const { return !has_json() && body.find('=') != std::string::npos && body.find(' ') == std::string::npos; }
  [[nodiscard]] std::string body_for(const Request& request) const {
    return filled(body, request, has_json() ? json_escaped : has_form() ? percent_encoded : unescaped);
  }

  std::string method, path, body;
};

std::string http_request(const Api& api, const Request& request, const std::string& address) {
  const HttpTemplate parts(template_for(api, request.kind));
  const std::string body = parts.body_for(request);
  std::string head = parts.method + " " + filled(parts.path, request, percent_encoded) + " HTTP/1.1\r\n";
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
  Placeholders encoded = placeholders_of(request);
  for (auto& [name, value] : encoded) value = percent_encoded(value);
  const auto as_one_line = [](const std::string&, const std::string& inserted) {
    return inserted.substr(0, inserted.find_first_of("\r\n"));
  };
  for (const std::string& header : api.headers) head += filled_with(header, encoded, as_one_line) + "\r\n";
  return head + "\r\n" + body;
}

/// A request is an array of bulk strings. Double quotes keep words of the template together.
std::string resp_request(const std::string& text, const Request& request) {
  std::istringstream in(text);
  std::string words;
  std::size_t count = 0;
  for (std::string word; in >> std::quoted(word); ++count) {
    word = filled(word, request, unescaped);
    words += "$" + std::to_string(word.size()) + "\r\n" + word + "\r\n";
  }
  return "*" + std::to_string(count) + "\r\n" + words;
}

std::optional<std::string> line_request(const Api& api, const Request& request) {
  std::string text = template_for(api, request.kind);
  const bool splits_line = std::ranges::any_of(request.key, [](unsigned char c) { return c <= ' '; });
  const bool is_json = text.starts_with("{\"");
  if (splits_line && !is_json && text.find("{key}") != std::string::npos) return std::nullopt;
  replace_all(text, "\\r", "\r");
  replace_all(text, "\\n", "\n");
  if (!text.ends_with('\n')) text += (api.write + api.read).find("\\r\\n") == std::string::npos ? "\n" : "\r\n";
  return filled(text, request, is_json ? json_escaped : unescaped);
}

}  // namespace

/// The nodes of roles have host names.
std::string name_of_node(const Api& api, const Target& target) {
  std::string host = target.address().substr(0, target.address().rfind(':'));
  const bool is_name = host != "localhost" && !host.starts_with('[') && host.find_first_not_of("0123456789.") != std::string::npos;
  if (is_name) return host;
  return api.addresses.empty() ? "n" + std::to_string(target.node) : "";
}

std::string base64_of(std::string_view bytes) {
  namespace base64 = boost::beast::detail::base64;
  std::string text(base64::encoded_size(bytes.size()), '\0');
  text.resize(base64::encode(text.data(), bytes.data(), bytes.size()));
  return text;
}

const std::string& template_for(const Api& api, Kind kind) {
  return kind == Kind::write ? api.write : kind == Kind::cas ? api.cas : api.read;
}

std::optional<std::string> lack_of_template(const Api& api, Kind kind) {
  const std::string& text = template_for(api, kind);
  std::string with_headers = text;
  for (const std::string& header : api.headers) with_headers += header;
  for (const auto& [name, is_needed] :
       {std::pair<std::string, bool>("key", true), {"value", kind != Kind::read}, {"expected", kind == Kind::cas}}) {
    const auto is_in = [&name = name](const std::string& where) {
      return where.find("{" + name + "}") != std::string::npos || where.find("{" + name + "64}") != std::string::npos;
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
  if (parts.has_json() && parse_shallow<nlohmann::json>(parts.body_for({kind, "k0", 1, 2}), nullptr, false).is_discarded())
    return R"(a body that is valid JSON, such as {"key": "{key}", "value": "{value}"})";
  return std::nullopt;
}

bool chooses_node(const Api& api) {
  const auto names_node = [](const std::string& command) {
    const auto is_in_command = [&](const char* placeholder) { return command.find(placeholder) != std::string::npos; };
    return command.empty() || std::ranges::any_of(std::array{"{address}", "{host}", "{port}"}, is_in_command);
  };
  return api.protocol != Protocol::command || std::ranges::all_of(std::array{api.write, api.read, api.cas}, names_node);
}

std::optional<std::string> bytes_of(const Api& api, const Request& request, const Target& target) {
  switch (api.protocol) {
    case Protocol::command: return command_line(template_for(api, request.kind), request, target);
    case Protocol::http: return http_request(api, request, target.address());
    case Protocol::resp: return resp_request(template_for(api, request.kind), request);
    case Protocol::lines: break;
  }
  return line_request(api, request);
}

}  // namespace clio::api
