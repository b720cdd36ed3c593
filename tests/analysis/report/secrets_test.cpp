// Passwords are taken out of commands, and everything else stays as it was typed.
#include "src/support/text/secrets.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

namespace clio {
namespace {

TEST(SecretsOfCommands, IncludeEveryHeaderThatIsNotRoutine) {
  const Secrets api(
      R"({"headers":["Accept: text/plain","Cookie: id=abcdef1; x=$2y$ghijkl","X-Client: c{client_id}","A: b {env.C}"],"a":"b: c"})");
  EXPECT_EQ(api.command(), R"({"headers":["Accept: text/plain","Cookie: ***","X-Client: c{client_id}","A: b {env.C}"],"a":"b: c"})");
  EXPECT_EQ(api.hidden_in("abcdef1, $2y$ghijkl and %242y%24ghijkl"), "***, *** and ***");
  EXPECT_EQ(Secrets(R"(curl -H 'X-Key: abc-{key}' -H "X-Id: $ID")").command(), R"(curl -H 'X-Key: ***{key}' -H "X-Id: $ID")");
  EXPECT_EQ(Secrets("curl -H 'Cookie: a=abcd; user={env.A}; b=efgh'").command(), "curl -H 'Cookie: ***; user={env.A}***'");
  EXPECT_TRUE(Secrets("GET /kv?token={env.TOKEN}").empty());
}

TEST(SecretsOfCommands, AreHiddenEvenIfATextEndsInTheMiddleOfOne) {
  Secrets secrets;
  secrets.add_value("long-secret");
  secrets.add_value("info");
  EXPECT_EQ(secrets.hidden_in("info: cookie long-sec..."), "info: cookie ***...");
  EXPECT_EQ(secrets.hidden_in("long-seat"), "long-seat");
}

TEST(SecretsOfCommands, AreHiddenHoweverTheyAreWritten) {
  const std::vector<std::pair<std::string, std::string>> cases{
      {"postgres --connection password=hunter2", "postgres --connection password=***"},
      {"postgres --connection 'user=me password=hunter2 dbname=x'", "postgres --connection 'user=me password=*** dbname=x'"},
      {"postgres --connection='password=hunter2 dbname=x'", "postgres --connection='password=*** dbname=x'"},
      {"postgres --connection 'sslpassword = hun;ter2 dbname=x'", "postgres --connection 'sslpassword = *** dbname=x'"},
      {R"(postgres --connection "password='hun \' ter2' user=me")", R"(postgres --connection "password='***' user=me")"},
      {R"(postgres --connection 'password='\''hun ter2'\'' user=me')", R"(postgres --connection 'password='\''***'\'' user=me')"},
      {R"(postgres --connection 'password=hun\ ter2 user=me')", "postgres --connection 'password=*** user=me'"},
      {"postgres --connection 'password=$hunter2'", "postgres --connection 'password=***'"},
      {"postgres --connection postgresql://me:hun@t/er2@db:5432/x", "postgres --connection postgresql://me:***@db:5432/x"},
      {"postgres --connection 'postgres://db/x?password=hunter2&user=me'", "postgres --connection 'postgres://db/x?password=***&user=me'"},
      {"PGPASSWORD='hun ter=2' python3 client.py", "PGPASSWORD='***' python3 client.py"},
      {"env 'MYSQL_PWD=hun ter2' client", "env 'MYSQL_PWD=***' client"},
      {"REDISCLI_AUTH=hunter2 client redis://:hunter2@db", "REDISCLI_AUTH=*** client redis://:***@db"},
      {"client --password 'hun ter2' --api-key=abc --port 1", "client --password '***' --api-key=*** --port 1"},
      {"sh -c 'redis-cli -a hunter2 get k0' -o {out}", "sh -c 'redis-cli -a *** get k0' -o {out}"},
      {"PUT /k?user%5Bpassword%5D=hunter2&a=1 user[password]=hunter2&b=2", "PUT /k?user%5Bpassword%5D=***&a=1 user[password]=***&b=2"},
      {"server --password ${PW:-hunter2} --token=\"${A-${B:-abc}}\"", "server --password ${PW:-***} --token=\"${A-${B:-***}}\""},
      {"PUT /k <a><password>hunter2</password></a>", "PUT /k <a><password>***</password></a>"},
      {R"({"password2":"a","secret":{"v":"hunter2","as":"text"},"v":"hunter3"})",
       R"({"password2":"***","secret":{"v":"***","as":"text"},"v":"hunter3"})"},
      {R"({"files":{"a":["port 1","requirepass a","user b on >c >d ~*"],"b":"auth none\npassword \"e f\""},"rule":"token expired"})",
       R"({"files":{"a":["port 1","requirepass ***","user b on >*** >*** ~*"],"b":"auth none\npassword \"***\""},"rule":"token expired"})"},
      {"echo masterauth hunter2 >>redis.conf", "echo masterauth *** >>redis.conf"},
      {"client --password \\\n  hunter2", "client --password \\\n  ***"},
      {"rabbitmqctl add_user me hunter2 && ls", "rabbitmqctl add_user me *** && ls"},
      {"redis-cli auth hunter2; redis-cli AUTH me hunter2 >log", "redis-cli auth ***; redis-cli AUTH me *** >log"},
      {"redis-cli acl setuser me on '>hunter2' '~*'", "redis-cli acl setuser me on '>***' '~*'"},
      {R"(AUTH hunter2\r\nSET {key} {value})", R"(AUTH ***\r\nSET {key} {value})"},
      {R"(psql -c "ALTER USER me PASSWORD 'hun ter2';")", R"(psql -c "ALTER USER me PASSWORD '***';")"},
      {R"(mysql -e "create user me identified by 'hunter2'")", R"(mysql -e "create user me identified by '***'")"},
      {"etcdctl --user root:hunter2", "etcdctl --user root:***"},
      {"curl -H 'Authorization: Bearer hunter2' x", "curl -H 'Authorization: ***' x"},
      {R"(client '{"password": "hunter2", "a": 1}')", R"(client '{"password": "***", "a": 1}')"},
      {R"(PUT /k {"value": "{value}", "password": "hun\"$ter2", "pin_token": 1234, "token": {token}})",
       R"(PUT /k {"value": "{value}", "password": "***", "pin_token": ***, "token": {token}})"},
      {"PUT /k?api_key=$hun(ter;2&key={key} password=hun'ter2&value={value}", "PUT /k?api_key=***&key={key} password=***&value={value}"},
      {"curl -d 'password=hunter2&value={value}'", "curl -d 'password=***&value={value}'"},
      {R"({"write":"PUT /k?api_key=hunter2","read":"x --token $T"})", R"({"write":"PUT /k?api_key=***","read":"x --token $T"})"},
      {R"(clio record --system "postgres --connection 'password=hunter2'" -o {out})",
       R"(clio record --system "postgres --connection 'password=***'" -o {out})"},
  };
  for (const auto& [command, shown] : cases) {
    EXPECT_EQ(Secrets(command).command(), shown);
    EXPECT_EQ(Secrets(shown).command(), shown);
  }
}

TEST(SecretsOfCommands, LeaveOtherCommandsAlone) {
  for (const char* command :
       {"", "redis --wait 1", "python3 client.py http://auth:8080/token -a b", "psql --no-password db", "client --password-file pw.txt",
        "postgres --connection 'passfile=/x user=me'", "PGPASSWORD=$PW client --password \"$(cat pw)\" \"password='$PW'\"",
        "server --auth none --use-token true --password ${PW}", "client --password", "client 'password=", "client \\",
        "etcdctl auth enable", "password authentication failed", "ERR AUTH called without any password"}) {
    EXPECT_TRUE(Secrets(command).empty()) << command;
    EXPECT_EQ(Secrets(command).command(), command);
  }
}

TEST(SecretsOfCommands, AreFoundInTheMembersAndCommandsOfAServerFile) {
  const Secrets secrets(R"({
    "environment": {"DB_PASSWORD": "open sesame", "DB_USER": "alibaba"},
    "processes": [{"command": "server --token hunter2"}]})");
  EXPECT_EQ(secrets.hidden_in("alibaba said open sesame and hunter2"), "alibaba said *** and ***");
  EXPECT_TRUE(Secrets("{ PASSWORD=$PW; server; }").empty());
}

TEST(SecretsOfCommands, LeaveLongerNumbersAndKeysAlone) {
  const Secrets secrets("client --password 100000");
  EXPECT_EQ(secrets.hidden_in("731000001 k100000 100000 a%20100000 731100000"), "731000001 k100000 *** a%20*** 731100000");
}

TEST(SecretsOfCommands, LeavePlaceholdersAndNamesOfFieldsAlone) {
  const Secrets secrets("GET /k?password=value&token=client_id");
  EXPECT_EQ(secrets.hidden_in(R"({"value":"{value64}"} value={client_id})"), R"({"value":"{value64}"} value={client_id})");
  EXPECT_EQ(secrets.hidden_in(R"(bad login "value": password=value)"), R"(bad login "***": password=***)");
}

TEST(SecretsOfCommands, AreHiddenInOtherTextsOfATestUnlessTheyAreOrdinaryWords) {
  const Secrets secrets("server --password postgres --token made-up-7");
  EXPECT_EQ(secrets.hidden_in_command("postgres made-up-7 --secret x"), "postgres *** --secret ***");
  EXPECT_TRUE(Secrets::of_pattern("/token=([0-9]+)/").values().empty());
  EXPECT_TRUE(Secrets::of_pattern("invalid token: expired").values().empty());
  EXPECT_EQ(Secrets::of_pattern("/password=made-up-7/").hidden_in("made-up-7"), "***");
}

TEST(SecretsOfCommands, CanBePutBackOnlyIntoTheSameText) {
  EXPECT_TRUE(may_hide("a *** b ***", "a 1 b 2"));
  EXPECT_FALSE(may_hide("a *** b", "a 1 c"));
  EXPECT_FALSE(may_hide("ab***ba", "aba"));
}

TEST(SecretsOfCommands, AreHiddenWhereAMessageRepeatsThem) {
  EXPECT_EQ(Secrets("client --token abc --password abcdef").hidden_in("abcdef and abc were refused"), "*** and *** were refused");
}

}  // namespace
}  // namespace clio
