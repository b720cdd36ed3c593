#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "src/testing/gate/results/result.hpp"
#include "src/testing/saved_runs/saved_failure.hpp"

namespace clio::gate {

enum class CheckStanding : std::uint8_t {
  met,
  failed,      ///< what was asked is not so
  not_judged,  ///< nobody knows: never green
};

/// One thing that is asked of a case, and how it stands. What every report, the comparison and the exit status say of a case is made from
/// these.
struct Check {
  std::string name;  ///< "keeps linearizable", "is caught at sequential", ...: the same in every run of the gate
  CheckStanding standing = CheckStanding::met;
  Grade grade = Grade::passed;     ///< what kind of trouble it is; passed where it is met, or where nothing was caught
  const Model* model = nullptr;          ///< of "keeps" and "is caught at"
  std::string message;                   ///< why it is not met, a whole sentence without a full stop; empty: it is met
  std::vector<const Failure*> failures;  ///< the kept runs that show it, within the case
};

/// Everything that is asked of a case, in a fixed order. Nothing that the case holds against itself is lost: a finding or complaint that no
/// expectation accounts for has a check of its own. The answers point into `one`.
[[nodiscard]] std::vector<Check> checks_of(const CaseResult& one);

/// Why the case fails: the messages of the checks that are not met. What CaseResult::complaints is to be set to.
[[nodiscard]] std::vector<std::string> complaints_of(const CaseResult& one);

/// Where the case tested less than its configuration suggests. That does not fail it. A canary has none, because it ends early.
[[nodiscard]] std::vector<Warning> coverage_warnings_of(const CaseResult& one);

/// How the case counts for the exit status.
[[nodiscard]] ExitStatus exit_status_of(const CaseResult& one);

/// Of a case that has to be caught: after how many seeds everything that was to be caught had been; 0: something never was.
[[nodiscard]] std::uint64_t seeds_until_caught(const CaseResult& one, const Seeds& seeds);

/// What Expectation::invariants stands for in this case: "an invariant", or "validity".
[[nodiscard]] std::string_view invariant_name(const CaseResult& one);

/// What a finding means, for people: "not every request got a response after the faults were healed".
[[nodiscard]] std::string_view meaning_of(Grade grade);

}  // namespace clio::gate
