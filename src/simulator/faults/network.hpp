#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "src/simulator/faults/fault_runner.hpp"
#include "src/simulator/scenario/faults.hpp"
#include "src/simulator/faults/message_fault_log.hpp"

namespace clio::run {

/// Whether the fault is a partition of these many nodes that stops what one sends to another at that time.
[[nodiscard]] bool cuts(const Fault& fault, std::size_t nodes, Node from, Node to, Time now);

/// Where messages come from and go to: the nodes, then the sessions.
using Endpoint = std::uint32_t;

/// A packet that has reached another node.
struct Arrival {
  Node from = kNobody, to = kNobody;
  std::uint32_t ports = 0;  ///< tells the connections of a link apart
  std::size_t bytes = 0;
  bool is_handshake = false;
  Time at = 0;
};

/// What becomes of each message. The n-th message of a link is treated the same whatever happens on other links: the fate is drawn
/// from the seed, the link and n.
class Network final : public FaultRunner::Links {
 public:
  /// `nodes` endpoints are nodes, manager included; `homes` replicas have sessions beside them. After `sessions` come `homes` extra sessions,
  /// whose links are numbered last, so they change the fate of no other message.
  Network(const Faults& faults, std::size_t nodes, std::size_t homes, std::size_t sessions, Random random);

  enum class Loss : std::uint8_t { none, chance, cut };
  struct Fate {
    Loss loss = Loss::none;
    Time delay = 0;
    Time second_delay = 0;    ///< of the duplicate, 0: none
    std::uint64_t number = 0; ///< of the message on its link, from 1
  };
  [[nodiscard]] Fate fate(Endpoint from, Endpoint to, Time now);

  /// Whether a copy of the `nth` old datagram of this link, counted from 1, reaches the restarted receiver now.
  [[nodiscard]] bool repeats_old_datagram(Node from, Node to, std::uint32_t nth, Time now);

  /// Nothing if a round or a hold keeps the packet waiting. Else the pause between packets that have waited.
  [[nodiscard]] std::optional<Time> lets_in(const Arrival& arrival, Time now);

  /// Whether a partition with clients cuts what goes this way between a node and a client beside another one.
  [[nodiscard]] bool cuts_client(Node from, Node to, Time now);

  /// After how many of its bytes a packet with this fate is split; 0: not at all. Any client counts as an endpoint of its own.
  [[nodiscard]] std::size_t split_at(Endpoint from, Endpoint to, const Fate& fate, std::size_t bytes);

  /// While it is dormant, it has no faults at all, and the usual delays.
  void set_dormant(bool dormant) { dormant_ = dormant; }
  /// Later messages get these faults, and their fate from this stream.
  void set_chance(const Faults& faults, Random random) { faults_ = faults, random_ = random; }
  void begin(const Fault& fault) override { active_.push_back(&fault); }
  void end(const Fault& fault) override;
  /// No message is lost, duplicated or held back any more, and nothing is cut but by faults that begin later.
  void heal() override { healed_ = true, active_.clear(); }
  /// Adds what has happened to single messages by chance.
  void add_effects(FaultEffects& effects) const;
  /// Returns a message fault for each message that chance or a message fault has hit.
  [[nodiscard]] std::vector<Fault> message_faults() const { return log_.faults(); }

 private:
  void apply_chance(Fate& fate, double chance, Random& draw, MessageFaultLog::Link link);
  void apply_message_faults(Fate& fate, MessageFaultLog::Link link);
  [[nodiscard]] bool node(Endpoint endpoint) const { return endpoint < nodes_; }
  /// Where an endpoint is: at itself, or at the replica that a session sits beside.
  [[nodiscard]] Node place(Endpoint endpoint) const { return node_at(node(endpoint) ? endpoint : (endpoint - nodes_) % homes_); }
  /// The node whose links an endpoint shares, so that it is cut off with it; kNobody: it reaches everybody.
  [[nodiscard]] Node shares_links_of(Endpoint endpoint) const;
  [[nodiscard]] std::size_t link_of(Endpoint from, Endpoint to) const;

  Faults faults_;
  std::size_t nodes_, homes_, endpoints_;
  Random random_;
  bool healed_ = false, dormant_ = false;
  std::uint64_t lost_ = 0, duplicated_ = 0, reordered_ = 0, split_ = 0;
  std::vector<const Fault*> active_;     // partitions and clogs, borrowed
  std::map<const Fault*, std::uint32_t> seen_;  // the messages on the link of each message fault, since it began
  MessageFaultLog log_;
  std::vector<std::uint32_t> sent_;      // by link
};

}  // namespace clio::run
