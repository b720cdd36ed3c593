#include "adapters/formats/json/json.hpp"

#include <gtest/gtest.h>

#include "tests/adapters/native_text.hpp"

namespace clio {
namespace {

using test::written_native;

History json(std::string_view text, const ReadOptions& options = {}) { return test::history_of(read_json, text, options); }

std::string json_complaint(std::string_view text, const ReadOptions& options = {}) {
  const HistoryOrErrors history = test::read_padded(read_json, text, options);
  return history ? "" : history.error().front().message;
}

constexpr const char* kPutGet = R"({"clio":1}
{"process":"ann","op":"write","key":"x","value":1,"call":1,"return":2}
{"process":"bob","op":"read","key":"x","value":1,"call":3,"return":4}
)";

TEST(Json, ReadsOperationsInEveryArrangement) {
  const std::string put = R"({"client":"ann","action":"put","key":"x","value":1,"start":1,"end":2})",
                    get = R"({"client":"bob","action":"get","key":"x","result":1,"start":3,"end":4})";
  const std::string pretty =
      "{\n  \"client\": \"ann\",\n  \"action\": \"put\",\n  \"key\": \"x\",\n  \"value\": 1,\n  \"start\": 1,\n  \"end\": 2\n}\n";
  for (const std::string& text :
       {put + "\n" + get + "\n", "[" + put + ",\n" + get + "]", "[" + put + ",\n" + get + ",\n]", pretty + get,
        "{\"operations\":[" + put + "," + get + "]}",
        "[{\"client\":\"ann\",\"operations\":[" + put + "]},{\"client\":\"bob\",\"operations\":[" + get + "]}]"}) {
    EXPECT_EQ(written_native(json(text)), kPutGet) << text;
    EXPECT_EQ(recognise("", text), format_named("json")) << text;
  }
}

TEST(Json, TakesWhatAnObjectAroundTheOperationsSays) {
  const History h = json(R"({"name":"run 5","seed":7,"operations":[{"client":0,"op":"enq","value":3}],"object":"queue"})");
  EXPECT_EQ(h.header().name, "run 5");
  EXPECT_EQ(h.object(), Object::queue);
  ASSERT_FALSE(h.header().notes.empty());
  EXPECT_EQ(h.header().notes.front().text, "ignored these fields outside the array of operations: 'seed'");
  EXPECT_EQ(written_native(
                json(R"([{"client":0,"start":1,"end":2,"ops":[{"op":"put","key":"x","value":1},{"op":"get","key":"y","value":null}]}])")),
            "{\"clio\":1}\n{\"process\":0,\"txn\":[{\"op\":\"write\",\"key\":\"x\",\"value\":1},{\"op\":\"read\",\"key\":\"y\",\"value\":"
            "null}],\"call\":1,\"return\":2}\n");
  EXPECT_EQ(json(R"({"history":[{"client":0,"op":"get","value":null}],"faults":[{"at":5}]})").header().notes.front().text,
            "ignored these fields outside the array of operations: 'faults'");
  EXPECT_TRUE(json(R"([{"client":0,"txn":[{"op":"put","key":"x","value":1}]}])").transactional());
  EXPECT_TRUE(json_complaint(R"([{"client":0,"ops":[{"op":"put","key":"x","value":1}]}])")
                  .ends_with("rename the field to \"operations\".\n  - If they form a transaction: clio check --columns txn=ops FILE"));
  EXPECT_TRUE(json(R"([{"client":0,"ops":[{"op":"put","key":"x","value":1}]}])", {.columns = {{"txn", "ops"}}}).transactional());
}

TEST(Json, TakesTheNativeFormatInAnArrayOrSpreadOut) {
  const std::string header = R"({"clio":1,"name":"five","initial":{"x":5}})",
                    read = R"({"process":0,"op":"read","key":"x","value":5,"call":0,"return":1})";
  const std::string lines = header + "\n" + read + "\n";
  std::string spread;
  for (const char c : lines) spread += c == ',' || c == '{' ? std::string(1, c) + "\n  " : std::string(1, c);
  for (const std::string& text : {"[" + header + ",\n" + read + "]", spread}) {
    EXPECT_EQ(recognise("", text), format_named("json")) << text;
    EXPECT_EQ(written_native(json(text)), lines) << text;
  }
  EXPECT_EQ(recognise("", lines), format_named("native"));
  EXPECT_EQ(json_complaint("[{\"clio\":2}," + read + "]"),
            "\"clio\" is the number 2; expected 1, the only version of the format that Clio supports");
}

TEST(Json, NamesACommentAboveTheOperations) {
  const std::string text = "// exported\n[\n  {\"client\":\"ann\",\"action\":\"put\",\"key\":\"x\",\"value\":1}\n]\n";
  EXPECT_EQ(recognise("", text), format_named("json"));
  EXPECT_EQ(json_complaint(text), "column 1: found '// exported'; expected an operation as a JSON object");
}

TEST(Json, PairsEventsWithOtherNamesThanJepsens) {
  const char* text = R"([{"type":"invoke","f":"write","value":3,"time":0,"client":"ann"},{"type":"ok","f":"write","time":5,"client":"ann"},
{"type":"invoke","f":"read","time":5,"client":"ann"},{"type":"ok","f":"read","value":3,"time":5,"client":"ann"}])";
  EXPECT_EQ(recognise("", text), format_named("jepsen-json")) << "which knows clients by other names, too";
  EXPECT_EQ(written_native(json(text)),
            "{\"clio\":1}\n{\"process\":\"ann\",\"op\":\"write\",\"value\":3,\"call\":0,\"return\":5}\n{\"process\":\"ann\",\"op\":"
            "\"read\",\"value\":3,\"call\":6,\"return\":6}\n");
}

TEST(Json, KeepsTheTypesOfValues) {
  EXPECT_EQ(
      written_native(json(
          R"([{"client":"2","op":"put","key":5.0,"value":"1"},{"client":1,"op":"get","key":5,"value":NaN},{"client":1,"op":"get","key":5,"value":"NaN"},{"client":1,"op":"get","key":5,"value":"\u00e4\n"}])")),
      "{\"clio\":1}\n{\"process\":\"2\",\"op\":\"write\",\"key\":5,\"value\":\"1\"}\n{\"process\":1,\"op\":\"read\",\"key\":5,\"value\":"
      "null}\n{\"process\":1,\"op\":\"read\",\"key\":5,\"value\":\"NaN\"}\n"
      "{\"process\":1,\"op\":\"read\",\"key\":5,\"value\":\"\u00e4\\n\"}\n");
}

TEST(Json, IsToldFromOtherFormatsByTheNamesOfMembers) {
  for (const char* text : {R"({"process":0,"op":"write","key":"data","value":"committed","call":0,"return":5})",
                           R"({"clio":1,"name":"type"})", R"({"name":"a"})", "{}", "{", R"({"process":0})",
                           R"({"annotation":"x","begin":1})", R"({"process":0,"txn":[{"op":"read","key":"invoke","value":1}]})"}) {
    EXPECT_EQ(names_in_json(text), JsonNames::native) << text;
  }
  for (const char* text : {R"({"process":0,"type":"invoke","f":"read","value":null})", R"([{"type":"ok","value":[["r","x",1]]}])",
                           R"([{"value":[["w","x",1]],"f":"txn","process":0}])"}) {
    EXPECT_EQ(names_in_json(text), JsonNames::jepsen) << text;
  }
  for (const char* text :
       {R"({"client":0})", R"({"operations":[{"process":0}]})", R"({"name":"x","operations":[{"process":0}]})", "[]", "[1]"}) {
    EXPECT_EQ(names_in_json(text), JsonNames::own) << text;
  }
  for (const char* text :
       {R"([{"process":0,"op":"read"}])", "{\n\"process\":0}", R"({"process":0,"op":"get","key":1})",
        R"({"process":0,"op":"read","valeu":1})", R"({"client":"committed","action":"put","key":"events"})",
        R"({"process":0,"op":"read","call":0.5})", "{\"process\":0,\"op\":\"read\"}\n{\"process\":0,\"op\":\"read\",\"error\":\"type\"}"}) {
    EXPECT_EQ(names_in_json(text), JsonNames::operations) << text;
  }
  for (const char* text : {"", "{:process 0}", "[:a]", "x", "3"}) EXPECT_EQ(names_in_json(text), JsonNames::none) << text;
}

}  // namespace
}  // namespace clio
