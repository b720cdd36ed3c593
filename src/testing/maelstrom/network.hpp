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

#include "src/simulator/run/fault_runner.hpp"
#include "src/testing/maelstrom/journal.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom {

/// The nodes in the order of Test::nodes, then the services in the order of kServiceNames, then the clients.
using Address = std::size_t;

struct Message {
  Address from = 0, to = 0;
  std::string type;      ///< of the body; empty if it has none
  std::string body;      ///< a JSON object in UTF-8
  std::size_t line = 0;  ///< of the sender's output, if that is a node
  std::uint64_t id = 0;  ///< the network sets it
  /// The node that wrote it, if that is not `from`: a node may pass on a client's request unchanged.
  std::optional<Address> forwarder = {};

  [[nodiscard]] Address writer() const { return forwarder.value_or(from); }
};

/// As Maelstrom counts: a dropped message was sent and not received. `servers` are all messages without a client.
struct Traffic {
  struct Count {
    std::uint64_t sent = 0, received = 0;
  };
  Count clients, servers;
};

/// Carries messages between nodes, services and clients. Faults touch only what goes from one node to another.
class Network final : public run::FaultRunner::Links {
 public:
  /// False if nobody takes the message, because its node is down.
  using Receiver = std::function<bool(const Message&)>;
  /// Where --log-net-send and --log-net-recv print; null: nowhere.
  struct Echo {
    std::ostream *sent = nullptr, *received = nullptr;
  };

  /// It borrows all that it is given.
  Network(Runtime& runtime, const Test& test, Journal& journal, Echo echo);

  /// For nodes and services.
  void listen(Address address, Receiver receiver);
  /// Opens the next client: c0, c1, ... It stays open, so its receiver also gets late replies.
  [[nodiscard]] Address open_client(Receiver receiver);
  [[nodiscard]] std::optional<Address> find(std::string_view name) const;
  [[nodiscard]] const std::string& name(Address address) const { return endpoints_[address].name; }
  [[nodiscard]] bool is_node(Address address) const { return address < test_.nodes.size(); }
  [[nodiscard]] bool is_client(Address address) const { return address >= test_.nodes.size() + std::size(kServiceNames); }

  /// The receiver is called later, never from inside this call.
  void send(Message message);
  /// The line that a node reads, without its end.
  [[nodiscard]] std::string envelope(const Message& message) const;

  /// Partitions, loss and duplication.
  void begin(const Fault& fault) override { faults_.push_back(&fault); }
  void end(const Fault& fault) override { std::erase(faults_, &fault); }

  /// From now on this seed decides the fate of messages.
  void reseed(std::uint64_t seed) { chance_ = run::Random(seed); }

  [[nodiscard]] const Traffic& traffic() const { return traffic_; }
  [[nodiscard]] bool nodes_have_talked() const { return nodes_have_talked_; }
  /// ", 99 % of type "gossip"": the commonest among the messages without a client. Empty if there are none.
  [[nodiscard]] std::string commonest_type() const;

 private:
  struct Endpoint {
    std::string name;
    Receiver receiver;
  };
  struct Link {
    std::uint64_t sent = 0;
    Micros last_due = 0;
  };

  Address add(std::string name, Receiver receiver);
  [[nodiscard]] Micros latency(run::Random& random) const;
  [[nodiscard]] bool happens(Fault::Kind kind, run::Random random);
  [[nodiscard]] bool blocked(const Message& message);
  void carry(Message message, bool duplicate);
  void arrive(const Message& message, const std::optional<Journal::Link>& traced);

  Runtime& runtime_;
  const Test& test_;
  Journal& journal_;
  Echo echo_;
  run::Random chance_ = test_.random(Test::Stream::network);
  std::deque<Endpoint> endpoints_;  // a receiver may open a client
  std::map<std::string, Address, std::less<>> addresses_;
  std::map<std::pair<Address, Address>, Link> links_;
  std::vector<const Fault*> faults_;
  std::uint64_t next_id_ = 0;
  Traffic traffic_;
  bool nodes_have_talked_ = false;
  std::map<std::string, std::uint64_t> sent_by_type_;  // of Traffic::servers
};

}  // namespace clio::maelstrom
