#include "src/simulator/api/request.hpp"

#include <gtest/gtest.h>

#include "src/simulator/api/exchange.hpp"

namespace clio::api {
namespace {

const std::vector<std::string> kAddresses{"h:1", "[::1]:2"};

std::string write_of(const Api& api, const std::string& key = "k0") {
  return bytes_of(api, {Kind::write, key, 35}, {kAddresses}).value_or("none");
}

std::string error_of(const std::string& members) try {
  (void)api_in(Members(parsed(R"({"acknowledged": ["200"], "value": ["200 {value}"], )" + members + "}"), "api"));
  return "";
} catch (const WrongMember& wrong) {
  return wrong.message;
}

TEST(RequestTemplates, MakeAnHttpRequest) {
  EXPECT_EQ(write_of({.write = "PUT /kv/{key} {value}"}),
            "PUT /kv/k0 HTTP/1.1\r\nHost: h:1\r\nAccept: */*\r\nConnection: close\r\nContent-Type: text/plain\r\nContent-Length: 9\r\n\r\n"
            "731000035");
}

TEST(RequestTemplates, OmitATokenUntilThereIsOne) {
  const Api api{.write = R"(PUT /{key}?c={token}&v={value} {"a": {token}, "b": "{token}"})",
                .headers = {"X-C: {token}", "Cookie: c={token}; d=1", "Cookie: e={token}"},
                .token = "c"};
  const auto sent = [&](const char* token) {
    return *bytes_of(api, {.kind = Kind::write, .key = "k", .value = 1, .token = token}, {kAddresses});
  };
  EXPECT_TRUE(sent("null").starts_with("PUT /k?v=731000001 "));
  EXPECT_TRUE(sent("null").ends_with("22\r\nCookie: d=1\r\n\r\n{\"a\": null, \"b\": null}")) << sent("null");
  EXPECT_TRUE(sent(R"({"z":1,"a":[2]})").ends_with(R"({"a": {"z":1,"a":[2]}, "b": {"z":1,"a":[2]}})"));
  const std::string text = sent(R"("a=\"b\r\nX: 1")");
  EXPECT_TRUE(text.starts_with("PUT /k?c=a%3D%22b%0D%0AX%3A%201&v=731000001 ")) << text;
  EXPECT_NE(text.find("X-C: a=\"b\r\nCookie: c=a=\"b; d=1\r\nCookie: e=a=\"b\r\n\r\n"), std::string::npos) << text;
  EXPECT_TRUE(write_of({.write = "PUT /{key}/{token} {value}"}).starts_with("PUT /k0/{token} "));
}

TEST(RequestTemplates, EscapeAKeyForItsPlace) {
  const std::string key = "a \"b\"/&{value}";
  EXPECT_TRUE(write_of({.write = "PUT /{key}?v={value}"}, key).starts_with("PUT /a%20%22b%22%2F%26%7Bvalue%7D?v=731000035 "));
  const std::string json = write_of({.write = R"(POST / {"k": "{key}", "v": {value}})"}, key);
  EXPECT_TRUE(json.ends_with(R"({"k": "a \"b\"/&{value}", "v": 731000035})")) << json;
  EXPECT_NE(json.find("Content-Type: application/json\r\n"), std::string::npos);
  const std::string form = write_of({.write = "POST / k={key64}&v={value}"});
  EXPECT_TRUE(form.ends_with("k=azA%3D&v=731000035")) << form;
  EXPECT_NE(form.find("x-www-form-urlencoded"), std::string::npos);
  EXPECT_EQ(write_of({.protocol = Protocol::resp, .write = "SET \"a {key}\" {value}"}, "\r\n"),
            "*3\r\n$3\r\nSET\r\n$4\r\na \r\n\r\n$9\r\n731000035\r\n");
  EXPECT_EQ(write_of({.protocol = Protocol::lines, .write = "put {key} {value}"}, key), "none");
}

TEST(RequestTemplates, KeepEachInsertedTextOneArgumentOfACommand) {
  const Api api{.protocol = Protocol::command, .write = R"(printf '<%s>' {key} 'a {key}' "\" {key}" {host} {port} {addresses} {value})"};
  const std::string command = *bytes_of(api, {Kind::write, "x' \"$(y)*", 35}, {kAddresses, 1});
  EXPECT_EQ(send_request(api, {Kind::write, "x' \"$(y)*", 35}, {kAddresses, 1}, std::chrono::seconds(60), {}).text,
            R"(exit 0 <x' "$(y)*><a x' "$(y)*><" x' "$(y)*><[::1]><2><h:1,[::1]:2><731000035>)")
      << command;
}

TEST(RequestTemplates, OfCommandsGetTheExitStatusAndAllOutput) {
  const auto response_to = [](const std::string& command, std::chrono::milliseconds timeout = std::chrono::seconds(60)) {
    return send_request({.protocol = Protocol::command, .read = command}, {Kind::read, "k0"}, {kAddresses}, timeout, {});
  };
  EXPECT_EQ(response_to("echo no {key} >&2; exit 3").text, "exit 3 no k0");
  EXPECT_EQ(response_to("kill -9 $$").state, Response::State::incomplete);
  EXPECT_EQ(response_to("echo OK; exec tail -f /dev/null", std::chrono::milliseconds(50)).state, Response::State::incomplete);
  EXPECT_EQ(response_to("yes").state, Response::State::too_long);
}

TEST(RequestTemplates, HaveTheIdsOfTheRequestAndTheClient) {
  const Api api{.protocol = Protocol::lines, .read = "get {key} c{client_id} {request_id}"};
  EXPECT_EQ(bytes_of(api, {.key = "k0", .id = 700, .client = 3}, {kAddresses}), "get k0 c3 700\n");
}

TEST(RequestTemplates, LetAHeaderReplaceADefault) {
  const std::string request = write_of({.write = "PUT /{key} {value}", .headers = {"content-type: a/b"}});
  EXPECT_NE(request.find("content-type: a/b\r\n"), std::string::npos);
  EXPECT_EQ(request.find("text/plain"), std::string::npos);
}

TEST(RequestTemplates, EndAllLinesAlike) {
  EXPECT_EQ(write_of({.protocol = Protocol::lines, .write = "put {key} {value}"}), "put k0 731000035\n");
  const Api memcached{.protocol = Protocol::lines, .write = "set {key} 0 0 {length}\\r\\n{value}", .read = "get {key}"};
  EXPECT_EQ(write_of(memcached), "set k0 0 0 9\r\n731000035\r\n");
  EXPECT_EQ(bytes_of(memcached, {Kind::read, "k1"}, {kAddresses}), "get k1\r\n");
}

TEST(RequestTemplates, AreRejectedWithWhatWasExpected) {
  const auto error_of_write = [](const std::string& write) { return error_of(R"("read": "GET /{key}", "write": ")" + write + "\""); };
  EXPECT_EQ(error_of_write("PUT /{key} {value}"), "");
  EXPECT_EQ(error_of_write("PUT /{key} {val}"), R"(api.write is "PUT /{key} {val}"; expected a template with {value})");
  EXPECT_NE(error_of_write("PUT http://localhost/{key} {value}").find("without a host"), std::string::npos);
  EXPECT_NE(error_of_write(R"(PUT / {\"k\": {key}, \"v\": {value}})").find("valid JSON"), std::string::npos);
  EXPECT_NE(error_of(R"("read": "GET /{key}/{value}", "write": "PUT /{key} {value}")").find("without {value}"), std::string::npos);
  EXPECT_NE(error_of(R"("read": "GET /{key}", "write": "PUT /{key} {value}", "cas": "PUT /{key}/{expected} {value}")")
                .find("api.swapped is missing"),
            std::string::npos);
}

}  // namespace
}  // namespace clio::api
