// OpenTelemetry's spans, as the collector's file exporter writes them.
#include <gtest/gtest.h>

#include <format>

#include "tests/adapters/asked_tables.hpp"
#include "tests/adapters/native_text.hpp"

namespace clio {
namespace {

std::string otlp_attribute(const std::string& key, const std::string& value, const std::string& kind = "stringValue") {
  return std::format(R"({{"key":"{}","value":{{"{}":{}}}}})", key, kind, kind == "stringValue" ? '"' + value + '"' : value);
}

/// `start` has two digits. `more` are further fields, each with a comma before it.
std::string otlp_span(const std::string& name, int start, const std::string& attributes, const std::string& more = "") {
  return std::format(R"({{"traceId":"{0:032}","spanId":"{0:016}","name":"{1}","kind":3,"startTimeUnixNano":"17990000000000000{0}",)"
                     R"("endTimeUnixNano":"17990000000000000{2}","attributes":[{3}]{4}}})",
                     start, name, start + 2, attributes, more);
}

std::string otlp_line(const std::string& spans, const std::string& resource = "") {
  return R"({"resourceSpans":[{"resource":{"attributes":[)" + resource + R"(]},"scopeSpans":[{"scope":{},"spans":[)" + spans + "]}]}]}\n";
}

const std::string kCartOfAnn = otlp_attribute("client", "ann") + "," + otlp_attribute("key", "cart");
const std::string kCartWithA = kCartOfAnn + "," + otlp_attribute("value", "a");
const std::string kStaleSpans = otlp_span("SET", 10, kCartWithA) + "," + otlp_span("GET", 20, kCartOfAnn);

/// The operations in the native format, or the line and the message of the first error.
std::string operations_of_spans(const std::string& text, const std::string& mapping = "") {
  const auto loaded = load_bytes("t", text, test::typed_options(mapping));
  if (!loaded) return std::format("{}: {}", loaded.error().front().line, loaded.error().front().message);
  const std::string native = test::written_native(loaded->history, {.lossy = true});
  return native.substr(native.find('\n') + 1);
}

TEST(Spans, AreRowsInTimeOrderWithTheirOwnLines) {
  const auto loaded = load_bytes("t", otlp_line(otlp_span("GET", 20, kCartOfAnn)) + otlp_line("\n" + otlp_span("SET", 10, kCartWithA)), {});
  ASSERT_TRUE(loaded) << loaded.error().front().message;
  const History& history = loaded->history;
  ASSERT_EQ(history.size(), 2U);
  EXPECT_EQ(history.kind(OpId{0}), Kind::write);
  EXPECT_EQ(history.line(OpId{0}), 3U);
  EXPECT_EQ(history.line(OpId{1}), 1U);
  EXPECT_EQ(history.call(OpId{1}) - history.response(OpId{0}), 8);
  EXPECT_EQ(history.header().time_unit.exponent, -9);
  EXPECT_EQ(note_texts(history.header()), std::vector<std::string>{});
  EXPECT_EQ(check(history, kLinearizable).answer, Answer::violated);
}

TEST(Spans, AttributesKeepTheirTypes) {
  const auto written = [](const std::string& kind, const std::string& value) {
    return operations_of_spans(otlp_line(otlp_span("SET", 10, kCartOfAnn + "," + otlp_attribute("value", value, kind))));
  };
  EXPECT_TRUE(written("intValue", R"("9007199254740993")").contains(R"("value":9007199254740993,)"));
  EXPECT_TRUE(written("intValue", "5").contains(R"("value":5,)"));
  EXPECT_TRUE(written("stringValue", "5").contains(R"("value":"5",)"));
  EXPECT_TRUE(written("stringValue", R"(a\u0062)").contains(R"("value":"ab",)"));
  EXPECT_TRUE(written("doubleValue", "2.5").contains(R"("value":2.5,)"));
  EXPECT_TRUE(written("boolValue", "false").contains(R"("value":false,)"));
  EXPECT_TRUE(written("bytesValue", R"("YQ==")").contains(R"("value":"YQ==",)"));
  EXPECT_TRUE(written("arrayValue", R"({"values":[{"intValue":"1"},{"stringValue":"a"},{}]})").contains(R"("value":[1,"a",null],)"));
  EXPECT_TRUE(written("arrayValue", "{}").contains(R"("value":[],)"));
  EXPECT_TRUE(written("kvlistValue", R"({"values":[{"key":"a","value":{"intValue":"1"}}]})").contains("found an object as a value"));
}

TEST(Spans, AnErrorIsNeverASuccess) {
  const auto verdict = [](const std::string& more) {
    return test::answer_to(otlp_line(otlp_span("SET", 10, kCartWithA, more) + "," + otlp_span("GET", 20, kCartOfAnn))).verdict;
  };
  for (const char* more :
       {R"(,"status":{"code":2})", R"(,"status":{"code":"STATUS_CODE_ERROR"})", R"(,"status":{"message":"OK","code":2})",
        R"(,"status":{"code":2,"message":"none"})", R"(,"status":{"code":2,"message":"01003"})",
        R"(,"status":{"code":2,"message":"i/o timeout"})", R"(,"events":[{"name":"exception"}])", R"(,"droppedAttributesCount":1)"})
    EXPECT_NE(verdict(more), "violated") << more;
  EXPECT_EQ(verdict(R"(,"status":{"code":2})"), "satisfied");
  for (const char* more : {R"(,"status":{})", R"(,"status":null)", R"(,"status":{"code":1})", R"(,"events":[{"name":"sent"}],"flags":256)"})
    EXPECT_EQ(verdict(more), "violated") << more;
}

TEST(Spans, AnErrorMessageCanBeMapped) {
  const std::string failed =
      otlp_span("SET", 10, kCartWithA + "," + otlp_attribute("error.type", "ReplyError"), R"(,"status":{"code":2,"message":"READONLY"})");
  const std::string text = otlp_line(failed + "," + otlp_span("GET", 20, kCartWithA));
  EXPECT_TRUE(test::answer_to(text).says("1 operation is treated as unknown")) << test::answer_to(text).said;
  EXPECT_EQ(test::answer_to(text, test::typed_options("fail=READONLY")).verdict, "violated");
}

TEST(Spans, OtherSpansAndSignalsAreSkippedWithANote) {
  const std::string request = otlp_attribute("client", "ann") + "," + otlp_attribute("http.request.method", "GET") + "," +
                              otlp_attribute("http.response.status_code", R"("200")", "intValue");
  const std::string others = otlp_line(otlp_span("GET", 11, request) + "," + otlp_span("checkout", 12, ""));
  const test::TableAnswer answer = test::answer_to("{\"resourceMetrics\":[]}\n" + others + otlp_line(kStaleSpans));
  EXPECT_EQ(answer.verdict, "violated") << answer.said;
  EXPECT_TRUE(answer.says("2 rows were skipped") && answer.says("skipped 'resourceMetrics'")) << answer.said;
  const std::string flush = otlp_span("FLUSHALL", 15, otlp_attribute("client", "ann") + "," + otlp_attribute("db.system", "redis"));
  EXPECT_TRUE(operations_of_spans(otlp_line(kStaleSpans) + otlp_line(flush)).starts_with("2: found the operation 'FLUSHALL'"));
}

TEST(Spans, AnAttributeOverridesTheNameOfTheSpan) {
  const std::string write = otlp_span("GET", 10, kCartWithA + "," + otlp_attribute("db.operation.name", "SET"));
  EXPECT_EQ(operations_of_spans(otlp_line(write + "," + otlp_span("GET", 20, kCartOfAnn))), operations_of_spans(otlp_line(kStaleSpans)));
  EXPECT_TRUE(operations_of_spans(otlp_line(write), "op=name").contains(R"("op":"read")"));
}

TEST(Spans, StandardAttributesOfTheResourceAreUsedOnlyIfMapped) {
  const std::string cart = otlp_attribute("thread.id", "1", "intValue") + "," + otlp_attribute("key", "cart");
  const auto resource = [](const std::string& instance) {
    return otlp_attribute("service.instance.id", instance) + "," + otlp_attribute("service.version", "7") + "," +
           otlp_attribute("process.command", "shop");
  };
  const std::string text = otlp_line(otlp_span("SET", 10, cart + "," + otlp_attribute("value", "a")), resource("a")) +
                           otlp_line(otlp_span("GET", 20, cart), resource("b"));
  EXPECT_EQ(test::verdicts_of_readings(text, kReadYourWrites), "asks: satisfied violated");
  const std::string operations = operations_of_spans(text, "process=service.instance.id");
  EXPECT_TRUE(operations.contains(R"("process":"b")") && !operations.contains("version")) << operations;
  EXPECT_TRUE(operations_of_spans(text, "process=traceId").contains(R"("process":"00000000000000000000000000000020")"));
}

TEST(Spans, ErrorsNameTheLine) {
  const std::string good = otlp_line(kStaleSpans);
  EXPECT_TRUE(operations_of_spans(good + good.substr(0, 150)).starts_with("2: "));
  EXPECT_TRUE(operations_of_spans(good + "{\"resourceSpans\":\n{}}").starts_with("3: column 1: found '{}}'; expected a JSON array"));
  EXPECT_EQ(operations_of_spans(good + R"({"client":"ann"})"), "2: found 'client'; expected 'resourceSpans'");
  EXPECT_TRUE(operations_of_spans(good + otlp_line(otlp_span("GET", 30, kCartOfAnn + "," + kCartOfAnn)))
                  .starts_with("2: found the attribute 'client' more than once"));
  EXPECT_TRUE(operations_of_spans(R"({"resourceLogs":[]})").contains("without spans"));
}

}  // namespace
}  // namespace clio
