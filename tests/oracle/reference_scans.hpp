#pragma once

#include <optional>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

namespace clio::oracle {

// The reference for histories with scans. It reads the section "Scans" of docs/semantics.md literally, and uses nothing of
// checker/history/scan.hpp. It is exponential, and its predicates know only integers.

/// What a scan says of one key.
struct ScannedKey {
  KeyId key{};
  ValueId value = kNull;
  std::vector<ValueId> any_but = {};  ///< if not empty, it found anything but these instead
};
[[nodiscard]] std::vector<ScannedKey> keys_scanned_by(const History& history, OpId scan);

/// Whether the history satisfies the model; nothing if that does not apply. Models with an order or with snapshots run each scan on a
/// whole state. Precondition for the models of operations: no scan has a predicate, unless they are linearizable or sequential.
[[nodiscard]] std::optional<bool> verdict_with_scans(const History& history, const Model& model);

}  // namespace clio::oracle
