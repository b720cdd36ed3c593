#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "src/support/json/members.hpp"
#include "src/testing/gate/run.hpp"

// A canary or a `known` entry may specify how a run must fail: with which anomaly, and because of which kinds of fault. This is called the
// failure's *mechanism*.
namespace clio::gate {

/// Reads a field that lists anomalies, and returns their ids. The field may also contain the names in `others`. Throws WrongMember.
[[nodiscard]] std::vector<std::string> read_anomalies(Members& members, const std::string& name,
                                                      std::span<const std::string_view> others = {});
/// Reads a field that lists kinds of fault. Throws WrongMember.
[[nodiscard]] std::vector<std::string> read_kinds_of_faults(Members& members, const std::string& name, const Case& one);

/// Determines which kinds of fault are needed to reproduce a run's finding. It shrinks the run at most once. The constructor's arguments
/// must outlive this object.
class NeededFaults {
 public:
  struct Answer {
    bool all = false;
    std::string not_needed = {};  ///< a kind of fault that was found not to be needed; empty if none was found
  };

  NeededFaults(const run::Subject& subject, const run::Scenario& drawn, const run::RunRecord& record, const run::ShrinkOptions& options)
      : subject_(subject), drawn_(drawn), record_(record), options_(options) {}
  /// Tests whether the finding `wanted` needs every kind of fault in `kinds`. A kind counts as needed if removing its faults from the
  /// smallest failing run makes that run pass.
  [[nodiscard]] Answer includes(const run::Finding& wanted, const std::vector<std::string>& kinds);
  /// Returns the result of shrinking, or null if includes() has not shrunk the run.
  [[nodiscard]] const std::shared_ptr<const run::Shrunk>& shrunk() const { return shrunk_; }

 private:
  const run::Subject& subject_;
  const run::Scenario& drawn_;
  const run::RunRecord& record_;
  const run::ShrinkOptions& options_;
  std::shared_ptr<const run::Shrunk> shrunk_;
};

/// Reads a canary's anomalies (`caught_as`) and kinds of fault (`caught_by`) into `one.expect`. Throws WrongMember.
void read_mechanism(Members& subject, Case& one);

/// Describes how a canary is expected to be caught, in a phrase such as "as lost write, by power failure".
[[nodiscard]] std::string mechanism_text(const Expectation& expect);

/// Sets `run.has_mechanism` if a canary's run fails with an anomaly that the subject lists in `caught_as`. If the anomaly is not listed,
/// the run is reported as an ordinary failure. This function does not replay the run.
void match_anomaly(Run& run, const Case& one, const Config& config);

/// Shrinks a canary's run to check that its failure needs every kind of fault in `caught_by`. If not, clears `run.has_mechanism`.
/// Precondition: match_anomaly() has set `run.has_mechanism`.
void match_faults(Run& run, const run::RunRecord& record, const Case& one, const run::ShrinkOptions& options);

}  // namespace clio::gate
