#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/scenario/ids.hpp"

namespace clio::store {

using run::Key, run::Node, run::NodeSet, run::Operation, run::Session, run::Time, run::Token;
using run::index, run::majority, run::node_at, run::node_name, run::session_at;
using run::kLongAgo, run::kMillisecond, run::kNobody, run::kNodesMax, run::kSecond;

using Value = std::optional<std::int64_t>;  ///< empty: never written
/// How many writes a state holds, where the protocol orders all writes; what a position or a version means is said by each protocol.
using Version = std::uint64_t;

}  // namespace clio::store
