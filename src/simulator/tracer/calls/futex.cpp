// futex(2), without priority inheritance, and set_robust_list(2).
#include "src/simulator/tracer/calls/futex.hpp"

#include <linux/futex.h>
#include <sys/syscall.h>

#include <cerrno>
#include <climits>

#include "src/simulator/tracer/calls/families.hpp"
#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

constexpr Address kOffsetInPage = 0xfff;

void wake_waiter(Kernel& kernel, Thread& thread) {
  thread.futex->woken = true;
  kernel.scheduler().wake(thread);
}

/// Another process may map the word at another address, but at the same place in its page. To wake too many threads is allowed.
int wake_other_processes(Kernel& kernel, const Process& waker, Address address) {
  int woken = 0;
  for (const Process* process : kernel.processes().of(waker.host)) {
    if (process == &waker) continue;
    for (const std::unique_ptr<Thread>& thread : process->threads) {
      const std::optional<FutexWait>& wait = thread->futex;
      if (wait && wait->shared && !wait->woken && ((wait->address ^ address) & kOffsetInPage) == 0) wake_waiter(kernel, *thread), ++woken;
    }
  }
  return woken;
}

int wake_everywhere(Call& call, const FutexWait& like, int count) {
  const int here = wake_futex(call.kernel(), call.process(), like, count);
  return like.shared && here < count ? std::min(count, here + wake_other_processes(call.kernel(), call.process(), like.address)) : here;
}

Outcome wait_on_futex(Call& call, const FutexWait& wait, bool absolute) {
  std::optional<FutexWait>& mine = call.thread().futex;
  const bool timed = call.argument(3) != 0;
  if (!mine) {
    const Nanos timeout = timed ? nanos_of(call.get<timespec>(call.argument(3))) : kNever;
    if (timeout < 0 || wait.bits == 0) return fail(EINVAL);
    if (call.get<int>(wait.address) != call.integer(2)) return fail(EAGAIN);
    mine = wait;
    mine->timeout = timeout;
  }
  if (mine->woken) return answer(0);
  const clockid_t clock = (call.integer(1) & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  if (absolute ? call.times_out_at(clock, mine->timeout) : call.times_out_after(mine->timeout)) return fail(ETIMEDOUT);
  return call.wait(timed ? Call::Signals::interrupt : Call::Signals::restart);
}

Outcome futex_call(Call& call) {
  const int operation = call.integer(1) & FUTEX_CMD_MASK;
  FutexWait wait{.address = call.argument(0), .shared = (call.integer(1) & FUTEX_PRIVATE_FLAG) == 0, .since = call.now()};
  if (operation == FUTEX_WAIT_BITSET || operation == FUTEX_WAKE_BITSET) wait.bits = static_cast<std::uint32_t>(call.argument(5));
  switch (operation) {
    case FUTEX_WAIT:
    case FUTEX_WAIT_BITSET: return wait_on_futex(call, wait, operation == FUTEX_WAIT_BITSET);
    case FUTEX_WAKE:
    case FUTEX_WAKE_BITSET: return answer(wake_everywhere(call, wait, std::max(call.integer(2), 1)));
    case FUTEX_CMP_REQUEUE:
      if (call.get<int>(wait.address) != call.integer(5)) return fail(EAGAIN);
      [[fallthrough]];
    case FUTEX_REQUEUE: return answer(wake_everywhere(call, wait, INT_MAX));  // those that would be moved wake early, and wait again
    default: return call.refuse(ENOSYS, "uses futex operation " + std::to_string(operation) + ", which the simulator does not support");
  }
}

/// The kernel cannot do this itself, because the word holds the id that programs see.
void mark_owner_as_dead(Kernel& kernel, Thread& thread, Address address) {
  std::uint32_t word = 0;
  if (!thread.tracee.read(address, &word, sizeof word) || (word != 0 && (word & FUTEX_TID_MASK) != static_cast<std::uint32_t>(thread.id)))
    return;
  if (word != 0) {  // else it has unlocked, and may not have woken anybody yet
    word = (word & FUTEX_WAITERS) | FUTEX_OWNER_DIED;
    (void)thread.tracee.write(address, &word, sizeof word);
  }
  wake_futex(kernel, thread.process, {.address = address}, INT_MAX);
  wake_other_processes(kernel, thread.process, address);
}

Outcome set_robust_list_call(Call& call) {
  if (call.argument(1) != sizeof(robust_list_head)) return fail(EINVAL);
  return call.thread().robust_list = call.argument(0), answer(0);
}

}  // namespace

void release_robust_locks(Kernel& kernel, Thread& thread) {
  struct {
    Address first, offset, pending;
  } head{};  // as robust_list_head; the lowest bit of a pointer is a flag
  const Address list = std::exchange(thread.robust_list, 0);
  if (list == 0 || !thread.tracee.read(list, &head, sizeof head)) return;
  Address entry = head.first & ~1ULL;
  for (int seen = 0; entry != list && seen < ROBUST_LIST_LIMIT; ++seen, entry &= ~1ULL) {
    mark_owner_as_dead(kernel, thread, entry + head.offset);
    if (!thread.tracee.read(entry, &entry, sizeof entry)) break;
  }
  if (head.pending != 0) mark_owner_as_dead(kernel, thread, (head.pending & ~1ULL) + head.offset);
}

void release_robust_locks(Kernel& kernel, Process& process) {
  for (const std::unique_ptr<Thread>& thread : process.threads) release_robust_locks(kernel, *thread);
}

int wake_futex(Kernel& kernel, Process& process, const FutexWait& like, int count) {
  for (int woken = 0;; ++woken) {
    Thread* first = nullptr;
    for (const std::unique_ptr<Thread>& thread : process.threads) {
      const std::optional<FutexWait>& wait = thread->futex;
      if (!wait || wait->woken || wait->address != like.address || (wait->bits & like.bits) == 0) continue;
      if (first == nullptr || wait->since < first->futex->since) first = thread.get();
    }
    if (first == nullptr || woken == count) return woken;
    wake_waiter(kernel, *first);
  }
}

void add_futex_calls(CallTable& table) {
  table.handle({SYS_futex}, futex_call);
  table.handle({SYS_set_robust_list}, set_robust_list_call);
  table.leave_untraced({SYS_membarrier});
}

}  // namespace clio::tracer
