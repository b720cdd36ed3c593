#pragma once

#include <filesystem>
#include <iosfwd>
#include <vector>

#include "src/testing/maelstrom/store_folder.hpp"

namespace clio::maelstrom {

/// A run to show in the report. It does not own the run or the analysis.
struct ShownRun {
  std::string title;  ///< the heading on the page, such as "The whole run"
  const Run& run;
  const Analysis& analysis;      ///< computed at Depth::everything
  std::filesystem::path folder;  ///< the run's directory; it has no trace.jsonl if Maelstrom stored the run
};

/// Writes report.html. The page initially shows the first of `runs`.
void write_page(std::ostream& out, const Test& test, const std::vector<ShownRun>& runs);
/// Writes report.html into `folder`. The page initially shows `smallest` if it is set, and otherwise `whole`. Throws UnwritableStore.
void store_page(const std::filesystem::path& folder, const Test& test, const JudgedRun& whole, const std::optional<JudgedRun>& smallest);

}  // namespace clio::maelstrom
