// Random runs of a small server and Maelstrom's client, with and without bugs.
#include "tests/checker/kafka/reference.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>

#include "checker/kafka/kafka.hpp"
#include "tests/oracle/dice.hpp"

namespace clio::kafka_test {
namespace {

enum class Bug : std::uint8_t {
  none,
  reuses_offset,
  stores_twice,
  stores_failed,
  forgets,
  wrong_offset,
  invents,
  drops,
  swaps,
  goes_back,
  commits_ahead,
  count
};

/// A correct server leaves gaps, answers any number of messages, and lists old committed offsets. Any operation may time out.
class RandomRun {
 public:
  RandomRun(std::uint64_t seed, Bug bug) : dice_(seed), bug_(bug), detailed_(dice_.chance(50)), trouble_(dice_.chance(50) ? 0 : 15) {
    for (Worker& worker : workers_) worker.process = processes_++;
  }

  std::vector<Step> steps() && {
    for (std::size_t i = 0, count = 5 + dice_.below(25); i < count; ++i) {
      Worker& worker = workers_[dice_.below(workers_.size())];
      const std::size_t draw = dice_.below(20);
      perform(worker, draw < 8 ? send() : draw < 15 ? poll(worker) : draw < 19 ? assign(worker) : Step{.f = "crash", .type = "info"});
    }
    for (Worker& worker : workers_) {
      perform(worker, {.f = "crash", .type = "info"});
      worker.positions = {{"a", 0}, {"b", 0}};
      perform(worker, {.f = "assign", .keys = {"a", "b"}, .rewinds = true});
      settled_ = true;
      for (std::size_t polls = dice_.below(8); polls > 0; --polls) perform(worker, poll(worker));
    }
    return std::move(steps_);
  }

 private:
  struct Worker {
    int process = 0;
    std::map<std::string, int> positions;
  };

  int up_to(int most) { return static_cast<int>(dice_.between(0, most)); }
  bool strikes(Bug bug) { return bug_ == bug && dice_.chance(25); }
  std::string outcome() { return !dice_.chance(trouble_) ? "ok" : dice_.chance(50) ? "fail" : "info"; }

  /// An operation takes effect at its call, and may overlap the next one of another worker.
  void perform(Worker& worker, Step step) {
    step.process = worker.process;
    step.call = 4 * static_cast<int>(steps_.size());
    step.response = step.call + 1;
    if (!steps_.empty() && steps_.back().process != step.process && dice_.chance(40)) steps_.back().response = step.call + 2;
    if (step.type == "info") worker = {.process = processes_++, .positions = {}};
    steps_.push_back(std::move(step));
  }

  Step send() {
    Step step{.f = "send", .type = outcome(), .key = dice_.chance(65) ? "a" : "b", .message = ++messages_};
    std::map<int, int>& log = logs_[step.key];
    int& end = ends_[step.key];
    if (!strikes(Bug::reuses_offset)) end += 1 + up_to(1);
    step.offset = strikes(Bug::wrong_offset) ? up_to(end) : end;
    if (strikes(Bug::stores_failed)) step.type = "fail";
    const bool stores = step.type == "ok" || (step.type == "info" ? dice_.chance(50) : bug_ == Bug::stores_failed);
    if (stores && !strikes(Bug::forgets)) log[step.offset] = step.message;
    if (stores && strikes(Bug::stores_twice)) log[++end] = step.message;
    return step;
  }

  Pairs batch(const std::string& key, int from) {
    const std::map<int, int>& log = logs_[key];
    Pairs pairs(log.lower_bound(strikes(Bug::goes_back) ? from - 2 : from), log.end());
    pairs.resize(std::min(pairs.size(), dice_.below(4) + (settled_ ? 1 : 0)));
    if (!pairs.empty() && strikes(Bug::drops)) pairs.erase(pairs.begin() + up_to(static_cast<int>(pairs.size()) - 1));
    if (pairs.size() > 1 && strikes(Bug::swaps)) std::swap(pairs.front(), pairs.back());
    if (strikes(Bug::invents)) pairs.emplace_back(ends_[key] + 1, messages_ + 1);
    return pairs;
  }

  Step poll(Worker& worker) {
    Step step{.f = "poll", .type = outcome()};
    if (detailed_) step.asked = worker.positions;
    if (step.type != "ok" && dice_.chance(40)) return step;  // else it is the commit that goes wrong
    for (auto& [key, position] : worker.positions) {
      const Pairs pairs = batch(key, position);
      for (const auto& [offset, message] : pairs) {
        position = std::max(position, offset + 1);
        committed_[key] = std::max(committed_[key], offset);
      }
      if (!pairs.empty() || dice_.chance(50)) step.polled[key] = pairs;
    }
    return step;
  }

  Step assign(Worker& worker) {
    Step step{.f = "assign", .type = dice_.chance(trouble_) ? "fail" : "ok"};
    std::map<std::string, int> positions;
    for (const char* key : {"a", "b"}) {
      if (dice_.chance(25)) continue;
      step.keys.emplace(key);
      const int committed = strikes(Bug::commits_ahead) ? ends_[key] : up_to(committed_[key] + 1);
      if (detailed_) step.committed[key] = committed;
      positions[key] = worker.positions.contains(key) ? worker.positions[key] : dice_.chance(50) ? committed : 0;
    }
    if (step.type == "ok") worker.positions = positions;
    return step;
  }

  oracle::Dice dice_;
  Bug bug_;
  bool detailed_;  // the history has :offsets and :committed
  unsigned trouble_;
  bool settled_ = false;
  int processes_ = 0, messages_ = 0;
  std::array<Worker, 2> workers_;
  std::map<std::string, std::map<int, int>> logs_;
  std::map<std::string, int> ends_, committed_;
  std::vector<Step> steps_;
};

constexpr std::uint64_t kRuns = 600;

TEST(KafkaReference, ACorrectServerIsNeverViolated) {
  std::size_t satisfied = 0;
  for (std::uint64_t seed = 0; seed < kRuns && !HasFailure(); ++seed) {
    const std::vector<Step> steps = RandomRun(seed, Bug::none).steps();
    std::set<std::string> found = found_in(read(edn_of(steps)));
    EXPECT_EQ(found, faults_by_definition(steps)) << "seed " << seed << "\n" << edn_of(steps);
    satisfied += found.empty() ? 1U : 0U;
    found.erase("doubt");
    EXPECT_EQ(found, std::set<std::string>()) << "seed " << seed << "\n" << edn_of(steps);
  }
  EXPECT_GT(satisfied, kRuns / 2);
  EXPECT_LT(satisfied, kRuns);
}

TEST(KafkaReference, PlantedBugsShowTheFaultsOfTheDefinitionsAndEachExampleStandsAlone) {
  std::map<std::string, std::size_t> counts;
  for (std::uint64_t seed = 0; seed < 2 * kRuns && !HasFailure(); ++seed) {
    const auto bug = static_cast<Bug>(1 + seed % (static_cast<std::uint64_t>(Bug::count) - 1));
    const std::vector<Step> steps = RandomRun(seed, bug).steps();
    const History history = read(edn_of(steps));
    EXPECT_EQ(found_in(history), faults_by_definition(steps)) << "seed " << seed << "\n" << edn_of(steps);
    for (const kafka::Cases& cases : kafka::examine(BaseRelations(history)).faults) {
      const std::string name(kafka::name_of(cases.fault));
      ++counts[name];
      EXPECT_LE(cases.example.operations.size(), 3U);
      EXPECT_TRUE(found_in(sub_history(history, cases.example.operations).history).contains(name))
          << "seed " << seed << ": " << cases.example.sentence << "\n"
          << edn_of(steps);
    }
  }
  EXPECT_EQ(counts.size(), static_cast<std::size_t>(kafka::Fault::unseen) + 1);
  for (const auto& [name, count] : counts) EXPECT_GE(count, 10U) << name;
}

}  // namespace
}  // namespace clio::kafka_test
