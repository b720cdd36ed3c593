#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "src/store/hand/cluster.hpp"
#include "src/store/hand/shared_cache.hpp"
#include "src/store/hand/shared_numbers.hpp"

namespace clio::store {

/// Caches the results of a Cluster's steps for the state-space search in explore(). Each distinct host state and message gets a number, and
/// the protocol's code runs only once for each pair of host state and input. This pays off because a search's millions of cluster states
/// are combinations of only thousands of host states. Each thread needs its own Transitions, and all of them use the same Shared.
class Transitions {
 public:
  /// The state of a cluster. Entry i is the number that this class has assigned to the state of host i.
  using Hosts = RowNumbers::Row;
  struct Message {
    Node from{}, to{};
    std::string bytes;
    bool only_affects_timers = false;
    std::uint32_t rank = 0;  ///< from 1, in the order in which the search first sent the messages; the search sets it
  };
  /// A step in compact form. `item` is the number of the message or client request that the step delivers, or of the node's timer.
  struct Move {
    Step::What what = Step::What::wait;
    std::uint8_t node = 0;
    std::uint32_t item = 0;
    Step::Crash crash = {Node{}, 0};
  };
  struct Outcome {
    std::uint32_t number = 0;
    std::vector<std::pair<Node, std::uint32_t>> changed;  ///< the hosts that changed, with the numbers of their new states
    bool only_clocks = true;                              ///< true if only the hosts' clocks changed
    std::vector<std::uint32_t> sent;
    std::vector<std::pair<Node, Reply>> replies;
    /// The crashes during this move that differ from a crash before or after it: the node has sent or stored something, and has more to
    /// store.
    std::vector<Step::Crash> crashes;
    Value decided;  ///< the value that consensus has decided, if one of the changed nodes knows it
  };

  struct Shared {
    /// `protocol` must outlive this object.
    Shared(const Entry& protocol, const Options& options);
    [[nodiscard]] std::size_t bytes();

    const Entry& entry;
    const Cluster first;
    const std::unique_ptr<Invariants> invariants;
    SharedNumbers<std::shared_ptr<const Cluster::Host>> hosts;
    SharedNumbers<Message> messages;
    SharedNumbers<ClientRequest> requests;
    SharedCache<Outcome> outcomes;
    SharedCache<bool> waits_for_ever, breaks_invariant;
    std::atomic<std::uint32_t> outcomes_made = 0;
  };

  /// `shared` must outlive this object.
  explicit Transitions(Shared& shared);

  [[nodiscard]] const std::vector<std::uint32_t>& first() const { return first_; }
  [[nodiscard]] bool runs(Hosts hosts, Node node) { return hosts_[hosts[index(node)]]->protocol != nullptr; }
  /// Returns the cluster that consists of these hosts. The reference is valid until the next call on this Transitions object.
  [[nodiscard]] const Cluster& cluster(Hosts hosts);
  /// Precondition: the move is possible.
  [[nodiscard]] const Outcome& outcome(Hosts hosts, Move move);
  /// True if the receiver will ignore this message from now on, so that the search can discard the message.
  [[nodiscard]] bool is_spent(Hosts hosts, std::uint32_t message);
  /// Like Cluster::waits_for_ever(), but cached.
  [[nodiscard]] bool waits_for_ever(Hosts hosts, NodeSet nodes);
  /// True if the invariant of a script does not hold. Other protocols' invariants compare successive states, so a search cannot use them.
  [[nodiscard]] bool breaks_invariant(Hosts hosts);

  [[nodiscard]] std::uint32_t number_of(const ClientRequest& request);
  [[nodiscard]] Message& message(std::uint32_t number) { return messages_[number]; }
  /// The memory use without that of Shared.
  [[nodiscard]] std::size_t bytes() const { return outcomes_.bytes() + waits_for_ever_.bytes() + breaks_invariant_.bytes(); }

 private:
  class Collector;

  [[nodiscard]] std::uint32_t number_of(Node node, const std::shared_ptr<const Cluster::Host>& host);
  [[nodiscard]] Outcome work_out(Hosts hosts, Move move);

  Shared& shared_;
  const Entry& entry_ = shared_.entry;
  Cluster cluster_ = shared_.first;
  std::vector<std::uint32_t> first_, key_;
  /// The cached results of is_spent(), indexed by the number of the receiver's state and the number of the message.
  std::vector<std::vector<std::optional<bool>>> spent_;
  SharedNumbers<std::shared_ptr<const Cluster::Host>>::View hosts_{shared_.hosts};
  SharedNumbers<Message>::View messages_{shared_.messages};
  SharedNumbers<ClientRequest>::View requests_{shared_.requests};
  SharedCache<Outcome>::View outcomes_{shared_.outcomes};
  SharedCache<bool>::View waits_for_ever_{shared_.waits_for_ever}, breaks_invariant_{shared_.breaks_invariant};
};

}  // namespace clio::store
