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

/// The nodes of a step-by-step run, with their disks and timers. This is a value type: copies are cheap and share unchanged nodes. The
/// caller provides the network and the clients. HandRun and explore() both use this class, so they follow the same rules.
///
/// A node's step is atomic. Some protocols have a manager, an extra node that decides the membership (the view). The manager runs its real
/// code, but messages to and from the manager are not separate steps: heartbeats and their responses arrive immediately. The manager's
/// clock advances only in wait(). Without a manager, a node's clock advances when its timer fires.
class Cluster {
 public:
  /// Receives a call for each action of a node. Messages to and from the manager are not reported.
  class Listener {
   public:
    virtual ~Listener() = default;
    virtual void sent(Node from, const Send& message) = 0;
    virtual void replied(Node from, const Reply& reply) = 0;
    virtual void noted(Node /*node*/, const Note& /*note*/) {}
    virtual void stepped(Node /*node*/) {}
    /// Returns the string to use as Effects::explanation in the next step, or null if no explanation is wanted.
    virtual std::string* explanation() { return nullptr; }
  };

  /// The machine that one node runs on.
  struct Host {
    std::shared_ptr<const Protocol> protocol;  ///< null while the node is down
    Durable durable;
    std::vector<Effect> unsynced;  ///< disk writes that the next sync makes durable; a crash loses them
    std::map<Timer, Time> timers;  ///< when each timer is due, without jitter
    Time clock = 0;
    std::uint64_t life = 0;
    bool isolated = false;  ///< true while the node is disconnected from the manager

    [[nodiscard]] std::string fingerprint(bool with_clock) const;
  };

  /// Starts all nodes and waits until the first view is active. `entry` must outlive the cluster and its copies.
  Cluster(const Entry& entry, const Options& options);

  /// Delivers a message or a client's request. Precondition: the node is running.
  void hand(Node node, const Input& input, Listener& listener);
  /// True if the step is possible now. `what` is timer, crash, restart, isolate, reconnect or wait.
  [[nodiscard]] bool allows(Step::What what, Node node) const;
  /// Takes a timer, crash, restart, isolate, reconnect or wait step. Precondition: allows(what, node).
  void take(Step::What what, Node node, Listener& listener);

  /// True if clients that are waiting for `nodes` are stuck: they would never get a response, even though a majority of the nodes is
  /// running and no more messages are lost. To find out, the function repeatedly fires all timers and delivers all new messages, until a
  /// state repeats. It always returns false for a protocol with a manager, because such a protocol may wait for a particular node by
  /// design.
  [[nodiscard]] bool waits_for_ever(NodeSet nodes) const;

  /// Returns a copy of the cluster in which take(what, node) was called and all resulting messages were delivered in order.
  [[nodiscard]] Cluster after(Step::What what, Node node) const;
  /// Returns the combined Host::fingerprint() of all hosts, without their clocks.
  [[nodiscard]] std::string fingerprint() const;

  /// The number of hosts. The replicas come first, followed by the manager if there is one.
  [[nodiscard]] std::size_t size() const { return hosts_.size(); }
  [[nodiscard]] std::size_t replicas() const { return options_->nodes; }
  [[nodiscard]] const Host& host(Node node) const { return *hosts_[index(node)]; }
  [[nodiscard]] bool runs(Node node) const { return host(node).protocol != nullptr; }
  /// Returns the manager's newest view. Without a manager, the view's number is 0.
  [[nodiscard]] View view() const;
  /// Exposes the hosts so that a search can store equal hosts only once.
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
