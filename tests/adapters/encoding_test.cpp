// Texts as editors and spreadsheets save them.
#include "base/text/encoding.hpp"

#include <gtest/gtest.h>

#include "adapters/format.hpp"
#include "base/files/input_text.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

using namespace std::string_literals;

/// The characters in units of two or four bytes.
template <class Unit>
std::string wide(std::basic_string_view<Unit> characters, bool big_endian) {
  std::string bytes;
  for (const Unit unit : characters) {
    for (std::size_t i = 0; i < sizeof(Unit); ++i)
      bytes += static_cast<char>(unit >> (8 * (big_endian ? sizeof(Unit) - 1 - i : i)) & 0xFFu);
  }
  return bytes;
}

std::string text_of(const std::string& bytes) {
  const auto input = InputText::of(bytes);
  if (!input) return "error: " + std::to_string(input.error().line) + ": " + input.error().message;
  EXPECT_EQ(std::string_view(input->text().data() + input->text().size(), kPaddingBytes), std::string(kPaddingBytes, '\0'));
  return std::string(input->text());
}

constexpr const char* kText = "P1: W(x)\"tea \xC3\xA9 \xE2\x82\xAC \xF0\x9F\x8D\xB5\"\nP2: R(x)-\n";

TEST(Encoding, OfTwoOrFourBytesIsReadWithAndWithoutAMark) {
  for (const bool big_endian : {false, true}) {
    EXPECT_EQ(text_of(wide<char16_t>(u"\uFEFFP1: W(x)\"tea é € 🍵\"\nP2: R(x)-\n", big_endian)), kText);
    EXPECT_EQ(text_of(wide<char16_t>(u"P1: W(x)\"tea é € 🍵\"\nP2: R(x)-\n", big_endian)), kText);
    EXPECT_EQ(text_of(wide<char32_t>(U"\uFEFFP1: W(x)\"tea é € 🍵\"\nP2: R(x)-\n", big_endian)), kText);
    EXPECT_EQ(text_of(wide<char32_t>(U"P1: W(x)\"tea é € 🍵\"\nP2: R(x)-\n", big_endian)), kText);
  }
}

TEST(Encoding, MayMarkAnEmptyText) {
  for (const std::string& bytes : {"\xEF\xBB\xBF"s, "\xFF\xFE"s, "\xFE\xFF"s, "\xFF\xFE\0\0"s, "\0"s, "\x1A"s, ""s})
    EXPECT_EQ(text_of(bytes), "") << testing::PrintToString(bytes);
}

TEST(Encoding, ThatBreaksOffIsRefusedWithItsPlace) {
  EXPECT_EQ(text_of(wide<char16_t>(u"\uFEFFone\ntwo", false) + "x"),
            "error: 2: column 4: found an invalid UTF-16 character; expected UTF-16, the encoding that the file begins with (was the file "
            "truncated, or concatenated from several files?)");
}

TEST(Encoding, LeavesMarksEndingsAndOldLineBreaksOut) {
  EXPECT_EQ(text_of("\xEF\xBB\xBF{}\n"), "{}\n");
  EXPECT_EQ(text_of("{}\r\n\x1A"), "{}\r\n");
  EXPECT_EQ(text_of("{}\n\0\0"s), "{}\n");
  EXPECT_EQ(text_of("one\rtwo\r"), "one\ntwo\n");
  EXPECT_EQ(text_of("one\rtwo\n"), "one\rtwo\n");
}

TEST(Encoding, LeavesTheFenceOfMarkdownOut) {
  EXPECT_EQ(text_of("```json\n{}\n```\n"), "       \n{}\n   \n") << "lines keep their numbers";
  EXPECT_EQ(text_of("```\r\n[]"), "   \r\n[]");
  EXPECT_EQ(text_of("```json {}```"), "```json {}```");
}

TEST(Encoding, OfBinaryFilesIsTheirOwn) {
  const std::string numbers = "S\0\0\0\0\0\0\0\x07W\0\0\0\0\0\0\0\x1A"s;
  EXPECT_EQ(text_of(numbers), numbers);
  const std::string counts = "\x03\0\0\0\0\0\0\0\x02\0\0\0\0\0\0\0\x09\0\0\0\0\0\0\0"s;
  EXPECT_EQ(text_of(counts), counts);
  EXPECT_EQ(text_of("\x89PNG\r\n\x1A\n\0\0\0\x1A"s), "\x89PNG\r\n\x1A\n\0\0\0\x1A"s);
}

TEST(Encoding, OfACodePageIsNotGuessedButNamedWithTheCommandThatConvertsIt) {
  const test::TemporaryFolder folder;
  const std::string path = folder.write(
      "two cafes.jsonl",
      "{\"process\":0,\"op\":\"write\",\"key\":\"x\",\"value\":1}\n{\"process\":0,\"op\":\"write\",\"key\":\"caf\xE9\",\"value\":2}\n");
  const auto loaded = load(path);
  ASSERT_FALSE(loaded);
  EXPECT_EQ(loaded.error().front().line, 2u);
  EXPECT_EQ(loaded.error().front().message,
            "column 37: found the byte 0xE9; expected UTF-8; if the file was saved in an older encoding such as Windows-1252, convert it: "
            "iconv -f WINDOWS-1252 -t UTF-8 '" +
                path + "' > '" + (folder / "utf8-two cafes.jsonl") + "'");
}

}  // namespace
}  // namespace clio
