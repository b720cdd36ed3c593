#pragma once

#include <filesystem>
#include <fstream>
#include <iterator>
#include <stdexcept>
#include <string>
#include <string_view>

#include "src/support/text/replace_all.hpp"

namespace clio::run {

/// Returns the contents of the file, or an empty string if it cannot be read.
[[nodiscard]] inline std::string file_text(const std::filesystem::path& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

/// Throws std::runtime_error.
inline void write_file(const std::filesystem::path& path, std::string_view text) {
  if (!(std::ofstream(path, std::ios::binary) << text << std::flush)) throw std::runtime_error(path.string() + " cannot be written");
}

}  // namespace clio::run
