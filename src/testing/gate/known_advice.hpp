#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "src/testing/gate/investigate.hpp"

namespace clio::gate {

struct ProposedEntry {
  KnownFailure entry;
  std::uint64_t seed = 0;  ///< of the first run that it matches
  std::string note = {};   ///< as in Failure::entry_notes
};

/// Collects the symptoms of a gate's runs, and proposes entries of `known` that it has tried on them. It borrows the cases.
class KnownAdvice {
 public:
  /// Call it in seed order.
  void add(const Case& one, const Run& run);
  /// For each run, the entries of its bug, and of its further symptoms unless another run has those. Violations need replays. Throws
  /// UnwritableEvidence.
  [[nodiscard]] std::vector<std::vector<ProposedEntry>> entries_for(const std::vector<KeptRun*>& runs, unsigned jobs) const;

 private:
  struct Sample {
    Symptom symptom;
    std::uint64_t seed = 0;
  };
  struct Samples {
    std::vector<Sample> kept;  ///< each run of a violation, and each wording of another symptom, up to a limit
    std::uint64_t dropped = 0;
  };

  /// Entries without names, which together match the symptoms with this identity.
  [[nodiscard]] std::vector<ProposedEntry> entries_for(const KeptRun& kept, const std::string& identity) const;
  /// The other identities of the case's subject that the entry matches, as far as that shows without replays.
  [[nodiscard]] std::vector<std::string> others_like(const KnownFailure& entry, const Case& one, const std::string& identity) const;
  [[nodiscard]] std::vector<ProposedEntry> by_words(const Case& one, std::vector<Sample> open) const;
  [[nodiscard]] static std::vector<ProposedEntry> by_faults(const KeptRun& kept, const Samples& samples, const run::ShrinkOptions& options);

  std::map<const Case*, std::map<std::string, Samples>> samples_;  ///< by case and identity
};

}  // namespace clio::gate
