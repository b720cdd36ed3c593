#pragma once

#include <filesystem>
#include <iosfwd>
#include <vector>

#include "src/testing/maelstrom/store_folder.hpp"

namespace clio::maelstrom {

/// A run as the report shows it. It borrows.
struct ShownRun {
  std::string title;  ///< "The smallest run that fails", "The whole run"
  const Run& run;
  const Analysis& analysis;      ///< of Depth::everything
  std::filesystem::path folder;  ///< has its trace.jsonl, unless Maelstrom made the run
};

/// Writes report.html. It opens with the first of `runs`.
void write_page(std::ostream& out, const Test& test, const std::vector<ShownRun>& runs);
/// Writes it into the folder of a run, with the smallest run first if there is one. Throws UnwritableStore.
void store_page(const std::filesystem::path& folder, const Test& test, const JudgedRun& whole, const std::optional<JudgedRun>& smallest);

}  // namespace clio::maelstrom
