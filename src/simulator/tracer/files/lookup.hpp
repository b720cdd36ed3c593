#pragma once

#include <cstdint>

// What a system call asks of the lookup of its path.
namespace clio::tracer {

/// Whether a symbolic link in the last component is followed.
enum class Links : std::uint8_t { follow, keep };

/// What the call does with the file. On a host with an image, this decides what is first copied into the writable layer.
enum class Use : std::uint8_t {
  reads,    ///< it reads the file's content or status
  opens,    ///< it keeps a reference, such as a descriptor or the working directory, and the file may be a directory
  writes,   ///< it opens the file for writing, and may create it
  changes,  ///< it changes an existing file, or links to it
  names     ///< it creates, renames or removes the directory entry
};

}  // namespace clio::tracer
