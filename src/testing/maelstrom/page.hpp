#pragma once

#include <filesystem>
#include <iosfwd>
#include <vector>

#include "src/testing/maelstrom/store_folder.hpp"

namespace clio::maelstrom {

/// A run to show in the report. It does not own the run or the analysis.
struct ShownRun {
  std::string title;  ///< "The smallest run that fails", "The whole run"
  const Run& run;
  const Analysis& analysis;      ///< computed at Depth::everything
  std::filesystem::path folder;  ///< contains trace.jsonl, unless the run was stored by Maelstrom
};

/// Writes report.html. The page initially shows the first of `runs`.
void write_page(std::ostream& out, const Test& test, const std::vector<ShownRun>& runs);
/// Writes report.html into a run's directory, with the smallest run first if there is one. Throws UnwritableStore.
void store_page(const std::filesystem::path& folder, const Test& test, const JudgedRun& whole, const std::optional<JudgedRun>& smallest);

}  // namespace clio::maelstrom
