#pragma once

#include "checker/engines/source_search.hpp"
#include "checker/engines/transactional/theory.hpp"

namespace clio::transactional {

/// The search over transactions: a slot for each external read. Precondition: no read is inconsistent by itself.
/// `order` stands for time, as in Likelihood.
[[nodiscard]] Finding search_sources(const Accesses& accesses, const Model& model, Budget& budget, Choosable choosable, std::span<const OpId> order = {});
/// Judges the likeliest sources and no others: satisfied, or unknown.
[[nodiscard]] Finding try_likeliest_sources(const Accesses& accesses, const Model& model, Budget& budget, std::span<const OpId> order);

}  // namespace clio::transactional
