#include "src/simulator/runtime/flood.hpp"

#include <gtest/gtest.h>

namespace clio {
namespace {

/// What comes of ten seconds with so many messages and operations in each.
std::string complaint_about(int messages, int operations) {
  Flood flood(Flood::kUsualLimit);
  for (int sent = 0; sent < 10 * messages; ++sent) {
    flood.count(sent * run::kSecond / messages, [&] { return sent % 3 == 0 ? "n0 sends to n1" : "n1 sends to n2"; }, "PING");
    if (sent % (messages / operations) == 0) flood.operation_ended();
  }
  return flood.complaint().value_or("");
}

TEST(Flood, IsNoBusyRun) {
  EXPECT_EQ(complaint_about(25'000, 1), "");
  EXPECT_EQ(complaint_about(100'000, 100), "");
}

TEST(Flood, NamesWhoRepeatsWhat) { EXPECT_NE(complaint_about(100'000, 10).find("n1 sends to n2 (4 bytes: PING)"), std::string::npos); }

}  // namespace
}  // namespace clio
