// Listing the faults of single messages, and replaying a run from that list.
#include <gtest/gtest.h>

#include <string>
#include <tuple>
#include <vector>

#include "src/simulator/faults/message_fault_log.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/testing/search/scenario_edits.hpp"
#include "src/testing/subjects/included_store.hpp"

namespace clio::run {
namespace {

TEST(MessageFaultLog, GivesEachFaultAWindowWithoutOtherMessages) {
  const MessageFaultLog::Link link{node_at(0), node_at(1)}, back{node_at(1), node_at(0)};
  MessageFaultLog log;
  log.sent(link, 100'000);
  log.sent(link, 110'000);
  log.add(Fault::Kind::loss, link, 0);
  log.sent(back, 111'000);
  log.sent(link, 114'000);
  log.sent(link, 500'000);
  log.add(Fault::Kind::reordering, link, 7);
  log.sent(link, 500'000);
  std::vector<std::tuple<Time, Time, std::uint32_t>> windows;
  for (const Fault& fault : log.faults()) windows.emplace_back(fault.at, fault.until, fault.skip);
  EXPECT_EQ(windows, (decltype(windows){{105'001, 112'001, 0}, {480'000, 520'000, 1}}));
}

std::vector<std::tuple<Time, Time, std::string>> responses_of(const RunRecord& record) {
  std::vector<std::tuple<Time, Time, std::string>> all;
  all.reserve(record.invoked.size());
  for (const Invoked& one : record.invoked) all.emplace_back(one.began, one.ended, one.outcome);
  return all;
}

TEST(MessageFaults, GiveTheSameResponsesAsTheRatesThatTheyReplace) {
  for (const char* protocol : {"quorum", "async-primary-backup", "paxos"}) {
    store::RunConfig config = default_config(*store::protocol_named(protocol));
    config.faults = *faults_named("crash,loss,duplication,reordering");
    config.workload.operations = 20;
    const IncludedStore subject(config);
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      const Scenario with_rates = as_run(subject.draw(seed), subject.run(subject.draw(seed), {}));
      const RunRecord by_rates = subject.run(with_rates, {});
      const RunRecord by_list = subject.run(with_message_faults(with_rates, by_rates.message_faults), {});
      EXPECT_EQ(responses_of(by_list), responses_of(by_rates)) << protocol << ", seed " << seed;
      EXPECT_EQ(by_list.message_faults, by_rates.message_faults) << protocol << ", seed " << seed;
    }
  }
}

}  // namespace
}  // namespace clio::run
