// A real file that is sent over a socket stays one open file, with one position. The tracer holds it meanwhile (pidfd_getfd(2)), and hands
// it to the receiver through a pair of real sockets that only the two of them have.
//
// Tested by tests/simulator/tracer/conformance_test.cpp.
#include "src/simulator/tracer/network/passed_file.hpp"

#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>

#include "src/simulator/tracer/network/raw_bytes.hpp"
#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {
namespace {

/// The tracer's own descriptor for one of a program's.
class HeldFile final : public Description {
 public:
  HeldFile(const Call& call, int descriptor) : description(call.description(descriptor)) {
    const auto process = static_cast<int>(syscall(SYS_pidfd_open, call.process().real_id, 0));
    real = static_cast<int>(syscall(SYS_pidfd_getfd, process, descriptor, 0));
    ::close(process);
    if (real >= 0) return;
    call.remark("passes a file descriptor over a socket; to support that, the simulator needs pidfd_getfd (Linux 5.6 or later)");
    throw Failure{EOPNOTSUPP};
  }
  ~HeldFile() override { ::close(real); }
  HeldFile(const HeldFile&) = delete;
  HeldFile& operator=(const HeldFile&) = delete;

  [[nodiscard]] unsigned events() const override { return 0; }

  int real = -1;
  const std::shared_ptr<Description> description;  ///< what the simulator knows of it; may be null
};

std::string control_message_with(int descriptor) {
  std::string control = raw_bytes(cmsghdr{.cmsg_len = CMSG_LEN(sizeof descriptor), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS});
  control += raw_bytes(descriptor);
  control.resize(CMSG_SPACE(sizeof descriptor));
  return control;
}

/// Returns the program's new descriptor, or a negative number.
long receive_really(Call& call, const std::array<int, 2>& pair, int held) {
  std::string control = control_message_with(held);
  msghdr message{.msg_control = control.data(), .msg_controllen = control.size()};
  if (::sendmsg(HeldFile(call, pair[0]).real, &message, 0) < 0) return -1;
  const Address place = call.scratch(control_message_with(-1));
  message.msg_control = from_raw_bytes<void*>(raw_bytes(place));
  (void)call.execute(SYS_recvmsg, {static_cast<std::uint64_t>(pair[1]), call.scratch(raw_bytes(message)), MSG_DONTWAIT});
  return call.get<int>(place + CMSG_LEN(0));
}

}  // namespace

std::shared_ptr<Description> right_to_pass(const Call& call, int descriptor) {
  std::shared_ptr<Description> description = call.description(descriptor);
  if (description && !description->is_real()) return description;
  if (!is_open(call, descriptor)) throw Failure{EBADF};
  return std::make_shared<HeldFile>(call, descriptor);
}

int install_right(Call& call, const std::shared_ptr<Description>& right, bool close_on_exec) {
  const auto* const file = dynamic_cast<const HeldFile*>(right.get());
  if (file == nullptr) return call.install(right, close_on_exec);
  const Address place = call.scratch(raw_bytes(std::array<int, 2>{}));
  if (call.execute(SYS_socketpair, {AF_UNIX, SOCK_DGRAM, 0, place}) < 0) throw Failure{EMFILE};
  const auto pair = call.get<std::array<int, 2>>(place);
  const long received = receive_really(call, pair, file->real);
  const auto close_there = [&](long descriptor) { (void)call.execute(SYS_close, {static_cast<std::uint64_t>(descriptor)}); };
  for (const int end : pair) close_there(end);
  if (received < 0) throw Failure{EMFILE};
  // The pair had the lowest numbers.
  const std::uint64_t duplicate = close_on_exec ? F_DUPFD_CLOEXEC : F_DUPFD;
  const auto number = static_cast<int>(call.execute(SYS_fcntl, {static_cast<std::uint64_t>(received), duplicate, 0}));
  close_there(received);
  if (file->description) call.descriptors()[number] = {file->description, close_on_exec};
  return number;
}

}  // namespace clio::tracer
