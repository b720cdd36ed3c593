// Which program belongs to a store. Real servers are in tests/adapters/systems/.
#include "src/simulator/servers/launch.hpp"

#include <gtest/gtest.h>

namespace clio {
namespace {

TEST(SystemPrograms, AreNamedWithTheirSettings) {
  const Result<SystemProgram, std::string> none = SystemProgram::named("no-such-store --fast");
  ASSERT_FALSE(none.has_value());
  EXPECT_EQ(none.error(),
            "cannot find the program clio-no-such-store next to clio or on the PATH; see docs/recipes.md for its requirements");
  EXPECT_FALSE(SystemProgram::named("../redis").has_value());
}

}  // namespace
}  // namespace clio
