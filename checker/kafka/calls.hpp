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

/// A parsed operation on the object `kafka`. Most members belong to one Function, which their comment names, and are empty for the others.
struct Call {
  enum class Function : std::uint8_t { send, poll, assign, crash };
  using Offsets = std::vector<std::pair<std::string, Offset>>;

  OpId op{};
  Function function{};

  std::string key = {};               ///< send
  Value message = {};                 ///< send
  std::optional<Offset> offset = {};  ///< send, if it was acknowledged

  std::optional<Offsets> asked = {};               ///< poll: the offset that it requested for each key
  std::optional<std::vector<Batch>> batches = {};  ///< poll; nullopt if the response was not recorded

  std::vector<std::string> keys = {};  ///< assign
  bool rewinds = false;                ///< assign: true if the client seeks to the beginning of the keys
  Offsets committed = {};              ///< assign: the committed offsets that it returned
};

/// Returns all operations in call order, including failed ones. Throws UserObjectError if an operation is malformed.
[[nodiscard]] std::vector<Call> calls_of(const History& history);

}  // namespace clio::kafka
