#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "src/store/hand/step.hpp"
#include "src/store/run/run.hpp"

namespace clio::store {

/// What distinguishes two histories in which each client has sent the same requests and received the same responses.
enum class Ordering : std::uint8_t {
  real_time,  ///< which operations had ended when each operation began
  session     ///< nothing; this suffices for models that ignore real time
};

/// The clients of a step-by-step run, and their operations. A client sends each request to one node. If it is redirected, that
/// operation has failed, and only another step can send the request again.
class HandClients {
 public:
  explicit HandClients(const RunConfig& config);

  /// Begins the operation for a write, propose, cas or read step. Precondition: the step's client has no pending operation.
  [[nodiscard]] ClientRequest begin(const Step& step, Time now);
  /// Completes the operation that `reply` responds to. Returns false if the client is no longer waiting for that response.
  bool hear(Node from, const Reply& reply, Time now);
  /// Completes the client's pending operation with an unknown outcome. Precondition: the client has a pending operation.
  void give_up(Session client, Time now);

  /// Returns the index in operations() of the client's pending operation, if it has one.
  [[nodiscard]] std::optional<std::size_t> waiting(Session client) const {
    return index(client) < clients_.size() ? clients_[index(client)].operation : std::nullopt;
  }
  [[nodiscard]] std::vector<Session> waiting_at(Node node) const;
  /// Returns the only node to which this request may go, or `nullopt` if it may go to any node. See clients_stay().
  [[nodiscard]] std::optional<Node> home(const Step& request) const;
  /// Returns the nodes that have a pending request from some client.
  [[nodiscard]] NodeSet awaited() const;
  /// Returns the idempotence token of the client's latest operation. Token::request numbers the client's operations from 1.
  [[nodiscard]] Token token(Session client) const { return {client, clients_[index(client)].requests}; }
  /// Returns how many different requests the client has finished. A redirected request counts only once it has been to as many nodes as
  /// there are.
  [[nodiscard]] std::size_t finished(Session client) const { return clients_[index(client)].succeeded.size(); }
  /// Precondition: `place` is less than finished(client).
  [[nodiscard]] bool has_succeeded(Session client, std::size_t place) const { return clients_[index(client)].succeeded[place]; }
  [[nodiscard]] const std::vector<Recorded>& operations() const { return operations_; }
  /// Returns a string that identifies the clients' state, so that explore() can recognise states that it has visited. The string covers the
  /// requests, the responses, the `ordering` of the operations, and the node that each client waits for or stays at.
  [[nodiscard]] std::string fingerprint(Ordering ordering) const;

 private:
  struct Client {
    std::optional<std::size_t> operation;
    Node at{};
    std::optional<Node> home;
    std::uint64_t requests = 0;
    Context context;
    std::size_t redirects = 0;    ///< of the current request
    std::vector<bool> succeeded;  ///< for each finished request
  };

  std::vector<Client> clients_;
  Reads reads_;
  bool stay_, writes_stay_, follows_redirects_;
  std::size_t nodes_;
  std::vector<Recorded> operations_;
};

/// Returns the kind of step that stores a value: `propose` if the protocol decides a value only once, and otherwise `write`.
[[nodiscard]] Step::What storing_step(const Entry& protocol);
/// True if clients can send a compare-and-set with an expected value of their choice.
[[nodiscard]] inline bool takes_cas(const Entry& protocol) { return protocol.cas && storing_step(protocol) == Step::What::write; }
/// Returns the number of keys in a step-by-step run.
[[nodiscard]] Key hand_keys(const Entry& protocol);
/// True if each client sends all its reads to one node, until that node redirects it. If every node accepts writes, they go there too.
[[nodiscard]] bool clients_stay(const RunConfig& config);

}  // namespace clio::store
