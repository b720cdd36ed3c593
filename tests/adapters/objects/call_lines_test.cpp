// The fast reader of operations on a user's object gives the rows that the careful one gives.
#include <gtest/gtest.h>

#include <random>
#include <tuple>

#include "adapters/formats/native/call_line.hpp"
#include "base/json/fast_json.hpp"
#include "tests/adapters/objects/text_object.hpp"

namespace clio {
namespace {

/// A line with some of these members, of which a few are wrong or stand twice.
std::string random_call_line(std::mt19937& random) {
  static const std::vector<std::vector<std::string>> kMembers{
      {R"("process":1)", R"("process":"a")", R"("process":2.0)", R"("process":null)"},
      {R"("op":"f")", R"("op":"read")", R"("op":"cas")", R"("op":"g")"},
      {R"("call":1)", R"("call":2)", R"("call":1.5)"},
      {R"("return":5)", R"("return":null)", R"("return":9223372036854775807)"},
      {R"("status":"fail")", R"("status":"unknown")", R"("status":"ok")", R"("status":1)"},
      {R"("value":{"b":[1,0.5],"a":null})", R"("value":18446744073709551615)", R"("value":1,"value":2)"},
      {R"("result":null)", R"("result":{"z":{},"":"\n"})", R"("result":{"a":1,"a":2})"},
      {R"("node":"n")", R"("node":3)", R"("node":[])"},
      {R"("key":"k","version":2)", R"("success":true,"name":"x")", R"("x":1,"x":1)", R"("txn":1)"}};
  std::string line;
  for (std::size_t i = 0; i < kMembers.size(); ++i) {
    if (random() % (i < 3 ? 10 : 2) != 0) line += (line.empty() ? "" : ",") + kMembers[i][random() % kMembers[i].size()];
  }
  return "{" + line + "}";
}

TEST(CallLines, AreReadAlikeByBothReaders) {
  std::mt19937 random(1);
  for (const std::string body : {"", "return op.node"}) {
    native::CallLineReader reader(test::object_of("function f(state, op) " + body + " end read, cas = f, f"));
    HistoryBuilder builder;
    const auto meaning = [](const native::Line& line) {
      const Operation& row = line.rows.at(0);
      return std::tuple(row.process, row.key, row.node, row.expected, row.value, row.success, row.status, row.call, row.response,
                        line.seen.has(native::Field::call), line.seen.has(native::Field::response), line.return_given);
    };
    int taken = 0;
    for (int round = 0; round < 4000; ++round) {
      const std::string text = random_call_line(random);
      native::Line fast, careful;
      if (!reader.read_fast(text, builder, fast)) continue;
      ++taken;
      const Result<Json, JsonFault> json = parse_json_carefully(text);
      ASSERT_TRUE(json.has_value()) << text;
      std::vector<std::string> errors;
      reader.read(*json, builder, careful, errors);
      ASSERT_TRUE(errors.empty()) << text;
      EXPECT_TRUE(meaning(fast) == meaning(careful)) << text;
    }
    EXPECT_GT(taken, 100);
  }
}

}  // namespace
}  // namespace clio
