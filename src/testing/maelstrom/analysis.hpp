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
  std::string part;  ///< where it is listed in the results map: "workload", "stats", "availability" or "nodes"
  /// A stable identifier, such as a model's id, a Mistake::kind or "never-succeeded". Two runs fail in the same way if their findings have
  /// the same `part` and `kind`.
  std::string kind;
  Validity validity = Validity::invalid;
  std::string text;  ///< one sentence
  /// Explains why Clio is stricter than Maelstrom here. It is set only if Maelstrom's own checker would certainly accept the run.
  std::string stricter = {};
  std::string_view model = {};               ///< the id of the violated Clio model; empty for other findings
  std::vector<std::size_t> operations = {};  ///< the operations involved, as indices into the history's invocations
  std::optional<Micros> at = {};             ///< when the problem appeared, on the history's clock
  std::optional<std::size_t> mistake = {};   ///< for a node's protocol violation, its index in Run::mistakes
};

struct Analysis {
  Validity validity = Validity::unknown;
  std::vector<Finding> findings;       ///< sorted with the most informative first; empty if and only if the run is valid
  std::optional<Judgement> judgement;  ///< the verdicts of Clio's checkers; `nullopt` for the echo workload or without a history
  std::string results_edn;             ///< the results map, formatted as Maelstrom prints it
  /// The results as JSON, with the extra fields "findings": [{"part", "kind", "valid", "text", "stricter"}], "seed" and "runtime".
  std::string results_json;
};

enum class Depth : std::uint8_t {
  findings,   ///< computes only `validity` and `findings`, as quickly as possible; used for shrinking
  everything  ///< also computes explanations and statistics
};

/// Checks a run. The clients' operations and results are taken only from the history, so this also works for runs that Maelstrom itself
/// stored. `path` is the file name that explanations use for the history. Precondition: models_refusal() accepts the test's
/// models.
[[nodiscard]] Analysis analyze(const Test& test, const Run& run, Depth depth, const std::string& path = "history.edn");

/// Validates --consistency-models, which must list one or more Elle models that Clio can check. lin-kv also accepts the names in
/// claims.hpp. Returns an error message with a suggestion, or `nullopt`.
[[nodiscard]] std::optional<std::string> models_refusal(const std::vector<std::string>& names, Workload workload);

/// Prints the nodes' protocol violations (Mistake), the findings with Clio's explanations, and the hints and notes. It also points out each
/// finding that Maelstrom would not have reported.
void print_findings(std::ostream& out, const Analysis& analysis, const Run& run, bool coloured);

}  // namespace clio::maelstrom
