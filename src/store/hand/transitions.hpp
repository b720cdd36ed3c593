#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "src/store/hand/cluster.hpp"
#include "src/store/hand/row_numbers.hpp"

namespace clio::store {

/// A Cluster for a search: hosts and messages are numbers, and the protocol's code runs once for each input to each state.
/// A search has millions of states, but they combine only thousands of hosts.
class Transitions {
 public:
  /// The number of each host of a cluster.
  using Hosts = RowNumbers::Row;
  struct Message {
    Node from{}, to{};
    std::string bytes;
  };
  /// A step. `item` is the number of the message that it delivers, or of the client's request.
  struct Move {
    Step::What what = Step::What::wait;
    std::uint8_t node = 0;
    std::uint32_t item = 0;
  };
  struct Outcome {
    std::uint32_t number = 0;
    std::vector<std::pair<Node, std::uint32_t>> changed;  ///< the hosts that are others now
    bool only_clocks = true;                              ///< nothing else has changed in them
    std::vector<std::uint32_t> sent;
    std::vector<std::pair<Node, Reply>> replies;
    Value decided;  ///< what a node that has changed knows to be decided
  };

  /// `entry` and `options` must outlive it.
  Transitions(const Entry& entry, const Options& options);

  [[nodiscard]] const std::vector<std::uint32_t>& first() const { return first_; }
  [[nodiscard]] bool runs(Hosts hosts, Node node) const { return hosts_[hosts[index(node)]]->protocol != nullptr; }
  /// The cluster of these hosts, until the next call of any function here.
  [[nodiscard]] const Cluster& cluster(Hosts hosts);
  /// Precondition: the move is possible.
  [[nodiscard]] const Outcome& outcome(Hosts hosts, Move move);
  /// Whether its receiver will ignore the message for good.
  [[nodiscard]] bool is_spent(Hosts hosts, std::uint32_t message);
  /// Cluster::waits_for_ever().
  [[nodiscard]] bool waits_for_ever(Hosts hosts, NodeSet nodes);

  [[nodiscard]] std::uint32_t number_of(const ClientRequest& request);
  [[nodiscard]] const Message& message(std::uint32_t number) const { return messages_[number]; }
  /// About how much memory it holds.
  [[nodiscard]] std::size_t bytes() const;

 private:
  class Collector;

  [[nodiscard]] std::uint32_t number_of(Node node, const std::shared_ptr<const Cluster::Host>& host);
  [[nodiscard]] Outcome work_out(Hosts hosts, Move move);

  bool managed_;
  Cluster cluster_;
  std::vector<std::uint32_t> first_, key_;
  std::vector<std::shared_ptr<const Cluster::Host>> hosts_;
  std::vector<std::vector<std::optional<bool>>> spent_;  ///< by host and message
  std::deque<Message> messages_;
  std::vector<ClientRequest> requests_;
  std::unordered_map<std::string, std::uint32_t> host_numbers_, message_numbers_, request_numbers_;
  RowNumbers moves_, waits_;
  std::deque<Outcome> outcomes_;  ///< by the numbers of moves_
  std::vector<bool> for_ever_;    ///< by the numbers of waits_
};

}  // namespace clio::store
