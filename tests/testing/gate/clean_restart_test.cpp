// SIGTERM reaches the server behind any start script, and all its processes get time to end.
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

/// Its worker saves after the server has gone. A signal for the worker, or a second one for the server, leaves the file empty.
constexpr const char* kServerWithWorker = R"(import os, signal, sys, time
awaited, held = os.pipe()
if os.fork() == 0:
    os.close(held)
    if os.read(awaited, 1) and not os.read(awaited, 1):
        time.sleep(60 if 'lingers' in sys.argv else 0.1)
        print('saved', file=open('saved', 'a'), flush=True)
    os._exit(0)
def stop(*_):
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    time.sleep(0.1)
    print('got signal 15', flush=True)
    os.write(held, b'x')
    if 'raises' in sys.argv:
        raise RuntimeError('closed twice')
    sys.exit(1)
if not os.path.exists('saved'):
    open('saved', 'w')
    signal.signal(signal.SIGTERM, stop)
signal.alarm(120)
exec(open('tiny_store.py').read())
)";

class CleanRestart : public GateOfServers, public testing::WithParamInterface<const char*> {
 protected:
  int record(const std::string& script) {
    root_.write("a project/server.py", kServerWithWorker);
    root_.write("a project/start.sh", "server=\"/usr/bin/python3 -S server.py server $*\"\n" + script + "\n");
    root_.write("a project/restart.json", R"({"settings": {"nodes": 1, "clients": 1, "keys": 1, "settle": "10ms"},
      "plan": [{"session": 0, "op": "write", "at": 1000}], "schedule": [{"fault": "restart", "node": 0, "at": 200000, "until": 300000}]})");
    return shell(std::string("rm -f saved; \"$clio\" record --scenario restart.json -o run.jsonl --runtime ") + GetParam() +
                 " --server 'bash start.sh {port} {folder}' --client " + shell_quoted(subject()["client"].get<std::string>()));
  }
};

TEST_P(CleanRestart, ReachesOnlyTheServerAndWaitsForItsWorker) {
  for (const char* script : {"exec $server", "$server; echo over", "$server | cat", "while true; do $server; done",
                             "trap 'echo over' EXIT; $server & wait", "$server & trap 'sleep 0.05; kill $!; wait' TERM; wait"}) {
    EXPECT_EQ(record(script), 0) << script << "\n" << said();
    EXPECT_EQ(text_of(project_ / "saved"), "saved\n") << script;
    EXPECT_FALSE(has_said("had not ended")) << script << "\n" << said();
  }
}

TEST_P(CleanRestart, FailsOnACrashBehindAScript) {
  const bool is_simulated = GetParam() == std::string("sim");
  EXPECT_EQ(record(is_simulated ? "$server raises lingers; true" : "$server raises; true"), 1) << said();
  EXPECT_TRUE(has_said("RuntimeError: closed twice in stop (server.py:15)")) << said();
}

INSTANTIATE_TEST_SUITE_P(Runtimes, CleanRestart, testing::Values("sim", "tcp"), [](const auto& one) { return one.param; });

}  // namespace
}  // namespace clio::gate
