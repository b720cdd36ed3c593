#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "src/store/hand/step.hpp"
#include "src/store/run/run.hpp"

namespace clio::store {

/// The clients of a step-by-step run, and their operations. A client sends each request to one node and never retries it.
class HandClients {
 public:
  HandClients(std::size_t count, Reads reads) : clients_(count), reads_(reads) {}

  /// Begins the operation for a write, propose or read step. Precondition: the step's client has no pending operation.
  [[nodiscard]] ClientRequest begin(const Step& step, Time now);
  /// Completes the operation that `reply` responds to. Returns false if the client is no longer waiting for that response.
  bool hear(Node from, const Reply& reply, Time now);
  /// Completes the client's pending operation with an unknown outcome. Precondition: the client has a pending operation.
  void give_up(Session client, Time now);

  /// Returns the index in operations() of the client's pending operation, if it has one.
  [[nodiscard]] std::optional<std::size_t> waiting(Session client) const { return clients_[index(client)].operation; }
  [[nodiscard]] std::vector<Session> waiting_at(Node node) const;
  /// Returns the nodes that have a pending request from some client.
  [[nodiscard]] NodeSet awaited() const;
  /// Returns the idempotence token of the client's latest operation. Token::request numbers the client's operations from 1.
  [[nodiscard]] Token token(Session client) const { return {client, clients_[index(client)].requests}; }
  [[nodiscard]] const std::vector<Recorded>& operations() const { return operations_; }
  /// Returns a string that identifies the clients' state, so that explore() can recognise states that it has visited. The string covers the
  /// requests, the responses, the real-time order of the operations, and the node that each client is waiting for.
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

/// Returns the kind of step that stores a value: `propose` if the protocol decides a value only once, and otherwise `write`.
[[nodiscard]] Step::What storing_step(const Entry& protocol);

}  // namespace clio::store
