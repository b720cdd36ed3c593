#pragma once

#include <deque>
#include <string>
#include <vector>

#include "src/simulator/scenario/plan_runner.hpp"
#include "src/store/run/run.hpp"

namespace clio::store {

/// The clients of a run: each works off its part of the plan, and once everything has healed reads each key; what they see is recorded, the
/// invocation first. The same for both runtimes, which bring time and messages.
///
/// Where reads are local, extra sessions then read each key at each replica that has not answered a final read of it.
class Driver final : private run::PlanRunner::Sessions {
 public:
  /// What a runtime does for clients.
  class World {
   public:
    virtual ~World() = default;
    virtual void ask(Session session, Node node, const ClientRequest& request) = 0;
    /// Call woken() with this number then.
    virtual void wake(Session session, Time at, std::uint64_t number) = 0;
    /// Call next_operation() then. If add_call() is used, this must replace an earlier request for the session.
    virtual void begin_at(Session session, Time at) = 0;
    /// Every planned operation is over: heal, and call healed() if that has not been done.
    virtual void plan_is_over() = 0;
    /// An operation was added to the record, or has ended.
    virtual void invoked(std::size_t operation, const Token& token) = 0;
    virtual void completed(std::size_t operation, const Token& token) = 0;
  };

  /// `run` must hold the plan; operations are recorded there. Both are borrowed, like `config`.
  Driver(const RunConfig& config, RunResult& run, World& world);

  /// How many sessions may ask: those of the workload, then one extra session for each replica.
  [[nodiscard]] static std::size_t sessions_max(const RunConfig& config) { return config.workload.sessions + config.nodes; }

  void start(Time now);
  void next_operation(Time now, Session session);
  void woken(Time now, Session session, std::uint64_t number);
  void answered(Time now, Node from, const Token& token, const Answer& answer);
  void healed(Time now) { healed_ = true, healed_at_ = now; }
  /// Adds an operation of an idle session. The caller appends it to the run's plan at the end; see added_calls().
  void add_call(Time now, const Call& call) { plans_.add(now, added_calls_.emplace_back(call)); }
  [[nodiscard]] const std::deque<Call>& added_calls() const { return added_calls_; }
  /// Between these two calls, the end of the plan does not heal the faults.
  void postpone_healing() { postpones_healing_ = true; }
  void allow_healing(Time now);
  [[nodiscard]] bool finished() const { return plans_.finished(); }

 private:
  struct Client {
    ClientSession session;
    std::size_t operation = 0;    ///< the running one's place in the record
    std::uint64_t wake = 0;       ///< number of the newest wake-up
    std::vector<Value> seen;      ///< by key: what it read or wrote last
    Time answered_at = 0;         ///< when it last got a certain answer, or the run was not healed
  };

  void call_next_at(Session session, Time at) override { world_.begin_at(session, at); }
  void begin_planned(Time now, Session session, const Call& planned) override;
  void heal(Time now) override;
  [[nodiscard]] bool begin_final_read(Time now, Session session, Key key, int tries) override;
  void all_ended(Time now) override;

  void begin(Client& client, Session session, const Command& command, Time now);
  void follow(Client& client, Session session, const ClientSession::Step& step, Time now);
  void record(Client& client, const Completed& completed, Time now);
  void give_up(Client& client, Session session, Time now);
  [[nodiscard]] bool is_extra(Session session) const { return index(session) >= config_.workload.sessions; }

  const RunConfig& config_;
  RunResult& run_;
  World& world_;
  std::vector<Client> clients_;
  std::vector<NodeSet> read_finally_at_;  ///< by key: the replicas that have answered a final read
  run::PlanRunner plans_;
  std::deque<Call> added_calls_;
  bool postpones_healing_ = false;
  bool healed_ = false;
  Time healed_at_ = 0;
};

/// "write k0 5", "cas k0 5 -> 6".
[[nodiscard]] std::string text_of(const Command& command);
[[nodiscard]] std::string text_of(const Answer& answer);
[[nodiscard]] std::string_view name_of(Completed::Status status);

}  // namespace clio::store
