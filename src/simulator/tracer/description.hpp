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

/// Pieces of a program's memory.
using Buffers = std::vector<iovec>;

/// An open file description that the simulator knows of. Sockets, pipes, epoll sets and the like exist only here; the program's real
/// descriptor is a placeholder that keeps the number taken. The destructor is the last close.
class Description : public std::enable_shared_from_this<Description> {
 public:
  Description() = default;
  Description(const Description&) = delete;
  Description& operator=(const Description&) = delete;
  virtual ~Description() = default;

  /// What poll(2) would report now.
  [[nodiscard]] virtual unsigned events() const = 0;
  /// All of read(2) and readv(2), waiting included.
  [[nodiscard]] virtual Outcome read(Call& call, const Buffers& into);
  /// All of write(2) and writev(2), waiting and SIGPIPE included.
  [[nodiscard]] virtual Outcome write(Call& call, const Buffers& from);
  /// For fstat(2): S_IFSOCK, S_IFIFO, S_IFCHR, or 0 for the likes of epoll. S_IFREG and S_IFDIR mean that the descriptor is real, and
  /// that calls which the simulator has no reason to answer go to the kernel.
  [[nodiscard]] virtual mode_t type() const { return 0; }
  /// As Command::by_lines.
  [[nodiscard]] virtual bool looks_like_terminal() const { return false; }
  /// For FIONREAD.
  [[nodiscard]] virtual bool counts_unread() const { return type() != 0; }
  [[nodiscard]] virtual std::size_t unread() const { return 0; }
  /// For SIOCOUTQ.
  [[nodiscard]] virtual std::size_t unsent() const { return 0; }

  [[nodiscard]] bool blocks() const { return (flags & O_NONBLOCK) == 0; }
  [[nodiscard]] bool is_real() const { return type() == S_IFREG || type() == S_IFDIR; }

  int flags = O_RDWR;  ///< of F_GETFL
  ino_t number = 0;    ///< of its inode; 0 until a program asks
  WaitList watchers;   ///< wake it whenever the kernel would wake the file's wait queue: edge-triggered epoll relies on that
};

/// A process's descriptors that the simulator knows of. Any other is the kernel's, and never blocks.
struct Descriptor {
  std::shared_ptr<Description> description;
  bool close_on_exec = false;
};
using Descriptors = std::map<int, Descriptor>;

/// Whether the program has this descriptor, be it the simulator's or the kernel's.
[[nodiscard]] bool is_open(const Call& call, int descriptor);

}  // namespace clio::tracer
