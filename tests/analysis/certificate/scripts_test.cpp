// Certificates of users' objects: the verifier asks the script, and says so where it relies on recognising the script as a built-in object.
#include <gtest/gtest.h>

#include <string>

#include "adapters/format.hpp"
#include "adapters/objects/lua_object.hpp"
#include "checker/history/digest.hpp"
#include "src/analysis/verify/verify.hpp"

namespace clio {
namespace {

History history_of_script(const std::string& file, const std::string& script, const std::string& lines) {
  const std::string padded = lines + std::string(kPaddingBytes, '\0');
  const ReadOptions options{.object = lua_object(file, script).value()};
  return read_text(*format_named("native"), std::string_view(padded).substr(0, lines.size()), options).value();
}

verify::Answer verify_violation(const History& history, const std::string& only) {
  return verify::verify(history, "clio-certificate 1\nmodel linearizable\nverdict violated\nhistory " + digest(history) + "\n" + only);
}

TEST(ScriptCertificate, SaysWhenItReliesOnRecognition) {
  const History history = history_of_script(
      "jobs.lua", "function put(state, op) table.insert(state, op.value) end function take(state) return table.remove(state, 1) end",
      R"({"process":0,"op":"put","value":1,"call":0,"return":1}
{"process":0,"op":"take","result":1,"call":2,"return":3}
{"process":0,"op":"put","value":2,"call":4,"return":5}
{"process":0,"op":"put","value":3,"call":6,"return":7}
{"process":0,"op":"take","result":3,"call":8,"return":9}
)");
  const verify::Answer whole = verify_violation(history, "only 0 1 2 3 4\n"), part = verify_violation(history, "only 2 3 4\n");
  EXPECT_EQ(whole.outcome, verify::Ruling::accepted);
  EXPECT_EQ(whole.message, "linearizable is violated");
  EXPECT_EQ(part.outcome, verify::Ruling::accepted);
  EXPECT_NE(part.message.find("if the script behaves like the built-in queue"), std::string::npos) << part.message;
}

const std::string kJoiningScript =
    "function add(state, op) state.v = (state.v or '') .. op.value end function get(state) return state.v or '' end\n";

std::string joining_lines(const std::string& second_read) {
  return R"({"process":0,"op":"add","value":"a","call":0,"return":1}
{"process":1,"op":"get","result":"a","call":2,"return":3}
{"process":0,"op":"add","value":"b","call":4,"return":5}
{"process":1,"op":"get","result":")" +
         second_read + R"(","call":6,"return":7}
{"process":0,"op":"add","value":"c","call":8,"return":9}
)";
}

/// Written by 0001995, which recognised the script as a text and so left out the first read.
TEST(ScriptCertificate, OfARecognisedTextIsStillAccepted) {
  const verify::Answer answer =
      verify::verify(history_of_script("text.lua", kJoiningScript, joining_lines("a")),
                     "clio-certificate 1\nmodel linearizable\nverdict violated\nhistory 54093b50aeba0c72\nonly 0 2 3\n");
  EXPECT_EQ(answer.outcome, verify::Ruling::accepted);
  EXPECT_EQ(answer.message, "linearizable is violated");
}

/// The later operations overlap each other to the end of the history, but none can come before the violation.
TEST(ScriptCertificate, NeedsNoOperationsAfterTheNamedOnes) {
  std::string lines = joining_lines("a");
  for (int i = 0; i < 3000; ++i) {
    lines += "{\"process\":" + std::to_string(2 + i % 3) + R"(,"op":"add","value":"d","call":)" + std::to_string(7 + 2 * i) +
             ",\"return\":" + std::to_string(10 + 2 * i) + "}\n";
  }
  const History history = history_of_script("text.lua", kJoiningScript, lines);
  const std::string certificate = "clio-certificate 1\nmodel linearizable\nverdict violated\nhistory " + digest(history) + "\nonly 0 2 3\n";
  EXPECT_EQ(verify::verify(history, certificate, 1'000'000).message, "linearizable is violated");
}

TEST(ScriptCertificate, ProvesNothingByLeavingOperationsOut) {
  const History history = history_of_script("text.lua", kJoiningScript, joining_lines("ab"));
  for (const char* const only : {"only 3\n", "only 0 3\n", "only 2 3\n", "only 1 3 4\n"}) {
    EXPECT_EQ(verify_violation(history, only).outcome, verify::Ruling::refused) << only;
  }
}

}  // namespace
}  // namespace clio
