// Boost.Beast parses HTTP. It is a header-only library, so a client has no shared library to load and no TLS to set up.
//
// Tested by tests/simulator/api/response_test.cpp, and fuzzed as api_response.
#include "src/simulator/api/response.hpp"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <set>

#include "base/json/shallow_json.hpp"
#include "base/text/utf8.hpp"
#include "checker/support/hex.hpp"
#include "checker/support/number_text.hpp"

namespace clio::api {
namespace {

using State = Response::State;

/// The status of an HTTP server error shows that its long page is not a result.
Response too_long(std::string_view http = {}) {
  const bool is_server_error = http.starts_with("HTTP/1.0 5") || http.starts_with("HTTP/1.1 5");
  return {is_server_error ? State::malformed : State::too_long, "the response is larger than 16 KiB"};
}

/// Web frameworks add these headers by themselves, so they say nothing about an operation. A hyphen at an end stands for any text.
bool is_routine_header(const std::string& name) {
  static constexpr std::array kNames{"-Correlation-Id",
                                     "-Request-Id",
                                     "-Response-Time",
                                     "-Trace-Id",
                                     "Access-Control-",
                                     "Cache-Control",
                                     "Connection",
                                     "Content-",
                                     "Cross-Origin-",
                                     "Date",
                                     "ETag",
                                     "Expires",
                                     "Grpc-Metadata-Content-Type",
                                     "Keep-Alive",
                                     "Last-Modified",
                                     "Pragma",
                                     "Referrer-Policy",
                                     "Server",
                                     "Set-Cookie",
                                     "Strict-Transport-Security",
                                     "Traceparent",
                                     "Trailer",
                                     "Transfer-Encoding",
                                     "Vary",
                                     "X-Content-Type-Options",
                                     "X-Frame-Options",
                                     "X-Powered-By",
                                     "X-XSS-Protection"};
  return std::ranges::any_of(kNames, [&](std::string_view known) {
    return known.ends_with('-')     ? boost::istarts_with(name, known)
           : known.starts_with('-') ? boost::iends_with(name, known)
                                    : boost::iequals(name, known);
  });
}

/// Hand-written servers end their lines with LF alone, or leave out the reason phrase. RFC 9112 lets a client accept LF, but Beast does
/// not.
std::string with_strict_head(std::string_view bytes) {
  std::string head;
  for (std::size_t end = 0; (end = bytes.find('\n')) != std::string_view::npos;) {
    const std::string_view line = bytes.substr(0, end > 0 && bytes[end - 1] == '\r' ? end - 1 : end);
    const bool lacks_reason = head.empty() && line.size() == std::string_view("HTTP/1.1 200").size();
    head.append(line).append(lacks_reason ? " \r\n" : "\r\n");
    bytes.remove_prefix(end + 1);
    if (line.empty()) break;
  }
  return head.append(bytes);
}

Response parse_http(std::string_view bytes, bool is_closed) {
  namespace http = boost::beast::http;
  const std::string_view whole = bytes;
  std::optional<http::response_parser<http::string_body>> parser;
  while (!parser || parser->get().result_int() / 100 == 1) {  // an interim response precedes the final one
    parser.emplace().header_limit(kResponseBytesMax);
    parser->body_limit(kResponseBytesMax);
    while (!parser->is_done() && !bytes.empty()) {
      boost::system::error_code error;
      bytes.remove_prefix(parser->put(boost::asio::buffer(bytes.data(), bytes.size()), error));
      if (error == http::error::need_more) return {};
      if (error == http::error::body_limit) return too_long(whole);
      if (error) return {State::malformed, "the response is not HTTP (" + error.message() + ")"};
    }
    if (!parser->is_done() && !(is_closed && parser->is_header_done() && parser->need_eof())) return {};
  }
  Response response{.state = parser->is_done() ? State::framed : State::unframed, .body = parser->get().body()};
  std::set<std::string> shown;
  for (const auto& header : parser->get()) {
    const auto& [name, value] = response.headers.emplace_back(header.name_string(), header.value());
    if (!is_routine_header(name)) shown.insert(one_line(std::string(name).append(": ").append(value)));
  }
  const std::string body = one_line(response.body);
  response.text = std::to_string(parser->get().result_int()) + (shown.empty() ? "" : " (" + joined(shown, "; ") + ")") +
                  (body.empty() ? "" : " " + body);
  return response;
}

/// RESP2, which a server speaks until the client sends HELLO. Only the end of the reply has to be found.
Response parse_resp(std::string_view bytes) {
  std::size_t end = 0;
  for (std::int64_t items_left = 1; items_left > 0; --items_left) {
    if (end >= bytes.size()) return {};
    const char type = bytes[end];
    if (!std::string_view("+-:$*").contains(type)) return {State::malformed, "the response is not RESP"};
    const std::size_t line_end = bytes.find("\r\n", end);
    if (line_end == std::string_view::npos) return {};
    std::int32_t length = 0;
    const bool has_length = type == '$' || type == '*';
    if (has_length && !read_number_text(bytes.substr(end + 1, line_end - end - 1), length))
      return {State::malformed, "the response is not RESP"};
    end = line_end + 2 + (type == '$' && length >= 0 ? static_cast<std::size_t>(length) + 2 : 0);
    items_left += type == '*' ? std::max(length, 0) : 0;
  }
  return end > bytes.size() ? Response() : Response{State::framed, one_line(bytes.substr(0, end))};
}

}  // namespace

std::string one_line(std::string_view bytes) {
  const nlohmann::json json = parse_shallow<nlohmann::json>(bytes, nullptr, false);
  const std::string source = json.is_structured() ? json.dump() : std::string(bytes);
  const bool is_utf8 = !first_invalid_utf8(source);
  std::string text;
  for (const unsigned char c : source) {
    if (c == ' ' || c == '\t' || c == '\r' || c == '\n') {
      if (!text.empty() && text.back() != ' ') text += ' ';
    } else if (c < ' ' || c == 0x7f || (c > 0x7f && !is_utf8)) {
      text += "<" + hex_digits(c, 2) + ">";
    } else {
      text += static_cast<char>(c);
    }
  }
  return text.erase(text.find_last_not_of(' ') + 1);
}

Response parse_response(Protocol protocol, std::string_view bytes, bool is_closed) {
  if (bytes.size() > kResponseBytesMax) return too_long(bytes);
  if (bytes.empty()) return {};
  if (protocol == Protocol::http) return parse_http(with_strict_head(bytes), is_closed);
  if (protocol == Protocol::resp) return parse_resp(bytes);
  const std::size_t lines = bytes.ends_with('\n') ? static_cast<std::size_t>(std::ranges::count(bytes, '\n')) : 0;
  return {.state = State::unframed, .text = one_line(bytes), .lines = lines, .body = std::string(bytes)};
}

Response response_of_command(int exit_status, const std::string& output, const std::string& errors) {
  if (output.size() + errors.size() > kResponseBytesMax) return too_long();
  const std::string plain = one_line("exit " + std::to_string(exit_status) + " " + one_line(output));
  if (errors.empty()) return {.state = State::framed, .text = plain, .body = output};
  return {.state = State::framed, .text = one_line(plain + " " + one_line(errors)), .without_errors = plain, .body = output};
}

std::size_t status_length(Protocol protocol) {
  if (protocol == Protocol::command) return 2;
  return protocol == Protocol::http ? 1 : 0;
}

}  // namespace clio::api
