#pragma once

#include <optional>

#include "checker/assumptions/no_op_updates.hpp"
#include "checker/models/catalogue.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio::listing {

/// Fixes which declared versions are ignored in all parts of a history that violates `model`. check() ignores the versions of late reads
/// only if the history is linearizable (docs/semantics.md, "Updates that change nothing"), which a part may be although the whole is not.
/// Lifetime: borrows `relations`.
class SettledVersions {
 public:
  SettledVersions(const BaseRelations& relations, const Model& model) : recorded_(relations) {
    if (!relations.history().header().version_order || model == kLinearizable || model == kStrictSerializable) return;
    relations_.emplace(history_.emplace(versions::with_versions_of_late_reads(relations.history())));
  }
  SettledVersions(const SettledVersions&) = delete;
  SettledVersions& operator=(const SettledVersions&) = delete;

  /// The operations have the same ids as in the recorded history.
  [[nodiscard]] const BaseRelations& relations() const { return relations_ ? *relations_ : recorded_; }

 private:
  const BaseRelations& recorded_;
  std::optional<History> history_;
  std::optional<BaseRelations> relations_;
};

}  // namespace clio::listing
