#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::kafka {

using Offset = std::int64_t;

/// What a poll returned of one key.
struct Batch {
  std::string key;
  std::vector<std::pair<Offset, Value>> messages;
};

/// An operation on the object `kafka`, taken apart. What its function does not use stays empty.
struct Call {
  enum class Function : std::uint8_t { send, poll, assign, crash };
  using Offsets = std::vector<std::pair<std::string, Offset>>;

  OpId op{};
  Function function{};

  std::string key = {};               ///< send
  Value message = {};                 ///< send
  std::optional<Offset> offset = {};  ///< send, if it was acknowledged

  std::optional<Offsets> asked = {};               ///< poll
  std::optional<std::vector<Batch>> batches = {};  ///< poll; nothing if the history does not show its answer

  std::vector<std::string> keys = {};  ///< assign
  bool rewinds = false;                ///< assign
  Offsets committed = {};              ///< assign
};

/// All operations in the order of their calls, failed ones too. Throws UserObjectError if one is malformed.
[[nodiscard]] std::vector<Call> calls_of(const History& history);

}  // namespace clio::kafka
