// Clients in virtual time: when a plan's operations, the healing and the final reads come, and what the trace says of them.
#include <gtest/gtest.h>

#include <map>
#include <memory>

#include "adapters/format.hpp"
#include "adapters/objects/shipped.hpp"
#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/runtime/runtime.hpp"
#include "src/testing/record/settings.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

/// A runtime without processes. A function of the test answers for all clients, and takes no time.
class ScriptedRuntime final : public Runtime {
 public:
  /// Returns what the client writes. By default every request is ok, and reads find nothing.
  std::function<std::string(const std::string& request)> answer = ok;
  std::vector<std::string> commands;
  store::Time stops_at = 100 * store::kSecond;

  static std::string ok(const std::string& request) {
    const std::size_t transaction = request.find(",\"txn\":");
    const std::string id = request.substr(0, request.find(',')) + R"(,"status":"ok")";
    if (transaction != std::string::npos) return id + request.substr(transaction);
    return id + (!request.contains("\"read\"") ? "}\n" : ",\"value\":null}\n");
  }

  RuntimeKind kind() const override { return RuntimeKind::sim; }
  store::Time now() const override { return now_; }
  void at(store::Time when, std::function<void()> then) override { due_.emplace(std::max(when, now_), std::move(then)); }
  std::optional<std::string> run_until(const std::function<bool()>& done) override {
    while (!done()) {
      if (due_.empty() || due_.begin()->first >= stops_at) return "stopped by the test";
      const auto next = due_.extract(due_.begin());
      now_ = next.key();
      next.mapped()();
    }
    return std::nullopt;
  }
  Result<std::unique_ptr<Program>, std::string> start(Command command) override {
    commands.push_back(command.line);
    return std::unique_ptr<Program>(std::make_unique<Client>(*this, std::move(command)));
  }

  // There are no servers.
  std::uint16_t own_port(const std::string&, std::size_t) override { return 0; }
  std::uint16_t reached_port(const std::string&, std::size_t) override { return 0; }
  bool listening(std::uint16_t) const override { return false; }
  std::string seen_folder() const override { return {}; }
  std::string with_real_paths(std::string_view text) const override { return std::string(text); }
  void set_links(Links) override {}
  void set_paused(std::size_t, bool) override {}
  void reset_connections(std::size_t) override {}
  void move_clock(std::size_t, store::Time) override {}
  std::vector<Warning> remarks() const override { return {}; }

 private:
  class Client final : public Program {
   public:
    Client(ScriptedRuntime& runtime, Command command) : runtime_(runtime), command_(std::make_shared<Command>(std::move(command))) {}
    bool send(std::string_view bytes) override {
      soon([text = runtime_.answer(std::string(bytes))](const Command& command) { command.output(text); });
      return true;
    }
    void close_input() override {
      soon([](const Command& command) { command.ended({}); });
    }
    void ask_to_end() override { close_input(); }
    void kill() override { command_.reset(); }

   private:
    void soon(std::function<void(const Command&)> then) {
      runtime_.at(runtime_.now(), [alive = std::weak_ptr(command_), then = std::move(then)] {
        if (const std::shared_ptr<Command> command = alive.lock()) then(*command);
      });
    }

    ScriptedRuntime& runtime_;
    std::shared_ptr<Command> command_;
  };

  store::Time now_ = 7 * store::kSecond;  // the history does not begin with the runtime
  std::multimap<store::Time, std::function<void()>> due_;
};

class ClientPlans : public testing::Test {
 protected:
  ClientPlans() {
    config_.workload.sessions = 2;
    config_.workload.keys = 1;
    config_.settle = 50;
    config_.trace = true;
    config_.plan = run::Plan{write(1)};
    hooks_.said = [](const std::string&) {};
    hooks_.healed = [this] {
      asked_to_heal_.push_back(clock_());
      return true;
    };
  }

  static run::Call write(std::int64_t value, store::Time think = 0, store::Time at = 0) {
    return {.operation = store::Operation::write, .value = value, .think = think, .at = at};
  }

  void run() {
    std::unique_ptr<Journal> journal;
    hooks_.record = [&](Journal::Initial initial, Journal::Clock clock) -> Recorder& {
      clock_ = clock;
      journal = std::make_unique<Journal>(folder_ / "run.jsonl", "", "", std::move(initial), object_, std::move(clock));
      return journal->recorder();
    };
    Result<ClientRunResult, std::string> result = run_clients(runtime_, config_, "client", hooks_);
    ASSERT_TRUE(result.has_value()) << result.error();
    result_ = std::move(result).value();
    Result<Loaded, std::vector<InputError>> loaded = load(journal->path(), nullptr, {.allow_untested = true});
    ASSERT_TRUE(loaded.has_value()) << loaded.error().front().message;
    history_ = std::move(loaded->history);
    journal->remove();
  }

  [[nodiscard]] std::vector<store::Time> calls() const {
    std::vector<store::Time> times;
    for (std::size_t i = 0; i < history_.size(); ++i) times.push_back(history_.call(id_at<OpId>(i)));
    return times;
  }

  void expect_trace_to_name_operations() const {
    ASSERT_FALSE(result_.trace.empty());
    for (const run::TraceEvent& event : result_.trace) {
      ASSERT_LT(event.operation, history_.size());
      const OpId op = id_at<OpId>(event.operation);
      EXPECT_EQ(history_.process_name(history_.process(op)), Value(static_cast<std::int64_t>(index(event.token.session))));
      if (event.what == run::TraceEvent::What::invoked)
        EXPECT_EQ(event.at, history_.call(op));
      else
        EXPECT_EQ(event.text, name_of(history_.status(op)));
    }
  }

  ScriptedRuntime runtime_;
  run::Scenario config_ = default_client_config();
  ClientRunHooks hooks_;
  std::string object_;
  Journal::Clock clock_;
  std::vector<store::Time> asked_to_heal_;
  ClientRunResult result_;
  History history_;
  test::TemporaryFolder folder_;
};

TEST_F(ClientPlans, AreFollowedWithTheirPausesAndTimes) {
  config_.plan = run::Plan{write(1), write(2), write(3, 10), write(4, 10, 500), write(5, 10, 20)};
  run();
  EXPECT_EQ(calls(), (std::vector<store::Time>{1, 2, 12, 500, 510, 561, 561})) << "the last two are the final reads";
  EXPECT_EQ(result_.trace.size(), 14U);
  expect_trace_to_name_operations();
}

TEST_F(ClientPlans, StartNoClientForASessionWithoutRequests) {
  config_.workload.final_reads = false;
  run();
  EXPECT_EQ(result_.processes, 1U);
  EXPECT_EQ(history_.size(), 1U);
}

TEST_F(ClientPlans, WaitForTheFaultsOfAGivenSchedule) {
  run();
  config_.schedule = {{.at = 100, .until = 9000}, {.at = 200, .until = 300}};
  run();
  EXPECT_EQ(calls().back(), 9050);
  config_.duration = 4000;
  run();
  EXPECT_EQ(asked_to_heal_, (std::vector<store::Time>{2, 9000, 4000}));
}

TEST_F(ClientPlans, WaitUntilTheServersHaveHealed) {
  hooks_.healed = [this] { return clock_() > 250 * store::kMillisecond; };
  run();
  EXPECT_EQ(calls().back(), 300 * store::kMillisecond + 52);
}

TEST_F(ClientPlans, GoOnWithANewClientAfterTheDeadline) {
  config_.plan = run::Plan{write(1), write(2)};
  hooks_.command_of = [](std::size_t session) { return "client " + std::to_string(session); };
  runtime_.answer = [](const std::string& request) { return request.ends_with("\"value\":1}\n") ? "" : ScriptedRuntime::ok(request); };
  run();
  EXPECT_EQ(runtime_.commands, (std::vector<std::string>{"client 0", "client 1", "client 2"}));
  EXPECT_EQ(calls().at(1), config_.deadline + 2);
  EXPECT_EQ(result_.unknown, 1U);
  expect_trace_to_name_operations();
}

TEST_F(ClientPlans, ReplaceAClientThatWritesTooMuch) {
  config_.plan = run::Plan{write(1), write(2)};
  runtime_.answer = [](const std::string& request) {
    if (request.ends_with("\"value\":2}\n")) return std::string(2'000'000, 'x');
    return ScriptedRuntime::ok(request) + (request.ends_with("\"value\":1}\n") ? "hello\nagain\n" : "");
  };
  run();
  EXPECT_EQ(result_.notes, (std::vector<std::string>{
                               "session 0: the client wrote output while no request was pending: \"hello\"; continuing as session 2",
                               "session 2: the client wrote a line of more than 1048576 bytes (request: write k0 2, outcome unknown); "
                               "continuing as session 3"}));
}

TEST_F(ClientPlans, LeaveAnOperationUnknownWhenTheRuntimeStops) {
  runtime_.answer = [](const std::string& request) { return request.ends_with("\"value\":1}\n") ? "" : ScriptedRuntime::ok(request); };
  runtime_.stops_at = runtime_.now() + store::kSecond;
  run();
  EXPECT_EQ(result_.stopped, "stopped by the test");
  EXPECT_EQ(result_.unknown, 1U);
  EXPECT_EQ(result_.trace.size(), 2U);
  expect_trace_to_name_operations();
}

TEST_F(ClientPlans, NameATransactionInTheTraceByItsFirstOperation) {
  object_ = "list";
  ObjectWorkload workload(*object_named_or_built_in(object_));
  hooks_.workload = &workload;
  hooks_.built_in = true;
  config_.plan.reset();
  config_.workload = {.sessions = 2, .operations = 10, .reads = 0, .final_reads = false, .transaction_max = 4};
  run();
  EXPECT_EQ(result_.ok, 10U);
  EXPECT_GT(history_.size(), 15U);
  expect_trace_to_name_operations();
}

}  // namespace
}  // namespace clio
