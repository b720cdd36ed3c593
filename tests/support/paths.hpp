#pragma once

#include <string>

/// Absolute paths of this checkout and its build. Only paths.cpp is compiled with them,
/// so that checkouts share all other objects in the compiler cache.
namespace clio::test {

[[nodiscard]] std::string source_dir();
[[nodiscard]] std::string binary_dir();

/// The program `clio`.
[[nodiscard]] std::string clio_program();

/// The same program with a bug planted in a protocol (tests/testing/gate/CMakeLists.txt).
[[nodiscard]] std::string planted_program();

}  // namespace clio::test
