#pragma once

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

#include "src/store/client/driver.hpp"
#include "src/store/run/run.hpp"
#include "src/store/sim/event_queue.hpp"
#include "src/simulator/swarm/aimed_crashes.hpp"
#include "src/simulator/swarm/rounds.hpp"
#include "src/simulator/faults/network.hpp"

namespace clio::store {

/// One simulated machine: a protocol's replica, its clock, its disk, and whether it runs.
struct Machine {
  std::unique_ptr<Protocol> protocol;       ///< null while down
  std::uint64_t life = 0;
  bool member = true;                       ///< as the operator wishes
  bool paused = false;
  Time busy_until = 0;                      ///< writing to disk, or slow
  bool syncing = false;
  Time step_time = 0;                       ///< of a slow node

  // The clock: real time since the start of the run, plus skew, plus drift.
  Time skew = 0;
  std::int64_t drift_ppm = 0;
  Time jump = 0;  ///< moves only the wall clock, and not the timers
  [[nodiscard]] Time clock(Time now) const { return now + skew + now * drift_ppm / 1'000'000; }
  /// How long the clock takes for `interval` of its own.
  [[nodiscard]] Time real(Time interval) const { return (interval * 1'000'000 + 1'000'000 + drift_ppm - 1) / (1'000'000 + drift_ppm); }

  // The disk: what is durable, and what is on its way there, in order.
  Durable durable;
  std::vector<Effect> unsynced;             ///< Persist and Forget
  bool flush_planned = false;
  std::vector<Effect> deferred;             ///< what happens once that is durable

  std::unordered_map<std::uint64_t, std::uint64_t> timers;  ///< by name: the number of the newest, absent if it is not running
  std::uint64_t timers_set = 0;
  std::deque<Event> waiting;                ///< inputs that come while it is busy or paused
};

/// A message on its way; a place in the pool is used again once it has arrived.
struct MessageUnderWay {
  run::Endpoint from = 0, to = 0;
  std::uint64_t number = 0;  ///< on its link
  bool second = false;       ///< the duplicate
  std::variant<std::string, ClientRequest, Reply> content;
  Time arrives_at = 0;
  bool is_lost = false;      ///< its sender has crashed (Fault::lost_to)

  /// The memory that it needs, with its events in the queue and in the trace.
  [[nodiscard]] std::size_t weight() const {
    const auto* const bytes = std::get_if<std::string>(&content);
    return 2048 + (bytes != nullptr ? bytes->size() : 0);
  }
};

/// A run in the making (see simulate()).
class Simulation final : private Driver::World, private run::FaultRunner::Nodes {
 public:
  explicit Simulation(const RunConfig& config);
  [[nodiscard]] RunResult run();

 private:
  // What happens.
  void handle(const Event& event);
  void arrive(const Event& event);
  [[nodiscard]] bool is_flooded() const;
  [[nodiscard]] MessageUnderWay take_message(std::uint64_t place);
  void drop(std::uint64_t place, const char* why);

  // Faults.
  void due(Time at, std::size_t fault, bool begins);
  void announce(const Fault& fault, bool begins) override;
  void crash(Node node, const Fault& fault, std::size_t number) override;
  void lose_messages(Node from, NodeSet to);
  void restart(Node node) override;
  void set_paused(Node node, bool paused) override;
  void set_slow(Node node, Time step) override { machines_[index(node)].step_time = step; }
  void set_member(Node node, bool member) override;
  void move_clock(Node node, Time by) override { machines_[index(node)].jump += by; }
  void heal();

  // Rounds (simulated_rounds.cpp).
  using Link = std::pair<run::Endpoint, run::Endpoint>;
  struct LinkQueue {
    std::deque<Event> messages;
    bool is_draining = false;  ///< a release_link event is scheduled
  };
  void begin_rounds();
  void finish_rounds();
  void handle_in_rounds(const Event& event);
  void announce_in_rounds(const Fault& fault, bool begins);
  void note_in_rounds(Node node, const Note& note);
  [[nodiscard]] run::Arrival arrival_of(const Event& event) const;
  void reach_end_of_link(const Event& event);
  void release(Link link);
  void leave_link(Event event);
  void drop_queue(Link link, const char* why);
  void reset_connections(Node node, NodeSet only_to) override;

  // Clients.
  void ask(Session session, Node node, const ClientRequest& request) override;
  void wake(Session session, Time at, std::uint64_t number) override;
  void begin_at(Session session, Time at) override;
  void plan_is_over() override { heal(); }
  void invoked(std::size_t operation, const Token& token) override;
  void completed(std::size_t operation, const Token& token) override;

  // Machines.
  [[nodiscard]] bool held_back(Machine& machine, const Event& event);
  void start(Node node);
  void step(Node node, const Input& input);
  void perform(Node node, std::vector<Effect>& effects, std::size_t from);
  void make_durable(Machine& machine);
  void work_off(Node node);

  void transmit(run::Endpoint from, run::Endpoint to, std::variant<std::string, ClientRequest, Reply> content);
  void trace(TraceEvent event) { run_.trace.push_back(std::move(event)); }
  [[nodiscard]] run::Endpoint endpoint(Session session) const { return static_cast<run::Endpoint>(machines_.size() + index(session)); }
  [[nodiscard]] bool traces_contexts() const { return config_.trace && config_.protocol->script != nullptr; }
  void check(Node stepped);
  // Replay::hold_answers.
  void note_held(Node node, const Note& note);
  [[nodiscard]] bool everybody_holds(const Token& token) const;
  void release_answers();
  [[nodiscard]] bool stopped() const { return config_.stop_when_broken && !run_.broken.empty(); }

  const RunConfig& config_;
  Random random_;
  RunResult run_;
  Time now_ = 0;
  EventQueue events_;
  run::Network network_;
  run::FaultRunner faults_{run_.schedule, network_, *this};
  std::optional<run::AimedCrashes> aimed_;
  const bool queues_messages_ = config_.queues_messages();
  std::optional<run::Rounds> rounds_;
  std::uint64_t rounds_wake_ = 0;  ///< the number of the newest wake_rounds event
  std::map<Link, LinkQueue> link_queues_;
  Time healed_at_ = 0;
  std::size_t completed_calls_ = 0;
  std::vector<std::uint64_t> next_operations_;  ///< by session: the number of the newest next_operation event
  std::vector<Machine> machines_;
  std::vector<const Protocol*> protocols_;  ///< of the replicas, for the invariants
  std::unique_ptr<Invariants> invariants_;
  std::vector<MessageUnderWay> pool_;
  std::vector<std::uint64_t> free_;
  std::size_t bytes_in_flight_ = 0;
  std::uint64_t timers_set_ = 0;
  Effects effects_;
  std::map<Token, std::pair<std::string, std::string>> contexts_;  ///< of open operations: sent and returned
  // hold_answers: who has applied a write, and up to which version of each key every node has got (or dropped what it had).
  struct Held {
    NodeSet by;
    Key key = 0;
    Version version = 0;
  };
  std::map<Token, Held> held_by_;
  std::map<std::pair<Node, Key>, Version> has_got_;
  std::vector<std::pair<Node, Reply>> held_answers_;
  Driver driver_;
};

}  // namespace clio::store
