#pragma once

#include <functional>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"
#include "src/testing/search/cause.hpp"
#include "src/store/run/run.hpp"

namespace clio::run {

/// Whether a run still fails as the original one did.
using StillFails = std::function<bool(const store::RunConfig&, const store::RunResult&)>;

/// Joins a violation with the trace of its run: which acknowledgement overtook which replication message, what was lost or late, which crash,
/// cut or view change mattered, which replica answered and what it had applied; then confirms by replays with one suspect changed.
/// Preconditions: `run` is what simulate(config) gives, with a trace; `fails(config, run)`; `history` is the history of `run`, and
/// `counterexample` of `model` in it.
[[nodiscard]] Cause cause_of(const store::RunConfig& config, const store::RunResult& run, const History& history, const Model& model,
                             const Counterexample& counterexample, const StillFails& fails);

}  // namespace clio::run
