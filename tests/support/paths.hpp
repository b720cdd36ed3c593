#pragma once

#include <string>

/// Absolute paths of this checkout and its build directory. The paths are compiled only into paths.cpp, so that different checkouts can
/// share all other object files in the compiler cache.
namespace clio::test {

[[nodiscard]] std::string source_dir();
[[nodiscard]] std::string binary_dir();

[[nodiscard]] std::string clio_program();

/// The path of a build of `clio` that has a bug planted in a protocol (tests/testing/gate/CMakeLists.txt).
[[nodiscard]] std::string planted_program();

}  // namespace clio::test
