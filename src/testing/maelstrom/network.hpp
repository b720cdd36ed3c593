#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <iosfwd>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "src/simulator/faults/fault_runner.hpp"
#include "src/testing/maelstrom/journal.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom {

/// An endpoint's index: first the nodes in the order of Test::nodes, then the services in the order of kServiceNames, then the clients.
using Address = std::size_t;

struct Message {
  Address from = 0, to = 0;
  std::string type;      ///< the body's type; empty if it has none
  std::string body;      ///< a JSON object in UTF-8
  std::size_t line = 0;  ///< the line number in the sender's output, if the sender is a node
  std::uint64_t id = 0;  ///< set by the network
  /// The node that sent the message, if it differs from `from`. This happens when a node forwards a client's request unchanged.
  std::optional<Address> forwarder = {};

  [[nodiscard]] Address writer() const { return forwarder.value_or(from); }
};

/// The numbers of messages, counted as Maelstrom does: a dropped message is sent but not received. `clients` counts the messages to or from
/// a client, and `servers` counts all others.
struct Traffic {
  struct Count {
    std::uint64_t sent = 0, received = 0;
  };
  Count clients, servers;
};

/// Carries messages between nodes, services and clients. Faults affect only messages from one node to another.
class Network final : public run::FaultRunner::Links {
 public:
  /// A callback that delivers a message to an endpoint. It returns false if the endpoint is a node that is down.
  using Receiver = std::function<bool(const Message&)>;
  /// The streams that --log-net-send and --log-net-recv print to; null disables the output.
  struct Echo {
    std::ostream *sent = nullptr, *received = nullptr;
  };

  /// The arguments must outlive the network.
  Network(Runtime& runtime, const Test& test, Journal& journal, Echo echo);

  /// Sets the receiver of a node or a service.
  void listen(Address address, Receiver receiver);
  /// Adds a client endpoint with the next free name (c0, c1, ...). The endpoint is never closed, so its receiver also gets late replies.
  [[nodiscard]] Address open_client(Receiver receiver);
  [[nodiscard]] std::optional<Address> find(std::string_view name) const;
  [[nodiscard]] const std::string& name(Address address) const { return endpoints_[address].name; }
  [[nodiscard]] bool is_node(Address address) const { return address < test_.nodes.size(); }
  [[nodiscard]] bool is_client(Address address) const { return address >= test_.nodes.size() + std::size(kServiceNames); }

  /// Calls `watcher` for each message that is sent.
  void watch(std::function<void(const Message&)> watcher) { watcher_ = std::move(watcher); }
  /// Sends a message. The destination's receiver is always called asynchronously.
  void send(Message message);
  /// Returns the line that a node reads for this message, without the newline.
  [[nodiscard]] std::string envelope(const Message& message) const;

  /// begin() starts a network fault (a partition, a hold, message loss or duplication), and end() heals it. A hold delays the messages
  /// on the links in Fault::blocked until it ends. With Fault::overtaken, it delays only those that were sent before it began.
  void begin(const Fault& fault) override;
  void end(const Fault& fault) override;

  /// Uses this seed for all later delays, losses and duplications.
  void reseed(std::uint64_t seed) { chance_ = run::Random(seed); }

  [[nodiscard]] const Traffic& traffic() const { return traffic_; }
  [[nodiscard]] bool nodes_have_talked() const { return nodes_have_talked_; }
  /// Describes the most common type of message between servers, as text to append to a message count: `, 99 % of type "gossip"`. Empty if
  /// the servers have sent each other nothing.
  [[nodiscard]] std::string commonest_type() const;

 private:
  std::function<void(const Message&)> watcher_;

  struct Endpoint {
    std::string name;
    Receiver receiver;
  };
  struct Link {
    std::uint64_t sent = 0;
    Micros last_due = 0;
  };

  struct Hold {
    const Fault* fault = nullptr;
    std::uint64_t first_later_id = 0;  ///< the id of the first message that is sent after the hold began
    std::vector<std::pair<Message, std::optional<Journal::Link>>> waiting = {};
  };

  Address add(std::string name, Receiver receiver);
  [[nodiscard]] Micros latency(run::Random& random) const;
  [[nodiscard]] bool happens(Fault::Kind kind, run::Random random);
  [[nodiscard]] bool blocked(const Message& message);
  [[nodiscard]] Hold* hold_of(const Message& message);
  void carry(Message message, bool duplicate);
  void arrive(const Message& message, const std::optional<Journal::Link>& traced);

  Runtime& runtime_;
  const Test& test_;
  Journal& journal_;
  Echo echo_;
  run::Random chance_ = test_.random(Test::Stream::network);
  std::deque<Endpoint> endpoints_;  // a deque, because a running receiver may open a client
  std::map<std::string, Address, std::less<>> addresses_;
  std::map<std::pair<Address, Address>, Link> links_;
  std::vector<const Fault*> faults_;  // without the holds
  std::vector<Hold> holds_;
  std::uint64_t next_id_ = 0;
  Traffic traffic_;
  bool nodes_have_talked_ = false;
  std::map<std::string, std::uint64_t> sent_by_type_;  // counts the same messages as Traffic::servers
};

}  // namespace clio::maelstrom
