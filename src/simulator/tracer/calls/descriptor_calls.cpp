// Closing, duplicating and controlling descriptors. The kernel chooses every number, so the process's table of descriptors and the real
// placeholders change together, close-on-exec flags included.
#include <linux/close_range.h>
#include <linux/sockios.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>

#include <cerrno>
#include <cstddef>

#include "src/simulator/tracer/calls/families.hpp"
#include "src/simulator/tracer/calls/pipes.hpp"
#include "src/simulator/tracer/kernel.hpp"
#include "src/simulator/tracer/network/interfaces.hpp"

namespace clio::tracer {
namespace {

bool is_simulated_file(const std::shared_ptr<Description>& file) { return file && !file->is_real(); }

Outcome close_descriptor(Call& call) {
  call.descriptors().erase(call.integer(0));
  return pass();
}

Outcome close_descriptor_range(Call& call) {
  const auto first = static_cast<unsigned>(call.argument(0)), last = static_cast<unsigned>(call.argument(1));
  const auto flags = static_cast<unsigned>(call.argument(2));
  if ((flags & CLOSE_RANGE_UNSHARE) != 0) return call.refuse(EINVAL, "uses CLOSE_RANGE_UNSHARE, which the simulator does not support");
  if (const long result = call.execute(); result < 0) return answer(result);
  const auto in_range = [&](const auto& entry) {
    return static_cast<unsigned>(entry.first) >= first && static_cast<unsigned>(entry.first) <= last;
  };
  if ((flags & CLOSE_RANGE_CLOEXEC) == 0) std::erase_if(call.descriptors(), in_range);
  for (auto& entry : call.descriptors()) entry.second.close_on_exec |= in_range(entry);
  return answer(0);
}

/// Any call that returns a copy of its first argument, which may replace another descriptor.
Outcome duplicate_descriptor(Call& call, bool close_on_exec) {
  const long result = call.execute();
  const auto copy = static_cast<int>(result);
  if (result < 0 || copy == call.integer(0)) return answer(result);
  if (call.file()) {
    call.descriptors()[copy] = {call.file(), close_on_exec};
  } else {
    call.descriptors().erase(copy);
  }
  return answer(result);
}

Outcome set_close_on_exec(Call& call, bool close_on_exec) {
  if (const auto entry = call.descriptors().find(call.integer(0)); entry != call.descriptors().end()) {
    entry->second.close_on_exec = close_on_exec;
  }
  return pass();
}

Outcome change_status_flags(Call& call, int which, int to) {
  const std::shared_ptr<Description>& file = call.file();
  if ((which & to & O_ASYNC) != 0) call.remark("requests SIGIO, which the simulator never sends");
  if (file) file->flags = (file->flags & ~which) | (to & which);
  if (is_simulated_file(file)) return answer(0);
  // What the real file system makes of O_DIRECT differs between machines.
  return (to & O_DIRECT) == 0 ? pass()
                              : answer(call.execute(SYS_fcntl, {call.argument(0), F_SETFL, call.argument(2) & ~std::uint64_t{O_DIRECT}}));
}

Outcome tell_status_flags(Call& call) {
  const std::shared_ptr<Description>& file = call.file();
  if (is_simulated_file(file)) return answer(file->flags);
  const int not_real = file ? file->flags & (O_SYNC | O_DIRECT) : 0;
  return not_real == 0 ? pass() : answer(call.execute() | not_real);
}

/// Locks are the kernel's, but nobody may sleep there: the call is made without waiting, again and again in virtual time.
Outcome wait_for_file_lock(Call& call, long attempt) {
  if (attempt != -EAGAIN && attempt != -EACCES) return answer(attempt);
  const auto retry = std::make_shared<WaitList>();
  call.agenda().at(call.now() + (call.has_waited() ? 5 * kMillisecond : 100 * kMicrosecond), [retry] { retry->wake(); });
  call.watch(*retry);
  return call.wait(Call::Signals::restart);
}

Outcome lock_whole_file(Call& call) {
  if ((call.integer(1) & LOCK_EX) != 0) call.kernel().files().before_exclusive_lock(call, call.integer(0));
  if ((call.integer(1) & (LOCK_NB | LOCK_UN)) != 0) return pass();
  return wait_for_file_lock(call, call.execute(SYS_flock, {call.argument(0), call.argument(1) | LOCK_NB}));
}

Outcome lock_file_range(Call& call, std::uint64_t command) {
  return wait_for_file_lock(call, call.execute(SYS_fcntl, {call.argument(0), command, call.argument(2)}));
}

/// The holder's real id differs between runs. Linux says 0 for a holder that the caller cannot see.
Outcome find_file_lock(Call& call) {
  const long result = call.execute();
  if (result < 0) return answer(result);
  const auto lock = call.get<struct flock>(call.argument(2));
  if (lock.l_type == F_UNLCK || lock.l_pid <= 0) return answer(result);
  pid_t holder = 0;
  for (const Process* process : call.kernel().processes().of(call.host()))
    holder = process->real_id == lock.l_pid && !process->status ? process->id : holder;
  call.put(call.argument(2) + offsetof(struct flock, l_pid), holder);
  return answer(result);
}

Outcome control_descriptor(Call& call) {
  const std::shared_ptr<Description>& file = call.file();
  switch (const int command = call.integer(1)) {
    case F_DUPFD:
    case F_DUPFD_CLOEXEC: return file ? duplicate_descriptor(call, command == F_DUPFD_CLOEXEC) : pass();
    case F_SETFD: return set_close_on_exec(call, (call.integer(2) & FD_CLOEXEC) != 0);
    case F_GETFL: return tell_status_flags(call);
    case F_SETFL: return change_status_flags(call, O_APPEND | O_NONBLOCK | O_ASYNC | O_DIRECT | O_NOATIME, call.integer(2));
    case F_GETPIPE_SZ:
    case F_SETPIPE_SZ: return control_pipe_size(call);
    case F_GETLK:
    case F_OFD_GETLK: return find_file_lock(call);
    case F_SETLKW: return lock_file_range(call, F_SETLK);
    case F_OFD_SETLKW: return lock_file_range(call, F_OFD_SETLK);
    case F_SETOWN:
    case F_SETOWN_EX:
    case F_SETSIG: return is_open(call, call.integer(0)) ? answer(0) : fail(EBADF);
    case F_GETFD:
    case F_GETOWN:
    case F_GETOWN_EX:
    case F_GETSIG:
    case F_SETLK:
    case F_OFD_SETLK:
    case F_ADD_SEALS:
    case F_GET_SEALS:
    case F_GET_RW_HINT:
    case F_SET_RW_HINT: return pass();
    default: return call.refuse(EINVAL, "uses fcntl command " + std::to_string(command) + ", which the simulator does not support");
  }
}

Outcome count_unread_bytes(Call& call) {
  if (!is_simulated_file(call.file())) return pass();
  if (!call.file()->counts_unread()) return fail(ENOTTY);
  call.put(call.argument(2), static_cast<int>(call.file()->unread()));
  return answer(0);
}

Outcome control_device(Call& call) {
  const auto request = static_cast<unsigned>(call.argument(1));
  switch (request) {
    case FIOCLEX:
    case FIONCLEX: return set_close_on_exec(call, request == FIOCLEX);
    case FIONBIO: return change_status_flags(call, O_NONBLOCK, call.get<int>(call.argument(2)) != 0 ? O_NONBLOCK : 0);
    case FIOASYNC: return change_status_flags(call, O_ASYNC, call.get<int>(call.argument(2)) != 0 ? O_ASYNC : 0);
    case FIONREAD: return count_unread_bytes(call);
    default: break;
  }
  if (!is_open(call, call.integer(0))) return fail(EBADF);
  if (request == SIOCOUTQ && call.file() && call.file()->type() == S_IFSOCK)
    return call.put(call.argument(2), static_cast<int>(call.file()->unsent())), answer(0);
  // Nothing is a terminal, and no file system has extras such as clones. Programs expect both answers.
  if (_IOC_TYPE(request) == _IOC_TYPE(TCGETS)) return fail(ENOTTY);
  if (!is_simulated_file(call.file())) return call.refuse_silently(ENOTTY);
  if (call.file()->type() == S_IFSOCK && request >= SIOCGIFNAME && request <= SIOCGIFTXQLEN) return control_interface(call);
  return call.refuse(ENOTTY, "uses ioctl request " + std::to_string(request) + ", which the simulator does not support");
}

}  // namespace

void add_descriptor_calls(CallTable& table) {
  table.handle({SYS_close}, close_descriptor);
  table.handle({SYS_close_range}, close_descriptor_range);
  table.handle({SYS_dup, SYS_dup2}, [](Call& call) { return duplicate_descriptor(call, false); });
  table.handle({SYS_dup3}, [](Call& call) { return duplicate_descriptor(call, (call.integer(2) & O_CLOEXEC) != 0); });
  table.handle({SYS_fcntl}, control_descriptor);
  table.handle({SYS_flock}, lock_whole_file);
  table.handle({SYS_ioctl}, control_device);
}

}  // namespace clio::tracer
