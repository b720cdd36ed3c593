#include "base/json/configuration_text.hpp"

#include <gtest/gtest.h>

#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

using namespace std::string_literals;

TEST(ConfigurationText, IsUtf8HoweverItWasSaved) {
  const test::TemporaryFolder folder;
  EXPECT_EQ(configuration_text(folder.write("marked.json", "\xEF\xBB\xBF{}\r\n")).value(), "{}\r\n");
  EXPECT_EQ(configuration_text(folder.write("wide.json", "\xFF\xFE{\0}\0"s)).value(), "{}");
  EXPECT_EQ(configuration_text(folder / "none.json").error(),
            (folder / "none.json") + ": the file cannot be opened: No such file or directory");
  const std::string latin = folder.write("latin.json", "{\n\"name\":\"caf\xE9\"}");
  EXPECT_EQ(configuration_text(latin).error(), latin +
                                                   ":2: column 12: found a byte that is not UTF-8; expected text in UTF-8; if the file was "
                                                   "saved in an older encoding such as Windows-1252, convert it: " +
                                                   "iconv -f WINDOWS-1252 -t UTF-8 " + latin + " > " + (folder / "utf8-latin.json"));
}

TEST(ConfigurationText, ThatIsNotJsonIsNamedWithItsPlaceAndWhatStandsThere) {
  const auto fault = [](const char* text) { return json_fault(text).value_or("none"); };
  EXPECT_EQ(fault("{\"a\": [1, 2]}"), "none");
  EXPECT_EQ(fault("{\n  \"a\": 1,\n}"),
            "line 3: the text is not valid JSON: column 1: found \"}\"; expected another field after the comma");
  EXPECT_EQ(fault("{“a”: 1}"),
            "line 1: the text is not valid JSON: column 2: found the typographic quote \"“\"; expected a field name in double quotes");
  EXPECT_EQ(fault("{\"a\": 1"), "line 1: the text is not valid JSON: unexpected end of input (was the file truncated?)");
  EXPECT_EQ(
      fault("{} // all"),
      "line 1: the text is not valid JSON: column 4: found a comment (JSON does not allow comments) after the end of the value; expected "
      "the end of the line");
}

}  // namespace
}  // namespace clio
