#pragma once

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <stdexcept>
#include <string>
#include <string_view>
#include <system_error>

#include "src/support/text/replace_all.hpp"

namespace clio::run {

/// Returns the contents of the file, or an empty string if it cannot be read.
[[nodiscard]] inline std::string file_text(const std::filesystem::path& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

/// Throws std::runtime_error, and then leaves no partial file.
inline void write_file(const std::filesystem::path& path, std::string_view text) {
  std::ofstream file(path, std::ios::binary);
  const bool is_created = file.is_open();
  if (file << text << std::flush) return;
  const std::string reason = std::generic_category().message(errno);
  if (std::error_code ignored; is_created && std::filesystem::is_regular_file(std::filesystem::symlink_status(path, ignored)))
    std::filesystem::remove(path, ignored);
  throw std::runtime_error(path.string() + " cannot be written: " + reason);
}

}  // namespace clio::run
