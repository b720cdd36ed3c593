// What --at and a password file may hold, as the systems' programs and Clio itself read them.
#include "adapters/systems/access.hpp"

#include <gtest/gtest.h>

#include <random>
#include <stdexcept>

#include "base/text/shell_word.hpp"
#include "src/support/text/secrets.hpp"
#include "src/support/text/server_urls.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

const systems::UrlForm kSomeUrlForm{
    .plain_schemes = {"db"}, .tls_schemes = {"dbs"}, .default_port = 7, .path_means = "database", .takes_parameters = true};

/// What was read, or the message.
std::string reading_of_at(const std::string& at, const systems::UrlForm& form = kSomeUrlForm) {
  try {
    const systems::Deployment read = systems::deployment_of(at, form);
    std::string text;
    for (const std::string& address : read.addresses) text += address + " ";
    text += "<" + read.access.user + "|" + read.access.password.value_or("-") + "|" + read.access.path + ">";
    for (const auto& [name, value] : read.access.parameters) text.append(" ").append(name).append("=").append(value);
    return read.access.tls ? text + " tls" : text;
  } catch (const std::invalid_argument& error) {
    return error.what();
  }
}

TEST(DeploymentOf, ReadsAddressesAndUrls) {
  for (const auto& [at, read] : std::vector<std::pair<std::string, std::string>>{
           {"a:1,b:2", "a:1 b:2 <|-|>"},
           {"a:1,b:2/x/y", "a:1 b:2 <|-|x/y>"},
           {"[::1]:1,::1:2", "[::1]:1 [::1]:2 <|-|>"},
           {"/run/db:5", "/run/db:5 <|-|>"},
           {"DBS://a,[::1]/", "a:7 [::1]:7 <|-|> tls"},
           {"db://me:pw@a:1/3,db://b:2/3", "a:1 b:2 <me|pw|3>"},
           {"db://me@a:1,b:2/d%20b?mode=on&password=p%26#", "a:1 b:2 <me|p&#|d b> mode=on"},
           {"db://m%40e:p%40w@a", "a:7 <m@e|p@w|>"},
           {"db://:p@:/,#?%'\" w@a:1", "a:1 <|p@:/,#?%'\" w|>"},
           {"db://me:p@ss/w@a:1", "a:1 <me|p@ss/w|>"},
       }) {
    EXPECT_EQ(reading_of_at(at), read) << at;
    EXPECT_EQ(servers_in_urls(at), systems::deployment_of(at, kSomeUrlForm).addresses.size()) << at;
  }
}

TEST(DeploymentOf, RefusesWithoutRepeatingAPassword) {
  for (const auto& [at, message] : std::vector<std::pair<std::string, std::string>>{
           {"", "found \"\"; expected HOST:PORT or db://HOST:PORT or dbs://HOST:PORT"},
           {"a", "found \"a\""},
           {"a:65536", "found \"a:65536\""},
           {"a:1,", "found \"\""},
           {"db://me:hunter2", "server 1 cannot be parsed"},
           {"me:hunter2@a:1", "Put the user in a URL"},
           {"ftp://me:hunter2@a", "found ftp://"},
           {"db://a,dbs://:hunter2@b", "the same scheme"},
           {"db://:hunter2@a,db://:hunter3@b", "the password is given twice"},
           {"db://a/1,db://b/2", "the database is given twice"},
           {"a:1/x,b:2/x", "must come after the last server"},
           {"db://a:1/d?password=hunter2@b", "write @ as %40"},
           {"db://me:hunter2@a:1/my@db", "write @ as %40"},
           {"db://a?password=x&hunter2", "write & as %26"},
           {"db://:hunter2%00@a", "%00"},
       }) {
    const std::string said = reading_of_at(at);
    EXPECT_NE(said.find(message), std::string::npos) << at << ": " << said;
    EXPECT_EQ(said.find("hunter"), std::string::npos) << said;
  }
  EXPECT_EQ(reading_of_at("a:1/x", {}), "--at: this system does not accept a path after the servers");
  EXPECT_EQ(reading_of_at("a:1?x=y", {}), "--at: this system does not accept a query string (the part after ?)");
}

TEST(DeploymentOf, ReadsOrRefusesRandomTextAndClioHidesWhatItTakesForThePassword) {
  const std::vector<std::string> pieces{"@", ":", "/", ",", "#", "?", "%",  "'",  "\"",  " ",   "\\",    "$",
                                        "&", "=", "[", "]", "a", "1", "ZZ", "ZZ", "%40", ":12", "db://", "\xff"};
  std::mt19937 random(41);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the test must repeat
  std::size_t accepted = 0;
  for (int round = 0; round < 5000; ++round) {
    std::string password;
    for (std::size_t count = 1 + random() % 6; count > 0; --count) password += pieces[random() % pieces.size()];
    (void)reading_of_at(password);
    const std::string at = "db://me:" + password + "@host:9/d", said = reading_of_at(at);
    if (said.starts_with("--at: ")) {
      ASSERT_EQ(said.find("ZZ"), std::string::npos) << at << ": " << said;
      continue;
    }
    const systems::Deployment read = systems::deployment_of(at, kSomeUrlForm);
    ASSERT_EQ(servers_in_urls(at), read.addresses.size()) << at;
    if (password.contains(",db://")) continue;  // that begins another URL
    ++accepted;
    ASSERT_EQ(read.addresses, std::vector<std::string>{"host:9"}) << at;
    ASSERT_EQ(urls_without_passwords(at), "db://me:***@host:9/d") << at;
    const Secrets secrets("--at " + shell_quoted(at));
    ASSERT_EQ(secrets.command().find("ZZ"), std::string::npos) << at;
    ASSERT_EQ(secrets.hidden_in(read.access.password.value_or("") + "!").contains("ZZ"), password == "ZZ") << at;
  }
  EXPECT_GT(accepted, 4000U);
}

TEST(ServerUrls, HideOnlyPasswordsAndNameTheSystem) {
  EXPECT_EQ(urls_without_passwords("redis://me:x@a:1/0,redis://me:x@b:2/0"), "redis://me:***@a:1/0,redis://me:***@b:2/0");
  EXPECT_EQ(urls_without_passwords("postgres://me@a:1/d?password=x y&sslmode=require"), "postgres://me@a:1/d?password=***&sslmode=require");
  EXPECT_EQ(system_of_urls("REDISS://a"), "redis");
  EXPECT_EQ(system_of_urls("postgresql://a"), "postgres");
  EXPECT_EQ(system_of_urls("https://a"), "");
}

TEST(ServerUrls, TakeALoneWordForThePasswordOfRedisUnlessThereIsAnother) {
  EXPECT_EQ(reading_of_at("redis://p%40w@a", {.plain_schemes = {"redis"}, .default_port = 1, .lone_word_is_password = true}),
            "a:1 <|p@w|>");
  EXPECT_EQ(urls_without_passwords("redis://sesame@a:1,redis://b:2"), "redis://***@a:1,redis://b:2");
  EXPECT_EQ(Secrets("client --url rediss://sesame@a:1/2").command(), "client --url rediss://***@a:1/2");
  EXPECT_EQ(with_users_marked("redis://sesame@a:1", false), "redis://sesame@a:1");
  EXPECT_EQ(with_users_marked("redis://me@a:1,redis://me@b:2", true), "redis://me:@a:1,redis://me:@b:2");
  EXPECT_EQ(with_users_marked("redis://me@a:1,redis://me:x@b:2", false), "redis://me:@a:1,redis://me:x@b:2");
  EXPECT_EQ(with_users_marked("postgres://me@a:1", true), "postgres://me@a:1");
  EXPECT_TRUE(Secrets("--at redis://me:@a:1").empty());
}

TEST(PasswordFile, IsReadAsPeopleSaveIt) {
  const test::TemporaryFolder folder;
  for (const char* text : {" p w ", " p w \n", " p w \r\n\r\n", "\xEF\xBB\xBF p w \r\n"})
    EXPECT_EQ(systems::password_in_file(folder.write("password", text)), " p w ");
  for (const std::string& text : {std::string(), std::string("\n"), std::string("a\nb\n"), std::string("\xFF\xFEp\0", 4)})
    EXPECT_THROW((void)systems::password_in_file(folder.write("password", text)), std::invalid_argument) << text;
  EXPECT_THROW((void)systems::password_in_file(folder / "missing"), std::invalid_argument);
  EXPECT_THROW((void)systems::password_in_file(folder.path().string()), std::invalid_argument);
}

TEST(WithoutPassword, LeavesWordsThatHoldAShortOneByChance) {
  EXPECT_EQ(systems::without_password("xhunter2x, hunter2", "hunter2"), "x***x, ***");
  EXPECT_EQ(systems::without_password("127.0.0.1:6001: unknown command AUTH '1'", "1"), "127.0.0.1:6001: unknown command AUTH '***'");
  EXPECT_EQ(systems::without_password("* and *", "*"), "*** and ***");
}

}  // namespace
}  // namespace clio
