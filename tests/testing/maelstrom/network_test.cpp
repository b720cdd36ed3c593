#include "src/testing/maelstrom/network.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>
#include <string>
#include <vector>

#include "src/testing/maelstrom/fields.hpp"
#include "src/testing/maelstrom/output_line.hpp"
#include "tests/testing/maelstrom/fake_runtime.hpp"
#include "tests/testing/maelstrom/planned.hpp"

namespace clio::maelstrom {
namespace {

class TwoNodes : public testing::Test {
 protected:
  static constexpr Address kService = 2;
  struct Arrival {
    std::uint64_t id;
    Micros after;
  };

  TwoNodes() {
    for (Address address = 0; address <= kService; ++address) network_.listen(address, receiver());
  }
  Network::Receiver receiver() {
    return [this](const Message& message) {
      arrivals_.push_back({message.id, runtime_.now() - sent_at_});
      return true;
    };
  }
  /// Sends messages at one time, and returns what arrives.
  std::vector<Arrival> burst(Address from, Address to, int count = 2000) {
    sent_at_ = runtime_.now();
    for (int i = 0; i < count; ++i) network_.send({.from = from, .to = to, .type = "ping", .body = "{}"});
    runtime_.run_for(100 * kSecond);
    return std::exchange(arrivals_, {});
  }
  static double mean_ms(const std::vector<Arrival>& arrivals) {
    double sum = 0;
    for (const Arrival& arrival : arrivals) sum += static_cast<double>(arrival.after) / 1000;
    return sum / static_cast<double>(arrivals.size());
  }
  static bool in_order(const std::vector<Arrival>& arrivals) {
    return std::ranges::is_sorted(arrivals, [](const Arrival& a, const Arrival& b) { return a.id < b.id; });
  }
  std::string refusal(std::string_view line) {
    const Result<Message, Mistake> read = message_in(line, 0, network_);
    return read ? "" : read.error().kind + ": " + read.error().text;
  }

  FakeRuntime runtime_;
  maelstrom::Test test_{.nodes = {"n0", "n1"}};
  Journal journal_{runtime_, {}};
  Network network_{runtime_, test_, journal_, {}};
  Address client_ = network_.open_client(receiver());
  std::vector<Arrival> arrivals_;
  Micros sent_at_ = 0;
};

TEST_F(TwoNodes, AHoldDelaysOneDirectionAndKeepsTheOrder) {
  const Fault hold{.kind = Fault::Kind::hold, .blocked = {{kN0, kN1}}};
  network_.begin(hold);
  EXPECT_TRUE(burst(0, 1, 5).empty());
  EXPECT_EQ(burst(1, 0, 5).size(), 5U);
  network_.end(hold);
  EXPECT_EQ(arrivals_.size(), 5U);
  EXPECT_TRUE(in_order(arrivals_));
  EXPECT_EQ(network_.hits(hold), 5U);
}

TEST_F(TwoNodes, LaterMessagesPassAnOvertakenHold) {
  const Fault whole{.kind = Fault::Kind::hold, .blocked = {{kN0, kN1}}};
  const Fault overtaken{.kind = Fault::Kind::hold, .blocked = {{kN0, kN1}}, .overtaken = true};
  network_.begin(whole);
  EXPECT_TRUE(burst(0, 1, 2).empty());
  network_.begin(overtaken);
  network_.end(whole);
  EXPECT_EQ(burst(0, 1, 3).size(), 3U);
  network_.end(overtaken);
  EXPECT_EQ(arrivals_.size(), 2U);
}

TEST_F(TwoNodes, WaitForEachOtherAndForServicesButNotForClients) {
  test_.latency = 100 * kMillisecond;
  const std::vector<Arrival> arrivals = burst(0, 1);
  EXPECT_TRUE(in_order(arrivals));
  EXPECT_NEAR(mean_ms(arrivals), 100.25, 0.25);
  EXPECT_NEAR(mean_ms(burst(0, kService)), 100.25, 0.25);
  EXPECT_LT(mean_ms(burst(client_, 0)), 0.5);
  EXPECT_EQ(network_.traffic().servers.sent, 4000U);
  EXPECT_EQ(network_.traffic().clients.received, 2000U);
}

TEST_F(TwoNodes, SeeMessagesOvertakeWhereLatenciesVary) {
  test_.latency = 100 * kMillisecond;
  test_.latency_distribution = LatencyDistribution::uniform;
  const std::vector<Arrival> uniform = burst(0, 1);
  EXPECT_FALSE(in_order(uniform));
  EXPECT_NEAR(mean_ms(uniform), 100, 5);
  EXPECT_LT(uniform.back().after, 200 * kMillisecond);
  test_.latency_distribution = LatencyDistribution::exponential;
  const std::vector<Arrival> exponential = burst(0, 1);
  EXPECT_NEAR(mean_ms(exponential), 100, 8);
  EXPECT_GT(exponential.back().after, 500 * kMillisecond);
}

TEST_F(TwoNodes, AreCutOffInOneDirectionAndCountWhatWasDropped) {
  const Fault cut{.blocked = {{kN0, kN1}}};
  network_.begin(cut);
  EXPECT_TRUE(burst(0, 1, 5).empty());
  EXPECT_EQ(burst(1, 0, 5).size(), 5U);
  network_.end(cut);
  EXPECT_EQ(burst(0, 1, 5).size(), 5U);
  EXPECT_EQ(network_.traffic().servers.sent, 15U);
  EXPECT_EQ(network_.traffic().servers.received, 10U);
}

TEST_F(TwoNodes, AloneSufferLossAndDuplication) {
  for (const Fault& fault : {Fault{.kind = Fault::Kind::loss, .ratio = 0.25}, Fault{.kind = Fault::Kind::duplication, .ratio = 0.25}}) {
    network_.begin(fault);
    EXPECT_NEAR(static_cast<double>(burst(0, 1).size()), fault.kind == Fault::Kind::loss ? 1500 : 2500, 80);
    for (const Address other : {Address{0}, kService, client_}) {
      EXPECT_EQ(burst(0, other, 100).size(), 100U);
      EXPECT_EQ(burst(other, 0, 100).size(), 100U);
    }
    network_.end(fault);
  }
}

TEST_F(TwoNodes, PassBodiesOnAsTheyWereWritten) {
  const std::string body = R"({"type": "x", "n": 340282366920938463463374607431768211455, "f": 1.0})";
  const Result<Message, Mistake> read = message_in(R"( {"id": 99, "dest": "n1", "body": )" + body + ", \"src\": \"n0\"}\r", 0, network_);
  ASSERT_TRUE(read) << read.error().text;
  EXPECT_EQ(read.value().type, "x");
  EXPECT_FALSE(read.value().forwarder);
  EXPECT_EQ(network_.envelope(read.value()), R"({"id":0,"src":"n0","dest":"n1","body":)" + body + "}");
}

TEST_F(TwoNodes, MayPassOnARequestInTheClientsName) {
  const Message message = message_in(R"({"src":"c0","dest":"n1","body":{}})", 0, network_).value();
  EXPECT_EQ(message.from, client_);
  EXPECT_EQ(message.forwarder, Address{0});
}

TEST_F(TwoNodes, AreToldWhatIsWrongWithALine) {
  const std::pair<const char*, const char*> cases[] = {
      {"", "not-json: wrote an empty line"},
      {"{", "Do not spread a message over several lines."},
      {"{'src': 'n0'}", "json.dumps"},
      {R"({"src":"n0","dest":"n1","body":{}}{"src":"n0"})", "hold a lock"},
      {R"({"src":"n0","dest":"n1","body":{"x":NaN}})", "not-json"},
      {R"({"src":"n0","dest":"n1","body":{"x":[1,]}})", "not-json"},
      {"{\"src\":\"\xff\"}", "not UTF-8"},
      {R"({"src":"n0","body":{}})", R"(bad-envelope: wrote a message without "dest")"},
      {R"({"src":null,"dest":"n1","body":{}})", R"(whose "src" is null)"},
      {R"({"src":"","dest":"n1","body":{}})", R"(unknown-src: wrote a message from the unknown source "")"},
      {R"({"src":"n0","dest":"n7","body":{}})", R"(unknown-dest: wrote to the unknown destination "n7")"},
      {R"({"src":"n0","dest":"c1","body":{}})", "unknown-dest"},
      {R"({"src":"n0","dest":"n1","type":"x","body":{}})", R"(with the field "type")"},
      {R"({"src":"n0","dest":"n1","id":null,"body":{}})", R"(whose "id" is null)"},
      {R"({"src":"n0","dest":"n1","body":"{}"})", R"("body" is not an object)"}};
  for (const auto& [line, words] : cases) EXPECT_PRED_FORMAT2(testing::IsSubstring, words, refusal(line));
}

TEST(FieldsOfAnObject, AreIntegersOnlyIfWrittenAsSuch) {
  const Fields fields = Fields::of(R"({"a":1,"b":1.5,"c":"1","d":1e2,"\u0065":-2,"a":3})").value();
  EXPECT_EQ(fields.integer("a"), 3);
  EXPECT_EQ(fields.integer("e"), -2);
  for (const char* name : {"b", "c", "d", "missing"}) EXPECT_EQ(fields.integer(name), std::nullopt) << name;
  EXPECT_EQ(fields.string("c"), "1");
  EXPECT_EQ(fields.string("a"), std::nullopt);
}

}  // namespace
}  // namespace clio::maelstrom
