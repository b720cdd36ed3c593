// Redis with Sentinel and etcd run in the simulator, and one seed gives the same bytes.
#include "adapters/json/configuration_text.hpp"
#include "src/record/server_faults.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/systems/recorded_system.hpp"

namespace clio {
namespace {

class SimulatedSystem : public test::RecordedSystem {
 protected:
  SimulatedSystem(const std::string& system, const std::string& server) : RecordedSystem(system, "command -v " + server), name_(system) {
    config_.workload = {.sessions = 2, .operations = 30, .think = 100 * store::kMillisecond};
    config_.faults = *faults_of_servers("all,crash_every=300000,crash_for=700000", RuntimeKind::sim);
    config_.duration = 2 * store::kSecond;
    config_.trace = true;
  }

  void expect_replay() {
    if (const auto runtime = simulated_runtime(files_.path(), config_); !runtime) GTEST_SKIP() << runtime.error();
    const std::string first = bytes_of_run("first");
    EXPECT_TRUE(happened("crash of "));
    EXPECT_GT(result_.ok, 0u);
    EXPECT_EQ(result_.unavailable, "");
    EXPECT_EQ(result_.exits, std::vector<std::string>());
    EXPECT_TRUE(bytes_of_run("the second folder") == first);
  }

 private:
  /// The recording, the trace and a log.
  std::string bytes_of_run(const std::string& folder) {
    const std::string recording = files_ / (folder + ".rec");
    Result<RecordedRun, std::string> run =
        record_system(config_, {.system = name_, .runtime = RuntimeKind::sim, .folder = files_ / folder}, files_ / folder);
    EXPECT_TRUE(run.has_value()) << run.error();
    if (!run) return folder;
    result_ = std::move(run->result);
    return *configuration_text(recording) + json_lines(result_.trace) +
           *configuration_text(files_ / (folder + "/logs/n0-" + name_ + ".log"));
  }

  std::string name_;
  test::TemporaryFolder files_;
};

struct SimulatedRedis : SimulatedSystem {
  SimulatedRedis() : SimulatedSystem("redis", "redis-server") {}
};
struct SimulatedEtcd : SimulatedSystem {
  SimulatedEtcd() : SimulatedSystem("etcd", "etcd") {}
};

TEST_F(SimulatedRedis, Replays) { expect_replay(); }
TEST_F(SimulatedEtcd, Replays) { expect_replay(); }

}  // namespace
}  // namespace clio
