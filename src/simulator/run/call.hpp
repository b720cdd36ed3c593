#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/history/value.hpp"
#include "src/simulator/run/ids.hpp"

namespace clio::run {

/// One planned request of a session.
struct Call {
  std::size_t session = 0;
  /// The register operation. A cas expects the value that its session last saw at the key. For objects other than registers, `read` stands
  /// for any request that changes nothing.
  Operation operation = Operation::read;
  Key key = 0;
  std::int64_t value = 0;  ///< the value to write; unique within the plan, starting at 1
  Time think = 0;          ///< the pause after the session's previous operation ended
  Time at = 0;             ///< the earliest time in the run at which the request is sent
  /// The request as a JSON object with the field "op" and usually "key". A transaction lists its steps in the array "txn". It is null for a
  /// plain register. For other objects, null means that the object's workload chooses the request during the run.
  Value request = {};
  /// True if the request depends on the session's previous response; for example, a session releases a lock only after acquiring it. A
  /// replay then lets the object's workload (its request generator) choose again, and skips the request if the workload chooses a different
  /// operation.
  bool adapts = false;

  /// Returns the steps of a transaction, or null if the request is not a transaction.
  [[nodiscard]] const Value::Array* steps() const {
    const Value* const steps = request.member("txn");
    return steps == nullptr ? nullptr : steps->as_array();
  }
  friend bool operator==(const Call&, const Call&) = default;
};

/// The planned requests of all sessions. Each session sends its own requests in this order.
using Plan = std::vector<Call>;

/// An operation as it was executed in a run. Times are on the scenario's clock.
struct Invoked {
  Call call;                              ///< includes the request that was actually sent
  std::optional<std::size_t> place = {};  ///< the index in the run's plan; `nullopt` for a final read
  std::uint64_t id = 0;                   ///< identifies the operation in the history; see Subject::invocation_of()
  std::uint64_t completion = 0;           ///< the number of history events up to and including the completion; 0 if there is none
  Time began = 0, ended = 0;
  std::string outcome = "unknown";  ///< "ok", "fail", "unknown", or the name of an error
};

}  // namespace clio::run
