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

  /// `is_final`: by operation, whether it is its transaction's last write of its key. Other writes are left out.
  IndexedWrites(const BaseRelations& relations, const std::vector<bool>& is_final);

  /// The updates with the highest version that is at most `version`. There are several only if they share that version.
  [[nodiscard]] std::span<const Versioned> latest(KeyId key, std::int64_t version) const;
  /// The first two updates of a key that have one version and different values, or kNoOp twice.
  [[nodiscard]] std::pair<OpId, OpId> first_conflict() const;

  /// Calls `visit(write)` for each update that a read with this version may have observed, until `visit` returns false. The updates with
  /// a version come first. An update without one is a candidate unless another has exactly the read's version.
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
  /// Those of the read's value, or of its key if it is a failed compare-and-set.
  [[nodiscard]] std::span<const Unversioned> unversioned_near(OpId read) const;

  const BaseRelations* relations_;
  std::vector<Versioned> versioned_;      // by key, then by version
  std::vector<std::uint32_t> key_begin_;  // into versioned_
  std::vector<Unversioned> unversioned_;  // by cell
};

}  // namespace clio::versions
