#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "src/testing/gate/investigate.hpp"

namespace clio::gate {

struct ProposedEntry {
  KnownFailure entry;
  std::uint64_t seed = 0;  ///< the seed of the first run that the entry matches
  std::string note = {};   ///< tells the user what else the entry would suppress, or what it would miss; may be empty
};

/// Collects the symptoms of a gate's runs, and proposes `known` entries that would suppress them. Each entry is tested against the
/// collected symptoms before it is proposed. The cases must outlive this object.
class KnownAdvice {
 public:
  /// Records the symptoms of a run. Runs must be added in seed order.
  void add(const Case& one, const Run& run);
  /// Returns one list of proposed entries for each element of `runs`. The entries for a bug are listed with the first run that is reported
  /// under that bug (Run::bug), or failing that, with the first run in which the bug occurred. A run whose list would be empty gets the
  /// list of the first run with the same Run::bug. Proposing an entry for a violation requires replays. Throws UnwritableEvidence.
  [[nodiscard]] std::vector<std::vector<ProposedEntry>> entries_for(const std::vector<KeptRun*>& runs, unsigned jobs) const;

 private:
  struct Sample {
    Symptom symptom;
    std::uint64_t seed = 0;
  };
  struct Samples {
    /// Examples of one bug, up to a limit. For a violation, every run adds an example. For other failures, a run adds one only if its
    /// message or stack is new.
    std::vector<Sample> kept;
    std::uint64_t dropped = 0;
  };

  /// Returns entries, still without names, that together match all symptoms with this Symptom::identity.
  [[nodiscard]] std::vector<ProposedEntry> entries_for(const KeptRun& kept, const std::string& identity) const;
  /// Returns the Symptom::identity of each other bug of the subject that `entry` would also suppress. Ignores the entry's conditions on
  /// faults (`by` and `only`), because checking them requires replaying the run.
  [[nodiscard]] std::vector<std::string> others_like(const KnownFailure& entry, const Case& one, const std::string& identity) const;
  [[nodiscard]] std::vector<ProposedEntry> by_words(const Case& one, std::vector<Sample> open) const;
  [[nodiscard]] static std::vector<ProposedEntry> by_faults(const KeptRun& kept, const Samples& samples,
                                                            const run::ShrinkOptions& unlimited);

  std::map<const Case*, std::map<std::string, Samples>> samples_;  ///< by case and Symptom::identity
};

}  // namespace clio::gate
