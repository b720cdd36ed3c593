#pragma once

#include <filesystem>
#include <string>

namespace clio::test {

[[nodiscard]] std::string replaced(const std::string& text, const std::string& from, const std::string& to);
/// Replaces each duration with TIME, and each ESC character with <ESC>, so that the output of different runs can be compared.
[[nodiscard]] std::string masked(std::string text);

/// A command's output and exit status. The output includes standard error, and has been passed through masked().
struct Printed {
  std::string text;
  int status = 0;
};
/// Runs a shell command in `folder`, with the `clio` of this build first in PATH. The environment variable SCRATCH names a directory for
/// the command's files. In the output, that directory's path is replaced with the word SCRATCH.
[[nodiscard]] Printed run_in_shell(const std::string& command, const std::filesystem::path& folder);

}  // namespace clio::test
