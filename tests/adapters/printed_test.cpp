// Operations as programs print them into their logs.
#include "adapters/formats/json/printed.hpp"

#include <gtest/gtest.h>

#include "adapters/formats/json/json.hpp"
#include "tests/adapters/native_text.hpp"
#include "tests/support/note_texts.hpp"

namespace clio {
namespace {

const std::string kExpected =
    "{\"process\":\"ann\",\"op\":\"write\",\"key\":\"x\",\"value\":\"a b\",\"call\":0,\"return\":5}\n"
    "{\"process\":\"bob\",\"op\":\"read\",\"key\":\"x\",\"value\":null,\"call\":6,\"return\":9}\n";

std::string operations(std::string_view text, std::vector<std::string>& notes) {
  const HistoryOrErrors history = test::read_padded(read_json, text, {});
  if (!history) return history.error().front().message;
  notes = note_texts(history->header());
  const std::string native = test::written_native(*history, {.lossy = true});
  return native.substr(native.find('\n') + 1);
}

struct Case {
  const char* name;
  const char* text;
  std::vector<std::string> notes;
};

class PrintedOperations : public testing::TestWithParam<Case> {};

TEST_P(PrintedOperations, AreRead) {
  EXPECT_TRUE(prints_operations(GetParam().text));
  EXPECT_EQ(recognise("bench.log", GetParam().text), format_named("json"));
  std::vector<std::string> notes;
  EXPECT_EQ(operations(GetParam().text, notes), kExpected);
  EXPECT_EQ(notes, GetParam().notes);
}

INSTANTIATE_TEST_SUITE_P(
    Logs, PrintedOperations,
    testing::Values(Case{"ObjectsBehindDates",
                         "12:00:01 INFO {\"client\":\"ann\",\"op\":\"put\",\"key\":\"x\",\"value\":\"a b\",\"start\":0,\"end\":5}\n"
                         "12:00:02 INFO ready\n"
                         "12:00:03 INFO {\"client\":\"bob\",\"op\":\"get\",\"key\":\"x\",\"value\":null,\"start\":6,\"end\":9}\n",
                         {"the text before the operation on each line was ignored, such as '12:00:01 INFO'",
                          "1 line contains no operation and was skipped (first: line 2)"}},
                    Case{"Pairs",
                         "level=info client=ann op=put key=x value=\"a b\" start=0 end=5\n"
                         "level=info client=bob op=get key=x value=null, start=6, end=9\r\n",
                         {}},
                    Case{"PythonsDicts",
                         "{'client': 'ann', 'op': 'put', 'key': 'x', 'value': 'a b', 'start': 0, 'end': 5}\n"
                         "{'client': 'bob', 'op': 'get', 'key': 'x', 'value': None, 'start': 6, 'end': 9}\n",
                         {}},
                    Case{"PythonsDictsBehindLevels",
                         "INFO:bench:{'client': \"ann\", 'op': 'put', 'key': 'x', 'value': 'a b', 'start': 0, 'end': 5}\n"
                         "INFO:bench:{'client': 'bob', 'op': 'get', 'key': 'x', 'value': None, 'start': 6, 'end': 9}\n",
                         {"the text before the operation on each line was ignored, such as 'INFO:bench:'"}}),
    [](const auto& of) { return std::string(of.param.name); });

TEST(Printed, KeepsQuotesAndTuplesOfPython) {
  const auto printed =
      json_of_printed("[{'process': 0, 'op': 'write', 'value': 'it\\'s \"x\"'}, {'process': (1,), 'op': 'read', 'ok': True}]");
  ASSERT_TRUE(printed);
  EXPECT_EQ(printed->json,
            "[{\"process\": 0, \"op\": \"write\", \"value\": \"it's \\\"x\\\"\"}, {\"process\": [1], \"op\": \"read\", \"ok\": true}]");
}

TEST(Printed, IsNoJsonAndNoOtherText) {
  for (const char* text :
       {"", "{\"process\":0,\"op\":\"read\"}\n", "[{\"process\":0,\"op\":\"read\"}]", "a=1 b=2\n", "INFO {\"user\":\"ann\"}\n",
        "\xEF\xBB\xBF{\"process\":0,\"op\":\"read\"}\n", "INFO jepsen.util - 0\t:invoke\t:read\tnil\n"})
    EXPECT_FALSE(json_of_printed(text)) << text;
}

TEST(Printed, NamesTheLineThatWasCutOff) {
  const std::string cut = "t1 {\"client\":1,\"op\":\"put\",\"value\":1}\nt2 {\"client\":1,\"op\":\"pu\n";
  const HistoryOrErrors history = test::read_padded(read_json, cut, {});
  ASSERT_FALSE(history);
  EXPECT_EQ(history.error().front().line, 2u);
}

TEST(Json, FindsOperationsInObjectsAroundThem) {
  std::vector<std::string> notes;
  const std::string write = R"({"client":"ann","op":"put","key":"x","value":"a b","start":0,"end":5})",
                    read = R"({"client":"bob","op":"get","key":"x","value":null,"start":6,"end":9})";
  EXPECT_EQ(operations("{\"status\":\"ok\",\"data\":{\"items\":[" + write + "," + read + "]}}", notes), kExpected);
  EXPECT_EQ(notes, std::vector<std::string>{"ignored these fields outside the array of operations: 'status'"});
  EXPECT_EQ(operations("{\"level\":\"info\",\"event\":" + write + "}\n{\"level\":\"info\",\"event\":" + read + "}\n", notes), kExpected);
  EXPECT_EQ(
      operations("{\"hits\":{\"total\":2,\"hits\":[{\"_id\":\"1\",\"_source\":" + write + "},{\"_id\":\"2\",\"_source\":" + read + "}]}}",
                 notes),
      kExpected);
}

}  // namespace
}  // namespace clio
