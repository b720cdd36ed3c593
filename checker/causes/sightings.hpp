#pragma once

#include <cstdint>
#include <map>
#include <unordered_map>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// Finds the responses that prove that a node had an update. Each key is indexed when it is first needed, so this is not thread-safe.
/// Lifetime: borrows `history`.
class Sightings {
 public:
  /// The earliest and the latest known of those responses; kNoOp if there is none.
  struct Range {
    OpId first = kNoOp, last = kNoOp;
  };

  explicit Sightings(const History& history);

  /// For a register, a value that was written twice proves nothing. For other objects, only the node's last read of the key is examined.
  [[nodiscard]] Range of(OpId update, NodeId node) const;
  /// The last response of the same node with the same register value; `read` itself for other objects.
  [[nodiscard]] OpId last_repetition_of(OpId read) const;
  /// The only write of the value that a register read returned. kNoOp for the initial value, and if there are several writes or none.
  [[nodiscard]] OpId source_of(OpId read) const;
  /// True if a register read returned a value that no update can have stored by then.
  [[nodiscard]] bool is_from_nowhere(OpId read) const;

 private:
  struct OfKey {
    std::unordered_map<ValueId, OpId> writers;        // kNoOp if there are several
    std::unordered_map<std::uint64_t, Range> ranges;  // by node and value
  };
  [[nodiscard]] const OfKey& of_key(KeyId key) const;

  const History& history_;
  std::vector<std::vector<OpId>> operations_;  // by key
  mutable std::map<KeyId, OfKey> keys_;
};

}  // namespace clio
