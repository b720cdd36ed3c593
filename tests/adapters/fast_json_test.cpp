// The fast reader of general JSON takes ordinary texts, and means by them what the careful reader means.
#include "base/json/fast_json.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include "base/text/utf8.hpp"

namespace clio {
namespace {

bool same_tree(const Json& a, const Json& b) {
  const auto same_member = [](const Json::Member& x, const Json::Member& y) { return x.name == y.name && same_tree(x.value, y.value); };
  return a.type == b.type && a.scalar == b.scalar && std::ranges::equal(a.items, b.items, same_tree) &&
         std::ranges::equal(a.members, b.members, same_member);
}

/// Whether the fast reader takes the text.
bool read_alike(const std::string& text, Json& tree) {
  if (!parse_json_fast(text, tree)) return false;
  EXPECT_FALSE(first_invalid_utf8(text).has_value()) << text;
  const Result<Json, JsonFault> careful = parse_json_carefully(text);
  EXPECT_TRUE(careful && same_tree(tree, *careful)) << text;
  return true;
}

const char* const kOrdinaryJson[] = {
    R"({"op":"put","value":{"a":[1,-2.5e3,null,true],"b":{}},"at":18446744073709551615,"":"\u0000\n\u00e9"})",
    R"( [ -9223372036854775808, 9007199254740993, 1.0, 0.1, -0, 1e19, 123456789012345678901234.5, [[]], "" ] )", "12", "null",
    "\"\xC3\xA9\""};

TEST(FastJson, TakesOrdinaryTexts) {
  Json tree;
  for (const char* const text : kOrdinaryJson) EXPECT_TRUE(read_alike(text, tree)) << text;
  EXPECT_TRUE(read_alike(std::string(kJsonDepthMax, '[') + "1" + std::string(kJsonDepthMax, ']'), tree));
}

TEST(FastJson, LeavesWhatIsWrongToTheCarefulReader) {
  std::string many = "{";
  for (int i = 0; i < 40; ++i) many += "\"m" + std::to_string(i % 39) + "\":0" + (i == 39 ? "}" : ",");
  const std::string deep = std::string(kJsonDepthMax + 1, '[') + "1" + std::string(kJsonDepthMax + 1, ']');
  Json tree;
  for (const std::string& text : std::vector<std::string>{many, deep, R"({"a":1,"\u0061":2})", "1e-400", "1e400", "[18446744073709551616]",
                                                          "[36893488147419103233]", "[-9223372036854775809]", R"("\udc00")", R"("\uD800")",
                                                          "\xEF\xBB\xBF{}", "\"\xFF\"", "", "{} 1", "01", "truex", std::string("1\0", 2)})
    EXPECT_FALSE(parse_json_fast(text, tree)) << text;
}

TEST(FastJson, AgreesWithTheCarefulReaderOnDamagedTexts) {
  std::mt19937 random(1);
  const std::string letters = std::string("{}[],:\"\\ \t0189.eE+-udntf\x80") + '\0';
  Json tree;
  int taken = 0;
  for (int round = 0; round < 20'000; ++round) {
    std::string text = kOrdinaryJson[random() % std::size(kOrdinaryJson)];
    for (auto changes = 1 + random() % 2; changes > 0; --changes) {
      const std::size_t at = random() % (text.size() + 1), removed = random() % 3, added = random() % 2;
      text.replace(at, removed, added, letters[random() % letters.size()]);
    }
    taken += read_alike(text, tree) ? 1 : 0;
  }
  EXPECT_GT(taken, 1000);
}

}  // namespace
}  // namespace clio
