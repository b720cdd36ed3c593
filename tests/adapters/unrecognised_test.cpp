#include "adapters/load/unrecognised.hpp"

#include <gtest/gtest.h>

#include <sstream>
#include <string>

#include "adapters/format.hpp"

namespace clio {
namespace {

std::string refusal_of_bytes(const std::string& name, const std::string& bytes) {
  const auto loaded = load_bytes(name, bytes);
  return loaded ? "" : loaded.error().front().message;
}

TEST(Unrecognised, EachSampleIsRecognisedAndReadByItsFormat) {
  for (const FormatSample& sample : format_samples()) {
    const auto loaded = load_bytes("sample", std::string(sample.text) + "\n");
    ASSERT_TRUE(loaded) << sample.text << ": " << loaded.error().front().message;
    EXPECT_EQ(loaded->format->id, sample.format);
    EXPECT_FALSE(loaded->history.empty()) << sample.text;
  }
}

TEST(Unrecognised, SaysWhatANearMissLooksLikeAndNamesTheNearestFormatFirst) {
  struct NearMiss {
    std::string name, text, look, nearest;
  };
  const NearMiss misses[] = {
      {"a.yaml", "- process: 0\n  op: write\n", "YAML", "native"},
      {"a.xml", "<history><op/></history>", "XML or HTML", "native"},
      {"a.txt", "{:who 1 :did :put}\n", "EDN", "jepsen-edn"},
      {"a.txt", "[('w', 0, 'x', 1), ('r', 1, 'x', 1)]\n", "malformed JSON", "native"},
      {"a.txt", "Op(process=0, op='write', value=1)\nOp(process=1, op='read', value=1)\n", "objects printed by a program", "native"},
      {"a.txt", "{ClientId:0 Input:{op:1 key:x} Call:0 Return:10}\n", "objects printed by a program", "native"},
      {"a.txt", "2024-01-02 10:00:01 client 1 put x\n", "a log", "json"},
      {"a.log", "[INFO] client 1 put x\n", "a log", "json"},
      {"a.txt", "panic: runtime error\n\ngoroutine 1 [running]:\n", "a stack trace", "native"},
      {"a.txt", "inc1(x) dec2(x) c1 c2\n", "lecture notation", "lecture"},
      {"a.txt", "P1: increment(x,1)\n", "lecture notation", "lecture"},
      {"a.txt", "0 write x 1 0 5\n1 read x 1 6 9\n", "a table", "csv"},
      {"README.md", "# My store\n\nIt stores things.\n", "plain text", "native"},
      {"a.png", std::string("\x89PNG\r\n\x1A\n\0\0\0\rIHDR", 16), "binary data", "native"},
      {"a.csv", std::string("\xFF\xD8\xFF\xE0\0\x10JFIF", 10), "binary data", "native"},
  };
  for (const NearMiss& miss : misses) {
    const std::string message = refusal_of_bytes(miss.name, miss.text);
    EXPECT_TRUE(message.starts_with(std::string(kNotRecognised) + "it looks like " + miss.look + "\n")) << miss.text << message;
    EXPECT_NE(message.find("are:\n    --format " + miss.nearest + " "), std::string::npos) << miss.text << message;
    std::istringstream lines(message);
    for (std::string line; std::getline(lines, line);) EXPECT_LE(line.size(), 100U) << line;
  }
}

TEST(Unrecognised, QuotesTheFirstLineThatIsNotEmpty) {
  EXPECT_NE(refusal_of_bytes("a", "\r\n \r\nhello\r\nworld\r\n").find("\n  line 3: \"hello\"\n"), std::string::npos);
}

TEST(Unrecognised, ShortensAndEscapesTheLine) {
  EXPECT_NE(refusal_of_bytes("a", std::string(5000, 'x')).find(": \"" + std::string(76, 'x') + "...\"\n"), std::string::npos);
  EXPECT_NE(refusal_of_bytes("a", "a\033[2J\tb \xC3\xA9 \xE9 c\n").find("\"a\\x1B[2J\\tb \xC3\xA9 \\xE9 c\""), std::string::npos);
}

TEST(Unrecognised, SaysHowToConvertAnOlderEncoding) {
  EXPECT_NE(refusal_of_bytes("a.txt", "caf\xE9 au lait\n").find("\n    iconv -f WINDOWS-1252 -t UTF-8 a.txt"), std::string::npos);
}

TEST(Unrecognised, LeavesItsOwnErrorToAFormatThatFits) {
  const std::string message = refusal_of_bytes("a.csv", "who,did,what\n1,put,2\n");
  EXPECT_NE(message.find("--columns"), std::string::npos) << message;
}

}  // namespace
}  // namespace clio
