#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "src/store/hand/clients.hpp"
#include "src/store/hand/cluster.hpp"
#include "src/store/hand/step.hpp"
#include "src/store/protocols/chosen_values.hpp"
#include "src/store/run/run.hpp"

namespace clio::store {

/// A step-by-step run of the store: a person or a scenario chooses every step. To undo a step, replay the earlier ones in a new run.
///
/// The store has hand_keys() keys. Client requests and responses take no time and are never lost. A client does not retry a rejected
/// request. In the history and the trace, step i (counting from 1) happens between i and i + 1 ms. If the protocol has a membership
/// manager, the manager's first view is already active when the run begins.
class HandRun {
 public:
  /// Starts a run, which always records a trace. Of `config`, only `protocol`, `options`, `reads`, `workload.sessions` and `watch_nodes`
  /// are used. Precondition: refusal(config) is empty.
  explicit HandRun(RunConfig config);
  HandRun(const HandRun&) = delete;
  HandRun& operator=(const HandRun&) = delete;
  /// Returns why this configuration cannot run step by step, or an empty string if it can.
  [[nodiscard]] static std::string refusal(const RunConfig& config);

  /// Takes a step and returns an empty string. If the step is not possible now, changes nothing and returns the reason, such as "no prepare
  /// from n0 to n1 is in flight".
  [[nodiscard]] std::string take(const Step& step);
  /// Returns every step that take() would accept. Writes and proposals use the smallest positive value that has not been used yet.
  [[nodiscard]] std::vector<Step> possible() const;
  /// Returns the default next step, which is to deliver the oldest message. If no message is in flight, the step fires a timer or lets time
  /// pass for the manager. Returns `nullopt` if none of these steps would change anything.
  [[nodiscard]] std::optional<Step> next() const;
  /// Returns a sentence that lists the stuck clients (see Cluster::waits_for_ever()), or an empty string if no client is stuck.
  [[nodiscard]] std::string stuck() const;

  struct Message {
    Node from{}, to{};
    std::uint64_t number = 0;  ///< its sequence number on the link, as in the trace; a duplicate gets a new number
    std::string bytes;
    std::string name;  ///< such as "prepare"
    std::string gist;  ///< a short summary, from Protocol::gist()
    std::string text;  ///< the full description, from Protocol::describe()
  };
  /// The messages in flight, oldest first. Heartbeats and the manager's responses are never in flight.
  [[nodiscard]] const std::vector<Message>& in_flight() const { return in_flight_; }
  /// Returns the step that delivers, drops or duplicates in_flight()[position].
  [[nodiscard]] Step step_on(std::size_t position, Step::What what) const;

  [[nodiscard]] const RunConfig& config() const { return config_; }
  [[nodiscard]] const Cluster& cluster() const { return cluster_; }
  [[nodiscard]] const std::vector<Step>& steps() const { return steps_; }
  /// Returns the run so far, which can be passed to history_of(). A pending operation has the status unknown. RunResult::schedule lists the
  /// crashes, and RunResult::broken is the first invariant that was violated. RunResult::unavailable is never set; call stuck() instead to
  /// find clients that would never get a response.
  [[nodiscard]] const RunResult& result() const { return result_; }
  /// Returns the index in result().operations of the client's pending operation, if it has one.
  [[nodiscard]] std::optional<std::size_t> waiting(Session client) const { return clients_.waiting(client); }
  [[nodiscard]] const HandClients& clients() const { return clients_; }
  /// Describes what happened in each step so far, and why: "n1 receives prepare (ProposalSN 1.0) from n0. n1 promises ..."
  [[nodiscard]] const std::vector<std::string>& story() const { return story_; }

 private:
  class Recorder;

  [[nodiscard]] std::string objection(const Step& step) const;
  [[nodiscard]] std::optional<std::size_t> position_of(const Step& step) const;
  void carry(const Step& step, Recorder& recorder);
  void carry_out(const Step& step, Recorder& recorder);

  RunConfig config_;
  Cluster cluster_;
  std::unique_ptr<Invariants> invariants_;
  std::vector<Message> in_flight_;
  std::vector<std::uint64_t> sent_on_link_;
  HandClients clients_;
  ChosenValues chosen_;
  std::vector<Step> steps_;
  std::vector<std::string> story_;
  RunResult result_;
};

}  // namespace clio::store
