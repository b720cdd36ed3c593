// Tested by tests/adapters/systems/.
#include "adapters/systems/etcd_connection.hpp"

#include <array>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include "base/json/shallow_json.hpp"

namespace clio::systems::etcd {
namespace {

namespace http = boost::beast::http;
using Response = http::response<http::string_body>;

constexpr std::size_t kQuotedBytesMax = 200;

/// Throws Lost or Denied. `rest` is set to what follows the response.
Response receive(Stream& stream, const std::string& address, std::string& rest) {
  http::response_parser<http::string_body> parser;
  parser.eager(true);
  std::array<char, 4096> bytes{};
  while (!parser.is_done()) {
    boost::system::error_code error;
    try {
      rest.append(bytes.data(), stream.read(bytes));
    } catch (const Lost&) {
      if (!parser.is_header_done() || !parser.need_eof()) throw;
      break;  // a body without a length ends with the connection
    }
    rest.erase(0, parser.put(boost::asio::buffer(rest), error));
    if (error && error != http::error::need_more) throw Lost{address + ": the answer is not HTTP (" + error.message() + ")", true};
  }
  return parser.release();
}

/// Describes an answer that is not etcd's JSON. It quotes a line of text, unless that may repeat the request's secrets.
std::string description_of(const Response& response, const std::string& token) {
  const std::string line = response.body().substr(0, response.body().find_first_of("\r\n"));
  const bool quoted = !line.empty() && line.size() <= kQuotedBytesMax && !line.contains('<') && !line.contains("password") &&
                      (token.empty() || !line.contains(token));
  const std::string status = "HTTP " + std::to_string(response.result_int()) + " " + std::string(response.reason());
  return quoted ? status + ": " + line : status;
}

Reply reply_of(const Response& response, const std::string& token) {
  Reply reply{.status = response.result_int(), .json = parse_shallow<Json>(response.body(), nullptr, false)};
  if (!reply.json.is_object()) reply.json = Json::object();
  const auto member = [&](const char* name) { return reply.json.value(name, Json()); };
  if (reply.status == 200) {
    reply.from_gateway = member("header").is_object();
  } else {
    const Json words = member("message").is_string() ? member("message") : member("error");  // versions differ in the name
    reply.from_gateway = member("code").is_number() && words.is_string() && words != "";
    if (reply.from_gateway) reply.error = words.get<std::string>();
  }
  if (!reply.from_gateway) reply.error = description_of(response, token);
  return reply;
}

}  // namespace

Reply Connection::post(const std::string& target, const Json& body, const std::string& token) {
  const std::string text = body.dump();
  // By Accept, etcd knows that a request comes through the gateway. It would otherwise take the gateway's certificate for the user's.
  stream_.write("POST " + target + " HTTP/1.1\r\nHost: " + address_ + "\r\nAccept: application/json\r\nContent-Type: application/json\r\n" +
                (token.empty() ? "" : "Authorization: " + token + "\r\n") + "Content-Length: " + std::to_string(text.size()) + "\r\n\r\n" +
                text);
  std::string rest;
  const Response response = receive(stream_, address_, rest);
  open_ = response.keep_alive() && !response.need_eof() && rest.empty() && response.result_int() >= 200;
  return reply_of(response, token);
}

}  // namespace clio::systems::etcd
