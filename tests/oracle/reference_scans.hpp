#pragma once

#include <optional>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

namespace clio::oracle {

// The reference evaluator for histories with scans. It follows the section "Scans" of docs/semantics.md literally and does not use
// checker/history/scan.hpp. It takes exponential time, and its predicates support only integers.

/// A scan's observation of one key.
struct ScannedKey {
  KeyId key{};
  ValueId value = kNull;
  std::vector<ValueId> any_but = {};  ///< if not empty, the scan shows only that the key had none of these values; `value` is then ignored
};
[[nodiscard]] std::vector<ScannedKey> keys_scanned_by(const History& history, OpId scan);

/// True if the history satisfies the model; nullopt if the model does not apply. Under models with one serial order or with snapshots, a
/// scan reads all keys atomically. Precondition: if any scan has a predicate, the model is a transactional model, `linearizable` or
/// `sequential`.
[[nodiscard]] std::optional<bool> verdict_with_scans(const History& history, const Model& model);

}  // namespace clio::oracle
