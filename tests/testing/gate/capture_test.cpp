// Wireshark reads what `clio record --pcap` writes.
#include "tests/testing/gate/telling_store.hpp"

namespace clio::gate {
namespace {

TEST_F(GateOfTellingStore, WritesACaptureWhoseStreamsAreWhole) {
  if (shell("command -v tshark") != 0) GTEST_SKIP() << "tshark is missing";
  ASSERT_EQ(record("--faults split=0.5,loss=0.1 --pcap run.pcapng"), 0) << said();
  ASSERT_EQ(shell("tshark -r run.pcapng -N n -o ip.check_checksum:TRUE -T fields -e ip.src_host -e ip.dst_host -e http.file_data "
                  "-e http.authorization -e _ws.expert.message -e udp.payload -e frame.time_epoch"),
            0);
  for (const char* wanted : {"n0\tn1\t{\"key\":\"k", "xx\",\"last\":true}\tBearer hunter2", "client\tn0", "\t00ff6b3", "\t86400."})
    EXPECT_NE(said().find(wanted), std::string::npos) << wanted << said();
  for (const char* unwanted : {"not captured", "wasn't captured", "etransmission", "ut-of-order", "Malformed", "checksum"})
    EXPECT_EQ(said().find(unwanted), std::string::npos) << unwanted << said();
}

TEST_F(GateOfTellingStore, RefusesACaptureInRealTime) {
  EXPECT_EQ(record("--runtime tcp --pcap run.pcapng"), 2);
  EXPECT_NE(said().find("--pcap"), std::string::npos) << said();
}

}  // namespace
}  // namespace clio::gate
