// explore() against plain runs by hand, which know no fingerprints and forget no message.
#include "src/store/hand/explore.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "checker/check.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/store/hand/hand_run.hpp"
#include "src/store/protocols/fingerprint.hpp"
#include "src/testing/record/history_of_run.hpp"

namespace clio::store::exploring {
namespace {

using End = Exploration::End;

struct Subject {
  const char* protocol;
  const char* clients;  // as --operations
  const char* mutant = "";
  Approach approach = Approach::paxos;
  std::optional<Reads> reads = {};
};

Bounds bounds_of(const Subject& subject, std::size_t crashes, std::size_t timeouts) {
  Bounds bounds{.clients = {{}}, .crashes = crashes, .timeouts = timeouts};
  for (const char letter : std::string_view(subject.clients)) {
    if (letter == ',')
      bounds.clients.emplace_back();
    else if (letter == '0' || letter == '1')
      bounds.clients.back().back().key = letter == '0' ? 0 : 1;
    else
      bounds.clients.back().push_back({.operation = letter == 'R' ? Operation::read : Operation::write});
  }
  return bounds;
}

RunConfig config_of(const Subject& subject) {
  RunConfig config;
  config.protocol = protocol_named(subject.protocol);
  config.options.mutant = subject.mutant;
  config.options.approach = subject.approach;
  config.reads = subject.reads.value_or(config.protocol->managed ? Reads::primary : config.protocol->reads.front());
  config.workload.keys = hand_keys(*config.protocol);
  config.workload.sessions = bounds_of(subject, 0, 0).clients.size();
  return config;
}

bool is_consistent(const RunResult& run, const RunConfig& config) {
  const Model& model = config.protocol->id == "causal" ? kCausalConvergent : kLinearizable;
  return check(history_of(run, config, header_of(config)), model).answer == clio::Answer::satisfied;
}

Exploration explored(const Subject& subject, const Bounds& bounds) {
  const RunConfig config = config_of(subject);
  return explore(config, bounds, [&](const RunResult& run) { return is_consistent(run, config); }, [](const Exploration&) { return true; });
}

/// Whether the schedule fails when it is played.
bool fails_by_hand(const Subject& subject, const Exploration& found) {
  HandRun run(config_of(subject));
  for (const Step& step : found.steps) {
    EXPECT_EQ(step_in(text_of(step)), step);
    EXPECT_EQ(run.take(step), "");
  }
  if (found.end == End::stuck) return !run.stuck().empty();
  return found.end == End::disagreed ? !run.result().broken.empty() : !is_consistent(run.result(), run.config());
}

/// A step that the bounds allow, drawn by chance. Equal clients begin in order, as in the search.
std::optional<Step> step_within(const HandRun& run, const Bounds& bounds, Random& random) {
  const auto taken = [&](Step::What what) {
    return static_cast<std::size_t>(
        std::count_if(run.steps().begin(), run.steps().end(), [&](const Step& one) { return one.what == what; }));
  };
  std::vector<Step> steps;
  for (Step step : run.possible()) {
    std::size_t weight = 1;
    switch (step.what) {
      case Step::What::deliver: weight = 6; break;
      case Step::What::give_up: weight = 0; break;
      case Step::What::crash: weight = taken(step.what) < bounds.crashes ? 1 : 0; break;
      case Step::What::timer: weight = taken(step.what) < bounds.timeouts ? 2 : 0; break;
      case Step::What::wait: weight = taken(step.what) < bounds.waits ? 2 : 0; break;
      case Step::What::isolate: weight = taken(step.what) < bounds.isolations ? 1 : 0; break;
      case Step::What::read:
      case Step::What::write:
      case Step::What::propose: {
        const std::size_t client = index(step.client), place = run.clients().token(step.client).request;
        const std::vector<Access>& mine = bounds.clients[client];
        const bool early = client > 0 && mine == bounds.clients[client - 1] && run.clients().token(session_at(client - 1)).request == 0;
        const Access access{step.what == Step::What::read ? Operation::read : Operation::write, step.key};
        weight = !early && place < mine.size() && mine[place] == access ? 2 : 0;
        if (step.what != Step::What::read) step.value = static_cast<std::int64_t>(client) + 1;  // each client here writes once at most
        break;
      }
      default: break;
    }
    steps.insert(steps.end(), weight, step);
  }
  if (steps.empty()) return std::nullopt;
  return steps[random.below(steps.size())];
}

/// What each client was answered, and which operations had ended when each began.
std::set<std::string> outline_of(const std::vector<Recorded>& operations) {
  std::set<std::string> outline;
  for (const Recorded& one : operations) {
    const auto ended = [&](const Recorded& other) { return other.status != Completed::Status::unknown && other.response < one.call; };
    outline.insert(
        bytes_of(one.session, one.command, one.status, one.success, one.value, std::count_if(operations.begin(), operations.end(), ended)));
  }
  return outline;
}

class EffectsAsBytes final : public Cluster::Listener {
 public:
  void sent(Node from, const Send& message) override { bytes += bytes_of(from, message.to, message.bytes); }
  void replied(Node from, const Reply& reply) override { bytes += bytes_of(from, reply); }
  std::string bytes;
};

std::string fingerprint_with_clocks(const Cluster& cluster, NodeSet nodes) {
  std::string bytes;
  for (const Node node : nodes) bytes += bytes_of(node, cluster.host(node).fingerprint(true));
  return bytes;
}

constexpr std::array<Subject, 7> kSubjects{{{"causal", "W0R1,W1R0"},
                                            {"causal", "W1R1,R1", "", Approach::paxos, Reads::any},
                                            {"paxos", "W,W"},
                                            {"paxos", "W,R", "", Approach::accept_every},
                                            {"quorum", "W,R"},
                                            {"primary-backup", "W,R"},
                                            {"async-primary-backup", "WR,R"}}};

TEST(Explore, SeesEveryHistoryThatRandomRunsByHandHave) {
  for (const Subject& subject : kSubjects) {
    for (const bool crash : {false, true}) {
      if (crash && subject.approach != Approach::paxos) continue;  // a client gets stuck, which ends the search
      const RunConfig config = config_of(subject);
      const Bounds bounds = bounds_of(subject, crash ? 1 : 0, crash ? 0 : 1);
      std::set<std::set<std::string>> seen{{}}, met;
      const Exploration all = explore(
          config, bounds,
          [&](const RunResult& run) {
            seen.insert(outline_of(run.operations));
            return true;
          },
          [](const Exploration&) { return true; });
      ASSERT_EQ(all.end, End::confirmed) << subject.protocol;
      EXPECT_FALSE(all.cut_by_steps);
      Random random(7);
      for (int round = 0; round < 300; ++round) {
        HandRun run(config);
        for (auto step = step_within(run, bounds, random); step && run.steps().size() < 40; step = step_within(run, bounds, random)) {
          ASSERT_EQ(run.take(*step), "");
          const std::string& told = run.story().back();
          const bool rejected = told.contains("receives a rejection") || told.contains("is rejected and redirected");
          if (rejected) break;  // the search lets such a client begin elsewhere
          ASSERT_TRUE(seen.contains(outline_of(run.result().operations))) << testing::PrintToString(run.story());
          met.insert(outline_of(run.result().operations));
        }
      }
      EXPECT_GE(met.size(), 4U) << subject.protocol;
    }
  }
}

TEST(Explore, NodesWithEqualFingerprintsActAlikeAndIgnoreWhatTheyClaimToIgnore) {
  for (const Subject& subject : kSubjects) {
    const RunConfig config = config_of(subject);
    Bounds bounds = bounds_of(subject, 2, 4);
    bounds.waits = 2;
    bounds.isolations = 1;
    std::map<std::string, std::string> outcomes;
    std::size_t repeated = 0;
    Random random(11);
    for (int round = 0; round < 150; ++round) {
      HandRun run(config);
      std::map<std::string, std::pair<HandRun::Message, bool>> sent;  // with whether it is ignored for good
      for (auto step = step_within(run, bounds, random); step && run.steps().size() < 30; step = step_within(run, bounds, random)) {
        ASSERT_EQ(run.take(*step), "");
        for (const HandRun::Message& one : run.in_flight()) sent.try_emplace(bytes_of(one.from, one.to, one.bytes), one, false);
        for (auto& [name, known] : sent) {
          auto& [message, ignored] = known;
          if (!run.cluster().runs(message.to)) continue;
          const NodeSet touched = config.protocol->managed ? NodeSet::first(run.cluster().size()) : NodeSet().with(message.to);
          Cluster later = run.cluster();
          EffectsAsBytes effects;
          later.hand(message.to, Received{message.from, message.bytes}, effects);
          const std::string before = fingerprint_with_clocks(run.cluster(), touched),
                            after = effects.bytes + fingerprint_with_clocks(later, touched);
          const auto [earlier, fresh] = outcomes.try_emplace(name + before, after);
          repeated += fresh ? 0 : 1;
          ASSERT_TRUE(earlier->second == after) << message.text << " after " << testing::PrintToString(run.story());
          ignored = ignored || ignores_for_good(*run.cluster().host(message.to).protocol, {message.from, message.bytes});
          ASSERT_TRUE(!ignored || before == after) << message.text << " after " << testing::PrintToString(run.story());
        }
      }
    }
    EXPECT_GT(repeated, 100U) << subject.protocol;
  }
}

TEST(Explore, RefutesEachBadApproach) {
  const std::map<Approach, End> ends{
      {Approach::single_acceptor, End::stuck}, {Approach::accept_first, End::stuck}, {Approach::accept_every, End::disagreed}};
  for (const auto& [approach, end] : ends) {
    const Subject subject{"paxos", "W,W", "", approach};
    const Exploration found = explored(subject, bounds_of(subject, 1, 1));
    EXPECT_EQ(found.end, end);
    EXPECT_TRUE(fails_by_hand(subject, found));
  }
}

TEST(Explore, FindsDeliberateBugs) {
  for (const Subject& subject : std::vector<Subject>{{"paxos", "W,W", "forgotten-promise"},
                                                     {"paxos", "W,W", "adopted-value-ignored"},
                                                     {"paxos", "W,W", "quorum-of-f"},
                                                     {"paxos", "W,W", "lies-about-completion"},
                                                     {"quorum", "W,RR", "no-read-write-back"},
                                                     {"quorum", "W,R", "timestamp-not-durable"},
                                                     {"quorum", "W,R", "quorum-of-f"},
                                                     {"primary-backup", "WR", "ack-before-backups"}}) {
    const Exploration found = explored(subject, bounds_of(subject, 1, 0));
    EXPECT_TRUE(found.end == End::violated || found.end == End::disagreed) << subject.mutant;
    EXPECT_TRUE(fails_by_hand(subject, found)) << subject.mutant;
  }
}

TEST(Explore, FindsAShortestScheduleForEachCausalBugThatAHistoryCanShow) {
  struct Case {
    Subject subject;
    std::size_t crashes, steps;
  };
  for (auto [subject, crashes, steps] : std::vector<Case>{{{"causal", "W0,R0W1,R1R0", "dropped-dependency-check"}, 0, 7},
                                                          {{"causal", "WR", "clock-not-carried", Approach::paxos, Reads::any}, 0, 2},
                                                          {{"causal", "WR,WR", "last-writer-by-arrival"}, 0, 6},
                                                          {{"causal", "WR", "lies-about-completion"}, 0, 2},
                                                          {{"causal", "W0R0,W1", "not-durable"}, 1, 5}}) {
    Bounds bounds = bounds_of(subject, crashes, 0);
    bounds.ordering = Ordering::session;
    const Exploration found = explored(subject, bounds);
    EXPECT_EQ(found.end, End::violated) << subject.mutant;
    EXPECT_EQ(found.steps.size(), steps) << subject.mutant;
    EXPECT_TRUE(fails_by_hand(subject, found)) << subject.mutant;
    subject.mutant = "";
    EXPECT_EQ(explored(subject, bounds).end, End::confirmed) << subject.clients;
  }
}

TEST(Explore, WithoutRealTimeSeesTheSameResponsesInFewerStates) {
  const Subject subject{"causal", "W0R1,W1R0"};
  std::map<Ordering, std::set<std::set<std::string>>> responses;
  std::map<Ordering, std::uint64_t> states;
  for (const Ordering ordering : {Ordering::real_time, Ordering::session}) {
    Bounds bounds = bounds_of(subject, 1, 0);
    bounds.ordering = ordering;
    const auto collect = [&](const RunResult& run) {
      std::set<std::string> outline;
      for (const Recorded& one : run.operations) outline.insert(bytes_of(one.session, one.command, one.status, one.value));
      responses[ordering].insert(outline);
      return true;
    };
    states[ordering] = explore(config_of(subject), bounds, collect, [](const Exploration&) { return true; }).states;
  }
  EXPECT_EQ(responses[Ordering::session], responses[Ordering::real_time]);
  EXPECT_LT(states[Ordering::session], states[Ordering::real_time]);
}

TEST(Explore, HasTheSameResultForAnyNumberOfJobs) {
  for (const Subject& subject :
       {Subject{"quorum", "W,R"}, Subject{"quorum", "W,RR", "no-read-write-back"}, Subject{"primary-backup", "W,R"}}) {
    const RunConfig config = config_of(subject);
    const auto result = [&](unsigned jobs) {
      const auto acceptable = [&](const RunResult& run) { return is_consistent(run, config); };
      const Exploration found = explore(config, bounds_of(subject, 0, 1), acceptable, [](const Exploration&) { return true; }, jobs);
      EXPECT_GT(found.states, 1000U) << subject.protocol;
      return std::tuple(found.end, found.steps, found.states, found.transitions, found.histories, found.depth, found.succeeded);
    };
    EXPECT_TRUE(result(1) == result(5)) << subject.protocol;
  }
}

TEST(Explore, TheLossOfAWriteIsShortest) {
  const Subject subject{"async-primary-backup", "WR"};
  Bounds bounds = bounds_of(subject, 1, 1);
  const Exploration found = explored(subject, bounds);
  EXPECT_EQ(found.end, End::violated);
  EXPECT_EQ(found.steps.size(), 6U);  // the write, a new view, three messages that establish it, the read
  EXPECT_TRUE(fails_by_hand(subject, found));
  bounds.steps = 5;
  const Exploration shorter = explored(subject, bounds);
  EXPECT_EQ(shorter.end, End::confirmed);
  EXPECT_TRUE(shorter.cut_by_steps);
}

TEST(Explore, ASearchThatIsStoppedConfirmsNothing) {
  const Subject subject{"paxos", "W,W"};
  const Exploration stopped = explore(
      config_of(subject), bounds_of(subject, 1, 1), [](const RunResult&) { return true; },
      [](const Exploration& so_far) { return so_far.states < 5000; });
  EXPECT_EQ(stopped.end, End::stopped);
}

TEST(HandRun, AnswersEverybodyWhenItIsLeftToRunUnlessItsApproachIsBad) {
  for (const Subject& subject : kSubjects) {
    const RunConfig config = config_of(subject);
    Random random(3);
    for (int round = 0; round < 100; ++round) {
      HandRun run(config);
      const Bounds bounds = bounds_of(subject, 1, 2);
      for (auto step = step_within(run, bounds, random); step && run.steps().size() < 12; step = step_within(run, bounds, random)) {
        ASSERT_EQ(run.take(*step), "");
      }
      for (auto step = run.next(); step; step = run.next()) ASSERT_EQ(run.take(*step), "");
      EXPECT_LT(run.steps().size(), 200U);
      EXPECT_EQ(run.clients().awaited().empty(), run.stuck().empty());
      EXPECT_TRUE(run.stuck().empty() || subject.approach != Approach::paxos) << testing::PrintToString(run.story());
    }
  }
}

}  // namespace
}  // namespace clio::store::exploring
