#pragma once

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/types.h>
#include <sys/uio.h>

#include <cstddef>
#include <map>
#include <memory>
#include <vector>

#include "src/simulator/tracer/wait_list.hpp"

namespace clio::tracer {

class Call;
struct Outcome;

/// A list of address ranges in a simulated program's memory.
using Buffers = std::vector<iovec>;

/// An open file description that the simulator tracks. The last close destroys it.
/// Sockets, pipes, epoll sets and the like exist only in the simulator's own process (the tracer). For these, the program holds a dummy
/// descriptor that only reserves the number.
class Description : public std::enable_shared_from_this<Description> {
 public:
  Description() = default;
  Description(const Description&) = delete;
  Description& operator=(const Description&) = delete;
  virtual ~Description() = default;

  /// What poll(2) would report now.
  [[nodiscard]] virtual unsigned events() const = 0;
  /// Implements read(2) and readv(2), including waiting.
  [[nodiscard]] virtual Outcome read(Call& call, const Buffers& into);
  /// Implements write(2) and writev(2), including waiting and SIGPIPE.
  [[nodiscard]] virtual Outcome write(Call& call, const Buffers& from);
  /// Returns the file type that fstat(2) reports, or 0 for an object without a type, such as an epoll set. S_IFREG and S_IFDIR are reserved
  /// for real files and directories, on which the real kernel executes most calls.
  [[nodiscard]] virtual mode_t type() const { return 0; }
  /// True if fstat(2) should report the file as a terminal, which makes glibc flush each line (Command::by_lines).
  [[nodiscard]] virtual bool looks_like_terminal() const { return false; }
  /// Whether the file supports the ioctl FIONREAD, and the number of bytes that FIONREAD reports.
  [[nodiscard]] virtual bool counts_unread() const { return type() != 0; }
  [[nodiscard]] virtual std::size_t unread() const { return 0; }
  /// The number of bytes that the ioctl SIOCOUTQ reports.
  [[nodiscard]] virtual std::size_t unsent() const { return 0; }

  [[nodiscard]] bool blocks() const { return (flags & O_NONBLOCK) == 0; }
  [[nodiscard]] bool is_real() const { return type() == S_IFREG || type() == S_IFDIR; }

  int flags = O_RDWR;  ///< the access mode and the status flags, as defined for F_GETFL
  ino_t number = 0;    ///< the inode number; 0 until a program requests it
  WaitList watchers;   ///< must be woken whenever Linux would wake the file's waiters; otherwise edge-triggered epoll misses events
};

/// A file descriptor that the simulator tracks. All other descriptors are handled by the real kernel and never block.
struct Descriptor {
  std::shared_ptr<Description> description;
  bool close_on_exec = false;
};
using Descriptors = std::map<int, Descriptor>;

/// True if the program has this descriptor open, whether it is simulated or real.
[[nodiscard]] bool is_open(const Call& call, int descriptor);

}  // namespace clio::tracer
