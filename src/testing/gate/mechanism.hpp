#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "src/support/json/members.hpp"
#include "src/testing/gate/run.hpp"

// The mechanism of a failure: as which anomaly it shows, and by which kinds of fault. Canaries and known failures may name one.
namespace clio::gate {

/// The ids of the anomalies that a member lists, or those of `others` that it has. Throws WrongMember.
[[nodiscard]] std::vector<std::string> read_anomalies(Members& members, const std::string& name,
                                                      std::span<const std::string_view> others = {});
/// The kinds of fault that a member lists. Throws WrongMember.
[[nodiscard]] std::vector<std::string> read_kinds_of_faults(Members& members, const std::string& name, const Case& one);

/// Finds out which kinds of fault a finding of a run needs. It shrinks the run at most once, and borrows all its arguments.
class NeededFaults {
 public:
  struct Answer {
    bool all = false;
    std::string not_needed = {};  ///< a kind without which the run fails too; empty if that is not known of any
  };

  NeededFaults(const run::Subject& subject, const run::Scenario& drawn, const run::RunRecord& record, const run::ShrinkOptions& options)
      : subject_(subject), drawn_(drawn), record_(record), options_(options) {}
  /// Whether the smallest run that shows `wanted` passes without each of these kinds.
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

/// Adds `caught_as` and `caught_by` to what the case expects. Throws WrongMember.
void read_mechanism(Members& subject, Case& one);

/// "as lost write, by power failure".
[[nodiscard]] std::string mechanism_text(const Expectation& expect);

/// Sets `run.has_mechanism` as far as the history tells. A run that fails as another anomaly gets that as its finding.
void match_anomaly(Run& run, const Case& one, const Config& config);

/// Shrinks a run that has the mechanism so far, and takes that back unless the smallest run needs every kind of fault in `caught_by`.
void match_faults(Run& run, const run::RunRecord& record, const Case& one, const run::ShrinkOptions& options);

}  // namespace clio::gate
