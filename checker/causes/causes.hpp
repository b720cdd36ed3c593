#pragma once

#include <span>

#include "checker/causes/cause_code.hpp"
#include "checker/models/catalogue.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

struct ReadCause {
  CauseCode code = CauseCode::unknown;
  OpId missed = kNoOp;  ///< the update that the read should have seen; kNoOp if none is known
};

/// Derives the causes of anomalous reads from a history. Lifetime: borrows `relations`.
class Causes {
 public:
  explicit Causes(const BaseRelations& relations) : relations_(relations) {}

  /// `counterexample` is sorted, contains `read` and violates `model`.
  [[nodiscard]] ReadCause of(OpId read, const Model& model, std::span<const OpId> counterexample) const;

 private:
  const BaseRelations& relations_;
};

}  // namespace clio
