// What servers do with their files and hosts must neither turn a correct one red, nor leave a wrong one green without a word.
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class RightColours : public GateOfServers {
 protected:
  /// The store on a named host, after some Python. Its log is in `folder`.
  void set_host(const std::string& python, const std::string& folder = "{folder}") {
    root_.write("a project/first.py", python);
    root_.write("a project/relay.py", "exec(open('tiny_store.py').read().replace('127.0.0.1', 'kv-0'))\n");
    const std::string command = "/usr/bin/python3 -S first.py && exec /usr/bin/python3 -S relay.py server {port} " + folder + " no-fsync";
    const nlohmann::json role{{"port", 7000}, {"processes", {{{"command", command}, {"files", {{"kv.conf", "a setting"}}}}}}};
    root_.write("a project/servers.json", nlohmann::json{{"roles", {{"kv", role}}}}.dump());
    subject() = {{"name", "kv"},
                 {"server_file", "servers.json"},
                 {"client", "exec /usr/bin/python3 -S relay.py client 7000"},
                 {"keeps", {"linearizable"}}};
  }
};

TEST_F(RightColours, DataInTmpGetsNoVerdict) {
  set_host("", "/tmp");
  config_["faults"]["f"] = "crash,disk,crash_every=1s,crash_for=100ms";
  EXPECT_EQ(gate(), 3) << said();
  EXPECT_NE(said().find("recovers data from /tmp/log, which is outside {folder}"), std::string::npos) << said();
}

TEST_F(RightColours, LogsAndPidFilesMayBeOutsideTheFolder) {
  root_.write("a project/tidy.py", R"(import os, threading, time
def report():
    for name in ("/tmp/kv-settings", "/tmp/kv.pid"):
        os.path.exists(name) and open(name).read()
    open("/tmp/kv-settings", "w").write("written at the start")
    log = open("/tmp/kv-output", "a+", buffering=1)
    while True:
        time.sleep(0.1)
        print("still here", file=log)
        open("/tmp/kv.pid", "w").write(str(os.getpid()))
threading.Thread(target=report, daemon=True).start()
exec(open("relay.py").read())
)");
  set_host("");
  const nlohmann::json role{{"port", 7000}, {"processes", {{{"command", "exec /usr/bin/python3 -S tidy.py server {port} {folder}"}}}}};
  root_.write("a project/servers.json", nlohmann::json{{"roles", {{"kv", role}}}}.dump());
  config_["faults"]["f"] = "crash,disk,kills=0,crash_every=1s,crash_for=100ms";
  EXPECT_EQ(gate(), 0) << said();
}

TEST_F(RightColours, AHostFindsItsTmpAndItsInterface) {
  set_host(R"(import socket, struct
open("/tmp/only-here", "w").close()
open("//tmp/only-here")
link = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE)
def answer(index, name):
    attribute = struct.pack("HH8s", 4 + len(name) + 1, 3, name)
    link.send(struct.pack("IHHII", 44, 18, 1, 1, 0) + struct.pack("BxHiII", 0, 0, index, 0, 0) + attribute)
    return struct.unpack_from("IH", link.recv(4096))[1]
assert [answer(socket.if_nametoindex("eth0"), b""), answer(0, b"eth0"), answer(0, b"eth9")] == [16, 16, 2]
)");
  EXPECT_EQ(gate(), 0) << said();
}

TEST_F(RightColours, AnUnnamedFileCanBeLinkedInEveryRunOfAStart) {
  root_.write("a project/links.py", R"(import os, sys, threading
here, draft = os.open(sys.argv[3], os.O_RDONLY), os.open(sys.argv[3], os.O_TMPFILE | os.O_WRONLY)
threading.excepthook = lambda _: os._exit(1)
threading.Timer(2, lambda: os.link(f"/proc/self/fd/{draft}", "named", dst_dir_fd=here, follow_symlinks=True)).start()
exec(open("tiny_store.py").read())
)");
  subject().update({{"server", "exec /usr/bin/python3 -S links.py server {port} {folder}"}, {"seeds_per_start", 3}});
  config_["seeds"]["count"] = 3;
  EXPECT_EQ(gate("gate.json --jobs 1"), 0) << said();
  EXPECT_NE(said().find("O_TMPFILE"), std::string::npos) << said();
}

}  // namespace
}  // namespace clio::gate
