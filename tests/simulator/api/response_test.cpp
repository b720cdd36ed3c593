#include <gtest/gtest.h>

#include "src/simulator/api/changing_fields.hpp"
#include "src/simulator/api/response_fields.hpp"
#include "src/simulator/api/rules.hpp"
#include "src/simulator/api/shapes.hpp"

namespace clio::api {
namespace {

using State = Response::State;

TEST(Responses, OfHttpKeepOnlyWhatCanMatter) {
  const std::string bytes =
      "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nDate: today\r\nX-Term: 3\r\nTransfer-Encoding: chunked\r\n\r\n"
      "8\r\n{\"b\": 1,\r\n9\r\n \"a\": 2}\n\r\n0\r\n\r\n";
  const Response response = parse_response(Protocol::http, bytes, false);
  EXPECT_EQ(response.state, State::framed);
  EXPECT_EQ(response.text, R"(200 (X-Term: 3) {"a":2,"b":1})");
  for (std::size_t length = 0; length < bytes.size(); ++length)
    EXPECT_EQ(parse_response(Protocol::http, bytes.substr(0, length), true).state, State::incomplete) << length;
}

TEST(Responses, LoseTheirTokenAndTheirVaryingFields) {
  const auto with = [](const std::string& headers, const std::string& body, const Api& api) {
    return with_fields_set_aside(parse_response(Protocol::http, "HTTP/1.0 200 OK\r\n" + headers + "\r\n" + body, true), api, Kind::write);
  };
  const Response nested = with("", R"({"meta": {"vc": {"z": 1, "a": 2}}, "result": "ok"})", {.token = "vc"});
  EXPECT_EQ(nested.text, R"(200 {"meta":{},"result":"ok"})");
  EXPECT_EQ(nested.token, R"({"z":1,"a":2})");
  EXPECT_EQ(with("X-C: 1.2\r\n", "ok", {.token = "x-c"}).text, "200 ok");
  EXPECT_EQ(with("X-C: 1.2\r\nX-D: 3\r\n", "ok", {.token = "x-d"}).text, "200 (X-C: 1.2) ok");
  EXPECT_EQ(with("Set-Cookie: a=1\r\nSet-Cookie: c=YQ==; Path=/\r\n", "ok", {.token = "c"}).token, R"("YQ==")");
  EXPECT_EQ(with("", R"({"c": 123456789012345678901234567890})", {.token = "c"}).token, "123456789012345678901234567890");
  EXPECT_EQ(with("", "{\"c\": [[1],\n 1.10], \"d\": []}", {.token = "c"}).token, "[[1], 1.10]");
  EXPECT_FALSE(with("", R"({"c": null})", {.token = "c"}).token);
  EXPECT_EQ(with("", R"({"commit": null})", {.varies = {"commit"}}).text, R"(200 {"commit":null})");
  EXPECT_FALSE(with("", R"({"error": "none"})", {.token = "c"}).token);
  EXPECT_EQ(with("", R"({"a": 1, "log": [1, 2]})", {.varies = {"log"}}).text, R"(200 {"a":1})");
  EXPECT_EQ(with("", R"({"log": ["failed"]})", {.varies = {"log"}}).text, R"(200 {"log":["failed"]})");
}

TEST(Responses, SetCookiesAsRfc6265Says) {
  const auto token_after = [](const std::vector<std::string>& cookies, const std::string& header = "Cookie: c={token}") {
    std::string bytes = "HTTP/1.0 200 OK\r\n";
    for (const std::string& cookie : cookies) bytes += "Set-Cookie: " + cookie + "\r\n";
    const Api api{.read = "GET /kv/{key}?a=1", .headers = {header}, .token = "c"};
    return with_fields_set_aside(parse_response(Protocol::http, bytes + "\r\n", true), api, Kind::read).token.value_or("unchanged");
  };
  EXPECT_EQ(token_after({"c=1; Path=/", "c=2; Path=/"}), R"("2")");
  EXPECT_EQ(token_after({"c=; Max-Age=0", " c = 2 "}), R"("2")");
  EXPECT_EQ(token_after({"C=1", "c=2", "C=3", "c"}), R"("2")");
  EXPECT_EQ(token_after({"C=1"}), "unchanged");
  EXPECT_EQ(token_after({"C=1"}, "Cookie: C={token}"), R"("1")");
  EXPECT_EQ(token_after({"c=1; Path=/kv", "c=2; Path=/", "c=3; Path=/kvs", "c=; Path=/kv/; Max-Age=0"}), R"("1")");
  EXPECT_EQ(token_after({"c=1; Path=/admin; Max-Age=0"}), "unchanged");
  for (const std::string end : {"max-age=-1", "Max-Age=0; Expires=Fri, 01 Jan 2100 00:00:00 GMT", "Expires=Thu, 01 Jan 1970 00:00:01 GMT",
                                "expires=Sunday, 06-Nov-94 08:49:37 GMT", "Expires=Sun Nov  6 08:49:37 1994"})
    EXPECT_EQ(token_after({"c=1", "c=deleted; " + end}), kNoToken) << end;
  for (const std::string end : {"Max-Age=9; Expires=Thu, 01 Jan 1970 00:00:01 GMT", "Expires=Tue, 01-Jan-69 00:00:00 GMT", "Expires=soon"})
    EXPECT_EQ(token_after({"c=1; " + end}), R"("1")") << end;
}

TEST(Responses, HaveWildcardsForAWordThatVariesAndForTheEntriesOfAVector) {
  std::vector<Observation> observations(8);
  std::vector<const Observation*> all;
  for (Observation& one : observations) {
    const nlohmann::json body{
        {"cache", all.size() % 2 == 0 ? "warm" : "cold"}, {"pos", {{"n0", all.size() + 1}}}, {"term", all.size() + 1}};
    one.response = parse_response(Protocol::lines, body.dump(), true);
    all.push_back(&one);
  }
  for (const Shape& shape : shapes_of(Protocol::lines, all, {"cache"}))
    EXPECT_EQ(shape.text(), R"({"cache":"{word}","pos":{"n0":{numeric}},"term":{number}})");
}

TEST(Responses, MatchARuleThatHasStarsInPlaceOfASecretOfTheRequests) {
  const RuleSet rules(
      {.write = "PUT /{key}/{value}?api_key=a%2Bb1", .headers = {"X-Key: made-up-7"}, .rules = {{Meaning::acknowledged, {"ok *** ***"}}}});
  const auto meaning_of = [&](const char* text) {
    return rules.interpret({Kind::write, "k0", 1}, parse_response(Protocol::lines, text, true)).meaning;
  };
  EXPECT_EQ(meaning_of("ok a+b1 made-up-7\n"), Meaning::acknowledged);
  EXPECT_EQ(meaning_of("ok a+b1 denied\n"), std::nullopt);
}

TEST(Responses, HaveAChangingFieldIgnoredUnlessItMayStateTheOutcome) {
  std::vector<Observation> observations;
  for (int i = 1; i <= 20; ++i) {
    const nlohmann::json body{
        {"vc", {{"n" + std::to_string(i % 3), i}}},   {"list", {i, 0}},           {"text", std::to_string(i) + "/0"},
        {"status", "committed:" + std::to_string(i)}, {"pair", {"committed", i}}, {"meta", {{"copies", 3}, {"index", i}}}};
    observations.push_back({.response = parse_response(Protocol::lines, body.dump(), true), .phase = Observation::Phase::main});
  }
  const ChangingFields found = changing_fields(observations, {});
  EXPECT_EQ(found.compound, (std::vector<std::string>{"list", "text", "vc"}));
  EXPECT_EQ(found.likely_token, "vc");
}

TEST(Responses, WithoutALengthEndWithTheConnection) {
  EXPECT_EQ(parse_response(Protocol::http, "HTTP/1.0 200 OK\r\n\r\n4", false).state, State::incomplete);
  EXPECT_EQ(parse_response(Protocol::http, "HTTP/1.0 200 OK\r\n\r\n4", true).state, State::unframed);
}

TEST(Responses, OfHandWrittenServersAreAccepted) {
  for (const char* bytes : {"HTTP/1.1 200 OK\nX-Request-Id: a\nContent-Length: 3\n\na\nb", "HTTP/1.1 200\r\nContent-Length: 3\r\n\r\na\nb"})
    EXPECT_EQ(parse_response(Protocol::http, bytes, false).text, "200 a b") << bytes;
}

TEST(Responses, OfRespEndWithTheirLastItem) {
  const std::string bytes = "*3\r\n$4\r\na\r\nb\r\n$-1\r\n*1\r\n:7\r\n";
  EXPECT_EQ(parse_response(Protocol::resp, bytes + "+OK\r\n", false).text, "*3 $4 a b $-1 *1 :7");
  for (std::size_t length = 0; length < bytes.size(); ++length)
    EXPECT_EQ(parse_response(Protocol::resp, bytes.substr(0, length), true).state, State::incomplete) << length;
}

TEST(Responses, ThatAreMalformedOrHugeHaveNotArrived) {
  for (const Protocol protocol : kProtocols)
    EXPECT_EQ(parse_response(protocol, std::string(kResponseBytesMax + 1, '+'), false).state, State::too_long);
  EXPECT_EQ(parse_response(Protocol::http, "hello\r\n\r\n", false).state, State::malformed);
  EXPECT_EQ(parse_response(Protocol::http, "HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\na", false).state, State::too_long);
  EXPECT_EQ(parse_response(Protocol::http, "HTTP/1.1 500 X\r\nContent-Length: 99999\r\n\r\na", false).state, State::malformed);
  EXPECT_EQ(parse_response(Protocol::resp, "$x\r\n", false).state, State::malformed);
  EXPECT_EQ(parse_response(Protocol::lines, "\x1b\xff\n", false).text, "<1B><FF>");
}

Interpretation interpreted(Meaning meaning, const std::string& rule, const std::string& text) {
  const Request request = meaning == Meaning::acknowledged ? Request{Kind::write, "k1", 35} : Request{Kind::read, "k1"};
  return RuleSet({.rules = {{meaning, {rule}}}}).interpret(request, {State::framed, text});
}

TEST(Patterns, FindTheValueInItsPlace) {
  const std::string rule = R"(200 {"key": "{key}", "old": {number}, "new": {value}})";
  EXPECT_EQ(interpreted(Meaning::value, rule, R"(200 {"key":"k1","old":731000034,"new":731000035})").value, 35);
  EXPECT_EQ(interpreted(Meaning::value, rule, R"(200 {"key":"k10","old":731000034,"new":731000035})").meaning, std::nullopt);
  EXPECT_EQ(interpreted(Meaning::value, "200 {any} v={value64} {any}", "200 a v=b v=NzMxMDAwMDM1").value, 35);
  EXPECT_EQ(interpreted(Meaning::value, "200 {value}", "200 {value}").meaning, std::nullopt);
}

TEST(Patterns, AcknowledgeOnlyTheValueThatWasWritten) {
  EXPECT_EQ(interpreted(Meaning::acknowledged, "200 {value}", "200 731000035").meaning, Meaning::acknowledged);
  EXPECT_EQ(interpreted(Meaning::acknowledged, "200 {value}", "200 731000034").meaning, std::nullopt);
}

TEST(Patterns, MatchNoZeroOrNegativeAsANumber) {
  for (const char* text : {"200 index 0", "200 index -1"})
    EXPECT_EQ(interpreted(Meaning::acknowledged, "200 index {number}", text).meaning, std::nullopt) << text;
  EXPECT_EQ(interpreted(Meaning::acknowledged, "200 at {word}", "200 at 2023-11-14T22:13:20.731000001Z").meaning, Meaning::acknowledged);
}

TEST(UnmatchedResponses, AreReportedUnlessTheyLookLikeErrors) {
  const auto of = [](const std::string& text) { return interpreted(Meaning::acknowledged, R"(200 {"code":1,"copies":3})", text); };
  EXPECT_EQ(of(R"(200 {"code":1,"copies":2})").changed_field, "copies");
  EXPECT_EQ(of(R"(200 {"error":null,"term":7})").unmatched, R"(200 {"error":null,"term":{number}})");
  for (const char* error :
       {R"(200 {"code":5,"copies":3})", R"(503 {"code":1,"copies":3})", R"(200 {"error":"no leader"})", R"(200 {"ok":false})"})
    EXPECT_EQ(of(error).unmatched, "") << error;
}

TEST(UnmatchedResponses, ThatResembleAResultAreNeverSilent) {
  const auto of_line = [](Meaning meaning, const std::string& rule, const std::string& line) {
    const Request request{meaning == Meaning::value ? Kind::read : Kind::write, "k1", 35};
    return RuleSet({.protocol = Protocol::lines, .rules = {{meaning, {rule}}}})
        .interpret(request, parse_response(Protocol::lines, line, true));
  };
  EXPECT_EQ(of_line(Meaning::acknowledged, "OK 3", "OK 2\n").changed_field, "OK");
  EXPECT_EQ(of_line(Meaning::value, "OK {value}", "OK 73100\n").changed_field, "{value}");
  EXPECT_EQ(of_line(Meaning::value, "OK {value}", "OK 73100").changed_field, "") << "a crash may have cut it off";
  EXPECT_EQ(of_line(Meaning::value, "VALUE {value}", "VALUE \n").changed_field, "{value}");
  EXPECT_EQ(interpreted(Meaning::missing, "404 error: no key, leader: alpha", "404 error: no key, leader: beta").changed_field, "leader");
  EXPECT_EQ(interpreted(Meaning::missing, "404 error at alpha", "404 error at beta").unmatched, "404 error at beta");
}

TEST(UnmatchedResponses, PreventAPassIfTheyResembleAnAcknowledgement) {
  const std::string rule = R"(200 {"result":"persisted","role":"leader"})";
  for (const char* text :
       {R"(200 {"result":"persisted","role":"follower"})", R"(200 (Via: n1) {"result":"persisted","role":"leader"})", R"(200 {"ok":true})",
        R"(200 {"note":"not the leader","ok":true})", R"(200 {"ok":true,"warning":"replication failed"})", "201 saved locally", "204"})
    EXPECT_EQ(interpreted(Meaning::acknowledged, rule, text).resembled, Meaning::acknowledged) << text;
  for (const char* text : {"200 electing", "200 not saved", "200 only accepted by the leader", R"(200 {"result":"moved","role":"leader"})",
                           R"(200 {"updated":"today"})", "200 gespeichert"})
    EXPECT_NE(interpreted(Meaning::acknowledged, rule, text).changed_field, "") << text;
  for (const char* text : {"200 queued", "503 ok", R"(200 {"ok":true,"state":"queued"})", R"(200 {"ok":false})"})
    EXPECT_EQ(interpreted(Meaning::acknowledged, rule, text).changed_field, "") << text;
  EXPECT_EQ(interpreted(Meaning::acknowledged, R"(200 {"code":1})", R"(200 {"code":3,"ok":1})").changed_field, "");
}

TEST(UnmatchedResponses, PreventAPassIfTheyResembleAValue) {
  const std::string rule = R"(200 {"value":"{value}","version":{number}})";
  for (const char* text : {R"(200 {"value":"731000035","version":0})", R"(200 {"value":"","version":0})",
                           R"(200 {"value":null,"version":2})", R"(200 {"value":"abc","version":2})", R"(200 {"cached":"731000035"})",
                           R"(200 {"value":"731000035","warning":"leader unavailable"})"})
    EXPECT_EQ(interpreted(Meaning::value, rule, text).resembled, Meaning::value) << text;
  EXPECT_EQ(interpreted(Meaning::value, R"(200 {"value":{value}})", R"(200 {"value":-1})").resembled, std::nullopt);
  const RuleSet resp({.protocol = Protocol::resp, .rules = {{Meaning::value, {"$9 {value}"}}}});
  for (const char* text : {"$0", "$3 abc"})
    EXPECT_EQ(resp.interpret({Kind::read, "k1"}, {State::framed, text}).resembled, Meaning::value) << text;
}

TEST(Rejections, HideNoValueAndMayDenyASuccess) {
  const auto meaning = [](Kind kind, const std::string& rejected, const std::string& line) {
    const RuleSet rules({.protocol = Protocol::lines,
                         .rules = {{Meaning::acknowledged, {"OK"}}, {Meaning::value, {"VALUE {value}"}}, {Meaning::rejected, {rejected}}}});
    return rules.interpret({kind, "k1", 35}, parse_response(Protocol::lines, line + "\n", true)).meaning;
  };
  EXPECT_EQ(meaning(Kind::read, "GOT {value} applied=0", "GOT 731000035 applied=0"), std::nullopt);
  EXPECT_EQ(meaning(Kind::read, "GOT {any}", "GOT 731000035 applied=1"), std::nullopt);
  for (const char* line : {"not stored", R"({"stored":false})", "READ ONLY, not accepted", "could not be saved: disk busy"})
    EXPECT_EQ(meaning(Kind::write, line, line), Meaning::rejected) << line;
}

TEST(UnmatchedResponses, AreSuggestedAsPatternsThatMatchThem) {
  const std::string text = "200 " + std::string(5000, '.');
  const std::string suggested = interpreted(Meaning::acknowledged, "200 saved", text).unmatched;
  EXPECT_LT(suggested.size(), text.size());
  EXPECT_EQ(interpreted(Meaning::acknowledged, suggested, text).meaning, Meaning::acknowledged);
}

TEST(Patterns, ForAnIdMatchNoMessage) {
  EXPECT_EQ(interpreted(Meaning::acknowledged, "200 {numeric}", "200 3fa85f64").meaning, Meaning::acknowledged);
  for (const char* text : {"200 ERROR", "200 null"})
    EXPECT_EQ(interpreted(Meaning::acknowledged, "200 {numeric}", text).meaning, std::nullopt);
}

TEST(Patterns, FindAValueBesideAWarningOfACommand) {
  const RuleSet rules({.protocol = Protocol::command, .rules = {{Meaning::value, {"exit 0 {value}"}}, {Meaning::missing, {"exit 0"}}}});
  EXPECT_EQ(rules.interpret({Kind::read, "k1"}, response_of_command(0, "731000035\n", "error: retrying\n")).value, 35);
  EXPECT_EQ(rules.interpret({Kind::read, "k1"}, response_of_command(0, "", "error: no leader\n")).meaning, std::nullopt);
}

TEST(Patterns, HaveNoWildcardForAStatusCode) {
  const Tokens tokens = tokens_of(R"({"code":2000000000,"outcome":40400001,"started":1700000000})");
  std::vector<std::string> wildcards;
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    if (tokens[i].has_digit()) wildcards.push_back(usual_wildcard(tokens, i));
  }
  EXPECT_EQ(wildcards, (std::vector<std::string>{"", "", "{number}"}));
}

TEST(UnmatchedResponses, ThatEndAfterAGreetingAreTruncated) {
  const RuleSet rules({.protocol = Protocol::lines, .rules = {{Meaning::value, {"hello {value} end"}}, {Meaning::missing, {"hello end"}}}});
  EXPECT_EQ(rules.interpret({Kind::read, "k1"}, parse_response(Protocol::lines, "hello\n", true)).unmatched, "");
}

}  // namespace
}  // namespace clio::api
