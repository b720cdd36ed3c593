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

/// The parts of analyze().
namespace clio::maelstrom::judging {

using jepsen::Outcome, jepsen::Recorded;
using Operations = std::vector<const Recorded*>;

/// The history of a run, with its invocations and completions paired. It borrows all that it is given.
class Evidence {
 public:
  /// `text` is the history, followed by kPaddingBytes. The spans of `log` lie in it.
  Evidence(const Test& test, const Run& run, Depth depth, const std::string& path, std::string_view text, const jepsen::Log& log);

  [[nodiscard]] const Test& test() const { return test_; }
  [[nodiscard]] const Run& run() const { return run_; }
  [[nodiscard]] bool in_full() const { return depth_ == Depth::everything; }
  /// In the order of their invocations.
  [[nodiscard]] const std::vector<Recorded>& operations() const { return events_.log.operations; }
  [[nodiscard]] const jepsen::CheckerInput& events() const { return events_; }
  [[nodiscard]] Value value(const jepsen::Span& span) const { return events_.value(span); }
  /// The operation's :f, without the colon.
  [[nodiscard]] std::string function(const Recorded& operation) const;
  /// The place in Test::nodes of the node that a process talks to.
  [[nodiscard]] std::size_t node_of(std::int64_t process) const;
  [[nodiscard]] const std::string& node_name(const Recorded& operation) const { return test_.nodes[node_of(operation.process)]; }
  /// Whether the nemesis may have done this to a node.
  [[nodiscard]] bool suffered(Fault::Kind nemesis) const;

  /// A value for a sentence, shortened.
  [[nodiscard]] std::string shown(const jepsen::Span& span) const;
  /// A value for the results. A long one becomes a string with its beginning.
  [[nodiscard]] std::string edn(const jepsen::Span& span) const;
  /// The invocation or the completion, as Jepsen prints an event. `function` replaces its :f.
  [[nodiscard]] std::string event_edn(const Recorded& operation, jepsen::Type type, std::string_view function = {}) const;

  /// A finding of the part "workload".
  [[nodiscard]] Finding finding(std::string kind, std::string text, const Operations& operations, std::string stricter = {}) const;
  [[nodiscard]] static Finding doubt(std::string kind, std::string text, std::string stricter = {});
  [[nodiscard]] static Finding refusal(const InputError& error);

  /// The history as `clio check` reads it. Not for kafka.
  [[nodiscard]] HistoryOrErrors read(const ReadOptions& options = {}) const;
  /// Explains violations only at Depth::everything.
  [[nodiscard]] Judgement judged(HistoryOrErrors history, std::vector<const Model*> models) const {
    return judged(std::move(history), std::move(models), depth_);
  }
  [[nodiscard]] Judgement judged(HistoryOrErrors history, std::vector<const Model*> models, Depth depth) const;
  /// What is wrong with a verdict of `judgement`, which has the model's name as its kind; nothing if it is satisfied.
  [[nodiscard]] std::optional<Finding> finding_of(const Judgement& judgement, const Model& model, std::string_view name) const;
  [[nodiscard]] std::optional<Finding> finding_of(const Judgement& judgement, const Model& model) const {
    return finding_of(judgement, model, model.id);
  }
  /// The operations of the file that these are parts of.
  [[nodiscard]] Operations recorded(const History& history, std::span<const OpId> operations) const;

 private:
  const Test& test_;
  const Run& run_;
  Depth depth_;
  const std::string& path_;
  jepsen::CheckerInput events_;
};

/// What a workload's checker has found.
struct WorkloadResults {
  std::vector<Finding> findings;
  std::optional<Judgement> judgement;
  std::string before_valid, after_valid;  ///< the other members of :workload, as EDN

  /// Keeps the judgement. Its finding counts unless an earlier one makes the run invalid, and so says more.
  void take(Judgement made, std::optional<Finding> finding);
  [[nodiscard]] bool invalid() const;
  /// For a run that Maelstrom's checker does not pass, or may not.
  void claim_nothing_of_maelstrom();
};

[[nodiscard]] WorkloadResults judge_echo(const Evidence& evidence);
[[nodiscard]] WorkloadResults judge_unique_ids(const Evidence& evidence);
[[nodiscard]] WorkloadResults judge_set(const Evidence& evidence);
[[nodiscard]] WorkloadResults judge_counter(const Evidence& evidence);
[[nodiscard]] WorkloadResults judge_lin_kv(const Evidence& evidence);
[[nodiscard]] WorkloadResults judge_transactions(const Evidence& evidence);

/// The verdict on `model`; null if there is none.
[[nodiscard]] const Verdict* verdict_of(const Judgement& judgement, const Model& model);
/// True if the history was judged and every model holds.
[[nodiscard]] bool all_hold(const Judgement& judgement);

}  // namespace clio::maelstrom::judging
