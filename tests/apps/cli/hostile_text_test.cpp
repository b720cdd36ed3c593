// No command prints a control character that came from a file or a name, wherever the text stands.

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <string>
#include <vector>

#include "checker/support/unprintable.hpp"
#include "src/support/text/words.hpp"
#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

using test::run_clio;
using test::Said;

// One of Clio's own colours, a title, a bell, a wiped line, DEL, C1's introducer of commands, and a turned direction.
constexpr const char* kInJson = "a\\u001b[31mb\\u001b]0;t\\u0007c\\r\\u001b[K\\u0008\\u007f\\u009b95m\\u202ed";
constexpr const char* kHostile = "a\033[31mb\033]0;t\007c\r\033[K\010\177\302\23395m\342\200\256d";

std::string with_replaced(std::string text, const std::string& from, const std::string& to) {
  for (std::size_t at = 0; (at = text.find(from, at)) != std::string::npos; at += to.size()) text.replace(at, from.size(), to);
  return text;
}

/// Clio's own colours taken away, nothing that a terminal obeys or hides is left but newlines.
void expect_printable(const Said& said, const std::string& what) {
  std::string text = said.text;
  EXPECT_EQ(text.find("a\033[31mb"), std::string::npos) << what << " takes a file's colour for its own";
  for (const char* code : {"0", "1", "2", "31", "32", "33", "34", "35", "36"})
    text = with_replaced(text, "\033[" + std::string(code) + "m", "");
  for (std::size_t i = 0; i < text.size(); ++i) {
    const Unprintable found = unprintable_at(text, i);
    if (found.bytes == 0 || text[i] == '\n') continue;
    ADD_FAILURE() << what << " prints U+" << std::hex << static_cast<unsigned>(found.character) << " at " << std::dec << i << ":\n"
                  << text.substr(i < 80 ? 0 : i - 80, 160);
    return;
  }
  EXPECT_NE(text, "") << what;
}

class HostileText : public testing::Test {
 protected:
  /// Runs the command as it is and, where it knows colours, with them.
  static void try_out(const std::vector<std::string>& arguments, bool colours = true) {
    std::string what = "clio";
    for (const std::string& argument : arguments) what += " " + argument;
    expect_printable(run_clio(arguments), what);
    if (!colours) return;
    std::vector<std::string> coloured = arguments;
    coloured.insert(coloured.begin() + 1, "--color=always");
    expect_printable(run_clio(coloured), what + " in colours");
  }

  [[nodiscard]] std::string with_json(const std::string& name, const std::string& text) const {
    return folder_.write(name, with_replaced(text, "@", kInJson));
  }

  test::TemporaryFolder folder_;
  const std::string name_ =
      std::string("x") + with_replaced(kHostile, "\010", "") + ".jsonl";  // no name holds '/' or NUL, and all else may stand there
  const std::string operations_ = with_json(
      name_,
      "{\"clio\":1,\"name\":\"@\",\"about\":\"@\",\"expect\":{\"linearizable\":true},\"initial\":\"@\"}\n"
      "{\"annotation\":\"@\",\"begin\":5,\"end\":20,\"node\":\"@\"}\n"
      "{\"process\":\"@\",\"op\":\"write\",\"key\":\"@\",\"value\":\"@1\",\"call\":0,\"return\":4,\"node\":\"@\",\"version\":1}\n"
      "{\"process\":\"@\",\"op\":\"write\",\"key\":\"@\",\"value\":\"@2\",\"call\":5,\"return\":6,\"node\":\"@\",\"version\":2}\n"
      "{\"process\":\"r@\",\"op\":\"read\",\"key\":\"@\",\"value\":\"@1\",\"call\":10,\"return\":14,\"node\":\"n@\",\"version\":1}\n");
  const std::string transactions_ = with_json(
      "transactions.jsonl",
      "{\"clio\":1,\"name\":\"@\"}\n"
      "{\"process\":\"@\",\"txn\":[{\"op\":\"write\",\"key\":\"@\",\"value\":\"@\"},{\"op\":\"read\",\"key\":\"y@\",\"value\":null}]}\n"
      "{\"process\":\"r@\",\"txn\":[{\"op\":\"write\",\"key\":\"y@\",\"value\":\"@\"},{\"op\":\"read\",\"key\":\"@\",\"value\":null}]}\n");
};

TEST_F(HostileText, OfHistoriesIsShownAsText) {
  for (const std::string& history : {operations_, transactions_}) {
    try_out({"check", history});
    try_out({"check", "--json", "--witness", history});
    try_out({"check", "--witness", "--picture", history});
    try_out({"check", "--dot", "-", history});
    try_out({"check", "--junit", "-", history});
    try_out({"check", "--key", kHostile, history});
    try_out({"check", "--key", "nothing", history});
    try_out({"lint", history});
    try_out({"stats", history});
    try_out({"litmus", history});
    for (const char* form : {"ascii", "svg", "tikz", "dot"}) {
      try_out({"draw", "--as", form, history}, false);
      try_out({"draw", "--as", form, "--what", "counterexample", history}, false);
      try_out({"draw", "--as", form, "--what", "witness", history}, false);
    }
    try_out({"convert", "--to", "dbcop-text", history, "-"}, false);
    try_out({"convert", "--to", "csv", history, folder_ / (std::string(kHostile) + "/none.csv")}, false);
  }
}

TEST_F(HostileText, OfBrokenFilesIsShownAsText) {
  for (const char* text : {"{\"process\":0,\"op\":\"@\",\"key\":1}\n", "{\"@\":0}\n",
                           "{\"process\":0,\"op\":\"read\",\"key\":1,\"value\":2,\"call\":\"@\"}\n"})
    try_out({"check", with_json("broken.jsonl", text)});
  for (const char* name : {"a.jsonl", "a.history", "a.csv", "a.edn", "a.plume", "a.log", "a.hist", "a.axe", "a.unknown", "a.rec"}) {
    for (const std::string& text : {std::string(kHostile) + "\n", "P1: W(" + std::string(kHostile) + ")1\n",
                                    "process,op," + std::string(kHostile) + "\n0,1,2\n", "{:type :" + std::string(kHostile) + "}\n"}) {
      const std::string broken = folder_.write(name, text);
      try_out({"check", broken});
      try_out({"lint", broken});
      try_out({"litmus", broken});
    }
  }
  const std::string certificate = folder_.write("why.cert", "clio-certificate 1\nmodel " + std::string(kHostile) + "\n");
  try_out({"verify", certificate, operations_});
  try_out({"verify", folder_.write("no.cert", kHostile), operations_});
  try_out({"check", "--report", folder_.write(std::string(kHostile) + ".html", "text"), operations_});
}

TEST_F(HostileText, OfScenariosAndConfigurationsIsShownAsText) {
  const std::string scenario = with_json(
      "story.json",
      "{\"name\":\"@\",\"about\":\"@ and "
      "@\",\"settings\":{\"protocol\":\"quorum\",\"clients\":1,\"keys\":1},\"plan\":[{\"session\":0,\"op\":\"write\"}],\"schedule\":[]}");
  try_out({"record", "--scenario", scenario}, false);
  try_out({"record", "--scenario", with_json("wrong.json", "{\"name\":\"@\",\"settings\":{\"@\":1}}")}, false);
  try_out({"record", "--client", "echo '" + std::string(kHostile) + "'", "--clients", "1", "--ops", "1", "--deadline", "5000000", "-o",
           folder_ / "out.jsonl"},
          false);
  const std::string gate = with_json("gate.json",
                                     "{\"clio_gate\":1,\"name\":\"@\",\"seeds\":{\"count\":1},\"keep\":{\"failing\":1,\"sampled\":0},"
                                     "\"workloads\":{\"@\":{\"ops\":20,\"clients\":2,\"keys\":1}},\"faults\":{\"@\":\"none\"},"
                                     "\"subjects\":[{\"name\":\"@\",\"protocol\":\"quorum\",\"keeps\":[\"linearizable\"]}]}");
  try_out({"gate", gate, "--out", folder_ / "gate"});
  try_out({"gate", with_json("wrong-gate.json", "{\"clio_gate\":1,\"@\":2}"), "--out", folder_ / "gate"});
}

TEST_F(HostileText, OfTheCommandLineIsShownAsText) {
  for (const std::vector<std::string>& arguments :
       std::vector<std::vector<std::string>>{{kHostile},
                                             {"check", kHostile},
                                             {"check", "-m", kHostile, operations_},
                                             {"check", "--format", kHostile, operations_},
                                             {"check", std::string("--") + kHostile, operations_},
                                             {"check", "--timeout", kHostile, operations_},
                                             {"compare", kHostile},
                                             {"record", "--protocol", kHostile, "-o", "-"},
                                             {"record", "--protocol", "quorum", "--mutant", kHostile, "-o", "-"},
                                             {"models", kHostile},
                                             {"draw", "--as", kHostile, operations_},
                                             {"node", "--protocol", kHostile, "--self", "0", "--peers", "1", "--disk", "x"},
                                             {"verify", kHostile, kHostile},
                                             {"gate", kHostile},
                                             {"stats", "--report", kHostile, operations_},
                                             {"check", "--initial", std::string("{") + kHostile, operations_},
                                             {"check", "--columns", kHostile, operations_}})
    try_out(arguments, false);
}

TEST_F(HostileText, IsShownAsTextInFilesToo) {
  const auto expect_printable_file = [&](const std::string& name, std::vector<std::string> arguments) {
    const std::string path = folder_ / name;
    std::ranges::replace(arguments, std::string("OUT"), path);
    (void)run_clio(arguments);
    std::ifstream file(path, std::ios::binary);
    expect_printable({.text = with_replaced({std::istreambuf_iterator<char>(file), {}}, "\t", " ")}, name);
  };
  expect_printable_file("graph.dot", {"check", "--dot", "OUT", operations_});
  expect_printable_file("junit.xml", {"check", "--junit", "OUT", operations_});
  expect_printable_file("report.html", {"check", "--report", "OUT", operations_});
  expect_printable_file("charts.svg", {"stats", "--report", "OUT", operations_});
  for (const char* format : {"lecture", "jepsen-edn", "jepsen-json", "native"})
    expect_printable_file(format, {"convert", "--lossy", "--to", format, operations_, "OUT"});
}

TEST_F(HostileText, ComesBackFromALectureHeaderAsItWas) {
  for (const std::string text : {R"(a\u001b[31mb\u009b)", R"(\"a\\u001bb\")", R"(\"quoted\")", R"(a\\u001bb)"}) {
    const std::string header = R"({"clio":1,"name":")" + text + R"(","about":"first\n)" + text + "\"}\n";
    const std::string history = folder_.write("named.jsonl", header + "{\"process\":0,\"op\":\"write\",\"key\":\"x\",\"value\":1}\n");
    const Said lecture = run_clio({"convert", "--to", "lecture", history, "-"});
    ASSERT_EQ(lecture.status, 0) << lecture.text;
    expect_printable(lecture, text);
    EXPECT_EQ(run_clio({"convert", "--to", "native", folder_.write("named.history", lecture.text), "-"}).text.substr(0, header.size()),
              header);
  }
}

TEST(DotStrings, HoldNoControlCharacters) { EXPECT_EQ(dot_quoted("a\033[1m\r\"b\nc"), R"("a\\u001b[1m\\u000d\"b\nc")"); }

}  // namespace
}  // namespace clio
