// Which refused calls may be why a program has failed.
#include "tests/simulator/tracer/simulated.hpp"

namespace clio::test {
namespace {

class RefusedCalls : public SimulatorTest {
 protected:
  /// Those of a command that goes on running for a second, as "name error ".
  static std::string of(const std::string& command) {
    Simulated simulated;
    const SimulatedProgram& program = simulated.start(command + "\nsleep 9");
    simulated.run_for(tracer::kSecond);
    std::string all;
    for (const tracer::RefusedCall& call : simulated.simulator().refused_calls(program.id)) all += call.name + " " + call.error + " ";
    return all;
  }
  /// The statements can use syscall(). Python fails after them.
  static std::string of_python(const std::string& statements) {
    return of(python_with_os("import ctypes, socket, threading, time\nsyscall = ctypes.CDLL(None).syscall\n" + statements + "\n_exit(1)"));
  }
};

TEST_F(RefusedCalls, AreNamedAlsoWhereNoRemarkIs) {
  EXPECT_EQ(of_python("syscall(425, 8, 0)"), "io_uring_setup ENOSYS ");
  EXPECT_EQ(of_python("syscall(435, 0, 0)"), "clone3 ENOSYS ");
  EXPECT_EQ(of_python("pidfd_open(getpid())"), "pidfd_open ENOSYS ");
  EXPECT_EQ(of_python("setxattr('.', 'user.a', b'1')"), "setxattr EOPNOTSUPP ");
  EXPECT_EQ(of_python("splice(0, 1, 1)"), "splice EINVAL ");
  EXPECT_EQ(of_python("socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, 4)"), "socket EPROTONOSUPPORT ");
  EXPECT_EQ(of_python("mkfifo('fifo')"), "mknodat EPERM ");
}

TEST_F(RefusedCalls, LeaveOutWhatTheProgramDoesWithout) {
  EXPECT_EQ(of_python("threading.Thread().start()\nopen('missing', O_RDONLY)"), "");
  EXPECT_EQ(of("echo a >a; cp -a a b; ls -l"), "");
  EXPECT_EQ(of_python("syscall(425, 8, 0)\nlistener = socket.create_server(('127.0.0.1', 7000))\ntime.sleep(0.01)\n"
                      "client = socket.create_connection(('127.0.0.1', 7000))\nlistener.accept()"),
            "");
}

}  // namespace
}  // namespace clio::test
