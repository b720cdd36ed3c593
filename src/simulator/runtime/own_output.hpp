#pragma once

#include <filesystem>

namespace clio {

/// True if the path is a file or directory that Clio's runs produce. That includes histories, traces, recordings, reports, logs, Python's
/// caches, the directories of --folder and of the gate, and directories that contain only such output. These paths are hidden when a
/// simulated program lists the user's working directory, so that one run cannot affect the next. Programs can still open them by name.
[[nodiscard]] bool is_own_output(const std::filesystem::path& path);

}  // namespace clio
