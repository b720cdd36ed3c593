#pragma once

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "checker/relations/base_relations.hpp"

namespace clio::versions {

/// The updates of each key, sorted by version, for finding the sources of reads. Cost: O(n log n). Lifetime: borrows `relations`.
class IndexedWrites {
 public:
  struct Versioned {
    std::int64_t version;
    OpId op;
  };
  struct Unversioned {
    CellId cell;
    OpId op;
  };

  /// `is_final` is indexed by operation, and marks each transaction's last write of each key. Only the marked writes are stored.
  IndexedWrites(const BaseRelations& relations, const std::vector<bool>& is_final);

  /// Returns the key's newest update whose version is at most `version`. Returns several updates if they have the same version.
  [[nodiscard]] std::span<const Versioned> latest(KeyId key, std::int64_t version) const;
  /// Returns the first pair of updates that have the same key and version but different values, or {kNoOp, kNoOp}.
  [[nodiscard]] std::pair<OpId, OpId> first_conflict() const;

  /// Calls `visit(write)` for each update that `read` may have observed, until `visit` returns false. `version` is the version that the
  /// read reported. The updates with a version come first. Updates without a version are visited only if no update has exactly the read's
  /// version.
  template <class Visit>
  void each_candidate(OpId read, std::int64_t version, Visit visit) const {
    const auto fits = [&](CellId cell) { return (cell == relations_->read_cell(read)) != relations_->reads_other(read); };
    const std::span<const Versioned> newest = latest(relations_->history().key(read), version);
    for (const Versioned& write : newest) {
      if (fits(relations_->write_cell(write.op)) && !visit(write.op)) return;
    }
    if (unversioned_.empty() || (!newest.empty() && newest.front().version == version)) return;
    for (const Unversioned& write : unversioned_near(read)) {
      if (fits(write.cell) && !visit(write.op)) return;
    }
  }

 private:
  /// Returns the unversioned updates that wrote the read's value. For a failed compare-and-set, returns all unversioned updates of its key.
  [[nodiscard]] std::span<const Unversioned> unversioned_near(OpId read) const;

  const BaseRelations* relations_;
  std::vector<Versioned> versioned_;      // by key, then by version
  std::vector<std::uint32_t> key_begin_;  // into versioned_
  std::vector<Unversioned> unversioned_;  // by (key, value) pair
};

}  // namespace clio::versions
