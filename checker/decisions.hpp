#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "checker/check.hpp"
#include "checker/schedule.hpp"

namespace clio {

/// Implements check(). Tries to decide the models in the order that class Schedule sets, validates the evidence for each verdict, and
/// derives the verdicts that follow for other models. The verdicts are in the order of `models`.
///
/// If `options` enables the check for reads from the future, Verdict::future_read is set to undecided when the evidence may contain such a
/// read. Histories of up to `at_once_max` operations go straight to the complete search (see Stage). Tests lower this limit to exercise the
/// earlier stages on tiny histories.
[[nodiscard]] std::vector<Verdict> decide_models(const BaseRelations& relations, std::span<const Model* const> models,
                                                 const CheckOptions& options, std::size_t at_once_max = kTinyHistoryMax,
                                                 Chosen chosen = Chosen::by_name);

}  // namespace clio
