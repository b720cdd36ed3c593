#pragma once

#include <filesystem>
#include <string>

namespace clio::run {

/// The end of what a command has written to a file, as people need it to see why it failed: the last lines, at most kOutputLinesMax of them
/// and kOutputBytesMax bytes, with nothing that a terminal obeys. Of a line that was written over (a progress bar) only what was seen last.
/// Empty where there is nothing but blanks, or no such file.
[[nodiscard]] std::string output_end(const std::filesystem::path& file);

inline constexpr std::size_t kOutputLinesMax = 20;
inline constexpr std::size_t kOutputBytesMax = 4096;

}  // namespace clio::run
