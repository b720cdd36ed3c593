#pragma once

#include <map>
#include <string>
#include <string_view>

#include "src/simulator/tracer/files/file_change.hpp"
#include "src/simulator/tracer/files/real_file.hpp"

namespace clio::tracer {

/// A copy of a file's content that needs no memory for blocks of zeros. Everything beyond the file's end is zero.
struct SparseCopy {
  /// Replaces these bytes with the file's. Throws Error if the file has too much data.
  void load(const RealFile& file, ByteRange bytes);
  void write(off_t offset, std::string_view bytes);
  void clear(ByteRange bytes);
  /// Returns the whole block that begins at `offset`.
  [[nodiscard]] std::string block_at(off_t offset) const;

  std::map<off_t, std::string> blocks;  ///< whole blocks, by offset
};

}  // namespace clio::tracer
