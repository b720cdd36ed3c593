#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "src/support/json/members.hpp"
#include "src/testing/gate/run.hpp"

// A failure's mechanism consists of its anomaly and the kinds of fault that cause it. A canary or a `known` entry may specify a mechanism.
namespace clio::gate {

/// Reads a field that lists anomalies, and returns their ids. The field may also contain the values in `others`. Throws WrongMember.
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
  /// Tests whether all of `kinds` are needed. To do so, it takes the smallest run that produces `wanted`. A kind of fault is needed if that
  /// run passes once those faults are removed.
  [[nodiscard]] Answer includes(const run::Finding& wanted, const std::vector<std::string>& kinds);
  /// Null until the run is shrunk.
  [[nodiscard]] const std::shared_ptr<const run::Shrunk>& shrunk() const { return shrunk_; }

 private:
  const run::Subject& subject_;
  const run::Scenario& drawn_;
  const run::RunRecord& record_;
  const run::ShrinkOptions& options_;
  std::shared_ptr<const run::Shrunk> shrunk_;
};

/// Reads `caught_as` and `caught_by` into the case's expectation. Throws WrongMember.
void read_mechanism(Members& subject, Case& one);

/// Returns a phrase such as "as lost write, by power failure".
[[nodiscard]] std::string mechanism_text(const Expectation& expect);

/// The first step in checking that a canary fails in the expected way. Sets `run.has_mechanism` if the run fails with the anomaly in
/// `caught_as`. This step does not replay the run. A different anomaly is reported as an ordinary failure of the run.
void match_anomaly(Run& run, const Case& one, const Config& config);

/// Second step, for a run whose `has_mechanism` is set: shrinks the run, and keeps the flag only if the smallest run needs every kind of
/// fault in `caught_by`.
void match_faults(Run& run, const run::RunRecord& record, const Case& one, const run::ShrinkOptions& options);

}  // namespace clio::gate
