#pragma once

#include <filesystem>
#include <string>

namespace clio::test {

[[nodiscard]] std::string replaced(const std::string& text, const std::string& from, const std::string& to);
/// `text` with durations as TIME and escapes as <ESC>: what differs from run to run, made equal.
[[nodiscard]] std::string masked(std::string text);

/// What a command printed, standard error included, masked; and its exit status.
struct Printed {
  std::string text;
  int status = 0;
};
/// Runs a command in a shell in `folder`, with the built program first in PATH. Its environment has SCRATCH, a folder for its files, which
/// the text calls SCRATCH too.
[[nodiscard]] Printed run_in_shell(const std::string& command, const std::filesystem::path& folder);

}  // namespace clio::test
