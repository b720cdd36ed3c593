#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/history/value.hpp"
#include "src/simulator/scenario/ids.hpp"

namespace clio::run {

/// One planned request of a session.
struct Call {
  std::size_t session = 0;
  /// For a register, the operation to send; a cas expects the value that its session last saw at the key. For other objects, this only says
  /// whether the request changes something (`write`) or not (`read`).
  Operation operation = Operation::read;
  Key key = 0;
  std::int64_t value = 0;  ///< the value to write; unique within the plan, starting at 1
  Time think = 0;          ///< how long the session waits after its previous operation ends before it sends this request
  Time at = 0;             ///< the earliest time in the run at which the request is sent
  /// The request as a JSON object. A single operation has the field "op" and usually "key". A transaction has an array "txn" of steps. If
  /// `request` is null, the object's workload chooses the request during the run. A plain register does not use this field.
  Value request = {};
  /// True if the request depends on the session's previous response. For example, a session releases a lock only after acquiring it. A
  /// replay therefore generates the request again, and skips it if its "op" is no longer the recorded one.
  bool adapts = false;
  /// The node that should get the request, as an index into the nodes that clients contact. If it is not set, the client chooses.
  std::optional<std::size_t> node = {};

  /// Returns the steps of a transaction, or null if the request is not a transaction.
  [[nodiscard]] const Value::Array* steps() const {
    const Value* const steps = request.member("txn");
    return steps == nullptr ? nullptr : steps->as_array();
  }
  friend bool operator==(const Call&, const Call&) = default;
};

/// The planned requests of all sessions. Each session sends its own requests in this order.
using Plan = std::vector<Call>;

/// An operation as it was executed in a run. Times count from the start of the history, which excludes the cluster's start-up.
struct Invoked {
  Call call;                              ///< includes the request that was actually sent
  std::optional<std::size_t> place = {};  ///< the index of `call` in the run's plan; `nullopt` for a final read
  std::uint64_t id = 0;                   ///< links the request to its operations in the history (Subject::invocation_of())
  std::uint64_t completion = 0;           ///< the position of the completion among the history's events, from 1; 0 if there is none
  Time began = 0, ended = 0;
  std::string outcome = "unknown";  ///< "ok", "fail", "unknown", or the name of an error
};

}  // namespace clio::run
