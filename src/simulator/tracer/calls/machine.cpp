// What would tell programs about the real machine: randomness, cores, memory, usage. Each host has Options::cores and 8 GiB.
#include <linux/capability.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/utsname.h>

#include <cerrno>

#include "src/simulator/tracer/calls/families.hpp"
#include "src/simulator/tracer/kernel.hpp"
#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {
namespace {

constexpr std::size_t kRandomBytesMax = std::size_t{1} << 25;  // of one call, as in getrandom(2)
constexpr unsigned long kHostMemoryBytes = 8UL << 30;
constexpr long kUsualPriority = 20;  // as the system call gives a nice value of 0

Outcome give_random_bytes(Call& call) {
  const std::size_t count = std::min<std::size_t>(call.argument(1), kRandomBytesMax);
  call.put_bytes(call.argument(0), call.host().random_bytes(count));
  return answer(static_cast<long>(count));
}

Outcome tell_system_info(Call& call) {
  struct sysinfo info;
  std::memset(&info, 0, sizeof info);
  info.uptime = call.host().reading(CLOCK_BOOTTIME, call.now()) / kSecond;
  info.totalram = info.freeram = kHostMemoryBytes, info.mem_unit = 1, info.procs = 1;
  return call.put(call.argument(0), info), answer(0);
}

Outcome tell_names(Call& call) {
  utsname names{"Linux", "", "6.1.0", "#1", "", ""};
  processor::kName.copy(names.machine, sizeof names.machine - 1);
  call.kernel().own_host_name(call.host().id).copy(names.nodename, sizeof names.nodename - 1);
  call.put(call.argument(0), names);
  return answer(0);
}

Outcome tell_cores(Call& call) {
  if (call.argument(1) < sizeof(std::uint64_t)) return fail(EINVAL);
  return call.put(call.argument(2), mask_of_cores(call.kernel().options().cores)), answer(sizeof(std::uint64_t));
}

/// These calls may name the caller by its id, which the real kernel does not know.
Outcome limits_call(Call& call) {
  if (call.integer(0) == 0) return pass();
  if (call.integer(0) != call.process().id) return fail(EPERM);
  return answer(call.execute(SYS_prlimit64, {0, call.argument(1), call.argument(2), call.argument(3)}));
}

Outcome capabilities_call(Call& call) {
  if (call.process().credentials) return emulate_capabilities(call);
  const Address place = call.argument(0) + offsetof(__user_cap_header_struct, pid);
  const int named = call.get<int>(place);
  call.put(place, 0);
  const long result = call.execute();
  return call.put(place, named), answer(result);
}

}  // namespace

void add_machine_calls(CallTable& table) {
  table.handle({SYS_getrandom}, give_random_bytes);
  table.handle({SYS_uname}, tell_names);
  table.handle({SYS_sysinfo}, tell_system_info);
  table.handle({SYS_getrusage}, [](Call& call) { return call.put(call.argument(1), rusage{}), answer(0); });
  table.handle({SYS_times}, [](Call& call) {
    return call.put(call.argument(0), tms{}), answer(call.host().reading(CLOCK_MONOTONIC, call.now()) / Host::kClockTick);
  });

  table.handle({SYS_sched_getaffinity}, tell_cores);
  table.handle({SYS_getcpu}, [](Call& call) { return call.put(call.argument(0), 0), call.put(call.argument(1), 0), answer(0); });
  table.handle({SYS_sched_getparam}, [](Call& call) { return call.put(call.argument(1), 0), answer(0); });
  table.handle({SYS_getpriority}, [](Call&) { return answer(kUsualPriority); });
  table.handle({SYS_sched_setaffinity, SYS_sched_setparam, SYS_sched_setscheduler, SYS_sched_getscheduler, SYS_setpriority, SYS_ioprio_set,
                SYS_ioprio_get, SYS_mlock, SYS_mlock2, SYS_mlockall, SYS_munlock, SYS_munlockall},
               [](Call&) { return answer(0); });
  table.leave_untraced({SYS_sched_get_priority_max, SYS_sched_get_priority_min});

  table.handle({SYS_prlimit64}, limits_call);
  table.handle({SYS_capget, SYS_capset}, capabilities_call);
  table.leave_untraced({SYS_getrlimit, SYS_setrlimit});

  table.leave_untraced(
      {SYS_brk, SYS_munmap, SYS_mremap, SYS_mprotect, SYS_madvise, SYS_mincore, SYS_pkey_alloc, SYS_pkey_free, SYS_pkey_mprotect});
  table.leave_out({SYS_rseq, SYS_io_uring_setup, SYS_get_mempolicy, SYS_set_mempolicy, SYS_mbind});
}

}  // namespace clio::tracer
