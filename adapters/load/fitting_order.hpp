#pragma once

#include <vector>

#include "checker/models/catalogue.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// By key: updates that have versions, sorted by version.
using UpdateOrder = std::vector<std::vector<OpId>>;

/// Removes the models that a quick test shows to allow this order of updates. Cost: O(n), and O(n log n) if values repeat.
void remove_fitting_models(const BaseRelations& relations, const UpdateOrder& order, std::vector<const Model*>& models);

}  // namespace clio
