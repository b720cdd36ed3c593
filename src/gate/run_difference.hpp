#pragma once

#include <filesystem>
#include <string>

namespace clio::gate {

/// Compares the folders of two runs: history.jsonl, the files in logs/, and trace.jsonl if the first has one. Names the difference that
/// comes first in virtual time: the file, the line, the time, and what each run has there. Empty if the runs are the same.
/// Runs of Maelstrom's nodes have history.edn and node-logs/ instead.
[[nodiscard]] std::string first_difference(const std::filesystem::path& first, const std::filesystem::path& second);

}  // namespace clio::gate
