// What asynchronous stores promise, in the gate: eventual, regular, a staleness bound, and the least bound that holds.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "checker/history/duration.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/testing/gate/gate.hpp"
#include "src/testing/record/settings.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/testing/gate/files.hpp"
#include "tests/testing/gate/made_result.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

std::string with_one_subject(const std::string& members, int seeds = 4) {
  const std::string load =
      members.contains("\"command\"") ? "" : R"("workloads": {"w": {"ops": 40, "clients": 3, "keys": 2}}, "faults": {"all": "all"}, )";
  return R"({"clio_gate": 1, "seeds": {"count": )" + std::to_string(seeds) + R"(}, "keep": {"failing": 1, "sampled": 1}, )" + load +
         R"("subjects": [{"name": "s", )" + members + "}]}";
}

const std::string kLaggingReplicas = R"("protocol": "read-only-replicas", "settings": {"reads": "any"}, )";

class AsynchronousGate : public testing::Test {
 protected:
  [[nodiscard]] GateOptions into(const std::string& folder) const {
    return {.folder = folder_.path() / folder, .program = clio::test::clio_program(), .jobs = 2};
  }
  [[nodiscard]] GateResult gate(const std::string& members, int seeds = 4) const {
    const std::string json = with_one_subject(members, seeds);
    return run_gate(read_config(json).value(), json, "gate.json", into("out"));
  }
  /// The members of a command that writes this history.
  [[nodiscard]] std::string writing(const std::string& history) const {
    return R"("command": "cp )" + folder_.write("written", history) + R"( {out}", )";
  }
  /// The exit status of a shell's command.
  [[nodiscard]] int status_of(const std::string& command) const {
    const int status = std::system((command + " >" + (folder_.path() / "said").string() + " 2>&1").c_str());
    return WEXITSTATUS(status);
  }
  [[nodiscard]] std::string said() const { return text_of(folder_.path() / "said"); }

  /// The first failure is one of `model`, and everything that the gate has left of it shows that again.
  void expect_evidence(const GateResult& result, const Model& model) const {
    ASSERT_EQ(exit_status_of(result), ExitStatus::violated) << text_report(result);
    const Failure& failure = result.cases[0].failures.at(0);
    const fs::path kept = fs::path(result.folder) / failure.folder;
    EXPECT_EQ(failure.model, &model);
    EXPECT_FALSE(failure.explanation.empty());
    const bool simulated = result.cases[0].source == Source::simulated;
    EXPECT_EQ(status_of(failure.command), simulated ? 0 : 1) << failure.command << said();  // a scenario expects the violation
    EXPECT_EQ(status_of((kept / "repro.sh").string()), 1) << said();
    EXPECT_EQ(said().find("the scenario requires"), std::string::npos) << said();
    const fs::path core = kept / (model == kBoundedStaleness ? "core.jsonl" : "core.history");
    EXPECT_EQ(status_of(clio::test::clio_program() + " litmus " + core.string()), 0) << said();
    EXPECT_NE(text_of(kept / "result.json").find("\"violated\""), std::string::npos);
    EXPECT_NE(text_of(kept / "report.html").find(std::string(model.id) + R"(":"n")"), std::string::npos);
    const GateResult again = recheck(result.folder, 1);
    EXPECT_EQ(again.cases.at(0).failures.at(0).model, &model) << text_report(again);
    EXPECT_EQ(status_of(clio::test::clio_program() + again.cases[0].failures[0].command.substr(4)), 1) << said();
    EXPECT_EQ(read_result(result_json(result)).value(), result);
  }

  clio::test::TemporaryFolder folder_;
};

TEST_F(AsynchronousGate, TheLeastBoundHoldsAndOneStepLessDoesNot) {
  const GateResult measured = gate(kLaggingReplicas + R"("keeps": ["eventual"])");
  ASSERT_EQ(exit_status_of(measured), ExitStatus::holds) << text_report(measured);
  const LeastBound least = measured.cases[0].staleness.value();
  ASSERT_EQ(least.kind, LeastBound::Kind::exact);
  EXPECT_NE(least.read.find(" R(k"), std::string::npos) << least.read;
  const auto keeping = [&](const std::string& bound) {
    return gate(kLaggingReplicas + R"("keeps": ["bounded-staleness"], "staleness": ")" + bound + "\"");
  };
  EXPECT_EQ(exit_status_of(keeping(least.bound)), ExitStatus::holds);
  const Time microseconds = time_of(duration_of(least.bound).value(), {.exponent = -6}).value();
  const GateResult tighter = keeping(std::to_string(microseconds - 1) + "us");
  expect_evidence(tighter, kBoundedStaleness);
  EXPECT_EQ(tighter.cases[0].first_violated.at("bounded-staleness"), least.seed);
  EXPECT_EQ(tighter.cases[0].staleness, least);
}

TEST_F(AsynchronousGate, ALinearizableCaseNeedsNoStaleness) {
  const GateResult result = gate(R"("protocol": "quorum", "keeps": ["regular", "eventual"])");
  EXPECT_EQ(exit_status_of(result), ExitStatus::holds) << text_report(result);
  EXPECT_EQ(result.cases[0].staleness, LeastBound{.seed = 1});
}

TEST_F(AsynchronousGate, RegularFailsWithItsEvidence) { expect_evidence(gate(kLaggingReplicas + R"("keeps": ["regular"])"), kRegular); }

TEST_F(AsynchronousGate, ARunThatDoesNotConvergeIsShrunkWithItsFinalReads) {
  const GateResult result =
      gate(R"("protocol": "causal", "settings": {"mutant": "never-delivers-one", "reads": "sticky"}, "keeps": ["eventual"])");
  expect_evidence(result, kEventual);
  const Failure& failure = result.cases[0].failures.at(0);
  EXPECT_LE(failure.operations_after, 3u);
  EXPECT_NE(failure.cause.find("without the mutant never-delivers-one"), std::string::npos) << failure.cause;
}

/// Times are in seconds, but the file does not say so. The first read is 0.75 stale, and the last one misses the write too.
const char* const kNeverSeen = "process,op,key,value,call,return\n1,write,x,1,0.5,1.25\n2,read,x,,2,2.5\n2,read,x,,9,9.5\n";

TEST_F(AsynchronousGate, AStaleScanDoesNotCountAsNoStaleness) {
  const char* const history = "process,op,key,value,call,return\n1,write,x,1,0,1\n2,scan,,[],5,6\n";
  EXPECT_EQ(bound_text(gate(writing(history) + R"("keeps": ["sequential"])", 1).cases[0].staleness.value()), "at least 0");
}

TEST_F(AsynchronousGate, ACommandKeepsABoundInTheUnitOfItsHistory) {
  const GateResult kept = gate(writing(kNeverSeen) + R"("keeps": ["bounded-staleness"], "staleness": 7.75)", 1);
  EXPECT_EQ(exit_status_of(kept), ExitStatus::holds) << text_report(kept);
  EXPECT_EQ(kept.cases[0].staleness.value().bound, "7.75");
  EXPECT_EQ(exit_status_of(recheck(kept.folder, 1)), ExitStatus::holds);
  expect_evidence(gate(writing(kNeverSeen) + R"("keeps": ["bounded-staleness"], "staleness": "7.74")", 1), kBoundedStaleness);
  EXPECT_EQ(exit_status_of(gate(writing(kNeverSeen) + R"("keeps": ["bounded-staleness"], "staleness": "9s")", 1)), ExitStatus::unusable);
}

TEST_F(AsynchronousGate, TheCoreOfAListCanBeCheckedAgain) {
  const char* const history = "process,op,key,value,call,return\n1,append,x,1,0,1\n2,read,x,[],5,6\n";
  expect_evidence(gate(writing(history) + R"("keeps": ["linearizable"])", 1), kLinearizable);
}

TEST_F(AsynchronousGate, TheCoreOfAStaleReadKeepsItsTexts) {
  const std::string history = "process,op,key,value,call,return\n1,write,x,old,1,2\n1,write,x,new,3,4\n2,read,x,old,20,21\n";
  const GateResult result = gate(writing(history) + R"("keeps": ["bounded-staleness"], "staleness": 5)", 1);
  expect_evidence(result, kBoundedStaleness);
  EXPECT_NE(text_of(fs::path(result.folder) / result.cases[0].failures.at(0).folder / "core.jsonl").find("\"new\""), std::string::npos);
}

TEST_F(AsynchronousGate, AWriteThatLosesAgainstAnOlderOneIsReported) {
  const std::string losing = writing("process,op,key,value,call,return,final\n1,write,x,1,0,1,\n1,write,x,2,2,3,\n2,read,x,1,8,9,true\n");
  const GateResult result = gate(losing + R"("keeps": ["eventual"])", 2);
  EXPECT_EQ(exit_status_of(result), ExitStatus::holds);
  EXPECT_EQ(result.cases[0].losing, 2u);
  EXPECT_EQ(result.cases[0].first_losing, 1u);
  EXPECT_NE(text_report(result).find("2 of 2 runs lost acknowledged writes"), std::string::npos) << text_report(result);
  EXPECT_EQ(read_result(result_json(result)).value(), result);
  EXPECT_EQ(exit_status_of(gate(losing + R"("keeps": ["regular"])", 1)), ExitStatus::violated);
}

TEST_F(AsynchronousGate, ACommandGetsFinalReadsFromSettledAfter) {
  expect_evidence(gate(writing(kNeverSeen) + R"("keeps": ["eventual"], "settled_after": 5)", 1), kEventual);
}

TEST_F(AsynchronousGate, EventualNeverPassesForWantOfFinalReads) {
  const std::string linearizable = "process,op,key,value,call,return\n1,write,x,1,1,2\n1,write,y,1,3,4\n2,read,x,1,20,21\n";
  for (const char* marks : {"", R"(, "settled_after": 5)"}) {  // no final read; none of y
    const GateResult result = gate(writing(linearizable) + R"("keeps": ["eventual"])" + marks, 1);
    EXPECT_EQ(exit_status_of(result), ExitStatus::undecided) << text_report(result);
    EXPECT_TRUE(result.cases[0].failures.at(0).what.starts_with("eventual could not be checked: ")) << text_report(result);
  }
}

TEST_F(AsynchronousGate, WhatNobodyAskedForIsStatedButFailsNothing) {
  const std::string history = "process,op,key,value,call,return\n1,write,x,1,1,2\n1,write,x,2,3,4\n2,read,x,3,20,21\n";
  const GateResult result = gate(writing(history) + R"("caught": ["linearizable"], "settled_after": 5)", 1);
  EXPECT_EQ(exit_status_of(result), ExitStatus::holds) << text_report(result);
  EXPECT_EQ(result.cases[0].violated.at("eventual"), 1u);
  EXPECT_EQ(bound_text(result.cases[0].staleness.value()), "no bound");
}

TEST_F(AsynchronousGate, ShardsOfAnEarlierVersionDoNotPassForEventual) {
  const std::string json = with_one_subject(kLaggingReplicas + R"("keeps": "promise")");
  const fs::path shard = run_shard(read_config(json).value(), json, "gate.json", into("shard"), {1, 1}).folder;
  EXPECT_TRUE(merge_shards({shard.string()}, into("new")).value().cases[0].expect.asks_about(&kEventual));
  std::istringstream lines(text_of(shard / ShardFile::kName));
  std::ofstream earlier(shard / ShardFile::kName);
  for (std::string line; std::getline(lines, line);) {
    auto members = nlohmann::ordered_json::parse(line);
    members.erase("asynchronous_models"), members.erase("staleness");
    earlier << members << '\n';
  }
  earlier.close();
  const GateResult merged = merge_shards({shard.string()}, into("old")).value();
  EXPECT_EQ(merged.cases[0].expect.keeps, std::vector{&kSequential});
  EXPECT_FALSE(merged.cases[0].staleness);
}

TEST_F(AsynchronousGate, ExtraFinalReadsDoNotCountAgainstAnEarlierBase) {
  const GateResult result = gate(R"("protocol": "read-only-replicas", "settings": {"reads": "sticky", "clients": 1, "when": "pull"})", 1);
  const Case one = read_config(text_of(fs::path(result.folder) / "configuration.json")).value().cases[0];
  store::RunConfig config = default_config(*store::protocol_named("read-only-replicas"));
  static_cast<run::Scenario&>(config) = one.runs->draw(1);
  config.reads = store::Reads::sticky, config.options.when = store::When::pull;
  const store::RunResult run = store::simulate(config);
  const auto of_workload = [](const store::Recorded& operation) { return store::index(operation.session) == 0; };
  EXPECT_EQ(result.cases[0].operations,
            static_cast<std::uint64_t>(std::count_if(run.operations.begin(), run.operations.end(), of_workload)));
  EXPECT_LT(result.cases[0].operations, run.operations.size());
  EXPECT_LT(result.cases[0].messages, run.count.sent);
}

TEST(AsynchronousConfig, NamesWhatIsMissing) {
  const std::pair<std::string, std::string> kWrong[] = {
      {R"("protocol": "causal", "keeps": ["bounded-staleness"])", "subjects[0].staleness is missing; expected the bound"},
      {R"("protocol": "causal", "staleness": "5ms")", R"(but no model uses it; add "bounded-staleness" to subjects[0].keeps)"},
      {R"("protocol": "causal", "caught": ["bounded-staleness"], "staleness": 5)", "staleness is 5; expected a duration with its unit"},
      {R"("command": "x {out}", "keeps": ["bounded-staleness"], "staleness": -1)", R"(staleness: found "-1"; expected a duration)"},
      {R"("command": "x {out}", "keeps": ["eventual"], "settled_after": "soon")", R"(settled_after: found "soon"; expected a duration)"},
      {R"("client": "x", "keeps": ["eventual"], "settled_after": "1s")", "Clio does the final reads itself"},
      {R"("client": "x", "keeps": ["eventual"], "settings": {"final-reads": false})",
       R"(requires final reads, but its runs have none; set "final-reads" to true)"},
      {R"("protocol": "read-only-replicas", "settings": {"poll": "2h"})", "to 3600000000 (microseconds), or a time such as 200ms"},
      {R"("protocol": "causal", "keeps": ["eventual"], "settings": {"settle": 1})",
       R"(requires final reads, but its runs have none; set "settle" to at least)"},
  };
  for (const auto& [members, message] : kWrong) {
    const Result<Config, std::string> config = read_config(with_one_subject(members));
    ASSERT_FALSE(config) << members;
    EXPECT_NE(config.error().find(message), std::string::npos) << config.error();
  }
}

TEST(AsynchronousConfig, APromiseHasEventualOnlyWhereRunsCanShowIt) {
  const auto promises = [](const std::string& more) {
    return read_config(with_one_subject(R"("protocol": "causal")" + more)).value().cases[0].expect.asks_about(&kEventual);
  };
  EXPECT_TRUE(promises(""));
  EXPECT_FALSE(promises(R"(, "settings": {"final-reads": false})"));
  EXPECT_FALSE(promises(R"(, "settings": {"settle": 1})"));
  EXPECT_FALSE(promises(R"(, "available": false)"));
  EXPECT_FALSE(promises(R"(, "runtime": "tcp")"));
}

TEST(LeastBoundOfACase, IsTheLargestOfItsRuns) {
  const auto of_runs = [](const std::vector<LeastBound>& runs) {
    std::optional<LeastBound> all;
    for (const LeastBound& run : runs) add_run(all, run);
    return bound_and_read_text(all.value());
  };
  const LeastBound zero{.seed = 1}, small{.bound = "900us", .seed = 2}, large{.bound = "1.1ms", .seed = 3, .read = "R"};
  const LeastBound open{.kind = LeastBound::Kind::at_least, .seed = 4}, none{.kind = LeastBound::Kind::none, .seed = 5};
  EXPECT_EQ(of_runs({zero}), "0");
  EXPECT_EQ(of_runs({zero, small, large, zero, {.bound = "1100us", .seed = 9}}), "1.1ms (seed 3, R)");
  EXPECT_EQ(of_runs({open, small}), "at least 900us (seed 2)");
  EXPECT_EQ(of_runs({small, open}), "at least 900us (seed 2)");
  EXPECT_EQ(of_runs({open, none, large}), "no bound (seed 5)");
}

/// The weakenings, each after a "!", and the changes.
std::string against_base(const CaseResult& before, const CaseResult& now) {
  GateResult result{.cases = {now}};
  compare_to_base(result, {.cases = {before}});
  std::string text;
  for (const std::string& weakening : result.weakenings) text += "!" + weakening.substr(now.name.size() + 2);
  for (const std::string& change : result.changes) text += change.substr(now.name.size() + 2);
  return text;
}

CaseResult needing(std::optional<LeastBound> least, const std::string& kept = "50ms", Source source = Source::simulated) {
  CaseResult one = test::made_case();
  one.source = source, one.staleness = std::move(least), one.expect.staleness = kept;
  one.expect.keeps = {kept.empty() ? &kSequential : &kBoundedStaleness};
  return one;
}

TEST(StalenessAgainstABase, FailsOnlyIfTheRunsOfASimulatedCaseThatKeepsABoundGrow) {
  const auto runs_needing = [](const char* bound, const std::string& kept, Source source) {
    CaseResult one = needing(std::nullopt, kept, source);
    for (std::uint64_t seed = 1; seed <= 24; ++seed)
      one.figures.push_back({.seed = seed, .operations = 1, .staleness_us = microseconds_of(LeastBound{.bound = bound})});
    return one;
  };
  const auto doubled = [&](const std::string& kept, Source source) {
    return against_base(runs_needing("10ms", kept, source), runs_needing("0.02s", kept, source));
  };
  const std::string grown = "least staleness bound averaged 10.0 ms before, 20.0 ms now (+100%)";
  EXPECT_EQ(doubled("1s", Source::simulated), "!" + grown + "; see seed 1");
  EXPECT_EQ(doubled("1s", Source::client), grown);
  EXPECT_EQ(doubled("", Source::simulated), "");
}

TEST(StalenessAgainstABase, OfTheStalestRunIsOnlyListed) {
  const LeastBound ten{.bound = "10ms", .seed = 2}, twenty{.bound = "20ms", .seed = 3}, bit_more{.bound = "10.5ms", .seed = 2};
  const std::string grown = "the least staleness bound has grown: 10ms before, now 20ms (seed 3)";
  EXPECT_EQ(against_base(needing(ten), needing(twenty)), grown);
  EXPECT_EQ(against_base(needing(ten, ""), needing(twenty, "")), grown);
  EXPECT_EQ(against_base(needing(ten, "1s", Source::client), needing(twenty, "1s", Source::client)), grown);
  EXPECT_EQ(against_base(needing(ten, "1s", Source::client), needing(bit_more, "1s", Source::client)), "");
  EXPECT_EQ(against_base(needing(ten), needing(bit_more)), "the least staleness bound has grown: 10ms before, now 10.5ms (seed 2)");
  EXPECT_EQ(against_base(needing(twenty), needing(ten)), "the least staleness bound has shrunk: 20ms before, now 10ms (seed 2)");
  EXPECT_EQ(against_base(needing(LeastBound{.bound = "9.999ms"}), needing(ten)),
            "the least staleness bound has grown by less than 1 %: 10ms before, now 10ms (seed 2)");
  EXPECT_EQ(against_base(needing(std::nullopt), needing(ten)), "");
  EXPECT_EQ(against_base(needing(ten), needing(ten)), "");
  EXPECT_EQ(against_base(needing(LeastBound{.kind = LeastBound::Kind::at_least}), needing(ten)),
            "the least staleness bound may have changed: at least 0 before, now 10ms (seed 2)");
  EXPECT_EQ(against_base(needing(ten, ""), needing(LeastBound{.kind = LeastBound::Kind::none, .seed = 4}, "")),
            "the least staleness bound has grown: 10ms before, now no bound (seed 4)");
  EXPECT_EQ(against_base(needing(ten), needing(ten, "0.05s")), "");
  EXPECT_EQ(against_base(needing(ten), needing(ten, "1s")), "!the bound of bounded-staleness was 50ms before, is 1s now");
  EXPECT_EQ(against_base(needing(ten, "1s"), needing(ten)), "the bound of bounded-staleness was 1s before, is 50ms now");
}

}  // namespace
}  // namespace clio::gate
