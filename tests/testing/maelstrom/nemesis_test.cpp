#include "src/testing/maelstrom/nemesis.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "src/testing/maelstrom/run.hpp"
#include "tests/testing/maelstrom/planned.hpp"

namespace clio::maelstrom {
namespace {

Test test_with_faults(std::size_t nodes, std::vector<Fault::Kind> nemeses) {
  Test test{.nodes = {}, .time_limit = 4000 * kSecond, .nemeses = std::move(nemeses)};
  for (std::size_t i = 0; i < nodes; ++i) test.nodes.push_back("n" + std::to_string(i));
  return test;
}

TEST(DrawnFaults, BeginWithACutAndAlternateAtTheInterval) {
  const std::vector<Fault> faults = faults_of(test_with_faults(5, {Fault::Kind::partition}));
  EXPECT_EQ(faults.front().at, 0);
  EXPECT_NEAR(static_cast<double>(faults.size()), 200, 20);
  for (std::size_t i = 1; i < faults.size(); ++i) {
    EXPECT_GT(faults[i].at, faults[i - 1].until);
    EXPECT_LE(faults[i].at - faults[i - 1].until, 20 * kSecond);
    EXPECT_LE(faults[i].until - faults[i].at, 20 * kSecond);
  }
}

TEST(DrawnFaults, CutInJepsensFourShapes) {
  const maelstrom::Test test = test_with_faults(10, {Fault::Kind::partition});
  const std::map<std::string, std::size_t> blocked{{":one", 18}, {":minority-third", 42}, {":majority", 50}};
  std::map<std::string, int> shapes;
  for (const Fault& fault : faults_of(test)) {
    const std::string shape = event_of(fault, true, test).asked;
    ++shapes[shape];
    EXPECT_TRUE(std::ranges::is_sorted(fault.blocked));
    if (blocked.contains(shape)) {
      EXPECT_EQ(fault.blocked.size(), blocked.at(shape));
    }
  }
  EXPECT_EQ(shapes.size(), 4U);
  for (const auto& [shape, count] : shapes) EXPECT_NEAR(count, 50, 20) << shape;
}

TEST(DrawnFaults, LeaveEveryNodeOfARingAMajority) {
  for (std::size_t count = 3; count <= 25; ++count) {
    const maelstrom::Test test = test_with_faults(count, {Fault::Kind::partition});
    std::size_t rings = 0;
    for (const Fault& fault : faults_of(test)) {
      if (event_of(fault, true, test).asked != ":majorities-ring") continue;
      ++rings;
      std::vector<std::size_t> heard(count, count);
      for (const auto& [from, to] : fault.blocked) --heard[index(to)];
      EXPECT_EQ(*std::ranges::min_element(heard), count / 2 + 1) << count << " nodes";
    }
    EXPECT_GT(rings, 20U) << count << " nodes";
  }
}

TEST(DrawnFaults, OfOneKindDoNotDependOnTheOthers) {
  std::vector<Fault> mixed = faults_of(test_with_faults(3, {Fault::Kind::clock, Fault::Kind::crash, Fault::Kind::loss}));
  std::erase_if(mixed, [](const Fault& fault) { return fault.kind != Fault::Kind::crash; });
  EXPECT_EQ(mixed, faults_of(test_with_faults(3, {Fault::Kind::crash})));
  std::set<std::size_t> sizes;
  for (const Fault& fault : mixed) sizes.insert(fault.nodes.size());
  EXPECT_EQ(sizes, (std::set<std::size_t>{1, 2, 3}));
}

TEST(DrawnFaults, HappenInEveryRunHoweverShort) {
  maelstrom::Test test = test_with_faults(1, {Fault::Kind::crash});
  test.time_limit = kSecond;
  for (test.seed = 1; test.seed <= 50; ++test.seed) EXPECT_FALSE(faults_of(test).empty());
}

TEST(DrawnFaults, AreToldInWordsAndInJepsensEvents) {
  const maelstrom::Test test = test_with_faults(3, {});
  const Fault apart{.kind = Fault::Kind::partition, .blocked = {{kN0, kN1}, {kN1, kN0}, {kN1, kN2}, {kN2, kN1}}};
  EXPECT_EQ(text_of(apart, test), "partition: n0 n2 | n1");
  EXPECT_EQ(event_of(apart, true, test).done, R"([:isolated {"n0" #{"n1"}, "n1" #{"n0" "n2"}, "n2" #{"n1"}}])");
  EXPECT_EQ(event_of(apart, false, test).f, "stop-partition");
  EXPECT_EQ(text_of({.kind = Fault::Kind::partition, .blocked = {{kN0, kN1}}}, test),
            "partition: n0 hears n1 n2, n1 hears n2, n2 hears n0 n1");
  EXPECT_EQ(text_of({.kind = Fault::Kind::loss, .ratio = 0.25}, test), "loss of 25 % of the messages");
  EXPECT_EQ(text_of({.kind = Fault::Kind::clock, .nodes = {kN0, kN2}, .amount = -1500 * kMillisecond}, test),
            "clock of n0 n2 1.50 s behind");
}

}  // namespace
}  // namespace clio::maelstrom
