#pragma once

#include <filesystem>
#include <string>

namespace clio::run {

/// Returns the last lines of a command's output file, for error messages. The result has at most kOutputLinesMax lines and kOutputBytesMax
/// bytes, and no terminal control sequences. If a line was overwritten, as a progress bar is, only its final text is kept. Returns an empty
/// string if the file is missing or contains only whitespace.
[[nodiscard]] std::string output_end(const std::filesystem::path& file);

inline constexpr std::size_t kOutputLinesMax = 20;
inline constexpr std::size_t kOutputBytesMax = 4096;

}  // namespace clio::run
