#include "checker/support/assert.hpp"

#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <string>

namespace clio {
namespace {

std::atomic<int> throwing_scopes{0};

}  // namespace

ThrowingAssertions::ThrowingAssertions() { ++throwing_scopes; }
ThrowingAssertions::~ThrowingAssertions() { --throwing_scopes; }

void assertion_failed(std::string_view condition, std::string_view file, int line) {
  const std::string message = std::string(condition) + " does not hold at " + std::string(file) + ":" + std::to_string(line);
  if (throwing_scopes > 0) throw BrokenAssumption(message);
  std::fprintf(stderr, "clio: internal error: %s\n", message.c_str());
  std::abort();
}

}  // namespace clio
