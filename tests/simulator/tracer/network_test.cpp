// Sockets between hosts. What one host shows is compared with the real kernel elsewhere.
#include <arpa/inet.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <random>

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/network/endpoint.hpp"
#include "tests/simulator/tracer/simulated.hpp"

namespace clio::test {
namespace {

using tracer::Fate;
using tracer::kMillisecond;
using tracer::kSecond;
using tracer::Packet;

constexpr const char* kNetworkPython = "/usr/bin/python3";

// `_socket` loads much faster than `socket`.
constexpr const char* kNetworkPrelude = R"(
from _socket import *
import _socket, errno, select, time
HERE = ('127.0.0.1', 7000)
def listener(at=HERE, family=AF_INET, backlog=8):
    s = socket(family); s.bind(at); s.listen(backlog); return s
def accept(s):
    return socket(fileno=s._accept()[0])
def connected(to=HERE, family=AF_INET):
    s = socket(family); s.connect(to); return s
def read_all(s):
    return b''.join(iter(lambda: s.recv(1 << 20), b''))
def attempt(function, *arguments):
    try: return function(*arguments)
    except OSError as error: return errno.errorcode[error.errno]
began = time.monotonic()
def seconds():
    return round(time.monotonic() - began)
)";

/// The server is host 0 and the client is host 1. The test sets `fate` whenever it likes.
class SimulatedNetworkTest : public SimulatorTest {
 protected:
  struct Sent {
    Packet::Kind kind;
    tracer::HostId from;
    bool lost;
  };

  void SetUp() override {
    SimulatorTest::SetUp();
    if (IsSkipped()) return;
    if (!std::filesystem::exists(kNetworkPython)) GTEST_SKIP() << kNetworkPython << " is missing";
    tracer::Options options;
    options.fate = [this](const Packet& packet) {
      const Fate chosen = fate(packet);
      sent.push_back({packet.kind, packet.from, chosen.lost});
      return chosen;
    };
    options.arrived = [this](const Packet& packet, const Fate&) { arrived_bytes += packet.bytes; };
    options.lets_in = [this](const tracer::Arrival& arrival) { return lets_in(arrival); };
    run.emplace(std::move(options));
  }

  const SimulatedProgram& python(tracer::HostId host, const std::string& script) {
    const std::string name = "script" + std::to_string(++scripts_) + ".py";
    std::ofstream(run->folder(host) + "/" + name) << kNetworkPrelude << script;
    return run->start(std::string("exec ") + kNetworkPython + " -ISu " + name, host);
  }
  const SimulatedProgram& server(const std::string& script) {
    const SimulatedProgram& program = python(0, script);
    while (!simulator().listening(7000) && !program.status && simulator().now() < 10 * kSecond) run->run_for(kMillisecond);
    return program;
  }
  const SimulatedProgram& client(const std::string& script) { return python(1, script); }
  /// All that the program prints until it ends.
  std::string printed(const SimulatedProgram& program) {
    run->finish(program, 2'000 * kSecond);
    return program.output + program.errors;
  }
  void run_until_it_prints(const SimulatedProgram& program) {
    while (program.output.empty() && simulator().step()) {
    }
  }
  void cut() {
    fate = [](const Packet&) { return Fate{.lost = true}; };
  }
  void heal() {
    fate = [](const Packet&) { return Fate{}; };
  }
  /// Data waits until the test has run for so long. Then it is let in with this pause.
  void keep_data_for(tracer::Nanos time, tracer::Nanos pause) {
    lets_in = [this, pause, until = simulator().now() + time](const tracer::Arrival& arrival) {
      return arrival.bytes > 0 && simulator().now() < until ? std::nullopt : std::optional(pause);
    };
    simulator().at(simulator().now() + time, [this] { simulator().ask_again(); });
  }
  [[nodiscard]] long lost_packets() const {
    return std::count_if(sent.begin(), sent.end(), [](const Sent& one) { return one.lost; });
  }
  tracer::Simulator& simulator() { return run->simulator(); }

  std::function<Fate(const Packet&)> fate = [](const Packet&) { return Fate{}; };
  std::function<std::optional<tracer::Nanos>(const tracer::Arrival&)> lets_in = [](const tracer::Arrival&) { return 0; };
  std::vector<Sent> sent;
  std::string arrived_bytes;
  std::optional<Simulated> run;

 private:
  int scripts_ = 0;
};

TEST_F(SimulatedNetworkTest, AStreamArrivesOnceAndInOrderDespiteLossAndDelay) {
  fate = [random = std::mt19937_64(1)](const Packet&) mutable {
    return Fate{.lost = random() % 3 == 0, .delay = static_cast<tracer::Nanos>(random() % 300) * kMillisecond, .second_delay = kSecond};
  };
  const auto& reader = server("print(read_all(accept(listener())).decode(), end='')");
  client("s = connected()\nfor n in range(200): s.send(b'%d,' % n); time.sleep(0.05)");
  std::string expected;
  for (int number = 0; number < 200; ++number) expected += std::to_string(number) + ",";
  EXPECT_EQ(printed(reader), expected);
  EXPECT_EQ(arrived_bytes, expected);
  EXPECT_GT(lost_packets(), 10);
}

TEST_F(SimulatedNetworkTest, ACutHoldsBytesBackCheaplyAndHealsWithinTwoSeconds) {
  const auto& reader = server("s = accept(listener())\nprint(len(s.recv(100, MSG_WAITALL)), 20 <= seconds() <= 22)");
  run_until_it_prints(client("s = connected(); print('up')\ntime.sleep(1)\nfor n in range(100): s.send(b'x')\ntime.sleep(60)"));
  cut();
  run->run_for(20 * kSecond);
  EXPECT_EQ(arrived_bytes, "");
  EXPECT_EQ(lost_packets(), 12);  // at 0, 0.2, 0.6, 1.4 and 3 s, then every 2 s
  heal();
  EXPECT_EQ(printed(reader), "100 True\n");
}

TEST_F(SimulatedNetworkTest, AOneWayCutLetsTheRequestThroughAndHoldsTheAnswer) {
  const auto& echo = server("s = accept(listener())\nprint(s.recv(9)); s.send(b'answer')");
  const auto& asker = client("s = connected(); print('up')\ntime.sleep(1); s.send(b'request'); print(read_all(s))");
  run_until_it_prints(asker);
  fate = [](const Packet& packet) { return Fate{.lost = packet.from == 0}; };
  run->run_for(10 * kSecond);
  EXPECT_EQ(echo.output, "b'request'\n");
  EXPECT_EQ(asker.output, "up\n");
  heal();
  EXPECT_EQ(printed(asker), "up\nb'answer'\n");
}

TEST_F(SimulatedNetworkTest, ConnectingAcrossACutTimesOut) {
  server("s = listener(); time.sleep(999)");
  cut();
  EXPECT_EQ(printed(client(R"(
s = socket(); s.setblocking(False)
print(attempt(s.connect, HERE), attempt(s.connect, HERE), attempt(s.send, b'x'))
select.select([], [s], [])
print(errno.errorcode[s.getsockopt(SOL_SOCKET, SO_ERROR)], seconds())
print(attempt(connected), seconds()))")),
            "EINPROGRESS EALREADY EAGAIN\nETIMEDOUT 127\nETIMEDOUT 254\n");
}

TEST_F(SimulatedNetworkTest, ASenderGivesUpAfterItsUserTimeoutOrAQuarterOfAnHour) {
  server("s = listener(); time.sleep(1999)");
  const auto& sender = client(R"(
hasty, patient = connected(), connected()
hasty.setsockopt(IPPROTO_TCP, TCP_USER_TIMEOUT, 5000)
print('up'); time.sleep(1)
hasty.send(b'x'); patient.send(b'x')
print(attempt(hasty.recv, 1), seconds(), attempt(patient.recv, 1), seconds()))");
  run_until_it_prints(sender);
  cut();
  EXPECT_EQ(printed(sender), "up\nETIMEDOUT 6 ETIMEDOUT 925\n");
}

TEST_F(SimulatedNetworkTest, ARefusalComesFromTheHostThatOwnsThePort) {
  simulator().assign_port(7000, 0);
  fate = [](const Packet&) { return Fate{.delay = kSecond}; };
  EXPECT_EQ(printed(client("print(attempt(connected), seconds(), attempt(connected, ('127.0.0.1', 7001)), seconds())")),
            "ECONNREFUSED 2 ECONNREFUSED 2\n");
  ASSERT_EQ(sent.size(), 2U);
  EXPECT_EQ(sent[1].kind, Packet::Kind::reset);
  EXPECT_EQ(sent[1].from, 0U);
}

TEST_F(SimulatedNetworkTest, AFullBacklogDelaysAConnection) {
  server("s = listener(backlog=0); time.sleep(4.5); first = accept(s); time.sleep(9)");
  EXPECT_EQ(printed(client("first = connected(); print(seconds()); second = connected(); print(seconds())")), "0\n5\n");
}

TEST_F(SimulatedNetworkTest, AResetReachesBothEndsAndSparesConnectionsWithinAHost) {
  const auto& inside = server(R"(
s = listener(); near = connected(); near_end = accept(s); far = accept(s)
print(attempt(far.recv, 1), near.send(b'x'), near_end.recv(1)))");
  run->run_for(kSecond);
  const auto& outside = client("s = connected(); print('up'); print(attempt(s.recv, 1), attempt(s.send, b'x'))");
  run_until_it_prints(outside);
  simulator().reset_connections(0);
  EXPECT_EQ(printed(inside), "ECONNRESET 1 b'x'\n");
  EXPECT_EQ(printed(outside), "up\nECONNRESET EPIPE\n");
}

TEST_F(SimulatedNetworkTest, WhatAKilledServerHasWrittenArrivesAndItsPortIsFree) {
  fate = [](const Packet&) { return Fate{.delay = kSecond}; };
  const auto& doomed = server("door = listener(); s = accept(door); s.send(b'last words'); print('sent'); time.sleep(99)");
  const auto& survivor = client("s = connected(); print(read_all(s), s.send(b'x')); time.sleep(3); print(attempt(s.send, b'x'))");
  run_until_it_prints(doomed);
  simulator().kill(doomed.id);
  EXPECT_FALSE(simulator().listening(7000));
  EXPECT_EQ(printed(survivor), "b'last words' 1\nEPIPE\n");
  EXPECT_EQ(printed(python(0, "listener(); print('again')")), "again\n");
}

TEST_F(SimulatedNetworkTest, AServerKilledWithUnreadBytesResets) {
  const auto& doomed = server("s = accept(listener()); select.select([s], [], []); print('unread'); time.sleep(99)");
  const auto& survivor = client("s = connected(); s.send(b'x'); print(attempt(s.recv, 1))");
  run_until_it_prints(doomed);
  simulator().kill(doomed.id);
  EXPECT_EQ(printed(survivor), "ECONNRESET\n");
}

TEST_F(SimulatedNetworkTest, ACutConnectionThatBothEndsHaveClosedFallsSilent) {
  const auto& one = server("s = accept(listener()); time.sleep(1); s.send(b'x')");
  run_until_it_prints(client("s = connected(); print('up'); time.sleep(1); s.send(b'x')"));
  cut();
  EXPECT_EQ(printed(one), "");
  run->run_for(100 * kSecond);
  EXPECT_GT(lost_packets(), 0);
  EXPECT_LE(lost_packets(), 6);
}

TEST_F(SimulatedNetworkTest, AWriterWaitsForASlowReader) {
  const auto& reader = server("s = accept(listener()); time.sleep(5); print(len(read_all(s)))");
  EXPECT_EQ(printed(client(R"(
s = connected(); s.setsockopt(SOL_SOCKET, SO_SNDBUF, 10000)
taken = 0
while not isinstance(count := attempt(s.send, bytes(1000000), MSG_DONTWAIT), str): taken += count; time.sleep(0.01)
print(count, taken, select.select([], [s], [], 1)[1])
print(s.send(bytes(1000000 - taken)), seconds()))")),
            "EAGAIN 151072 []\n848928 5\n");  // the send buffer, doubled, and the receive buffer
  EXPECT_EQ(printed(reader), "1000000\n");
}

TEST_F(SimulatedNetworkTest, DatagramsAreLostDoubledAndReordered) {
  fate = [](const Packet& packet) {
    return Fate{.lost = packet.bytes == "lost",
                .delay = packet.bytes == "late" ? 2 * kSecond : kMillisecond,
                .second_delay = packet.bytes == "twice" ? kSecond : 0};
  };
  const auto& reader =
      server("s = socket(AF_INET, SOCK_DGRAM); s.bind(HERE)\nwhile select.select([s], [], [], 5)[0]: print(s.recv(9).decode())");
  client("s = socket(AF_INET, SOCK_DGRAM)\nfor word in b'late lost twice once'.split(): s.sendto(word, HERE)");
  EXPECT_EQ(printed(reader), "twice\nonce\ntwice\nlate\n");
}

TEST_F(SimulatedNetworkTest, PacketsThatWaitComeInOrderAndAPauseApart) {
  keep_data_for(10 * kSecond, 2 * kSecond);
  const auto& reader = server("s = accept(listener())\nfor part in iter(lambda: s.recv(9), b''): print(part.decode(), seconds())");
  client("s = connected()\nfor word in b'a b c'.split(): s.send(word); time.sleep(1)");
  EXPECT_EQ(printed(reader), "a 10\nb 12\nc 14\n") << "the end of the stream waits behind its data";
}

TEST_F(SimulatedNetworkTest, ADatagramOvertakesOnlyThoseThatAreRefused) {
  lets_in = [this](const tracer::Arrival& arrival) {
    return arrival.at < kSecond && simulator().now() < 10 * kSecond ? std::nullopt : std::optional(2 * kSecond);
  };
  simulator().at(10 * kSecond, [this] { simulator().ask_again(); });
  const auto& reader = server("s = socket(AF_INET, SOCK_DGRAM); s.bind(HERE)\nfor _ in range(4): print(s.recv(9).decode(), seconds())");
  client(
      "s = socket(AF_INET, SOCK_DGRAM)\nfor word, pause in (b'a', 0), (b'b', 5), (b'c', 6), (b'd', 0): s.sendto(word, HERE); "
      "time.sleep(pause)");
  EXPECT_EQ(printed(reader), "c 5\na 10\nb 12\nd 14\n");
}

TEST_F(SimulatedNetworkTest, AResetOfALinkDropsWhatWaitsThereAndSparesOtherLinks) {
  keep_data_for(10 * kSecond, 0);
  const auto& reader = server(R"(
u = socket(AF_INET, SOCK_DGRAM); u.bind(HERE); door = listener(); first, second = accept(door), accept(door)
print(attempt(first.recv, 9), second.recv(9), u.recv(9), select.select([u], [], [], 5)[0]))");
  const std::string sends = "socket(AF_INET, SOCK_DGRAM).sendto(word, HERE); s = connected(); s.send(word); time.sleep(99)";
  python(1, "word = b'lost'; " + sends);
  python(2, "time.sleep(1); word = b'kept'; " + sends);
  run->run_for(5 * kSecond);
  simulator().reset_link(0, 1);
  EXPECT_EQ(printed(reader), "ECONNRESET b'kept' b'kept' []\n");
}

TEST_F(SimulatedNetworkTest, OnlyAConnectedDatagramSocketHearsOfARefusal) {
  simulator().assign_port(7000, 0);
  EXPECT_EQ(printed(client(R"(
s = socket(AF_INET, SOCK_DGRAM)
s.sendto(b'x', HERE); time.sleep(1); print(attempt(s.recv, 1, MSG_DONTWAIT))
s.connect(HERE); s.send(b'x'); print(attempt(s.recv, 1)))")),
            "EAGAIN\nECONNREFUSED\n");
}

TEST_F(SimulatedNetworkTest, HostsShareThePortsAndEachHasEphemeralOnesOfItsOwn) {
  server("s = listener(('::', 7000), AF_INET6, 99); time.sleep(99)");
  const std::string report = "print(attempt(listener), connected().getsockname(), connected(('::1', 7000), AF_INET6).getsockname()[:2])";
  EXPECT_EQ(printed(python(2, report)), "EADDRINUSE ('127.0.0.1', 33650) ('::1', 33651)\n");
  EXPECT_EQ(printed(python(1, report)), "EADDRINUSE ('127.0.0.1', 33209) ('::1', 33210)\n");
}

TEST_F(SimulatedNetworkTest, ANamedUnixSocketServesOnlyItsOwnHostAndGoesWithTheRun) {
  const TemporaryFolder shared;
  const std::string path = (shared.path() / "door").string(), names = "names = ('" + path + "', '\\0door')\n";
  server(names + "doors = [listener(name, AF_UNIX) for name in names]; s = listener(); time.sleep(99)");
  const std::string knock = names + "print(*(attempt(socket(AF_UNIX).connect, name) for name in names))";
  EXPECT_EQ(printed(python(0, knock)), "None None\n");
  EXPECT_EQ(run->remarks().size(), 0U);
  EXPECT_EQ(printed(python(1, knock)), "ENOENT ECONNREFUSED\n");
  EXPECT_EQ(run->remarks().size(), 1U);
  EXPECT_TRUE(std::filesystem::is_socket(path));
  run.reset();
  EXPECT_FALSE(std::filesystem::exists(path));
}

TEST_F(SimulatedNetworkTest, TheOnlyInterfaceIsLoopbackAndLocalhostIsIpv4First) {
  EXPECT_EQ(printed(client(R"(
print(if_nametoindex('lo'), if_indextoname(1), attempt(if_indextoname, 2))
for flags in 0, AI_ADDRCONFIG: print(*(found[4][0] for found in getaddrinfo(b'localhost', 1, 0, SOCK_STREAM, 0, flags))))")),
            "1 lo ENXIO\n127.0.0.1 ::1\n127.0.0.1 ::1\n");
  EXPECT_EQ(run->remarks(), std::vector<std::string>{});
}

TEST_F(SimulatedNetworkTest, AnOptionThatWouldMatterIsRefusedByNumber) {
  EXPECT_EQ(printed(client("print(*(attempt(socket().setsockopt, SOL_SOCKET, SO_RCVLOWAT, value) for value in (1, 9)))")),
            "None ENOPROTOOPT\n");
  ASSERT_EQ(run->remarks().size(), 1U);
  EXPECT_NE(run->remarks()[0].find("socket option 18 of level 1"), std::string::npos);
}

TEST_F(SimulatedNetworkTest, NoProgramReachesASocketOfThisTest) {
  const TemporaryFolder folder;
  std::vector<pollfd> real;
  const auto open_real = [&real](int family, int style, auto& address) {
    const int descriptor = ::socket(family, style | SOCK_CLOEXEC, 0);
    socklen_t size = sizeof address;
    EXPECT_EQ(::bind(descriptor, reinterpret_cast<sockaddr*>(&address), size), 0);
    EXPECT_EQ(::getsockname(descriptor, reinterpret_cast<sockaddr*>(&address), &size), 0);
    EXPECT_TRUE(style == SOCK_DGRAM || ::listen(descriptor, 1) == 0);
    real.push_back({descriptor, POLLIN, 0});
  };
  sockaddr_in tcp{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}}, udp = tcp;
  sockaddr_un local{.sun_family = AF_UNIX};
  (folder.path() / "real").string().copy(local.sun_path, sizeof local.sun_path - 1);
  open_real(AF_INET, SOCK_STREAM, tcp);
  open_real(AF_INET, SOCK_DGRAM, udp);
  open_real(AF_UNIX, SOCK_STREAM, local);

  EXPECT_EQ(printed(client("tcp, udp, path = " + std::to_string(ntohs(tcp.sin_port)) + ", " + std::to_string(ntohs(udp.sin_port)) + ", '" +
                           local.sun_path + R"('
print(attempt(connected, ('127.0.0.1', tcp)), attempt(connected, path, AF_UNIX), socket(AF_INET, SOCK_DGRAM).sendto(b'x', ('127.0.0.1', udp)))
)")),
            "ECONNREFUSED ENOENT 1\n");
  EXPECT_EQ(::poll(real.data(), real.size(), 0), 0);
  for (const pollfd& one : real) ::close(one.fd);
}

tracer::Endpoint endpoint_of_text(const std::string& address) {
  sockaddr_in v4{.sin_family = AF_INET, .sin_port = htons(80)};
  sockaddr_in6 v6{.sin6_family = AF_INET6, .sin6_port = htons(80)};
  if (inet_pton(AF_INET, address.c_str(), &v4.sin_addr) == 1) return tracer::Endpoint::parse({reinterpret_cast<char*>(&v4), sizeof v4});
  EXPECT_EQ(inet_pton(AF_INET6, address.c_str(), &v6.sin6_addr), 1) << address;
  return tracer::Endpoint::parse({reinterpret_cast<char*>(&v6), sizeof v6});
}

TEST(SimulatedAddress, OnlyLoopbackAndWildcardsExistInARun) {
  for (const char* address : {"127.0.0.1", "127.255.3.4", "0.0.0.0", "::", "::1", "::ffff:127.0.0.2"}) {
    EXPECT_TRUE(endpoint_of_text(address).is_local()) << address;
  }
  for (const char* address : {"192.0.2.1", "128.0.0.1", "0.0.0.1", "2001:db8::1", "::2", "::127.0.0.1", "::ffff:192.0.2.1"}) {
    EXPECT_FALSE(endpoint_of_text(address).is_local()) << address;
  }
  EXPECT_EQ(endpoint_of_text("::ffff:192.0.2.1").text(), "192.0.2.1:80");
  EXPECT_EQ(endpoint_of_text("2001:db8::1").text(), "[2001:db8::1]:80");
  EXPECT_THROW(static_cast<void>(tracer::Endpoint::parse(std::string_view("\2\0\0\0", 4))), tracer::Failure);
}

TEST_F(SimulatedNetworkTest, AWriteCanArriveInPieces) {
  fate = [](const Packet&) { return Fate{.split_at = 3}; };
  const SimulatedProgram& reader = server("s = accept(listener()); print(list(iter(lambda: s.recv(100), b'')))");
  client("connected().send(b'abcdefgh')");
  EXPECT_EQ(printed(reader), "[b'abc', b'def', b'gh']\n");
}

TEST_F(SimulatedNetworkTest, AHostWithoutPowerIsSilentUntilItIsBack) {
  const SimulatedProgram& victim = server("l = listener(); all = [accept(l) for _ in range(4)]; time.sleep(1000)");
  const SimulatedProgram& peer = client(R"(
idle, talking, probing, tardy = connected(), connected(), connected(), connected()
for name, value in ((TCP_KEEPIDLE, 5), (TCP_KEEPINTVL, 1), (TCP_KEEPCNT, 2)): probing.setsockopt(IPPROTO_TCP, name, value)
probing.setsockopt(SOL_SOCKET, SO_KEEPALIVE, 1)
print(attempt(probing.recv, 1), seconds())
for name, value in ((TCP_KEEPIDLE, 1), (TCP_KEEPINTVL, 1), (TCP_KEEPCNT, 1)): tardy.setsockopt(IPPROTO_TCP, name, value)
tardy.setsockopt(SOL_SOCKET, SO_KEEPALIVE, 1)
print(attempt(tardy.recv, 1), seconds())
late = socket(); late.settimeout(2)
try: late.connect(HERE)
except TimeoutError: print('no answer')
talking.send(b'x')
print(attempt(talking.recv, 1), seconds() >= 20, select.select([idle], [], [], 100)[0])
)");
  run->run_for(kSecond);
  simulator().go_silent(0);
  simulator().kill(victim.id);
  run->run_for(19 * kSecond);
  run->run("true");
  EXPECT_EQ(printed(peer), "ETIMEDOUT 8\nETIMEDOUT 10\nno answer\nECONNRESET True []\n");
}

TEST_F(SimulatedNetworkTest, AHostWithoutPowerMayLoseTheEndOfAStream) {
  fate = [](const Packet& packet) { return Fate{.delay = packet.bytes == "b" ? 5 * kSecond : kMillisecond}; };
  const SimulatedProgram& victim = server(R"(
s = accept(listener())
for part in (b'a', b'b', b'c'): s.send(part); time.sleep(0.1)
s.close(); time.sleep(1000))");
  const SimulatedProgram& peer = client("s = connected(); print(s.recv(9), select.select([s], [], [], 20)[0])");
  run->run_for(2 * kSecond);
  simulator().go_silent(0);
  simulator().lose_in_flight(0, 1);
  simulator().kill(victim.id);
  EXPECT_EQ(printed(peer), "b'a' []\n");
}

TEST_F(SimulatedNetworkTest, AConnectEndsAlthoughItsPeerLosesPowerTwice) {
  fate = [](const Packet& /*packet*/) { return Fate{.delay = 2 * kSecond}; };
  const SimulatedProgram& victim = server("l = listener(); time.sleep(1000)");
  const SimulatedProgram& peer = client("print(attempt(connected), seconds() < 20)");
  run->run_for(kSecond);  // the SYN is on its way
  simulator().go_silent(0);
  simulator().kill(victim.id);
  run->run_for(3 * kSecond);
  simulator().go_silent(0);
  run->run("true");
  EXPECT_EQ(printed(peer), "ECONNREFUSED True\n");
}

}  // namespace
}  // namespace clio::test
