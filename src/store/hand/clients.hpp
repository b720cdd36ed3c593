#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "src/store/hand/step.hpp"
#include "src/store/run/run.hpp"

namespace clio::store {

/// The clients of a run by hand, and what they have seen. A client asks one node, once.
class HandClients {
 public:
  HandClients(std::size_t count, Reads reads) : clients_(count), reads_(reads) {}

  /// Begins the operation of a write, propose or read. Precondition: its client does not wait.
  [[nodiscard]] ClientRequest begin(const Step& step, Time now);
  /// Ends the operation that the reply is about. False if its client no longer waits for it.
  bool hear(Node from, const Reply& reply, Time now);
  /// Precondition: the client waits.
  void give_up(Session client, Time now);

  /// The operation that a client waits for, as a place in operations().
  [[nodiscard]] std::optional<std::size_t> waiting(Session client) const { return clients_[index(client)].operation; }
  [[nodiscard]] std::vector<Session> waiting_at(Node node) const;
  /// The nodes that some client waits for.
  [[nodiscard]] NodeSet awaited() const;
  /// The token of a client's latest operation; its request counts them.
  [[nodiscard]] Token token(Session client) const { return {client, clients_[index(client)].requests}; }
  [[nodiscard]] const std::vector<Recorded>& operations() const { return operations_; }
  /// Equal for clients that have asked and heard the same, wait at the same nodes, and saw the same operations end before each began.
  [[nodiscard]] std::string fingerprint() const;

 private:
  struct Client {
    std::optional<std::size_t> operation;
    Node at{};
    std::uint64_t requests = 0;
    Context context;
  };

  std::vector<Client> clients_;
  Reads reads_;
  std::vector<Recorded> operations_;
};

/// What clients of this protocol do to store a value: propose where a value is decided once, else write.
[[nodiscard]] Step::What storing_step(const Entry& protocol);

}  // namespace clio::store
