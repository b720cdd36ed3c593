#include "src/simulator/swarm/rounds.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "src/simulator/faults/signs.hpp"
#include "src/simulator/run/round_account.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "src/simulator/swarm/fault_profile.hpp"

namespace clio::run {
namespace {

/// Plays rounds against a store in outline. A side with a majority elects a leader after a while, or the node that has run alone. Each
/// node of a side with a leader then makes a step now and then, and calls succeed.
class Game final : private FaultRunner::Nodes {
 public:
  Game(const std::string& faults, std::uint64_t seed, std::size_t nodes, Roles roles = {}) : scenario{.seed = seed, .nodes = nodes} {
    scenario.roles = std::move(roles);
    scenario.faults = faults_of_servers(faults + ",scale=300ms", RuntimeKind::sim).value();
    draw_profile(scenario, {});
  }

  RoundOdds& odds() { return *scenario.faults.rounds; }

  void play() {
    Rounds rounds(scenario, runner_,
                  {.due = [this](Time at, std::size_t fault, bool begins) { due(at, fault, begins); },
                   .send = [this](const Call& call) { answer_later(call); },
                   .wake_at = [this](Time at) { wake_at(at); },
                   .over = [this](Time end) { ended = end; }});
    rounds_ = &rounds;
    rounds.start(0);
    while (!agenda_.empty()) {
      const auto entry = agenda_.extract(agenda_.begin());
      now_ = entry.key();
      entry.mapped()();
    }
    schedule = runner_.as_run();
  }

  Scenario scenario;
  bool serves = true, has_leader = true;
  std::vector<Fault> schedule;
  std::vector<Call> calls;
  std::optional<Time> ended;
  std::vector<std::size_t> steps_after_elections;
  std::set<Node> read_leaders;

 private:
  static constexpr Time kElection = 200 * kMillisecond, kStep = 5 * kMillisecond;

  void due(Time at, std::size_t fault, bool begins) {
    EXPECT_GT(at, now_);
    agenda_.emplace(at, [=, this] { begins ? runner_.begin(fault) : runner_.end(fault); });
  }

  void wake_at(Time at) {
    agenda_.emplace(at, [this, number = ++wakes_] { number == wakes_ ? rounds_->wake(now_) : void(); });
  }

  void answer_later(const Call& call) {
    EXPECT_GT(call.at, now_);
    EXPECT_TRUE(busy_.insert(call.session).second);
    calls.push_back(call);
    agenda_.emplace(call.at, [this, call] { rounds_->requested(now_, call.session, node_at(call.session % scenario.nodes)); });
    for (Time step = 1; !has_leader && step <= 8; ++step)
      agenda_.emplace(call.at + step * kStep / 4, [this] { rounds_->stepped(now_, node_at(0), false); });
    agenda_.emplace(call.at + 4 * kStep, [this, call] {
      const bool succeeds = serves && (has_leader ? side_.contains(leader_) : !side_.empty());
      if (succeeds && call.operation == Operation::read) read_leaders.insert(leader_);
      busy_.erase(call.session);
      rounds_->call_ended(now_, call, succeeds, succeeds ? NodeSet().with(leader_) : NodeSet());
    });
  }

  /// It does nothing if another round has begun meanwhile.
  void in_round(Time delay, void (Game::*then)()) {
    agenda_.emplace(now_ + delay, [this, then, round = round_] { round == round_ ? (this->*then)() : void(); });
  }

  void elect() {
    leader_ = side_.contains(alone_) ? alone_ : side_.at(0);
    steps_after_elections.push_back(0);
    rounds_->leads(now_, leader_, true);
    in_round(kStep, &Game::step_of_new_leader);
  }

  void step_of_new_leader() {
    ++steps_after_elections.back();
    rounds_->stepped(now_, leader_, false);
    in_round(kStep, &Game::step_of_new_leader);
  }

  void announce(const Fault& fault, bool begins) override {
    if (fault.kind != Fault::Kind::round) return;
    ++round_;
    side_ = begins && fault.side.size() >= majority(scenario.nodes) ? fault.side : NodeSet();
    if (has_leader && !side_.empty() && !side_.contains(leader_)) in_round(kElection, &Game::elect);
  }
  void crash(Node /*node*/, const Fault& /*fault*/, std::size_t /*number*/) override {}
  void restart(Node /*node*/) override {}
  void set_paused(Node node, bool paused) override {
    paused ? running_.erase(node) : running_.insert(node);
    if (running_.size() == 1) alone_ = running_.at(0);
  }

  Network network_{{}, scenario.nodes, scenario.nodes, 0, Random(1)};
  FaultRunner runner_{{}, network_, *this};
  Rounds* rounds_ = nullptr;
  std::multimap<Time, std::function<void()>> agenda_;
  Time now_ = 0;
  std::size_t wakes_ = 0, round_ = 0;
  std::set<std::size_t> busy_;
  NodeSet side_, running_ = NodeSet::first(scenario.nodes);
  Node leader_ = kNobody, alone_ = kNobody;
};

std::size_t count_of(const std::vector<Fault>& schedule, Fault::Kind kind) { return std::ranges::count(schedule, kind, &Fault::kind); }

TEST(PlayedRounds, FollowEachOtherWithoutAGapAndEndAllTheirFaults) {
  std::map<std::size_t, std::size_t> sides;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    Game game("rounds", seed, 5);
    game.play();
    ASSERT_TRUE(game.ended) << seed;
    std::optional<Time> until;
    for (const Fault& fault : game.schedule) {
      EXPECT_LT(fault.at, fault.until) << seed;
      EXPECT_LE(fault.until, *game.ended) << seed;
      if (fault.kind != Fault::Kind::round) continue;
      EXPECT_LE(fault.at, until.value_or(fault.at)) << seed;
      until = fault.until;
      ++sides[fault.side.size()];
    }
  }
  EXPECT_GT(sides[3], 2 * (sides[2] + sides[5]));
  EXPECT_GT(sides[2], 0U);
  EXPECT_EQ(sides[1] + sides[4], 0U);
}

TEST(PlayedRounds, EndAFewStepsAfterALeaderAppears) {
  Game game("rounds", 1, 3);
  game.scenario.workload.opening_reads = false;
  game.odds() = {.rounds = 8, .time_scale = 300 * kMillisecond, .round_trip = kMillisecond, .exclude_leader_probability = 1};
  game.play();
  ASSERT_EQ(game.steps_after_elections.size(), 8U);
  for (const std::size_t steps : game.steps_after_elections) EXPECT_LE(steps, 4U);
}

TEST(PlayedRounds, MayGiveANewLeaderOtherFollowers) {
  Game game("rounds", 1, 5);
  game.scenario.workload.opening_reads = false;
  game.odds() = {.rounds = 2, .time_scale = 300 * kMillisecond, .round_trip = kMillisecond, .new_followers_probability = 1};
  game.play();
  std::erase_if(game.schedule, [](const Fault& fault) { return fault.side.empty(); });
  ASSERT_EQ(game.schedule.size(), 2U);
  const NodeSet voters = game.schedule[0].side, followers = game.schedule[1].side;
  EXPECT_EQ(followers.size(), 3U);
  EXPECT_EQ(voters.intersected(followers), NodeSet().with(voters.at(0)));
  EXPECT_EQ(game.steps_after_elections, std::vector<std::size_t>{0});
}

TEST(PlayedRounds, MayThenConnectTheNodesThatMissedTheUpdate) {
  Game game("rounds", 1, 5);
  game.scenario.workload.opening_reads = false;
  game.odds() = {.rounds = 3,
                 .time_scale = 300 * kMillisecond,
                 .round_trip = kMillisecond,
                 .new_followers_probability = 1,
                 .missed_update_probability = 1};
  game.play();
  std::erase_if(game.schedule, [](const Fault& fault) { return fault.side.empty(); });
  ASSERT_EQ(game.schedule.size(), 3U);
  const NodeSet followers = game.schedule[1].side, others = game.schedule[2].side;
  EXPECT_EQ(followers.intersected(others).size(), 1U);
  EXPECT_FALSE(others.contains(game.schedule[0].side.at(0))) << "the leader";
}

TEST(PlayedRounds, MayGiveEachOperationItsOwnMajorityAndCrashItsNode) {
  std::size_t crashes = 0;
  for (const std::uint64_t seed : {4, 8, 10, 14}) {
    Game game("swarm,rounds=leaderless", seed, 5);
    game.has_leader = false;
    game.play();
    ASSERT_GE(game.calls.size(), 100U) << seed;
    std::size_t own_majorities = 0;
    for (const Call& call : game.calls) {
      const auto is_its_round = [&](const Fault& fault) { return fault.at == call.at + 1 && fault.side.size() == 3; };
      const auto round = std::ranges::find_if(game.schedule, is_its_round);
      if (round == game.schedule.end()) continue;
      ++own_majorities;
      EXPECT_TRUE(round->side.contains(node_at(call.session % 5))) << seed;
    }
    EXPECT_GT(own_majorities, game.calls.size() / 2) << seed;
    crashes += count_of(game.schedule, Fault::Kind::crash);
  }
  EXPECT_GT(crashes, 4U);
}

TEST(PlayedRounds, MayLeaveAManagerWithOneReplica) {
  Game game("rounds", 1, 4, {{"manager", 1}, {"replica", 3}});
  game.odds().lone_node_probability = 1;
  game.play();
  EXPECT_TRUE(std::ranges::any_of(game.schedule, [](const Fault& fault) {
    return fault.kind == Fault::Kind::round && fault.side.size() == 2 && fault.side.contains(node_at(0));
  }));
}

TEST(PlayedRounds, HaveOnlyTheFaultsOfTheirList) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    Game game("rounds,-crash,-pause,-reset,-hold,-stall", seed, 3);
    game.play();
    EXPECT_EQ(count_of(game.schedule, Fault::Kind::round), game.schedule.size()) << seed;
  }
}

TEST(PlayedRounds, KeepAMajorityOfEachRoleAndSpareRolesWithoutFaults) {
  std::size_t crashes = 0;
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    Game game("rounds,down_max=1", seed, 7, {{"master", 3}, {"volume", 3}, {"gateway", 1, false}});
    game.odds().lone_node_probability = 0;
    game.play();
    crashes += count_of(game.schedule, Fault::Kind::crash);
    for (const Fault& fault : game.schedule) {
      const std::size_t masters = fault.side.intersected(NodeSet::first(3)).size();
      EXPECT_NE(fault.node(), node_at(6));
      EXPECT_TRUE(fault.kind != Fault::Kind::round || (fault.side.contains(node_at(6)) && fault.side.size() == 2 * masters + 1));
      const auto is_down_too = [&](const Fault& other) {
        return other.kind == Fault::Kind::crash && other.at <= fault.at && fault.at < other.until &&
               index(other.node()) / 3 == index(fault.node()) / 3;
      };
      EXPECT_LE(fault.kind == Fault::Kind::crash ? std::ranges::count_if(game.schedule, is_down_too) : 0, 1) << seed;
    }
  }
  EXPECT_GT(crashes, 30U);
}

TEST(PlayedRounds, EndEarlyIfEvenCalmRoundsServeNobody) {
  Game game("rounds", 1, 3);
  game.serves = false;
  game.odds().rounds = 64;
  game.play();
  EXPECT_TRUE(game.ended);
  EXPECT_LT(count_of(game.schedule, Fault::Kind::round), 30U);
}

TEST(PlayedRounds, EndWithTheDuration) {
  for (const Time duration : {Time{0}, Time{3}, kSecond}) {
    Game game("rounds", 2, 3);
    game.scenario.duration = duration;
    game.play();
    EXPECT_LE(game.ended.value(), duration);
  }
}

TEST(PlayedRounds, CloseWithATourOnWhichEachNodeLeadsAndIsRead) {
  Game game("rounds", 1, 5);
  game.odds() = {.rounds = 0, .time_scale = 300 * kMillisecond, .can_pause = true, .has_tour = true};
  game.play();
  EXPECT_EQ(game.read_leaders.size(), 5U);
}

Arrival packet(std::size_t from, std::size_t to, std::size_t bytes, std::uint32_t ports = 0) {
  return {.from = node_at(from), .to = node_at(to), .ports = ports, .bytes = bytes};
}

TEST(Signs, TellHeartbeatsFromRequestsAndTheirReplies) {
  IdleTraffic traffic;
  const auto exchange = [&](std::size_t bytes, std::uint32_t ports) {
    const bool request = traffic.is_news(packet(0, 1, bytes, ports));
    return std::pair(request, traffic.is_news(packet(1, 0, 10, ports)));
  };
  exchange(20, 1);
  exchange(40, 2);
  EXPECT_EQ(exchange(20, 1), std::pair(false, false));
  EXPECT_EQ(exchange(40, 2), std::pair(false, false));
  EXPECT_EQ(exchange(90, 2), std::pair(true, true));
  EXPECT_EQ(exchange(20, 1), std::pair(false, false));
}

TEST(Signs, EndALeadOnlyByWhatTheLeaderSaysOfItself) {
  const char* const claim = "INFO: 8e9e05c5 became leader at term 2";
  for (const char* line : {"INFO: 8e9e05c5 became follower at term 3", "12:00:01.5 stepping down", "Stepped down in term 3"})
    EXPECT_TRUE(gives_up_lead(line, claim)) << line;
  for (const char* line : {"peer 2 became follower", "node 2 has stepped down", "peer=2 became follower", "91bc3c39 became follower",
                           "will not step down", "not stepping down"})
    EXPECT_FALSE(gives_up_lead(line, claim)) << line;
}

TEST(Signs, TellTheWordsOfALeaderFromThoseOfItsFollowers) {
  for (const char* line :
       {"raft2023/11/14 INFO: 8e9e05c5 became leader at term 2", "[INFO]  raft: entering leader state: leader=x",
        "LEADING - LEADER ELECTION TOOK - 12 MS", "Failover election won: I'm the new master.", "INFO Raft leader elected term=3",
        "node 2 was elected as the leader", "level=info event=leader_elected id=1 term=2", "msg=became_leader"})
    EXPECT_TRUE(claims_lead(line)) << line;
  for (const char* line : {"raft.node: 91bc3c39 elected leader 8e9e05c5 at term 2", "FOLLOWING - LEADER ELECTION TOOK - 12 MS",
                           "became follower", "failed to become leader", "will never become leader", "event=leader_elected leader=2",
                           "New leader elected", "leader elected: n1", "no cluster leader", "stream leader is unknown",
                           "Insufficient remaining votes to become leader", "waiting for state machine catchup on becoming leader: OFF"})
    EXPECT_FALSE(claims_lead(line)) << line;
}

TEST(Signs, FindTheNodeThatGoesOnOnceAMajorityHasAnswered) {
  FollowedNode followed(3);
  const auto comes = [&](std::size_t from, std::size_t to, Time ms) {
    return followed.shows_leader(node_at(from), node_at(to), ms * kMillisecond, false);
  };
  EXPECT_FALSE(comes(0, 1, 1) || comes(1, 0, 2) || comes(0, 1, 3)) << "one answer is no majority of five";
  EXPECT_FALSE(comes(1, 0, 4) || comes(0, 2, 5) || comes(2, 0, 6) || comes(0, 1, 300)) << "it has waited, so it has lost";
  EXPECT_FALSE(comes(1, 0, 301));
  EXPECT_TRUE(comes(0, 2, 302));
  EXPECT_FALSE(comes(0, 1, 302)) << "one is enough";
}

TEST(RoundsInNetwork, KeepAllPacketsButThoseOfTheSide) {
  Network network({}, 3, 3, 0, Random(1));
  Fault round{.kind = Fault::Kind::round, .side = NodeSet::first(2), .amount = 7};
  network.begin(round);
  EXPECT_EQ(network.lets_in(packet(0, 1, 1), 0), 7);
  EXPECT_EQ(network.lets_in(packet(2, 1, 1), 0), std::nullopt);
  const Arrival handshake{.from = node_at(0), .to = node_at(2), .is_handshake = true};
  EXPECT_EQ(network.lets_in(handshake, 0), std::nullopt);
  round.connects = true;
  EXPECT_EQ(network.lets_in(handshake, 0), 7);

  const Fault hold{.kind = Fault::Kind::hold, .at = 5, .nodes = {node_at(0)}, .side = NodeSet().with(node_at(1)), .overtaken = true};
  network.begin(hold);
  EXPECT_EQ(network.lets_in({.from = node_at(0), .to = node_at(1), .at = 4}, 9), std::nullopt);
  EXPECT_EQ(network.lets_in({.from = node_at(0), .to = node_at(1), .at = 9}, 9), 7);
  EXPECT_EQ(network.lets_in({.from = node_at(1), .to = node_at(0), .at = 4}, 9), 7);
}

TEST(RoundAccounts, SayWhoTalkedAndLedWhatWasWrittenAndWhatCameLate) {
  const std::vector<RoundAccount> rounds{{.at = 1000,
                                          .until = 5000,
                                          .side = NodeSet::first(2),
                                          .leaders = {{node_at(0), 0}, {node_at(1), 2000}},
                                          .updates = {{"4", true}, {"5", false}}},
                                         {.at = 9000,
                                          .until = 12'000,
                                          .side = NodeSet::first(3).without(node_at(0)),
                                          .leaders = {{node_at(2), 10'000}},
                                          .late = {{node_at(1), node_at(2), 3, 2000}}}};
  const std::vector<Fault> schedule{{.kind = Fault::Kind::crash, .at = 5000, .until = 8000, .nodes = {node_at(1)}}};
  EXPECT_EQ(rounds_in_words(rounds, schedule, {}),
            (std::vector<std::string>{
                "round 1, 1 to 5 ms: n0 and n1 could talk; before this round, n0 became leader; n1 became leader; clients wrote 4; clients "
                "may have "
                "written 5; afterwards n1 crashed",
                "round 2, 9 to 12 ms: n1 and n2 could talk; n2 became leader; delayed packets arrived: 3 from n1 to n2 (waiting since "
                "round 1)"}));
}

}  // namespace
}  // namespace clio::run
