// Follows every command that a refusal suggests, and fails at a dead end.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <memory>
#include <sstream>
#include <string>
#include <vector>

#include "adapters/format.hpp"
#include "adapters/load/user_command.hpp"
#include "adapters/names/hints.hpp"
#include "tests/adapters/followed_advice.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

std::string refusal_of(const std::string& text) {
  const auto loaded = load_bytes("t", text);
  return loaded ? "" : loaded.error().front().message;
}

/// Returns how many commands it has followed.
std::size_t expect_no_dead_end(const std::string& text, const ReadOptions& options = {}) {
  const auto loaded = load_bytes("t", text, options);
  if (loaded) return 0;
  const std::vector<test::TypedMapping> mappings = test::suggested_mappings(loaded.error().front().message);
  EXPECT_TRUE(options.columns.empty() || !mappings.empty()) << "a dead end: " << loaded.error().front().message;
  std::size_t followed = mappings.size();
  for (const test::TypedMapping& mapping : mappings) {
    EXPECT_NE(mapping, options.columns) << "a circle";
    if (mapping != options.columns) followed += expect_no_dead_end(text, {.columns = mapping});
  }
  return followed;
}

TEST(Advice, LeadsToAHistoryFromEveryRefusedSample) {
  namespace fs = std::filesystem;
  const fs::path source = test::source_dir();
  std::size_t followed = 0;
  for (const fs::path& folder : {source / "tests/adapters/malformed", source / "tests/fuzz/corpus/csv", source / "tests/fuzz/corpus/json",
                                 source / "tests/apps/cli"}) {
    for (const fs::directory_entry& file : fs::recursive_directory_iterator(folder)) {
      if (!file.is_regular_file() || file.file_size() > 100'000) continue;
      SCOPED_TRACE(file.path().string());
      std::ostringstream text;
      text << std::ifstream(file.path(), std::ios::binary).rdbuf();
      followed += expect_no_dead_end(text.str());
    }
  }
  EXPECT_GT(followed, 5U);
}

TEST(Advice, LeadsToAHistoryFromLogsWithUnknownColumnsOrOperations) {
  for (const char* text : {"client,op,key,payload,echo\n1,put,x,1,\n2,get,x,,1\n", "client,deed,key,value\n1,put,x,1\n2,get,x,1\n",
                           "client,op,key,value\n1,put,x,1\n1,compact,x,\n2,get,x,1\n",
                           R"({"client":1,"op":"frob","key":"x","value":1}
{"client":2,"op":"get","key":"x","value":1})"})
    EXPECT_GT(expect_no_dead_end(text), 0U) << text;
}

TEST(Advice, MayLeadThroughFurtherQuestions) {
  EXPECT_EQ(expect_no_dead_end("who,op,item,value,status\nann,save,x,1,expired\nann,fetch,x,1,ok\nbob,fetch,y,1,ok\n"), 11U);
}

TEST(Advice, IsNotGivenIfTheFileCannotBeReadThatWay) {
  const std::string names = "client,op,value,call,return\n";
  EXPECT_TRUE(refusal_of(names + "1,save,1,0,1\n").ends_with("If 'save' means write: clio check --columns write=save t"));
  EXPECT_TRUE(
      refusal_of(names + "1,save,1,0,1\n1,get,1,2,x\n")
          .ends_with(
              "If 'save' means write, use --columns write=WORD (which leads to another error on line 3: found the return time 'x')"));
}

TEST(Advice, KeepsTheOptionsThatTheFileWasReadWith) {
  const auto command = std::make_shared<UserCommand>();
  command->set("--initial", R"("a b")");
  const auto loaded = load_bytes("t", "client,op,value\n1,save,1\n", {.initial = Value("a b"), .command = command});
  ASSERT_FALSE(loaded);
  EXPECT_TRUE(loaded.error().front().message.ends_with(R"(--columns write=save --initial '"a b"' t)")) << loaded.error().front().message;
}

TEST(Hints, ComeFromWholeWordsOfAName) {
  const std::pair<const char*, const char*> operations[] = {
      {"getItem", "read"},  {"kv.put", "write"}, {"SELECT", "read"}, {"get_range", "scan"}, {"tx-commit", "commit"},
      {"thread", ""},       {"offset", ""},      {"savepoint", ""},  {"getAndSet", ""},     {"put_if_absent", ""},
      {"delete_range", ""}, {"put_failed", ""},  {"P1", ""}};
  for (const auto& [name, meaning] : operations) EXPECT_EQ(names::hinted_operation(name), meaning) << name;
  EXPECT_TRUE(names::hints_at("cache_key", names::Field::key) && names::hints_at("userId", names::Field::process));
  EXPECT_FALSE(names::hints_at("key_size", names::Field::key) || names::hints_at("id", names::Field::key));
  EXPECT_TRUE(names::hints_at_condition("headers.If-Match") && names::hints_at_condition("only_if_version"));
  EXPECT_FALSE(names::hints_at_condition("diff"));
}

}  // namespace
}  // namespace clio
