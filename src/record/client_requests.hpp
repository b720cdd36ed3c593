#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "src/record/client_sessions.hpp"

namespace clio {

/// Turns planned operations into requests. For other objects than registers, the object's text chooses the operation.
class ClientRequests {
 public:
  /// All references are borrowed. Values written to registers are the planned ones plus `values_after`.
  ClientRequests(ClientSessions& sessions, const store::RunConfig& config, const ClientRunHooks& hooks, std::int64_t values_after);

  /// Nothing if the object has no such operation now.
  [[nodiscard]] std::optional<ClientRequestLine> planned(std::size_t place, const store::Planned& planned);
  /// What the session asks to see a key. Some objects have only operations that also change it, such as dequeue.
  [[nodiscard]] std::optional<ClientRequestLine> read(std::size_t place, std::size_t key);
  /// False if the request may change its key. Transactions are not looked into and count as reads.
  [[nodiscard]] bool only_reads(const ClientRequestLine& request) const;
  /// Updates what the session has seen of the key after the answer `ok`.
  void answered(std::size_t place, std::size_t key, const ClientRequestLine& request, const ClientAnswerLine& answer);

 private:
  [[nodiscard]] Value call(std::size_t place, std::size_t key, bool reads);
  [[nodiscard]] Value transaction(std::size_t place);
  [[nodiscard]] std::optional<ClientRequestLine> request_of(const Value& call, std::size_t key) const;

  ClientSessions& sessions_;
  const store::RunConfig& config_;
  const ClientRunHooks& hooks_;
  std::int64_t values_after_;
  store::Random choices_;    ///< of the object's text and of transactions
  std::int64_t values_ = 0;  ///< how many values the object's text has been given
};

}  // namespace clio
