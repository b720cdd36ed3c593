// What a command has started can be found, stopped, and told from others by its connections.
#include "src/simulator/runtime/process_tree.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <csignal>
#include <fstream>
#include <string>
#include <thread>

#include "src/simulator/runtime/client_process.hpp"

namespace clio {
namespace {

using boost::asio::ip::tcp;

/// R, S, T, ...: /proc/PID/stat has it behind the name.
char state_of(pid_t process) {
  std::string text;
  std::getline(std::ifstream("/proc/" + std::to_string(process) + "/stat"), text);
  const std::size_t name = text.rfind(')');
  return name == std::string::npos ? '-' : text[name + 2];
}

TEST(ProcessTree, SignalsAllThatACommandHasStarted) {
  ClientProcess process = ClientProcess::start("sleep 60 & sleep 60 & wait", {}).value();
  const auto command = [] { return children_of(children_of(getpid()).front()); };  // below its guard
  const auto sleepers = [&] { return command().empty() ? std::vector<pid_t>() : children_of(command().front()); };
  while (sleepers().size() < 2) std::this_thread::yield();
  const std::vector<pid_t> found = sleepers();
  process.signal(SIGSTOP);
  for (const pid_t sleeper : found) {
    while (state_of(sleeper) != 'T') std::this_thread::yield();
  }
  process.end();
  EXPECT_TRUE(children_of(getpid()).empty());
}

TEST(ProcessTree, TellsWhoHoldsAConnection) {
  boost::asio::io_context io;
  tcp::acceptor acceptor(io, tcp::endpoint(boost::asio::ip::address_v4::loopback(), 0));
  tcp::socket opener(io);
  opener.connect(acceptor.local_endpoint());
  const std::uint16_t from = opener.local_endpoint().port(), to = acceptor.local_endpoint().port();
  const std::uint64_t connection = connection_between(from, to);
  EXPECT_NE(connection, 0u);
  const auto holds = [&](const std::vector<std::uint64_t>& sockets) { return std::count(sockets.begin(), sockets.end(), connection) > 0; };
  EXPECT_TRUE(holds(sockets_of_descendants(getppid()))) << "this process does, and its parent has started it";
  const ClientProcess other = ClientProcess::start("sleep 60", {}).value();
  while (holds(other.sockets())) std::this_thread::yield();  // until it has become a program of its own
  EXPECT_EQ(connection_between(to, to), 0u);
}

}  // namespace
}  // namespace clio
