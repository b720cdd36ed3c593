#pragma once

#include <cstddef>
#include <cstdint>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/analysis/judgement/judgement.hpp"
#include "src/testing/maelstrom/run.hpp"

namespace clio::maelstrom {

enum class Validity : std::uint8_t { valid, invalid, unknown };

/// One reason why a run is not valid.
struct Finding {
  std::string part;  ///< of the results: "workload", "stats", "availability", "nodes"
  /// A fixed word: a model's id, a mistake's kind, "never-succeeded". Two runs fail in the same way if part and kind are the same.
  std::string kind;
  Validity validity = Validity::invalid;
  std::string text;                          ///< one sentence
  std::string stricter = {};                 ///< why Maelstrom's own checker would let this pass; empty: it would not, or may not
  std::string_view model = {};               ///< the id of Clio's model whose verdict this is; empty: none
  std::vector<std::size_t> operations = {};  ///< those that the explanation is about, as places among the history's invocations
  std::optional<Micros> at = {};             ///< when it showed, on the clock of the history
  std::optional<std::size_t> mistake = {};   ///< the place in Run::mistakes of the one that it reports
};

struct Analysis {
  Validity validity = Validity::unknown;
  std::vector<Finding> findings;       ///< the most telling first; empty exactly if the run is valid
  std::optional<Judgement> judgement;  ///< of Clio's checkers, on the history; nothing for echo or where there is no history
  std::string results_edn;             ///< Maelstrom's map, as it prints it
  /// The same as JSON, with "findings": [{"part", "kind", "valid", "text", "stricter"}], "seed" and "runtime".
  std::string results_json;
};

enum class Depth : std::uint8_t {
  findings,   ///< only `validity` and `findings`, as quickly as possible: for shrinking
  everything  ///< also explanations and figures
};

/// Judges a run. It reads only the history for what clients saw, so it also judges Maelstrom's stored runs. `path` names the history in
/// explanations. Precondition: !models_refusal(test.consistency_models).
[[nodiscard]] Analysis analyze(const Test& test, const Run& run, Depth depth, const std::string& path = "history.edn");

/// Names a model that Elle does not know or that Clio cannot decide, and says what to type.
[[nodiscard]] std::optional<std::string> models_refusal(const std::vector<std::string>& names);

/// For people: the mistakes, each finding with Clio's explanation, where Clio is stricter than Maelstrom, hints and remarks.
void print_findings(std::ostream& out, const Analysis& analysis, const Run& run, bool coloured);

}  // namespace clio::maelstrom
