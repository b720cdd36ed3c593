#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "checker/check_options.hpp"
#include "checker/relations/base_relations.hpp"
#include "checker/schedule/schedule.hpp"

namespace clio {

/// Passes each model to the part of the checker that decides it. The verdicts are in the order of `models`. They hold under the engines'
/// assumptions, which class Assumptions examines afterwards.
///
/// For example, a satisfied verdict may rely on a *read from the future*: a read that returned a value before its write was called. This
/// function only sets Verdict::future_read to undecided, unless `options` allow such reads.
///
/// Tests lower `at_once_max` (see decide_by_stages()) to exercise the earlier stages on tiny histories.
[[nodiscard]] std::vector<Verdict> decide_models(const BaseRelations& relations, std::span<const Model* const> models,
                                                 const CheckOptions& options, std::size_t at_once_max = kTinyHistoryMax,
                                                 Chosen chosen = Chosen::by_name);

}  // namespace clio
