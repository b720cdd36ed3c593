#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/check.hpp"
#include "checker/history/history.hpp"
#include "src/testing/gate/config/config.hpp"
#include "src/testing/gate/results/anomalous_reads.hpp"
#include "src/testing/gate/results/staleness.hpp"
#include "src/testing/gate/known/symptom.hpp"
#include "src/testing/search/shrink.hpp"

namespace clio::gate {

using run::Grade, run::grade_named, run::hash_of, run::StableLatencies;

/// A result stores the measurements of this many runs of each case.
inline constexpr std::size_t kRunFiguresMax = 1000;

/// What one run came to. Histories and traces are dropped once they are judged, unless the run is kept.
struct Run : run::Figures {
  std::uint64_t seed = 0;
  Grade grade = Grade::passed;
  std::string what;                            ///< the finding in one sentence; empty: passed
  std::string further;                         ///< what `what` says besides the violated models
  std::string quoted;                          ///< the reference() of the subject's finding that `further`, or else `what`, reports; may be empty
  std::string output;                          ///< of a real system that could not be judged: the end of what it said, printable
  std::optional<run::Ending> ending;           ///< of the server or command that the finding is about
  std::string cut_short;                       ///< why it did not come to its end, whatever its finding is; empty: it did
  std::string bug;                             ///< the same for all runs that fail in the same way; empty: it shows none
  std::vector<const Model*> violated;          ///< of all models that were judged, in table order
  std::vector<const Model*> undecided;
  const Model* strongest = nullptr;            ///< the first satisfied model in table order, if any; never one of asynchronous_models()
  std::vector<const Model*> judged;            ///< what was decided, strongest first
  bool strength_known = false;                 ///< no model before `strongest` is undecided
  std::optional<LeastBound> staleness;         ///< nothing where bounded-staleness does not apply
  std::optional<AnomalousReads> anomalous;     ///< counted only in the first kRunFiguresMax runs, and neither for canaries nor for transactions
  std::uint64_t lost_writes = 0;               ///< acknowledged writes that lost against an older one; counted only where eventual is kept and holds
  bool lacks_final_reads = false;              ///< so that eventual does not apply
  bool broken = false;                         ///< an invariant or an assertion broke; of maelstrom: the run is invalid, and no node has crashed
  bool has_mechanism = false;                  ///< it catches a canary that names its mechanism
  std::vector<std::string> known;              ///< the names of the known failures that it has
  std::string uncoded_known;                   ///< the sentence of the first of these, if its finding has no code
  bool ended_early = false;                    ///< by one of these
  std::map<std::string, std::set<std::string>> excused;  ///< by these names: the identities of the symptoms that they match
  std::vector<Symptom> symptoms;               ///< of a failing run: those that are not known, the violations first; `bug` is the identity of one
  std::vector<KnownFailure> entries;           ///< suggested by a shard that does not list its symptoms
  std::uint64_t hash = 0;                      ///< as in RunRecord
  run::Coverage coverage;
  std::vector<std::uint64_t> log_patterns;     ///< as in RunRecord; a shard passes on only the new ones of its passing runs

  /// Whether it did nothing, which fails the case only if its other runs do not make up for that.
  [[nodiscard]] bool is_quiet() const { return grade == Grade::nothing_done && coverage.quiet_runs > 0; }

  std::shared_ptr<const History> history;      ///< null once dropped
  std::vector<run::Finding> findings;          ///< the subject's own, but for known ones; a shard does not pass them on
  std::vector<Warning> warnings;               ///< where kept models promise less than it seems
  std::shared_ptr<const run::Shrunk> shrunk;   ///< if it was shrunk to find its mechanism; a shard does not pass it on
};

/// What the configuration says of deciding a run's models.
[[nodiscard]] CheckOptions check_options(const Case& one, const Config& config, bool explain);

/// Where a run was made, and of what.
struct Origin {
  const run::Scenario& scenario;
  run::Site site;  ///< also for further runs
  std::function<void(const run::ShrinkStanding&)> watch = {};  ///< called before each of these
};

/// Decides on the run's history all models by which histories like it are classified, so that a run that becomes weaker is seen whatever the case expects, and those that the case speaks of;
/// measures its staleness, and says what that and the subject's own findings mean for the case.
/// Without `origin`, known failures that need the run's logs or replays do not match.
[[nodiscard]] Run judge_run(const run::RunRecord& record, std::uint64_t seed, const Case& one, const Config& config, const Origin* origin = nullptr);

/// How a run of a swarm's survey fails the case; empty if it does not. Such a run has no final reads.
[[nodiscard]] std::string failure_in_survey(const run::RunRecord& record, Case one, const Config& config, const Origin* origin = nullptr);

/// Names the limit that a finding of the grade cut_short is about.
[[nodiscard]] std::string limit_text(const run::Finding& cut_short);

/// Notes that the same seed gave another run. A worse finding stays.
void mark_not_the_same(Run& run);

/// How strong a model counts as where runs are compared: smaller is stronger; of both tables, and larger than all for what is no model's id.
[[nodiscard]] std::size_t weakness(std::string_view id);

/// A hash as evidence names it: 16 digits.
[[nodiscard]] std::string hex_text(std::uint64_t hash);

}  // namespace clio::gate
