// What can be set of a run, scenarios, and the way from a run to a history.
#include <gtest/gtest.h>

#include <ctime>

#include <sstream>

#include "adapters/formats/native/native.hpp"
#include "src/testing/record/history_of_run.hpp"
#include "src/testing/record/scenario_file.hpp"
#include "src/testing/record/settings.hpp"
#include "src/simulator/run/in_history.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/store/protocols/async_primary_backup.hpp"
#include "tests/store/toy_protocol.hpp"

namespace clio {
namespace {

store::RunConfig toy_config() { return default_config(store::testing_toy::toy()); }

std::string wrong(const char* setting, const char* value) {
  store::RunConfig config = toy_config();
  return setting_named(setting)->set(config, value).value_or("");
}

TEST(Settings, ReadBackWhatTheyTell) {
  for (const store::Entry* protocol : store::protocols()) {
    const store::RunConfig config = default_config(*protocol);
    for (const Setting& setting : settings()) {
      store::RunConfig other = config;
      if (setting.get(config).empty()) continue;
      EXPECT_FALSE(setting.set(other, setting.get(config))) << setting.name;
      EXPECT_EQ(setting.get(other), setting.get(config)) << setting.name;
    }
  }
}

TEST(Settings, ChangeWhatTheyName) {
  const std::pair<const char*, const char*> kOther[] = {
      {"nodes", "7"},       {"clients", "9"},        {"ops", "11"},         {"keys", "2"},           {"reads", "any"},          {"read-ratio", "0.25"},
      {"cas-ratio", "0.5"}, {"skew", "1.5"},         {"think", "17"},       {"bursts", "0.125"},     {"final-reads", "no"},     {"faults", "loss=0.5"},
      {"mutant", "x"},      {"seed", "99"},          {"wait-for", "2"},     {"members-min", "2"},     {"read-quorum", "1"},    {"write-quorum", "3"},     {"when", "poll"},
      {"what", "operation"}, {"concurrent", "arrival"}, {"approach", "accept-every"}, {"back-off", "no"}, {"snapshot-every", "5"}, {"time-to-live", "3"},     {"poll", "4"},
      {"heartbeat", "5"},   {"suspect-after", "6"},  {"lease", "7"},        {"election", "8"},       {"retry", "9"},            {"attempt", "10"},
      {"deadline", "11"},   {"duration", "12"},      {"settle", "13"},      {"liveness", "14"},     {"object", "list"},        {"transactions", "3"},
      {"rotate-keys", "yes"}, {"majority-serves", "yes"}, {"start-seed", "3"}, {"date", "2030-01-31"}, {"opening-reads", "no"}, {"on-demand", "yes"}, {"scans", "yes"}, {"rejoin", "yes"},
      {"one-writer", "yes"}, {"version-order", "yes"}, {"cores", "8"}, {"recovery-limit", "15"}, {"warm-up", "16"}};
  for (const auto& [name, value] : kOther) {
    store::RunConfig config = toy_config();
    const Setting* setting = setting_named(name);
    ASSERT_NE(setting, nullptr) << name;
    EXPECT_NE(setting->get(config), value) << name;
    EXPECT_FALSE(setting->set(config, value)) << name;
    EXPECT_EQ(setting->get(config), value) << name;
    EXPECT_NE(options_of(config).find("--" + std::string(name) + " " + value), std::string::npos) << options_of(config);
  }
  EXPECT_EQ(std::size(kOther) + 1, settings().size()) << "the protocol itself, and every other setting";
}

TEST(Settings, ReadADate) {
  EXPECT_EQ(run::date_named("2023-11-14T22:13:20Z"), run::kUsualDate);
  EXPECT_EQ(run::date_named("2030-01-31"), 1'896'048'000);
  const run::Date today = std::time(nullptr);
  EXPECT_GT(run::date_named("tomorrow"), today);
  for (const char* text : {"", "2030", "2030-02-30", "2030-01-31 noon", "2030-01-31T12:00:00", "1999-12-31", "2050-01-01"})
    EXPECT_EQ(run::date_named(text), std::nullopt) << text;
}

TEST(Settings, SayWhatTheyExpect) {
  EXPECT_EQ(wrong("nodes", "0"), "a number from 1 to 63");
  EXPECT_EQ(wrong("nodes", "three"), "a number from 1 to 63");
  EXPECT_EQ(wrong("read-ratio", "1.5"), "a number from 0 to 1");
  EXPECT_EQ(wrong("ops", "-1"), "a number of at least 0");
  EXPECT_EQ(wrong("reads", "all"), "one of primary, sticky, any, quorum, lease");
  EXPECT_TRUE(wrong("faults", "fire").starts_with("one or more of none, all, swarm, delay, loss"));
  EXPECT_EQ(wrong("faults", "loss,fire"), wrong("faults", "fire") + "; \"fire\" is none of these");
  EXPECT_NE(wrong("protocol", "raft").find("one of "), std::string::npos);
}

TEST(Settings, FindWhatDoesNotFitTogether) {
  store::RunConfig config = toy_config();
  EXPECT_FALSE(contradiction_in(config));
  config.reads = store::Reads::quorum;
  EXPECT_EQ(contradiction_in(config), "toy does not support the read mode \"quorum\"; it supports primary");
  config = toy_config();
  config.options.mutant = "sleepy";
  EXPECT_EQ(contradiction_in(config), "toy has no mutant \"sleepy\"; it declares none");
  config = toy_config();
  config.options.write_quorum = 4;
  EXPECT_EQ(contradiction_in(config), "a quorum of 4 is larger than the number of nodes (3)");
}

TEST(RunHistory, HoldsWhatClientsSawAndReadsBackFromAFile) {
  store::RunConfig config = toy_config();
  config.workload.cas = 0.5;
  config.faults = *run::faults_named("all");
  const store::RunResult run = simulate(config);
  const History history = history_of(run, config, header_of(config));
  ASSERT_EQ(history.size(), run.operations.size());
  EXPECT_TRUE(history.timed());
  EXPECT_EQ(history.header().name, "toy, seed 1");
  EXPECT_NE(history.header().about.find("--seed 1"), std::string::npos);
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    const store::Recorded& recorded = run.operations[i];
    EXPECT_EQ(history.call(op), recorded.call);
    EXPECT_EQ(history.status(op) == Status::ok, recorded.status == store::Completed::Status::ok);
    if (history.status(op) == Status::ok) {
      // Version 0 is recorded only for a read that found nothing. Otherwise it means that the replica does not know the version.
      const bool is_known = recorded.version != 0 || (history.kind(op) == Kind::read && history.value(op) == kNull);
      EXPECT_EQ(history.version(op), is_known ? std::optional(static_cast<std::int64_t>(recorded.version)) : std::nullopt);
    }
  }
  std::ostringstream text;
  EXPECT_TRUE(write_native(history, text).empty());
  const std::string written = text.str() + std::string(kPaddingBytes, '\0');
  const HistoryOrErrors again = read_native(std::string_view(written).substr(0, text.str().size()));
  ASSERT_TRUE(again.has_value());
  EXPECT_EQ(again->size(), history.size());
}

TEST(RunHistory, GivesTheUpdatesOfAsynchronousPrimaryBackupTheirViewAsTheEpoch) {
  store::RunConfig config = toy_config();
  config.protocol = &store::async_primary_backup_entry();
  config.workload.cas = 0.3;
  config.faults = *run::faults_named("all");
  std::int64_t last_epoch = 0;
  for (config.seed = 1; config.seed <= 20; ++config.seed) {
    const History history = history_of(simulate(config), config, header_of(config));
    for (std::size_t i = 0; i < history.size(); ++i) {
      const Operation operation = history.at(id_at<OpId>(i));
      const bool has_updated = operation.status == Status::ok && operation.kind != Kind::read && operation.success;
      ASSERT_EQ(operation.epoch != kNull, has_updated && operation.version.has_value());
      if (operation.epoch == kNull) continue;
      const std::int64_t epoch = *history.value_at(operation.epoch).as_int();
      EXPECT_EQ(epoch, *operation.version / 1'000'000'000 + 1);
      last_epoch = std::max(last_epoch, epoch);
    }
  }
  EXPECT_GT(last_epoch, 1);
}

// Scenarios.

std::string error_in(const std::string& json) {
  const Result<ScenarioFile, std::string> scenario = read_scenario(json);
  return scenario ? "" : scenario.error();
}

const char* const kScenario = R"({
  "name": "A write in peace", "about": "Nothing goes wrong.",
  "settings": {"protocol": "quorum", "nodes": 3, "clients": 2, "keys": 1, "final-reads": false, "seed": 3},
  "plan": [{"session": 0, "op": "write", "at": 1000}, {"session": 1, "op": "read", "at": 50000}],
  "schedule": [{"fault": "crash", "node": 2, "at": 10000, "until": 20000},
               {"fault": "partition", "cut": "one-way", "side": [0], "at": 21000, "until": 22000},
               {"fault": "hold", "node": 0, "side": [1, 2], "amount": 5, "at": 1, "until": 2}],
  "expect": {"linearizable": true, "available": true}
})";

TEST(RunHistory, HasAnAnnotationForEachFaultThatBegan) {
  store::RunConfig config = toy_config();
  const run::Fault crash{.kind = run::Fault::Kind::crash, .at = 100, .until = 200, .nodes = {store::node_at(0)}};
  const run::Fault never{.kind = run::Fault::Kind::pause, .at = config.duration + 1, .until = config.duration + 2, .nodes = {store::node_at(0)}};
  config.schedule = {crash, never};
  const History history = history_of(store::simulate(config), config, header_of(config));
  const Annotation expected{.begin = 100, .end = 200, .text = "crash of n0", .node = Value("n0")};
  EXPECT_EQ(history.header().annotations, std::vector{expected});
  const History again = with_faults(history_of(store::simulate(config), config, header_of(config)), std::span(&crash, 1));
  EXPECT_EQ(again.header().annotations, (std::vector{expected, expected}));
  EXPECT_EQ(again.size(), history.size());
}

TEST(Scenarios, SayWhoAsksWhatAndWhen) {
  const Result<ScenarioFile, std::string> scenario = read_scenario(kScenario);
  ASSERT_TRUE(scenario.has_value()) << scenario.error();
  EXPECT_EQ(scenario->name, "A write in peace");
  const store::RunResult run = simulate(scenario->config);
  ASSERT_EQ(run.operations.size(), 2u);
  EXPECT_EQ(run.operations[0].call, 1000);
  EXPECT_EQ(run.operations[0].command.value, 1);
  EXPECT_EQ(run.operations[1].call, 50000);
  EXPECT_EQ(run.operations[1].value, 1);
  EXPECT_EQ(run.schedule.size(), 3u);
  EXPECT_EQ(text_of(run.schedule[0]), "hold (delay by 5) of packets that n0 sends to {n1,n2} from 1 to 2");
  EXPECT_EQ(scenario->expect, (std::vector<std::pair<std::string, bool>>{{"linearizable", true}}));
  EXPECT_TRUE(scenario->available);
}

TEST(Scenarios, SayWhatIsWrongAndWhere) {
  const auto with = [](std::string from, const std::string& to) {
    std::string json = kScenario;
    return error_in(json.replace(json.find(from), from.size(), to));
  };
  EXPECT_EQ(error_in(kScenario), "");
  EXPECT_EQ(error_in("{\n\"settings\": {"), "line 2: the text is not valid JSON: unexpected end of input (was the file truncated?)");
  EXPECT_EQ(error_in("[]"), "the scenario is []; expected an object");
  EXPECT_EQ(error_in("{}"), "settings is missing");
  EXPECT_EQ(error_in(R"({"settings": {}})"), "settings.protocol is missing; if the scenario is not for the included store, pass --server, --server-file or --launch");
  EXPECT_EQ(with("\"nodes\": 3", "\"nodes\": 0"), "settings.nodes is 0; expected a number from 1 to 63");
  EXPECT_EQ(with("\"nodes\": 3", "\"nodes\": [3]"), "settings.nodes is [3]; expected a string, a number or a boolean");
  EXPECT_EQ(with("\"nodes\": 3", "\"knots\": 3"), "unknown field settings.knots");
  EXPECT_EQ(with("\"session\": 1", "\"session\": 2"), "plan[1].session is 2; expected a whole number from 0 to 1");
  EXPECT_EQ(with("\"op\": \"read\"", "\"op\": \"peek\""), "plan[1].op is \"peek\"; expected one of read, write, cas");
  EXPECT_EQ(with("\"fault\": \"crash\"", "\"fault\": \"flood\""),
            "schedule[0].fault is \"flood\"; expected one of loss, duplication, reordering, partition, clog, crash, pause, slow, replace, leave, join, hold, round, clock, reset");
  EXPECT_EQ(with("\"fault\": \"crash\"", "\"fault\": \"leave\""), "schedule[0].fault is \"leave\", which needs a membership manager, but the protocol quorum has none");
  EXPECT_EQ(with("\"until\": 20000", "\"until\": 10000"), "schedule[0].until is 10000; expected a whole number from 10001 to 3600000000");
  EXPECT_EQ(with("\"side\": [0], ", ""), "schedule[1].side is missing");
  EXPECT_EQ(with("\"side\": [1, 2]", "\"side\": [1, 3]"), "schedule[2].side is 3; expected nodes from 0 to 2");
  EXPECT_EQ(with("\"linearizable\": true", "\"linearisable\": true"), "expect.linearisable is not a model");
  EXPECT_EQ(with("\"linearizable\": true", "\"linearizable\": 1"), "expect.linearizable is 1; expected true or false");
}

/// Whatever is drawn can be written down: plans and schedules of many seeds.
TEST(Scenarios, AreWrittenSoThatTheSameRunIsRead) {
  for (const store::Entry* protocol : store::protocols()) {
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
      ScenarioFile scenario{{.name = "drawn", .expect = {{"sequential", false}}, .available = false}, default_config(*protocol)};
      scenario.config.seed = seed;
      scenario.config.faults = *run::faults_named("all");
      scenario.config.workload.operations = 30;
      const store::RunResult run = simulate(scenario.config);
      scenario.config.plan = run.plan, scenario.config.schedule = run.schedule;
      const Result<ScenarioFile, std::string> read = read_scenario(scenario_json(scenario));
      ASSERT_TRUE(read.has_value()) << protocol->id << " seed " << seed << ": " << read.error();
      EXPECT_EQ(options_of(read->config), options_of(scenario.config));
      EXPECT_EQ(read->config.plan, scenario.config.plan);
      EXPECT_EQ(read->expect, scenario.expect);
      EXPECT_FALSE(read->available);
      std::string before, after;
      for (const run::Fault& fault : *scenario.config.schedule) before += text_of(fault) + "\n";
      for (const run::Fault& fault : *read->config.schedule) after += text_of(fault) + "\n";
      EXPECT_EQ(before, after);
    }
  }
}

}  // namespace
}  // namespace clio
