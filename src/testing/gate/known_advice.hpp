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
  std::string note = {};   ///< as in Failure::entry_notes
};

/// Collects the symptoms of a gate's runs, and proposes `known` entries that would suppress them. Each entry is tested against the
/// collected symptoms before it is proposed. The cases must outlive this object.
class KnownAdvice {
 public:
  /// Records the symptoms of a run. Runs must be added in seed order.
  void add(const Case& one, const Run& run);
  /// Returns the proposed entries for each run. A run's entries match its main bug, and those of its other symptoms for which no other run
  /// has entries. Proposing an entry for a violation requires replays. Throws UnwritableEvidence.
  [[nodiscard]] std::vector<std::vector<ProposedEntry>> entries_for(const std::vector<KeptRun*>& runs, unsigned jobs) const;

 private:
  struct Sample {
    Symptom symptom;
    std::uint64_t seed = 0;
  };
  struct Samples {
    /// A limited number of samples: one per run for a violation, and one per distinct message for any other symptom.
    std::vector<Sample> kept;
    std::uint64_t dropped = 0;
  };

  /// Returns entries, still without names, that together match all symptoms with this Symptom::identity.
  [[nodiscard]] std::vector<ProposedEntry> entries_for(const KeptRun& kept, const std::string& identity) const;
  /// Returns the identities of the subject's other symptoms that `entry` would also match. Conditions that need replays are ignored.
  [[nodiscard]] std::vector<std::string> others_like(const KnownFailure& entry, const Case& one, const std::string& identity) const;
  [[nodiscard]] std::vector<ProposedEntry> by_words(const Case& one, std::vector<Sample> open) const;
  [[nodiscard]] static std::vector<ProposedEntry> by_faults(const KeptRun& kept, const Samples& samples, const run::ShrinkOptions& options);

  std::map<const Case*, std::map<std::string, Samples>> samples_;  ///< by case and identity
};

}  // namespace clio::gate
