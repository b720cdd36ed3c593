#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace clio::gate {

/// The end of what a command has written to a file, as people need it to see why it failed: the last lines, at most kOutputLinesMax of them
/// and kOutputBytesMax bytes, with nothing that a terminal obeys. Of a line that was written over (a progress bar) only what was seen last.
/// Empty where there is nothing but blanks, or no such file.
[[nodiscard]] std::string output_end(const std::filesystem::path& file);

/// The warnings of `clio record` in its output, such as that it overwrites values that Clio did not write.
[[nodiscard]] std::vector<std::string> warnings_of_record(const std::filesystem::path& file);

/// The simulator's remarks in that output: what it has refused, or cannot repeat.
[[nodiscard]] std::vector<std::string> remarks_of_record(const std::filesystem::path& file);

inline constexpr std::size_t kOutputLinesMax = 20;
inline constexpr std::size_t kOutputBytesMax = 4096;

}  // namespace clio::gate
