// Traces with names and bodies, as Maelstrom runs have them, and what a report keeps of a long one.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>

#include "src/analysis/report/html/trace.hpp"
#include "src/analysis/report/html/trace_json.hpp"

namespace clio {
namespace {

std::string traced(Time at, const std::string& event, const std::string& members) {
  return R"({"at":)" + std::to_string(at) + R"(,"event":")" + event + "\"," + members + "}\n";
}

std::string traced_names() {
  std::string text;
  int node = 0;
  for (const std::string name : {"n1", "n2", "lin-kv", "seq-kv"}) {
    text += traced(0, "named", "\"node\":" + std::to_string(node++) + R"(,"text":")" + name + '"');
  }
  return text;
}

std::string traced_request(Time at, int worker, int number) {
  const std::string who = "\"session\":" + std::to_string(worker) + ",\"request\":" + std::to_string(number);
  return traced(at, "invoked", "\"operation\":" + std::to_string(number) + "," + who) +
         traced(at, "asked", "\"node\":0," + who + R"(,"command":"txn","body":{"type":"txn"})");
}

std::string traced_link(Time number) { return R"("from":0,"to":1,"number":)" + std::to_string(number); }

/// A message every 10 microseconds, and a log line for each.
std::string steady_traffic(Time messages) {
  std::string text = traced_names();
  for (Time i = 0; i < messages; ++i) {
    text += traced(10 * i, "sent", traced_link(i) + R"(,"message":"gossip","body":{"n":)" + std::to_string(i) + "}");
    text += traced(10 * i + 5, "delivered", traced_link(i));
    text += traced(10 * i + 6, "logged", R"("node":1,"text":"got it")");
  }
  return text;
}

struct TracedTransaction {
  int process;
  Time microseconds;
  std::size_t steps;
};

History history_in_nanoseconds(const std::vector<TracedTransaction>& transactions) {
  HistoryBuilder builder;
  builder.set_timed(true);
  std::uint32_t line = 0;
  for (const TracedTransaction& one : transactions) {
    const Operation read{.process = builder.process(one.process),
                         .key = builder.key("x"),
                         .call = one.microseconds * 1000,
                         .response = one.microseconds * 1000 + 500,
                         .line = ++line};
    builder.add_transaction(std::vector(one.steps, read));
  }
  return std::move(builder).build().value();
}

std::vector<std::int64_t> operations_asked(const Trace& trace) {
  std::vector<std::int64_t> operations;
  operations.reserve(trace.exchanges.size());
  for (const Trace::Exchange& exchange : trace.exchanges) operations.push_back(exchange.operation);
  return operations;
}

const Trace::Message* message_numbered(const Trace& trace, std::uint64_t number) {
  for (const Trace::Message& message : trace.messages) {
    if (message.number == number) return &message;
  }
  return nullptr;
}

std::size_t left_out_of(const Trace& trace, Trace::Part part) {
  std::size_t count = 0;
  for (const Trace::Gap& gap : trace.gaps) count += gap.part == part ? gap.count : 0;
  return count;
}

TEST(NamedTrace, HasTheNodesThatItUsesAndTheTimesOfItsHistory) {
  const std::string text = traced_names() + traced(7, "sent", R"("from":1,"to":3,"number":0,"message":"cas","body":{"to": [1, "}"]})");
  const Trace trace = read_trace(text, history_in_nanoseconds({})).value();
  EXPECT_EQ(trace.nodes, (std::vector<std::string>{"n2", "seq-kv"}));
  ASSERT_EQ(trace.messages.size(), 1u);
  const Trace::Message& message = trace.messages[0];
  EXPECT_EQ(std::tuple(message.from, message.to, message.sent, message.line), std::tuple(0u, 1u, 7000, 5u));
  EXPECT_EQ(trace.bodies[message.body], R"({"to": [1, "}"]})");
}

TEST(NamedTrace, JoinsARequestWithTheFirstStepOfItsTransaction) {
  const std::string text = traced_names() + traced_request(10, 0, 0) + traced_request(10, 1, 1) + traced_request(30, 0, 2);
  const History history = history_in_nanoseconds({{0, 10, 3}, {1, 10, 2}, {0, 30, 1}});
  EXPECT_EQ(operations_asked(read_trace(text, history).value()), (std::vector<std::int64_t>{0, 3, 5}));
}

TEST(NamedTrace, JoinsByTimeAndWorkerWhereTheHistoryLacksInvocations) {
  const std::string text =
      traced_names() + traced_request(10, 0, 0) + traced_request(10, 1, 1) + traced_request(20, 1, 2) + traced_request(33, 0, 3);
  const History history = history_in_nanoseconds({{3, 10, 2}, {0, 30, 1}});  // process 3 is worker 1 after a timeout
  EXPECT_EQ(operations_asked(read_trace(text, history).value()), (std::vector<std::int64_t>{Trace::kNone, 0, Trace::kNone, 2}));
}

TEST(NamedTrace, TakesBodiesOfAnyDepthAndCutsLongOnes) {
  const std::string deep = std::string(500, '[') + std::string(500, ']');
  const std::string text = traced_names() + traced(1, "sent", traced_link(0) + ",\"body\":" + deep) +
                           traced(2, "sent", traced_link(1) + R"(,"body":{"a":")" + std::string(100'000, 'x') + "\"}");
  const Trace trace = read_trace(text, history_in_nanoseconds({})).value();
  ASSERT_EQ(trace.bodies.size(), 3u);
  EXPECT_EQ(trace.bodies[1], deep);
  EXPECT_EQ(trace.bodies[2].substr(Trace::kBodyMax), "…");
}

TEST(LongTrace, KeepsWhatIsNearEachMomentAndCountsTheRest) {
  const TraceBudget budget{.events = 600, .body_bytes = 1000, .log_bytes = 5000};
  const Trace trace = read_trace(steady_traffic(5000), history_in_nanoseconds({}), {45'000'000, 10'000'000}, budget).value();
  EXPECT_LE(trace.messages.size(), 301u);
  for (const std::uint64_t number : {1000u, 4500u}) {
    const Trace::Message* message = message_numbered(trace, number);
    ASSERT_NE(message, nullptr) << number;
    EXPECT_EQ(trace.bodies[message->body], "{\"n\":" + std::to_string(number) + "}");
  }
  const Trace::Message* further = message_numbered(trace, 4420);
  ASSERT_NE(further, nullptr) << "the first moment gets the widest window";
  EXPECT_EQ(further->body, 0u);
  EXPECT_EQ(message_numbered(trace, 920), nullptr);
  EXPECT_EQ(trace.messages.size() + left_out_of(trace, Trace::Part::events), 5000u);
  EXPECT_EQ(trace.bodies.size() - 1 + left_out_of(trace, Trace::Part::bodies), 5000u);
  EXPECT_EQ(trace.notes.size() + left_out_of(trace, Trace::Part::logs), 5000u);
  EXPECT_GT(trace.notes.size(), 50u);

  ASSERT_EQ(trace.gaps.size(), 9u);
  EXPECT_EQ(trace.gaps[0].first_line, 1u);
  EXPECT_EQ(trace.gaps[2].last_line, 15'004u);
  for (const Trace::Message& message : trace.messages) {
    EXPECT_EQ(message.arrived, message.sent + 5000);
    EXPECT_FALSE(message.sent > trace.gaps[1].from && message.sent < trace.gaps[1].until);
  }
  EXPECT_EQ(nlohmann::json::parse(trace_json(trace))["gaps"].size(), 9u);
}

TEST(LongTrace, KeepsAllFaultsAndTheFateOfTheMessagesThatItKeeps) {
  const std::string text = traced(0, "sent", traced_link(9999)) + steady_traffic(1000) + traced(20'000, "fault", R"("fault":"kill n2")") +
                           traced(20'000, "stopped", "\"node\":1") + traced(20'001, "dropped", traced_link(9999) + R"(,"because":"down")") +
                           traced(30'000, "healed", R"("fault":"kill n2")");
  const Trace trace = read_trace(text, history_in_nanoseconds({}), {}, {.events = 100, .log_bytes = 0}).value();
  EXPECT_LE(trace.messages.size(), 52u);
  EXPECT_TRUE(trace.messages.at(0).lost);
  ASSERT_EQ(trace.faults.size(), 1u);
  EXPECT_EQ(trace.faults[0].until, 30'000'000);
  ASSERT_EQ(trace.notes.size(), 1u);
  EXPECT_EQ(trace.texts[trace.notes[0].what], "stopped");
}

}  // namespace
}  // namespace clio
