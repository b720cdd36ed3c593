#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "checker/check_options.hpp"
#include "checker/relations/base_relations.hpp"
#include "checker/schedule/schedule.hpp"

namespace clio {

/// Implements check(). Tries to decide the models in the order chosen by class Schedule, validates the evidence for each verdict, and
/// derives the verdicts that follow for other models. The verdicts are in the order of `models`.
///
/// A satisfied verdict may rely on a *read from the future*: a read that returned a value before its write was called. This function only
/// flags such verdicts, by setting Verdict::future_read to undecided (unless `options` allow these reads). FutureReadCheck decides them.
///
/// A history with at most `at_once_max` operations goes straight to the complete search (see Stage). Tests lower this limit to exercise the
/// earlier stages on tiny histories.
[[nodiscard]] std::vector<Verdict> decide_models(const BaseRelations& relations, std::span<const Model* const> models,
                                                 const CheckOptions& options, std::size_t at_once_max = kTinyHistoryMax,
                                                 Chosen chosen = Chosen::by_name);

}  // namespace clio
