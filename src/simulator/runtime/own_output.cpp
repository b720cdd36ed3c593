// Tested by tests/simulator/servers/command_test.cpp.

#include "src/simulator/runtime/own_output.hpp"

#include <algorithm>
#include <array>
#include <fstream>
#include <string>
#include <string_view>
#include <system_error>

namespace clio {
namespace {

constexpr int kOutputDepthMax = 4;

bool has_output_name(std::string_view name) {
  static constexpr std::array<std::string_view, 5> kEndings{".jsonl", ".rec", ".trace", ".html", ".log"};
  return name == "__pycache__" || name == "clio-gate" || name.starts_with(".clio-") || name.starts_with(".latest-") ||
         std::ranges::any_of(kEndings, [&](std::string_view ending) { return name.ends_with(ending); });
}

/// Histories and traces may have any name.
bool begins_like_output(const std::filesystem::path& file) {
  std::string beginning(8, '\0');
  std::ifstream(file, std::ios::binary).read(beginning.data(), static_cast<std::streamsize>(beginning.size()));
  return beginning.starts_with(R"({"clio":)") || beginning.starts_with(R"({"at":)");
}

bool is_output_within(const std::filesystem::path& path, int depth) {
  namespace fs = std::filesystem;
  if (has_output_name(path.filename().string())) return true;
  std::error_code error;
  const fs::file_status status = fs::symlink_status(path, error);
  if (fs::is_regular_file(status)) return begins_like_output(path);
  if (!fs::is_directory(status) || depth == kOutputDepthMax) return false;
  const bool of_servers =
      (fs::is_directory(path / "n0", error) || fs::exists(path / ".made-by-clio", error)) && fs::is_directory(path / "logs", error);
  if (of_servers || fs::exists(path / ".clio-scratch", error) || fs::is_symlink(path / "latest", error)) return true;
  for (fs::directory_iterator entry(path, error); !error && entry != fs::directory_iterator(); entry.increment(error)) {
    if (!is_output_within(entry->path(), depth + 1)) return false;
  }
  return !error;
}

}  // namespace

bool is_own_output(const std::filesystem::path& path) { return is_output_within(path, 0); }

}  // namespace clio
