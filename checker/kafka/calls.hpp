#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::kafka {

using Offset = std::int64_t;

/// The messages that a poll returned for one key.
struct Batch {
  std::string key;
  std::vector<std::pair<Offset, Value>> messages;
};

/// A parsed operation on the object `kafka`. The comment on a member names the Function that uses it. The member is empty in calls of other
/// functions.
struct Call {
  enum class Function : std::uint8_t { send, poll, assign, crash };
  using Offsets = std::vector<std::pair<std::string, Offset>>;

  OpId op{};
  Function function{};

  std::string key = {};               ///< send
  Value message = {};                 ///< send
  std::optional<Offset> offset = {};  ///< send, if it was acknowledged

  std::optional<Offsets> asked = {};               ///< poll
  std::optional<std::vector<Batch>> batches = {};  ///< poll; nullopt if the response was not recorded

  std::vector<std::string> keys = {};  ///< assign
  bool rewinds = false;                ///< assign
  Offsets committed = {};              ///< assign
};

/// Returns all operations in call order, including failed ones. Throws UserObjectError if an operation is malformed.
[[nodiscard]] std::vector<Call> calls_of(const History& history);

}  // namespace clio::kafka
