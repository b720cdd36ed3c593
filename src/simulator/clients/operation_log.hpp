#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

#include "src/simulator/clients/client_protocol.hpp"
#include "src/simulator/clients/client_run.hpp"

namespace clio {

[[nodiscard]] Recorder::Value recorded_value(const Value& value);

/// Writes the operations of clients to the recording and to the trace, and counts their outcomes.
class OperationLog {
 public:
  /// `recorder` and `result` are borrowed. `clock` must be the recorder's clock. A trace is kept if `config.trace` is set.
  OperationLog(Recorder& recorder, Journal::Clock clock, const run::Scenario& config, ClientRunResult& result);

  /// Records an invocation, and returns the operation's id in the history (for a transaction, the id of its first operation). Call this
  /// before sending the request. Precondition: the session's previous operation ended before the current time.
  [[nodiscard]] std::uint64_t invoke(std::size_t session, const ClientRequestLine& request);
  void mark_final(std::size_t session);
  /// Records the outcome of the session's operation. Call this after reading the response.
  void complete(std::size_t session, const ClientRequestLine& request, const ClientAnswerLine& answer);
  /// Records the operations that are still in flight as unknown.
  void close();

 private:
  struct InFlight {
    Recorder::Operation operation;
    std::uint64_t id;  ///< the id that invoke() returned
  };

  [[nodiscard]] Recorder::Operation record_call(std::int64_t process, const ClientRequestLine& request);
  void record_ok(Recorder::Operation& operation, const ClientRequestLine& request, const ClientAnswerLine& answer);
  void trace(run::TraceEvent::What what, std::size_t session, std::string text);

  Recorder& recorder_;
  Journal::Clock clock_;
  bool traces_;
  ClientRunResult& result_;
  std::map<std::size_t, InFlight> in_flight_;     ///< by session
  std::map<std::size_t, std::uint64_t> invoked_;  ///< how many operations each session has begun
  std::uint64_t next_id_ = 0;
};

}  // namespace clio
