// One description of a test: what suits it, and how it reaches a child process and a replay.

#include "src/testing/record/description.hpp"

#include <gtest/gtest.h>

#include <map>

#include "src/store/catalogue/catalogue.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/testing/record/description_rules.hpp"
#include "src/testing/record/job.hpp"
#include "src/testing/record/replay_options.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {

Spelling spelling_for_tests() {
  return {[](std::string_view name) { return std::string(name); }, {"P", "S", "Y", "D", "C", "X", "M"}, "sim"};
}

/// Sets the setting to a value that it does not have.
void change_setting(TestDescription& test, const Setting& setting) {
  const std::string before = value_of(test, setting);
  for (const char* value :
       {"crash,loss=0.25", "2030-01-31", "any", "7", "0.25", "yes", "no", "pull", "operation", "arrival", "accept-first"}) {
    if (!set_setting(test, setting, value) && value_of(test, setting) != before) return;
  }
  ADD_FAILURE() << setting.name << " takes none of these values";
}

TestDescription after_an_order(const TestDescription& test) {
  const TemporaryFolder folder;
  Job{.test = test}.write(folder / "job");
  return Job::read(folder / "job").test;
}

TEST(Description, ReachesAChildAndAReplayWithEverySetting) {
  const TestDescription of_store = description_of(default_config(*store::protocol_named("quorum")));
  for (const TestDescription& usual : {of_store, description_of({.system = "redis"}, RuntimeKind::sim)}) {
    for (const Setting& setting : settings()) {
      if (!usual.is(setting.kinds) || setting.name == "protocol") continue;
      TestDescription test = usual;
      change_setting(test, setting);
      const TestDescription read = after_an_order(test);
      EXPECT_EQ(read.scenario, test.scenario) << setting.name;
      EXPECT_EQ(value_of(read, setting), value_of(test, setting)) << setting.name;
      const std::string options = test.is(kProtocol) ? options_of(test.of_store()) : options_of(test, usual.scenario);
      EXPECT_NE(options.find("--" + std::string(setting.name) + " "), std::string::npos) << options;
    }
  }
}

TEST(Description, ReachesAChildWithBytesThatAreNoText) {
  TestDescription test =
      description_of({.server = "./caf\xE9 '{id}'", .client = "--help", .path = {"a b"}, .key_prefix = ""}, RuntimeKind::tcp);
  test.expect.fail_on = {"$HOME", "--order"};
  EXPECT_EQ(options_of(after_an_order(test), test.scenario), options_of(test, test.scenario));
}

TEST(Description, IsNotReadFromAnyOtherFile) {
  const TemporaryFolder folder;
  EXPECT_THROW((void)Job::read(folder.write("order", "{}")), UsageError);
  EXPECT_THROW((void)Job::read(folder / "missing"), UsageError);
}

TEST(Description, SaysWhoTakesAMember) {
  const TestDescription client = description_of({.client = "c"}, std::nullopt), system = description_of({.system = "redis"}, std::nullopt);
  EXPECT_EQ(why_not_taken(client, "nodes", spelling_for_tests()), "requires P, S or Y; it cannot be used with C");
  EXPECT_FALSE(takes(system, "available"));
  EXPECT_EQ(why_not_taken(system, "available", spelling_for_tests()), "can be used with Y only in the simulator (sim)");
}

TEST(Description, HasOneValidation) {
  const auto objection = [](ServersToRun servers, const std::map<std::string, std::string>& given = {}) {
    TestDescription test = description_of(std::move(servers), RuntimeKind::tcp);
    for (const auto& [name, value] : given) EXPECT_FALSE(set_setting(test, *setting_named(name), value));
    return objection_to(test, spelling_for_tests()).value_or("");
  };
  const ServersToRun own{.server = "s", .client = "c"};
  EXPECT_EQ(objection(own), "");
  EXPECT_TRUE(objection({.server = "s"}).starts_with("server needs client"));
  EXPECT_TRUE(objection({.system = "redis", .login = {{"user", "u"}}}).starts_with("user requires at"));
  EXPECT_TRUE(objection(own, {{"transactions", "2"}}).starts_with("transactions requires object"));
  EXPECT_EQ(objection(own, {{"date", "2030-01-31"}}), "date needs sim");
  EXPECT_TRUE(objection(own, {{"majority-serves", "yes"}, {"nodes", "2"}}).ends_with("at least 3 nodes"));
}

}  // namespace
}  // namespace clio::test
