// A majority must serve while the other nodes stay cut off.
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

TEST_F(GateOfServers, FailsAStoreThatNeedsOneOfItsNodes) {
  set_flaws("");
  subject().update({{"nodes", 3},
                    {"client", "exec /usr/bin/python3 -S tiny_store.py client {ports[0]}"},
                    {"settings", {{"liveness", "3s"}, {"clients", 2}}}});
  config_["seeds"]["count"] = 8;
  ASSERT_EQ(gate(), 0) << said();

  subject()["available"] = "majority";
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().what, "no update succeeded for 3000 ms while only n0 stayed partitioned from the majority");
  const run::Coverage::Share served = result().cases.at(0).coverage.majority_served;
  EXPECT_EQ(served.asked, 8U);
  EXPECT_EQ(served.answered + result().cases.at(0).bugs.at(0).runs, 8U);
  EXPECT_GT(served.answered, 0U) << "it does without the others";
  EXPECT_EQ(shell(failure().command), 1) << said();
}

TEST_F(GateOfServers, RefusesAMajorityOfTwoNodes) {
  set_flaws("");
  subject().update({{"nodes", 3}, {"available", "majority"}});
  EXPECT_EQ(gate(), 2);
  EXPECT_NE(said().find("needs at least 2 clients with 3 nodes"), std::string::npos) << said();
  subject().update({{"nodes", {2, 3}}, {"settings", {{"clients", 2}}}});
  EXPECT_EQ(gate(), 2);
  EXPECT_NE(said().find("a majority stays available needs at least 3 nodes"), std::string::npos) << said();
}

}  // namespace
}  // namespace clio::gate
