// Placeholders are filled in, other braces are left alone, and near misses are refused.
#include "src/simulator/servers/placeholders.hpp"

#include <gtest/gtest.h>

#include <stdexcept>

#include "src/simulator/runtime/reserved_ports.hpp"
#include "src/simulator/runtime/runtime.hpp"

namespace clio {
namespace {

class Placeholders : public testing::Test {
 protected:
  std::string of_n1(const std::string& text) { return filled_in(text, launch_, *runtime_, {.id = 1, .node = 1, .at_home = 1}); }
  std::string own(std::size_t node, const std::string& name = "") { return std::to_string(runtime_->own_port(name, node)); }
  std::string reached(std::size_t node, const std::string& name = "") { return std::to_string(runtime_->reached_port(name, node)); }
  std::string refusal(const std::string& text) {
    try {
      return "accepted as " + of_n1(text);
    } catch (const std::runtime_error& error) {
      return error.what();
    }
  }

  Launch launch_{.nodes = 2, .ports = {"admin"}, .lists = {{"cluster", "n{id}={peer_port}", ";"}, {"nested", "{cluster}", ","}}};
  std::unique_ptr<Runtime> runtime_ = real_runtime("/data");
};

TEST_F(Placeholders, GiveANodeItsOwnPortAndTheWayToTheOthers) {
  EXPECT_EQ(of_n1("{id} of {nodes} in {folder}"), "1 of 2 in /data/n1");
  EXPECT_EQ(of_n1("{port} {ports}"), own(1) + " " + reached(0) + "," + own(1));
  EXPECT_EQ(of_n1("{peer_addresses}"), "127.0.0.1:" + reached(0, "peer") + ",127.0.0.1:" + own(1, "peer"));
  EXPECT_EQ(of_n1("{admin_ports[0]} {advertised_admin_port}"), reached(0, "admin") + " " + reached(1, "admin"));
  EXPECT_EQ(of_n1("{cluster} {cluster[1]}"), "n0=" + reached(0, "peer") + ";n1=" + own(1, "peer") + " n1=" + own(1, "peer"));
}

TEST_F(Placeholders, LeadClientsThroughTheNetwork) {
  EXPECT_EQ(filled_in("{id} {port} {ports}", launch_, *runtime_, {.id = 5, .node = 1}),
            "5 " + reached(1) + " " + reached(0) + "," + reached(1));
}

TEST_F(Placeholders, LeaveOtherBracesAlone) {
  for (const char* text : {"${id} ${PORT}", "awk '{print}'", R"({"port": {"a": 1}})", "{ port; }", "{} {a,b} {0} {i} {pid}", "{port"})
    EXPECT_EQ(of_n1(text), text);
  EXPECT_EQ(of_n1(R"({"id":{id}})"), R"({"id":1})");
  EXPECT_EQ(of_n1("{{port}} {{prot}} {{.Name}}"), "{port} {prot} {{.Name}}");
}

TEST_F(Placeholders, RefuseNearMisses) {
  for (const std::string text :
       {"{prot}", "{PORT}", "{ID}", "{node}", "{peer-port}", "{adresses}", "{raft_port}", "{clustr}", "{data_dir}"})
    EXPECT_TRUE(refusal(text).starts_with(text + " is not a placeholder; expected {id}, {nodes}, {folder}, {port}, ")) << refusal(text);
  EXPECT_EQ(refusal("{ports[2]}"), "{ports[2]} has an invalid index; expected an index from 0 to 1");
  EXPECT_EQ(refusal("{ports[}"), "{ports[} has an invalid index; expected an index from 0 to 1");
  EXPECT_EQ(refusal("{port[0]}"), "{port[0]} has an index, but {port} is not a list");
  EXPECT_EQ(refusal("{nested}"), "the list {cluster} cannot be used in the definition of a list");
}

TEST(ReservedPorts, AreNotGivenToAnotherRunEvenIfNobodyListens) {
  constexpr int kAllPorts = 12'000;
  ReservedPorts first;
  const std::uint16_t taken = first.another();
  for (int i = 0; i < kAllPorts; ++i) ASSERT_NE(ReservedPorts().another(), taken);
}

}  // namespace
}  // namespace clio
