#include "tests/support/paths.hpp"

namespace clio::test {

std::string source_dir() { return CLIO_SOURCE_DIR; }
std::string binary_dir() { return CLIO_BINARY_DIR; }
std::string clio_program() { return CLIO_PROGRAM; }
std::string planted_program() { return CLIO_PLANTED; }

}  // namespace clio::test
