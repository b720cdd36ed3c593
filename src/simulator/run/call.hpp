#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/history/value.hpp"
#include "src/simulator/run/ids.hpp"

namespace clio::run {

/// One request that a session is to send.
struct Call {
  std::size_t session = 0;
  /// What it asks of a register. A cas expects what its session has read of the key last. For any other object, `read` says that the call
  /// changes nothing.
  Operation operation = Operation::read;
  Key key = 0;
  std::int64_t value = 0;  ///< that no other call of the plan writes; from 1
  Time think = 0;          ///< since the session's last call was over
  Time at = 0;             ///< not before this moment of the run
  /// Any request but a plain one of a register: an object with the members "op" and usually "key". A transaction has its steps in the
  /// array "txn". If it is null and the keys hold objects, their workload chooses the request during the run.
  Value request = {};
  /// The object's workload chose the request by the session's last answer, as the release of a lock follows its acquisition. So it is
  /// asked again: the call is skipped if it would not choose that operation now.
  bool adapts = false;

  /// Of a transaction; null for any other call.
  [[nodiscard]] const Value::Array* steps() const {
    const Value* const steps = request.member("txn");
    return steps == nullptr ? nullptr : steps->as_array();
  }
  friend bool operator==(const Call&, const Call&) = default;
};

/// The calls of all sessions. Each session sends its own in this order.
using Plan = std::vector<Call>;

/// A call as a run made it. Times are those of the scenario.
struct Invoked {
  Call call;                              ///< with the request that was sent
  std::optional<std::size_t> place = {};  ///< in the run's plan; nothing for a final read
  std::uint64_t id = 0;                   ///< names it in the history; see Subject::invocation_of()
  std::uint64_t completion = 0;           ///< in a history of events, the length up to and with its completion; 0: none
  Time began = 0, ended = 0;
  std::string outcome = "unknown";  ///< "ok", "fail", "unknown", or the name of an error
};

}  // namespace clio::run
