// For each way in which a real machine is harsh, a small server with just that bug is caught, and its corrected twin passes.
// CLIO_SEEDS=500 runs the twins under more seeds.
#include <algorithm>
#include <cstdlib>

#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

struct Fragile {
  std::string way;
  std::string faults;
  std::string sign = "linearizable is violated";  ///< what the report says of the bug
  int nodes = 1;
  std::string loss = {};  ///< what the history of the whole run says; how far that is shrunk depends on the machine's speed
};

void PrintTo(const Fragile& fragile, std::ostream* out) { *out << fragile.way; }  // NOLINT(readability-identifier-naming): GoogleTest's

class HarshMachine : public GateOfServers, public testing::WithParamInterface<Fragile> {
 protected:
  int gate_of(const std::string& version, int seeds) {
    root_.write("a project/fragile_store.py", text_of(clio::test::source_dir() + "/tests/testing/gate/fragile_store.py"));
    const std::string program = "exec /usr/bin/python3 -S fragile_store.py ";
    config_.update({{"seeds", {{"count", seeds}}},
                    {"stop", "first"},
                    {"limits", {{"shrink", 1}}},
                    {"faults", {{"f", GetParam().faults + ",crash,crash_every=200ms,crash_for=150ms"}}},
                    {"keep", {{"failing", 1}, {"sampled", 0}}}});
    config_["workloads"]["w"] = {{"ops", 120}, {"clients", 2}, {"keys", 3}, {"think", "20ms"}, {"liveness", "3s"}, {"settle", "100ms"}};
    subject().update({{"nodes", GetParam().nodes},
                      {"server", program + "server " + GetParam().way + " " + version + " {ports} {id} {folder}"},
                      {"client", program + "client {ports}"}});
    return gate();
  }
};

TEST_P(HarshMachine, CatchesTheBug) {
  EXPECT_EQ(gate_of("wrong", 100), 1) << said();
  EXPECT_NE(said().find(GetParam().sign), std::string::npos) << said();
  EXPECT_FALSE(has_said("did not reproduce")) << said();
  EXPECT_NE(text_of(latest() / failure().folder / "history.jsonl").find(GetParam().loss), std::string::npos);
}

TEST_P(HarshMachine, PassesItsTwin) {
  const char* const seeds = std::getenv("CLIO_SEEDS");
  EXPECT_EQ(gate_of("right", seeds != nullptr ? std::stoi(seeds) : 4), 0) << said();
}

INSTANTIATE_TEST_SUITE_P(Each, HarshMachine,
                         testing::ValuesIn<std::vector<Fragile>>({
                             {"sync-in-recovery", "disk,kills=0.5"},
                             {"barrier", "disk"},
                             {"zeros", "disk"},
                             {"garbage", "disk,garbage=0.5"},
                             {"create", "disk"},
                             {.way = "rename", .faults = "disk", .loss = "n0 lost the rename of "},
                             {"delete", "disk"},
                             {"msync", "disk"},
                             {"sqlite", "all,pause_for=300ms,partition_for=300ms,clog_for=300ms"},
                             {"damage", "corrupt,corrupt_every=500ms,corrupt_for=200ms"},
                             {"refusal", "corrupt,corrupt_every=500ms,corrupt_for=200ms"},
                             {"failed-sync", "disk,io-error,io_error_every=300ms,io_error_for=300ms"},
                             {"no-room", "full,full_every=500ms,full_for=200ms"},
                             {"one-recv", "split"},
                             {"no-timeout", "disk", "did not recover", 2},
                         }),
                         [](const testing::TestParamInfo<Fragile>& each) {
                           std::string name = each.param.way;
                           std::ranges::replace(name, '-', '_');
                           return name;
                         });

}  // namespace
}  // namespace clio::gate
