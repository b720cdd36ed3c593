#pragma once

#include "checker/history/versions.hpp"
#include "checker/models/catalogue.hpp"

// What Header::version_order means for each model (docs/semantics.md, "Version order"). The engines and the validator share this.
namespace clio::versions {

/// True if the model takes the order of writes from their versions. False for causal, weak-causal and pram, which use versions only to
/// identify a read's source.
[[nodiscard]] inline bool orders_writes(const Model& model) { return model.judged != Judged::registers; }

/// A write is *hidden* if it has no version and repeats the value of an earlier write that has one. A read that seems to have observed the
/// earlier write may really have observed the hidden one. Returns true if a search for violations may ignore this possibility. Hidden
/// writes matter only if the model depends on which process or transaction wrote the value that a read saw.
[[nodiscard]] inline bool ignores_hidden_writes(const Model& model, const History& history) {
  const Visibility sees = model.sees;
  return (sees == Visibility::arbitrated_before && orders_writes(model)) || sees == Visibility::snapshot || sees == Visibility::prefix ||
         sees == Visibility::nothing || sees == Visibility::session || (sees == Visibility::read_then_session && !history.transactional());
}

}  // namespace clio::versions
