#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// Something about a recording that makes a verdict weaker than it looks, or that is easily misread.
struct LintFinding {
  std::string_view rule;     ///< one of the list of docs/lint.md: "repeated-values", "touching-operations", ...
  std::string message;       ///< what was found, how often, and what it does to a verdict
  std::optional<OpId> first; ///< the first operation concerned
  std::size_t count = 1;
  std::string brief = {};      ///< the message in one line; may be empty
  std::string note_code = {};  ///< of the rule "reader-notes": the code of the note
};

/// The finding as `clio check` reports it. The code is the rule, or that of a reader's note.
[[nodiscard]] Warning warning_of(const LintFinding& finding);

/// All findings, in the order of the rules (docs/lint.md). A finding is about the recording: none of them changes a verdict, and a history
/// without findings is not thereby a faithful one. Cost: O(n) expected.
[[nodiscard]] std::vector<LintFinding> lint(const History& history);
[[nodiscard]] std::vector<LintFinding> lint(const BaseRelations& relations);  ///< for whoever has them already

/// Whether the times are places in the file, of events or lines: they say what came first, and nothing of clocks or of how long anything took.
[[nodiscard]] bool times_are_places(const History& history);

/// Removes the findings that missing writes explain. lint() does this for a log that is declared partial.
[[nodiscard]] std::vector<LintFinding> without_missing_writes(std::vector<LintFinding> findings);

}  // namespace clio
