#pragma once

#include <string>

#include "src/store/hand/hand_run.hpp"

namespace clio::store {

/// Records the effects of one step of a HandRun: the messages in flight, the clients' operations, the trace, and the sentences that
/// describe the step (its story).
class HandRun::Recorder final : public Cluster::Listener {
 public:
  /// Records the last step in run.steps(). If the run has no steps yet, records the start of the nodes instead.
  explicit Recorder(HandRun& run);

  void sent(Node from, const Send& message) override;
  void replied(Node from, const Reply& reply) override;
  void noted(Node node, const Note& note) override;
  void stepped(Node node) override;
  bool crashes_before_sync(Node node) override;
  std::string* explanation() override { return &story_; }

  [[nodiscard]] ClientRequest begin(const Step& step);
  void give_up(Session client);
  void put_in_flight(Message message);
  void delivered(const Message& message);
  void dropped(const Message& message, const std::string& why);
  /// `when` continues the sentence "n0 crashes".
  void crashed(Node node, const std::string& when);
  void started(Node node);
  /// Adds a sentence to the step's story.
  void tell(const std::string& sentence);
  /// Stores the step's results and its story in the run.
  void finish();

 private:
  void trace(TraceEvent event);
  void check_invariants(Node stepped);
  void completed(Session client, std::size_t operation);

  HandRun& run_;
  Time now_;
  std::string story_;
  std::size_t syncs_ = 0;  ///< of the node that is to crash during the step
};

/// Describes a message: "prepare (ProposalSN 1.0)".
[[nodiscard]] std::string message_words(const HandRun::Message& message);
/// Returns a name such as "c0".
[[nodiscard]] std::string client_name(Session client);

}  // namespace clio::store
