#pragma once

#include <optional>
#include <string>
#include <vector>

#include "src/testing/gate/config/config.hpp"
#include "src/testing/gate/results/evidence.hpp"
#include "src/testing/gate/results/result.hpp"
#include "src/testing/gate/run.hpp"
#include "src/testing/gate/usual_lines.hpp"
#include "src/testing/search/shrink.hpp"

namespace clio::gate {

/// A run that the gate keeps. All functions on it throw UnwritableEvidence.
struct KeptRun {
  const Case& one;
  const Config& config;
  Evidence& evidence;
  Run run;
  std::string folder;   ///< below the gate's
  run::Site site = {};  ///< for further runs, with the same folder
  std::optional<std::uint64_t> shrunk_under = {};  ///< an earlier seed that shows the same bug, or the one that catches the canary
  std::function<void(const run::ShrinkStanding&)> watch = {};
  bool may_run_again = true;  ///< false once the time for its bug is used up, or if its case cannot be run properly
  const UsualLines* usual = nullptr;
  std::function<bool()> gives_up = {};  ///< after a signal, ends even the one run that the report needs
};

/// Makes the symptom with this identity the one that the run is shrunk for and reported by.
void turn_to(KeptRun& kept, const std::string& identity);

/// How the configuration has a run of this case shrunk.
[[nodiscard]] run::ShrinkOptions shrink_options(const Case& one, const Config& config, const run::Site& site);

/// What shrinking this run may cost, in whole runs. 0: only `limits.shrink` ends it.
[[nodiscard]] std::uint64_t runs_for_shrinking(const KeptRun& kept);

/// A signal ends all judging after a second. But a kept run is still to be explained, so then each model gets a moment.
[[nodiscard]] CheckOptions options_to_explain(const KeptRun& kept);

/// Makes a run that was in memory again, for its files, history and findings.
void make_again(KeptRun& kept);

/// Looks into a run that failed (or, of a canary, was caught): makes it small, finds its minimal core, says what led to it, and writes all of
/// that into the run's folder. Once the site says stop, making it small ends where it is.
[[nodiscard]] Failure investigate(const KeptRun& kept);

/// The same for all failing runs of a gate, in their order. The first run of each bug comes first, and the others are made again only for
/// as long as that leaves of `limits.shrink`.
[[nodiscard]] std::vector<Failure> investigate(const std::vector<KeptRun*>& all, unsigned jobs);

/// Puts the counterexample into `failure`, in the words of `clio check`. Precondition: `failure.model` is the model that it violates.
void explain_failure(const History& history, const Counterexample& counterexample, Failure& failure);

/// Writes what a run that is not looked into has beside its history: result.json, repro.sh and report.html.
/// The replay checks `violated`, if that is not null.
void write_account(const KeptRun& kept, const Model* violated = nullptr);

/// What a run fails by, or nothing.
[[nodiscard]] std::optional<run::Finding> finding_of(const Case& one, const Run& run);

}  // namespace clio::gate
