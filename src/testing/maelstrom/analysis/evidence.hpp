#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/formats/jepsen/log.hpp"
#include "src/analysis/jepsen/checkers.hpp"
#include "src/testing/maelstrom/analysis.hpp"

/// The internals of analyze(), which checks a Maelstrom run.
namespace clio::maelstrom::judging {

using jepsen::Outcome, jepsen::Recorded;
using Operations = std::vector<const Recorded*>;

/// The history of a run, with its invocations and completions paired. The constructor's arguments must outlive it.
class Evidence {
 public:
  /// `text` is the history, and must be followed in memory by kPaddingBytes of padding. `log` is its parsed form, and points into `text`.
  Evidence(const Test& test, const Run& run, Depth depth, const std::string& path, std::string_view text, const jepsen::Log& log);

  [[nodiscard]] const Test& test() const { return test_; }
  [[nodiscard]] const Run& run() const { return run_; }
  [[nodiscard]] bool in_full() const { return depth_ == Depth::everything; }
  /// Returns the operations in invocation order.
  [[nodiscard]] const std::vector<Recorded>& operations() const { return events_.log.operations; }
  [[nodiscard]] const jepsen::CheckerInput& events() const { return events_; }
  [[nodiscard]] Value value(const jepsen::Span& span) const { return events_.value(span); }
  /// Returns the operation's :f, without the colon.
  [[nodiscard]] std::string function(const Recorded& operation) const;
  /// Returns the index in Test::nodes of the node that a process sends its requests to.
  [[nodiscard]] std::size_t node_of(std::int64_t process) const;
  [[nodiscard]] const std::string& node_name(const Recorded& operation) const { return test_.nodes[node_of(operation.process)]; }
  /// True if a fault of this kind may have been injected during the run.
  [[nodiscard]] bool suffered(Fault::Kind nemesis) const;

  /// Returns a value's text, shortened for use in a sentence.
  [[nodiscard]] std::string shown(const jepsen::Span& span) const;
  /// Returns a value as EDN for the results map. A long value is truncated and returned as a string.
  [[nodiscard]] std::string edn(const jepsen::Span& span) const;
  /// Formats the operation's invocation or completion in Jepsen's notation. If `function` is not empty, it is printed as the :f.
  [[nodiscard]] std::string event_edn(const Recorded& operation, jepsen::Type type, std::string_view function = {}) const;

  /// Creates a finding whose `part` is "workload".
  [[nodiscard]] Finding finding(std::string kind, std::string text, const Operations& operations, std::string stricter = {}) const;
  [[nodiscard]] static Finding doubt(std::string kind, std::string text, std::string stricter = {});
  [[nodiscard]] static Finding refusal(const InputError& error);

  /// Parses the history as `clio check` does. The kafka workload is not supported.
  [[nodiscard]] HistoryOrErrors read(const ReadOptions& options = {}) const;
  /// Checks the history against the models. Violations are explained only at Depth::everything.
  [[nodiscard]] Judgement judged(HistoryOrErrors history, std::vector<const Model*> models) const {
    return judged(std::move(history), std::move(models), depth_);
  }
  [[nodiscard]] Judgement judged(HistoryOrErrors history, std::vector<const Model*> models, Depth depth) const;
  /// Converts the verdict on `model` into a finding, or returns `nullopt` if the model is satisfied. A violation gets `name` as its `kind`.
  [[nodiscard]] std::optional<Finding> finding_of(const Judgement& judgement, const Model& model, std::string_view name) const;
  [[nodiscard]] std::optional<Finding> finding_of(const Judgement& judgement, const Model& model) const {
    return finding_of(judgement, model, model.id);
  }
  /// Maps operations of the parsed `history` back to the Jepsen operations in history.edn. Each micro-operation maps to its transaction.
  [[nodiscard]] Operations recorded(const History& history, std::span<const OpId> operations) const;

 private:
  const Test& test_;
  const Run& run_;
  Depth depth_;
  const std::string& path_;
  jepsen::CheckerInput events_;
};

/// The results of a workload's checker.
struct WorkloadResults {
  std::vector<Finding> findings;
  std::optional<Judgement> judgement;
  std::string before_valid, after_valid;  ///< the entries of the :workload map before and after :valid?, as EDN

  /// Stores the judgement and adds `finding`. If an earlier finding already makes the run invalid, `finding` is dropped as less specific.
  void take(Judgement made, std::optional<Finding> finding);
  [[nodiscard]] bool invalid() const;
  /// Clears Finding::stricter, the note that Maelstrom would have accepted the run, in all findings. Call this if Maelstrom's own checker
  /// might reject the run too.
  void claim_nothing_of_maelstrom();
};

[[nodiscard]] WorkloadResults judge_echo(const Evidence& evidence);
[[nodiscard]] WorkloadResults judge_unique_ids(const Evidence& evidence);
[[nodiscard]] WorkloadResults judge_set(const Evidence& evidence);
[[nodiscard]] WorkloadResults judge_counter(const Evidence& evidence);
[[nodiscard]] WorkloadResults judge_lin_kv(const Evidence& evidence);
[[nodiscard]] WorkloadResults judge_transactions(const Evidence& evidence);

/// Returns the verdict on `model`, or null if there is none.
[[nodiscard]] const Verdict* verdict_of(const Judgement& judgement, const Model& model);
/// True if the history was checked and every model is satisfied.
[[nodiscard]] bool all_hold(const Judgement& judgement);

}  // namespace clio::maelstrom::judging
