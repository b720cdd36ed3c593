#pragma once

#include <span>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// What each read saw if the transactions of `order` run one after the other, in the form of Finding::sources. Precondition: registers.
[[nodiscard]] std::vector<OpId> sources_in_serial_order(const BaseRelations& relations, std::span<const OpId> order,
                                                        UnknownCas unknown_cas);

}  // namespace clio
