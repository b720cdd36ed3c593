// Making threads and processes, and waiting for children.
#include <sched.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <cerrno>

#include "src/simulator/tracer/calls/families.hpp"
#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

constexpr std::uint64_t kUnsupportedCloneFlags = CLONE_UNTRACED | CLONE_PIDFD | CLONE_PARENT | CLONE_NEWNS | CLONE_NEWCGROUP |
                                                 CLONE_NEWUTS | CLONE_NEWIPC | CLONE_NEWUSER | CLONE_NEWPID | CLONE_NEWNET;
/// The simulator does these itself. After vfork the real parent would wait in the kernel, where the tracer cannot reach it.
constexpr std::uint64_t kSimulatedCloneFlags = CLONE_VFORK | CLONE_PARENT_SETTID | CLONE_CHILD_SETTID | CLONE_CHILD_CLEARTID;

/// The parent of a vfork waits until its child, whose id is the call's progress, no longer uses its memory.
Outcome await_memory(Call& call) {
  const auto child = static_cast<int>(call.progress);
  for (const Process* process : call.kernel().processes().of(call.host())) {
    if (process->id == child && process->borrows_memory) return call.watch(call.process().children), call.wait(Call::Signals::stay);
  }
  return answer(child);
}

/// The arguments are those of clone(2): flags, stack, the parent's place for the id, and two whose order depends on the processor.
Outcome clone_call(Call& call, std::array<std::uint64_t, 6> arguments) {
  if (call.has_waited()) return await_memory(call);
  const std::uint64_t flags = arguments[0];
  if ((flags & kUnsupportedCloneFlags) != 0)
    return call.refuse(EINVAL, "calls clone to create a namespace or a pidfd, which the simulator does not support");
  if ((flags & CSIGNAL) > Process::kSignalMax) return fail(EINVAL);
  arguments[0] &= ~kSimulatedCloneFlags;
  const long real_id = call.execute(SYS_clone, arguments);
  if (real_id < 0) return answer(real_id);
  Thread& child = call.kernel().processes().add_clone(call.thread(), static_cast<pid_t>(real_id), flags);
  if ((flags & CLONE_CHILD_SETTID) != 0) (void)child.tracee.write(arguments[processor::kChildIdArgument], &child.id, sizeof child.id);
  if ((flags & CLONE_CHILD_CLEARTID) != 0) child.cleared_at_exit = arguments[processor::kChildIdArgument];
  if ((flags & CLONE_PARENT_SETTID) != 0) call.put(arguments[2], child.id);
  call.progress = static_cast<std::size_t>(child.id);
  return (flags & CLONE_VFORK) != 0 ? await_memory(call) : answer(child.id);
}

/// `which` is as for waitpid(2). `tell` gets a child and its wait status, or null if there is no news and the call does not wait.
template <class Tell>
Outcome wait_for_child(Call& call, int which, int options, Address usage, Tell tell) {
  const int group = which == 0 ? call.process().group : -which;
  bool any = false;
  for (Process* child : call.kernel().processes().of(call.host())) {
    if (child->parent != &call.process() || (which > 0 ? child->id != which : which != -1 && child->group != group)) continue;
    any = true;
    if (!child->status && child->change && (options & (child->stopped ? WSTOPPED : WCONTINUED)) != 0) {
      const int change = *child->change;
      if ((options & WNOWAIT) == 0) child->change.reset();
      return tell(child, change);
    }
    if (!child->status || (options & WEXITED) == 0) continue;
    if ((options & WNOWAIT) == 0) {
      call.execute(SYS_wait4, {static_cast<std::uint64_t>(child->real_id), 0, WNOHANG | __WALL});
      call.kernel().processes().remove(*child);
    }
    call.put(usage, rusage{});
    return tell(child, *child->status);
  }
  if (!any) return fail(ECHILD);
  if ((options & WNOHANG) != 0) return tell(nullptr, 0);
  call.watch(call.process().children);
  return call.wait(Call::Signals::restart);
}

Outcome wait4_call(Call& call) {
  return wait_for_child(call, call.integer(0), call.integer(2) | WEXITED, call.argument(3), [&](const Process* child, int status) {
    if (child != nullptr) call.put(call.argument(1), status);
    return answer(child != nullptr ? child->id : 0);
  });
}

Outcome waitid_call(Call& call) {
  const int kind = call.integer(0);
  if (kind != P_ALL && kind != P_PID && kind != P_PGID) return fail(EINVAL);
  const int which = kind == P_ALL ? -1 : kind == P_PID ? call.integer(1) : -call.integer(1);
  return wait_for_child(call, which, call.integer(3), call.argument(4), [&](const Process* child, int status) {
    call.put(call.argument(2), child != nullptr ? news_of_child(*child, status) : signal_from(0, 0, 0));
    return answer(0);
  });
}

}  // namespace

void add_child_calls(CallTable& table) {
  table.handle({SYS_clone}, [](Call& call) { return clone_call(call, call.arguments()); });
  table.handle({SYS_fork}, [](Call& call) { return clone_call(call, {SIGCHLD}); });
  table.handle({SYS_vfork}, [](Call& call) { return clone_call(call, {CLONE_VM | CLONE_VFORK | SIGCHLD}); });
  table.handle({SYS_wait4}, wait4_call);
  table.handle({SYS_waitid}, waitid_call);
  table.leave_out({SYS_clone3, SYS_pidfd_open, SYS_pidfd_send_signal});
}

}  // namespace clio::tracer
