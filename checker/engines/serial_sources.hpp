#pragma once

#include <span>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// Returns the source of each read when the transactions of `order` run serially, in the form of Finding::sources.
/// Precondition: the objects are registers.
[[nodiscard]] std::vector<OpId> sources_in_serial_order(const BaseRelations& relations, std::span<const OpId> order,
                                                        UnknownCas unknown_cas);

}  // namespace clio
