#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "src/store/core/entry.hpp"
#include "src/store/hand/step.hpp"

namespace clio::store {

/// The nodes of a run by hand, with their disks and timers, as a value: copies are cheap and share the nodes that have not changed.
/// The network and the clients are the caller's. HandRun and explore() both step through this class, so they follow the same rules.
///
/// A node's step is atomic. The manager is the real one, but its traffic needs no steps: heartbeats and their answers arrive at once,
/// and time passes for it only in wait(). Without a manager, a node's clock advances when its timer fires.
class Cluster {
 public:
  /// Hears what nodes do. Traffic with the manager is not reported.
  class Listener {
   public:
    virtual ~Listener() = default;
    virtual void sent(Node from, const Send& message) = 0;
    virtual void replied(Node from, const Reply& reply) = 0;
    virtual void noted(Node /*node*/, const Note& /*note*/) {}
    virtual void stepped(Node /*node*/) {}
    /// Effects::explanation for the next step.
    virtual std::string* explanation() { return nullptr; }
  };

  /// One machine.
  struct Host {
    std::shared_ptr<const Protocol> protocol;  ///< null while it is down
    Durable durable;
    std::vector<Effect> unsynced;  ///< becomes durable with the next sync; a crash loses it
    std::map<Timer, Time> timers;  ///< when each is due, without jitter
    Time clock = 0;
    std::uint64_t life = 0;
    bool isolated = false;  ///< from the manager

    [[nodiscard]] std::string fingerprint(bool with_clock) const;
  };

  /// All nodes run, and the first view serves. `entry` must outlive the cluster and its copies.
  Cluster(const Entry& entry, const Options& options);

  /// Hands a message or a client's request to a node that runs.
  void hand(Node node, const Input& input, Listener& listener);
  /// Whether a step of the kinds timer, crash, restart, isolate, reconnect and wait is possible.
  [[nodiscard]] bool allows(Step::What what, Node node) const;
  /// Takes such a step. Precondition: allows(what, node).
  void take(Step::What what, Node node, Listener& listener);

  /// Whether clients that wait at these nodes are never answered although a majority runs and nothing more is lost: rounds in which all
  /// timers fire and all new messages arrive lead back to a state that an earlier round had. Always false with a manager, which may wait
  /// for a particular node by design.
  [[nodiscard]] bool waits_for_ever(NodeSet nodes) const;

  /// A copy after a step of the kinds above and after the messages that follow from it have arrived, in order.
  [[nodiscard]] Cluster after(Step::What what, Node node) const;
  /// Host::fingerprint() of all hosts, without their clocks.
  [[nodiscard]] std::string fingerprint() const;

  /// The replicas, then the manager if there is one.
  [[nodiscard]] std::size_t size() const { return hosts_.size(); }
  [[nodiscard]] std::size_t replicas() const { return options_->nodes; }
  [[nodiscard]] const Host& host(Node node) const { return *hosts_[index(node)]; }
  [[nodiscard]] bool runs(Node node) const { return host(node).protocol != nullptr; }
  /// The manager's newest view; number 0 without a manager.
  [[nodiscard]] View view() const;
  /// For a search that keeps equal hosts once.
  [[nodiscard]] std::vector<std::shared_ptr<const Host>>& shared_hosts() { return hosts_; }

 private:
  class Prompt;

  void start(Node node, Listener& listener);
  void step(Node node, const Input& input, Listener& listener, std::vector<std::pair<Node, Send>>& membership);
  void fire(Node node, Timer timer, Listener& listener);
  void wait(Listener& listener);
  [[nodiscard]] Host& own(Node node);

  const Entry* entry_;
  std::shared_ptr<const Options> options_;
  std::vector<std::shared_ptr<const Host>> hosts_;
};

}  // namespace clio::store
