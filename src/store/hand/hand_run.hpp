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

/// A run of the store in which nothing happens by itself: a person or a scenario chooses each step. To step back, take fewer steps anew.
///
/// There is one key. A client's request and its answer take no time and are never lost. A client that is turned away does not ask again.
/// In the history and the trace, step i (from 1) happens in the millisecond that begins at i ms. Where the protocol has a manager, the run
/// begins with a first view that serves.
class HandRun {
 public:
  /// Uses `protocol`, `options`, `reads`, `workload.sessions` and `watch_nodes` of the configuration; the trace is always kept.
  /// Precondition: refusal(config) is empty.
  explicit HandRun(RunConfig config);
  HandRun(const HandRun&) = delete;
  HandRun& operator=(const HandRun&) = delete;
  /// Why this configuration cannot be run by hand; empty if it can.
  [[nodiscard]] static std::string refusal(const RunConfig& config);

  /// Takes a step. If it is not possible now, nothing changes and the result says why: "no prepare from n0 to n1 is in flight".
  [[nodiscard]] std::string take(const Step& step);
  /// Every step that take() would accept. Writes and proposals offer the smallest positive value that no earlier one has had.
  [[nodiscard]] std::vector<Step> possible() const;
  /// What happens next if nobody interferes: the oldest message arrives; without one, a timer fires, or time passes for the manager.
  /// Empty once none of this changes anything.
  [[nodiscard]] std::optional<Step> next() const;
  /// The clients that wait for ever although a majority runs, as Cluster::waits_for_ever() finds, in a sentence; else empty.
  [[nodiscard]] std::string stuck() const;

  struct Message {
    Node from{}, to{};
    std::uint64_t number = 0;  ///< on its link, as in the trace; a duplicate has a number of its own
    std::string bytes;
    std::string name;  ///< "prepare"
    std::string gist;  ///< Protocol::gist()
    std::string text;  ///< Protocol::describe()
  };
  /// The oldest first. Heartbeats and the manager's answers are never in flight.
  [[nodiscard]] const std::vector<Message>& in_flight() const { return in_flight_; }
  /// The step that delivers, drops or duplicates in_flight()[position].
  [[nodiscard]] Step step_on(std::size_t position, Step::What what) const;

  [[nodiscard]] const RunConfig& config() const { return config_; }
  [[nodiscard]] const Cluster& cluster() const { return cluster_; }
  [[nodiscard]] const std::vector<Step>& steps() const { return steps_; }
  /// The run so far, for history_of(). An operation that still waits has the status unknown. `schedule` has the crashes, and `broken` the
  /// first invariant that broke. `unavailable` stays empty: ask stuck().
  [[nodiscard]] const RunResult& result() const { return result_; }
  /// The operation that a client waits for, as a place in result().operations.
  [[nodiscard]] std::optional<std::size_t> waiting(Session client) const { return clients_.waiting(client); }
  [[nodiscard]] const HandClients& clients() const { return clients_; }
  /// For each step so far, what happened and why: "n1 receives prepare (ProposalSN 1.0) from n0. n1 promises ..."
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
