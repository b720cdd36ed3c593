// Small servers, clients and nodes, each broken in another way. None may pass in silence.
#include <algorithm>

#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

struct Exhibit {
  std::string flaw;
  int exit_status;
  std::string sign;           ///< what the report says of it
  std::string config = "{}";  ///< of a store: a merge patch for its subject. Of a node: its workload
  std::string faults = "none";
};

std::string name_of_exhibit(const testing::TestParamInfo<Exhibit>& info) {
  std::string name = std::to_string(info.index) + "_" + info.param.flaw;
  std::ranges::replace(name, '-', '_');
  return name;
}
void PrintTo(const Exhibit& exhibit, std::ostream* out) { *out << exhibit.flaw; }  // NOLINT(readability-identifier-naming): GoogleTest's

class Gallery : public GateOfServers, public testing::WithParamInterface<Exhibit> {
 protected:
  void copy_script(const std::string& name) const {
    root_.write("a project/" + name, text_of(clio::test::source_dir() + "/tests/testing/gate/" + name));
  }

  void expect_its_report() {
    config_["limits"] = {{"shrink", 1}};
    EXPECT_EQ(gate(), GetParam().exit_status) << said();
    std::string report;  // without its line breaks and indents
    for (const char c : said()) {
      if (c != ' ' && c != '\n') report += c;
      if ((c == ' ' || c == '\n') && !report.ends_with(' ')) report += ' ';
    }
    EXPECT_NE(report.find(GetParam().sign), std::string::npos) << said();
    if (GetParam().exit_status == 0) {
      EXPECT_EQ(!report.contains("warning"), GetParam().flaw == "none") << said();
    }
  }
};

class GalleryOfStores : public Gallery {};
class GalleryOfNodes : public Gallery {};

TEST_P(GalleryOfStores, IsToldForWhatItIs) {
  copy_script("broken_store.py");
  const std::string program = "exec /usr/bin/python3 -S broken_store.py ";
  config_.update({{"seeds", {{"count", 2}}}, {"faults", {{"f", GetParam().faults}}}, {"keep", {{"failing", 1}, {"sampled", 0}}}});
  config_["workloads"]["w"] = {{"ops", 60}, {"clients", 3}, {"keys", 2}, {"think", "200ms"}, {"liveness", "8s"}};
  subject().update({{"server", program + "server " + GetParam().flaw + " {ports} {id} {folder}"},
                    {"client", program + "client " + GetParam().flaw + " {ports}"}});
  subject().merge_patch(nlohmann::json::parse(GetParam().config));
  expect_its_report();
}

constexpr const char* kRestarts = "crash,crash_every=1000000,crash_for=100000";
constexpr const char* kSplits = "partition,partition_every=1000000,partition_for=300000";

INSTANTIATE_TEST_SUITE_P(All, GalleryOfStores,
                         testing::ValuesIn<std::vector<Exhibit>>({
                             {"none", 0, "105 successful operations, 13 crashes", R"({"nodes": 3})",
                              std::string(kRestarts) + "," + kSplits},
                             {"reads-time-out", 3, "no result was checked", R"({"available": false, "settings": {"read-ratio": 0.1}})"},
                             {"reads-starve", 3, "no read succeeded", R"({"settings": {"read-ratio": 0.1}})"},
                             {"reads-fail", 1, "did not recover"},
                             {"one-key-unreadable", 1, "k1"},
                             {"writes-fail", 3, "no write succeeded"},
                             {"writes-time-out", 3, "no write succeeded"},
                             {"two-nodes-die", 1, "did not recover", R"({"nodes": 3, "keeps": ["eventual"]})"},
                             {"two-nodes-die", 0, "n1 and n2 did not serve requests at the end", R"({"nodes": 3, "available": false})"},
                             {"read-only-after-restart", 1, "did not recover", "{}", kRestarts},
                             {"old-keys-read-only", 0, "the servers may not have recovered", "{}", kRestarts},
                             {"read-only-in-the-end", 1, "did not recover"},
                             {"hangs-after-restart", 1, "did not recover", "{}", kRestarts},
                             {"exits", 1, "out of memory"},
                             {"garbage", 3, "could not be used"},
                             {"drops-writes", 1, "linearizable is violated"},
                             {"fails-but-writes", 1, "linearizable is violated"},
                             {"keeps-nothing", 3, "no \"crash\" fault was injected", R"({"settings": {"think": 0}})", "crash_every=4s"},
                             {"keeps-nothing", 1, "linearizable is violated", R"({"settings": {"think": 0}})", "crash"},
                             {"keeps-nothing", 1, "linearizable is violated", "{}", kRestarts},
                             {"mostly-silent", 0, "of the operations succeeded"},
                             {"cas-fails", 0, "no cas operation ever succeeded", R"({"settings": {"cas-ratio": 0.3}})"},
                             {"cas-never-swaps", 0, "no cas operation ever succeeded", R"({"settings": {"cas-ratio": 0.3}})"},
                             {"takes-one-write", 0, "the servers may not have recovered"},
                             {"always-grants", 3, "no two processes requested", R"({"object": "mutex", "settings": {"clients": 1}})"},
                             {"always-grants", 1, "linearizable is violated", R"({"object": "mutex"})"},
                             {"transactions-abort", 3, "no transaction with more than one",
                              R"({"object": "register", "settings": {"transactions": 3}, "keeps": ["serializable"]})"},
                             {"writing-transactions-abort", 3, "no transaction with more than one",
                              R"({"object": "register", "settings": {"transactions": 3}, "keeps": ["serializable"]})"},
                             {"only-the-primary", 0, "no message was affected by the fault \"partition\"", R"({"nodes": 3})", kSplits},
                             {"only-the-primary", 0, "no response came from n1 or n2", R"({"nodes": 3})"},
                             {"lease-in-value", 2, "result", R"({"object": "lease"})"},
                             {"null-for-a-list", 2, "expected", R"({"object": "list"})"},
                             {"client-answers-itself", 0, "no client", R"({"settings": {"clients": 1}})"},
                             {"client-forgets-values", 3, "could not be used"},
                             {"client-exits", 0, "could not be used (the client exited"},
                             {"client-mixes-up-ids", 3, "could not be used"},
                         }),
                         name_of_exhibit);

TEST_P(GalleryOfNodes, IsToldForWhatItIs) {
  copy_script("broken_node.py");
  config_.erase("workloads");
  const std::string options =
      " --bin /usr/bin/python3 --node-count 1 --concurrency 2 --time-limit 10 --rate 20 -- -S \"$PWD/broken_node.py\" ";
  subject() = {{"name", "node"}, {"maelstrom", "-w " + GetParam().config + options + GetParam().flaw}};
  expect_its_report();
}

INSTANTIATE_TEST_SUITE_P(All, GalleryOfNodes,
                         testing::ValuesIn<std::vector<Exhibit>>({
                             {"none", 0, "successful operations", "lin-kv"},
                             {"none", 0, "successful operations", "txn-rw-register"},
                             {"goes-silent", 1, "went silent", "lin-kv"},
                             {"goes-silent", 1, "went silent", "unique-ids"},
                             {"ignores-read", 1, "read", "lin-kv"},
                             {"refuses-read", 1, "read", "broadcast"},
                             {"turns-read-only", 0, "the servers may not have recovered", "broadcast"},
                             {"reads-null", 3, "no result shows", "txn-rw-register --consistency-models read-uncommitted"},
                             {"refuses-long-transactions", 3, "no transaction with more than one", "txn-rw-register"},
                         }),
                         name_of_exhibit);

}  // namespace
}  // namespace clio::gate
