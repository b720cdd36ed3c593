#pragma once

#include <filesystem>

namespace clio {

/// True for what a run leaves in the user's working folder: histories, traces, recordings, reports, logs, Python's caches, the folders of
/// --folder and of the gate, and folders that hold nothing else. Simulated programs do not see these in listings of the working folder, so
/// one run cannot change the next. They can still open them by name.
[[nodiscard]] bool is_own_output(const std::filesystem::path& path);

}  // namespace clio
