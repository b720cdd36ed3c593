// Runs with Options::host_names, in which each host has its own name, address, ports and /tmp.
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>

#include "tests/simulator/tracer/simulated.hpp"

namespace clio::test {
namespace {

constexpr const char* kHostsPrelude = R"(
from _socket import *
import errno, os, time
def bound(at, family=AF_INET, style=SOCK_STREAM):
    s = socket(family, style); s.bind(at); return s
def listener(at, family=AF_INET):
    s = bound(at, family); s.listen(8); return s
def serve(s):
    while True:
        c = socket(fileno=s._accept()[0])
        c.send(f'{gethostname()} at {c.getsockname()[0]} sees {c.getpeername()[0]}'.encode()); c.close()
def ask(to, family=AF_INET):
    s = socket(family); s.connect(to); return s.recv(99).decode()
def attempt(function, *arguments):
    try: return function(*arguments)
    except OSError as error: return errno.errorcode.get(error.errno, type(error).__name__)
)";

/// Hosts 0 to 2 have names, and host 3 is a client.
class NamedHosts : public SimulatorTest {
 protected:
  static constexpr tracer::HostId kClient = 3;

  void SetUp() override {
    SimulatorTest::SetUp();
    if (IsSkipped()) return;
    if (!std::filesystem::exists("/usr/bin/python3")) GTEST_SKIP() << "/usr/bin/python3 is missing";
    begin_run();
  }

  void begin_run() {
    tracer::Options options{.tracks_syncs = true, .host_names = {"master-0", "volume-0", "volume-1"}};
    options.fate = [this](const tracer::Packet& packet) {
      links.emplace(packet.from, packet.to);
      return tracer::Fate{.lost = packet.to == cut_off};
    };
    run.emplace(std::move(options));
  }

  /// Starts a script, and gives it a second to listen.
  const SimulatedProgram& start_script(tracer::HostId host, const std::string& script) {
    const std::string name = "script" + std::to_string(++scripts_) + ".py";
    std::ofstream(run->folder(host) + "/" + name) << kHostsPrelude << script;
    const SimulatedProgram& program = run->start("exec /usr/bin/python3 -ISu " + name, host);
    run->run_for(tracer::kSecond);
    return program;
  }
  std::string printed(const SimulatedProgram& program) {
    run->finish(program);
    return program.output + program.errors;
  }
  std::string script_prints(tracer::HostId host, const std::string& script) { return printed(start_script(host, script)); }
  std::string shell_prints(tracer::HostId host, const std::string& line) { return printed(run->start(line, host)); }
  /// Runs a command outside the simulator, in the host's folder.
  bool succeeds(tracer::HostId host, const std::string& line) {
    return std::system(("cd " + run->folder(host) + " && " + line).c_str()) == 0;
  }

  using Links = std::set<std::pair<tracer::HostId, tracer::HostId>>;
  Links links;
  std::optional<tracer::HostId> cut_off;
  std::optional<Simulated> run;

 private:
  int scripts_ = 0;
};

TEST_F(NamedHosts, KnowTheirNamesAndFolders) {
  const std::string line = "uname -n; cat /etc/hostname /proc/sys/kernel/hostname; pwd";
  EXPECT_EQ(shell_prints(2, line), "volume-1\nvolume-1\nvolume-1\n/clio/data/volume-1\n");
  EXPECT_EQ(shell_prints(kClient, line), "client-3\nclient-3\nclient-3\n/clio/data/n3\n");
  EXPECT_EQ(script_prints(300, "print(gethostbyname(gethostname()))"), "10.0.1.45\n");
}

TEST_F(NamedHosts, LearnTheirAddressByConnectingADatagramSocket) {
  const std::string connected = "s = socket(AF_INET, SOCK_DGRAM); s.connect(('10.0.0.99', 80)); ";
  EXPECT_EQ(script_prints(1, connected + "print(s.getsockname()[0])"), "10.0.0.2\n");
  EXPECT_TRUE(run->simulator().remarks().empty());
  EXPECT_EQ(script_prints(1, connected + "print(attempt(s.send, b'x'))"), "ENETUNREACH\n");
}

TEST_F(NamedHosts, DataThatIsReadWithPreadMustBeOnTheDisk) {
  const std::string opened = "import os; f = os.open('/tmp/kv-data', os.O_RDWR | os.O_CREAT | os.O_APPEND); ";
  EXPECT_EQ(script_prints(0, opened + "socket(AF_INET, SOCK_DGRAM).sendto(b'x', ('volume-0', 80)); os.write(f, b'x')"), "");
  run->simulator().go_silent(0);
  EXPECT_EQ(script_prints(0, opened + "print(os.pread(f, 1, 0))"), "b'x'\n");
  EXPECT_NE(run->simulator().data_beyond_faults().find("recovers data from /tmp/kv-data"), std::string::npos);
}

TEST_F(NamedHosts, AllListenOnTheSamePort) {
  start_script(0, "serve(listener(('master-0', 5432)))");
  start_script(1, "serve(listener(('0.0.0.0', 5432)))");
  start_script(2, "serve(listener(('::', 5432), AF_INET6))");
  EXPECT_EQ(script_prints(kClient, R"(
for name in 'master-0', 'volume-0', 'volume-1': print(ask((name, 5432)))
print(ask(('::ffff:10.0.0.1', 5432), AF_INET6))
s = socket(); s.connect(('volume-0', 5432)); print(s.getsockname()[0], s.getpeername()))"),
            "master-0 at 10.0.0.1 sees 10.0.0.4\nvolume-0 at 10.0.0.2 sees 10.0.0.4\nvolume-1 at ::ffff:10.0.0.3 sees ::ffff:10.0.0.4\n"
            "master-0 at 10.0.0.1 sees 10.0.0.4\n10.0.0.4 ('10.0.0.2', 5432)\n");
  EXPECT_EQ(links, (Links{{0, 3}, {1, 3}, {2, 3}, {3, 0}, {3, 1}, {3, 2}}));
  EXPECT_EQ(script_prints(1, "print(attempt(listener, ('volume-0', 5432)))"), "EADDRINUSE\n");
  EXPECT_EQ(run->remarks(), std::vector<std::string>{});
}

TEST_F(NamedHosts, KeepLoopbackToThemselves) {
  start_script(0, "serve(listener(('127.0.0.1', 80)))");
  start_script(1, "serve(listener(('::', 80), AF_INET6))");
  EXPECT_EQ(script_prints(0, "print(ask(('localhost', 80)), attempt(ask, ('master-0', 80)))"),
            "master-0 at 127.0.0.1 sees 127.0.0.1 ECONNREFUSED\n");
  EXPECT_EQ(script_prints(1, "print(ask(('::1', 80), AF_INET6)); print(ask(('volume-0', 80)))"),
            "volume-0 at ::1 sees ::1\nvolume-0 at ::ffff:10.0.0.2 sees ::ffff:10.0.0.2\n");
  EXPECT_EQ(script_prints(2, "print(attempt(ask, ('localhost', 80)), attempt(bound(('127.0.0.1', 0)).connect, ('volume-0', 80)))"),
            "ECONNREFUSED EINVAL\n");
  EXPECT_EQ(links, Links{});
  EXPECT_EQ(script_prints(2, "print(attempt(ask, ('master-0', 80)))"), "ECONNREFUSED\n");
}

TEST_F(NamedHosts, CannotUseAddressesThatAreNotTheirs) {
  EXPECT_EQ(script_prints(0, "print(attempt(bound, ('volume-0', 80)), attempt(ask, ('10.0.0.99', 80)))"), "EADDRNOTAVAIL ENETUNREACH\n");
  EXPECT_EQ(run->remarks(), (std::vector<std::string>{"the program 1 binds to 10.0.0.2:80, but that is the address of volume-0",
                                                      "the program 1 tries to reach 10.0.0.99:80, but no simulated host has that "
                                                      "address: use a host name instead"}));
  EXPECT_EQ(links, Links{});
}

TEST_F(NamedHosts, AreCutOffOneByOne) {
  for (const tracer::HostId host : {0U, 1U}) start_script(host, "serve(listener(('', 80)))");
  cut_off = 1;
  EXPECT_EQ(script_prints(2, "print(ask(('master-0', 80)), attempt(ask, ('volume-0', 80)))"),
            "master-0 at 10.0.0.1 sees 10.0.0.3 ETIMEDOUT\n");
}

TEST_F(NamedHosts, ExchangeDatagramsOnTheSamePort) {
  const std::string echo = R"(
s = bound(('', 53), style=SOCK_DGRAM)
while True:
    sender = s.recvfrom(9)[1]; s.sendto(f'{gethostname()} sees {sender}'.encode(), sender))";
  for (const tracer::HostId host : {0U, 1U}) start_script(host, echo);
  EXPECT_EQ(script_prints(2, R"(
s = bound(('', 53), style=SOCK_DGRAM)
for name in 'master-0', 'volume-0': s.sendto(b'', (name, 53)); print(s.recvfrom(99))
s.connect(('master-0', 54)); s.send(b''); print(s.getsockname(), attempt(s.recv, 9)))"),
            "(b\"master-0 sees ('10.0.0.3', 53)\", ('10.0.0.1', 53))\n(b\"volume-0 sees ('10.0.0.3', 53)\", ('10.0.0.2', 53))\n"
            "('10.0.0.3', 53) ECONNREFUSED\n");
  EXPECT_EQ(links, (Links{{0, 2}, {1, 2}, {2, 0}, {2, 1}}));
}

TEST_F(NamedHosts, SayWhereTheyListen) {
  const SimulatedProgram& server = start_script(0, "serve(listener(('', 80)))");
  start_script(1, "sockets = bound(('127.0.0.1', 53), style=SOCK_DGRAM), bound(('', 80)); time.sleep(99)");
  tracer::Simulator& simulator = run->simulator();
  EXPECT_EQ(simulator.listeners(0), (std::vector<tracer::Listener>{{.port = 80}}));
  EXPECT_EQ(simulator.listeners(1), (std::vector<tracer::Listener>{{.port = 53, .is_stream = false, .is_local = true}}));
  simulator.kill(server.id);
  EXPECT_TRUE(simulator.listeners(0).empty());
}

TEST_F(NamedHosts, HaveTheirOwnTmp) {
  const std::string server = R"(
os.close(os.open('/tmp/clio-test.lock', os.O_CREAT | os.O_EXCL))
sockets = [listener(name, AF_UNIX) for name in ('/tmp/clio-test.socket', '\0clio-test')]
print(attempt(socket(AF_UNIX).connect, '/tmp/clio-test.socket'), sorted(os.listdir('/tmp')))
time.sleep(99))";
  const SimulatedProgram& first = start_script(0, server);
  const SimulatedProgram& second = start_script(1, server);
  EXPECT_EQ(printed(first), "None ['clio-test.lock', 'clio-test.socket']\n");
  EXPECT_EQ(printed(second), first.output);
  EXPECT_FALSE(std::filesystem::exists("/tmp/clio-test.lock"));
  EXPECT_EQ(shell_prints(2, "mkdir -p /tmp/clio-test/bin; cp /bin/echo /tmp//clio-test/bin; /tmp/clio-test/bin/echo runs; ls /tmp"),
            "runs\nclio-test\n");
  EXPECT_EQ(shell_prints(2, "ln -s /tmp/clio-test link; ls link/"), "bin\n");
}

TEST_F(NamedHosts, FindTheirTmpHoweverItIsSpelt) {
  EXPECT_EQ(shell_prints(0,
                         "printf a >/tmp/clio-test; mkdir tmp; printf b >tmp/clio-test; cat tmp/clio-test; cd /; "
                         "for t in //tmp /./tmp /usr/../tmp /tmp/../tmp tmp ./tmp usr/..//tmp; do cat $t/clio-test; done; "
                         "for f in /usr /tmp; do cd $f; cat ../tmp/clio-test; done; cd /; cp /bin/echo tmp/clio-echo; tmp/clio-echo"),
            "baaaaaaaaa\n");
  EXPECT_EQ(printed(start_script(0, "print(os.stat('tmp/clio-test', dir_fd=os.open('/', os.O_RDONLY)).st_size)")), "1\n");
  EXPECT_EQ(printed(start_script(1, "os.chdir('/'); s = listener('tmp/clio-test', AF_UNIX); print(os.listdir('/tmp'))")),
            "['clio-test']\n");
}

TEST_F(NamedHosts, SeeWhatTheUserKeepsInTmp) {
  std::string folder = "/tmp/clio-test-XXXXXX";
  ASSERT_NE(mkdtemp(folder.data()), nullptr);
  std::ofstream(folder + "/input") << "visible";
  EXPECT_EQ(shell_prints(0, "cat " + folder + "/input"), "visible");
  std::filesystem::remove_all(folder);
}

TEST_F(NamedHosts, LoseWhatTheyHaveNotSynced) {
  EXPECT_EQ(shell_prints(1, "echo a >kept; sync; echo b >lost"), "");
  run->simulator().go_silent(1);
  EXPECT_EQ(run->simulator().forget_unsynced(1, {}).losses.at(0).file, "lost");
  EXPECT_EQ(shell_prints(1, "ls /clio/data/volume-0"), "kept\n");
}

TEST_F(NamedHosts, AreResolvedByGlibc) {
  EXPECT_EQ(script_prints(1, R"(
began = time.monotonic()
for name in 'master-0', 'client-3', 'localhost': print([one[4][0] for one in getaddrinfo(name, 80, 0, SOCK_STREAM, 0, AI_ADDRCONFIG)])
print(gethostbyname('volume-1'), gethostbyaddr('10.0.0.4')[0], getnameinfo(('10.0.0.1', 80), NI_NAMEREQD)[0])
print(attempt(gethostbyname, 'volume-2'), time.monotonic() - began < 0.1, if_nameindex()))"),
            "['10.0.0.1']\n['10.0.0.4']\n['127.0.0.1', '::1']\n10.0.0.3 client-3 master-0\ngaierror True [(1, 'lo'), (2, 'eth0')]\n");
  EXPECT_EQ(links, Links{});
}

TEST_F(NamedHosts, AreResolvedByGo) {
  if (!succeeds(1, "command -v go >/dev/null")) GTEST_SKIP() << "there is no Go";
  std::ofstream(run->folder(1) + "/main.go") << R"(package main
import ("fmt"; "net"; "os"; "time")
func main() {
  began := time.Now()
  fmt.Println(os.Hostname())
  fmt.Println(net.LookupHost("master-0"))
  names, _ := net.LookupAddr("10.0.0.3")
  _, unknown := net.Dial("tcp", "volume-2:80")
  fmt.Println(names[0][:8], unknown != nil, time.Since(began) < time.Second)
  eth0, _ := net.InterfaceByName("eth0")
  addresses, _ := eth0.Addrs()
  fmt.Println(eth0.HardwareAddr, addresses)
})";
  ASSERT_TRUE(succeeds(1, "GOPROXY=off go build -o resolve main.go"));
  for (const std::string resolver : {"go", "cgo"}) {
    EXPECT_EQ(shell_prints(1, "GODEBUG=netdns=" + resolver + " ./resolve"),
              "volume-0 <nil>\n[10.0.0.1] <nil>\nvolume-1 true true\n02:00:0a:00:00:02 [10.0.0.2/16]\n")
        << resolver;
  }
}

TEST_F(NamedHosts, AreResolvedByJava) {
  if (!succeeds(1, "java --describe-module jdk.compiler >/dev/null 2>&1")) GTEST_SKIP() << "there is no Java with a compiler";
  std::ofstream(run->folder(1) + "/Resolve.java") << R"(import java.net.*;
class Resolve {
  public static void main(String[] arguments) throws Exception {
    System.out.println(InetAddress.getLocalHost());
    System.out.println(InetAddress.getByName("master-0"));
    System.out.println(InetAddress.getByName("10.0.0.3").getCanonicalHostName());
    System.out.println(NetworkInterface.getByName("eth0").getInterfaceAddresses());
    try { InetAddress.getByName("volume-2"); } catch (UnknownHostException error) { System.out.println("unknown"); }
  }
})";
  ASSERT_TRUE(succeeds(1, "java -m jdk.compiler/com.sun.tools.javac.Main Resolve.java"));  // Debian's JRE has this module, but no javac
  EXPECT_EQ(shell_prints(1, "java -cp . Resolve"),
            "volume-0/10.0.0.2\nmaster-0/10.0.0.1\nvolume-1\n[/10.0.0.2/16 [/10.0.255.255]]\nunknown\n");
}

TEST_F(NamedHosts, GiveTheSameBytesInEveryRun) {
  const auto one_run = [this] {
    begin_run();
    start_script(0, "serve(listener(('', 80)))");
    return script_prints(1, R"(
s = socket(); s.connect(('master-0', 80)); open('/tmp/clio-test', 'w')
print(s.recv(99), s.getsockname(), os.stat('/tmp/clio-test'), os.stat('/tmp'), os.urandom(8), time.time()))");
  };
  const std::string first = one_run();
  EXPECT_TRUE(first.starts_with("b'master-0 at")) << first;
  EXPECT_EQ(one_run(), first);
}

}  // namespace
}  // namespace clio::test
