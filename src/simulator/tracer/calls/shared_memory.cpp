// System V shared memory. Each host has its own keys and ids. Behind a segment stands a real one without a key. That one is marked for
// removal at once, so it goes with the tracer even if the tracer is killed. Linux lets programs attach it until then.
//
// Tested by tests/simulator/tracer/shared_memory_test.cpp.
#include "src/simulator/tracer/calls/shared_memory.hpp"

#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <map>
#include <utility>

#include "src/simulator/tracer/calls/families.hpp"
#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {

RealSegment::RealSegment(std::size_t bytes) : id_(shmget(IPC_PRIVATE, bytes, 0600)) {
  void* const attached = id_ < 0 ? MAP_FAILED : shmat(id_, nullptr, 0);
  if (attached == MAP_FAILED) error_ = errno;
  shmctl(id_, IPC_RMID, nullptr);
  if (error_ != 0) return;
  memory_ = attached;
  madvise(memory_, bytes, MADV_DONTFORK);  // or a child of the tracer would count as a user
}

RealSegment::~RealSegment() {
  if (memory_ != nullptr) shmdt(memory_);
}

shmid_ds RealSegment::status() const {
  shmid_ds status{};
  shmctl(id_, IPC_STAT, &status);
  return status;
}

long RealSegment::attach(Tracee& tracee, Address address, std::uint64_t flags) const {
  const Tracee::Arguments arguments{static_cast<std::uint64_t>(id_), address, flags};
  if (const long result = tracee.execute(SYS_shmat, arguments); result != -EACCES) return result;
  // The program has changed its user. That user owns the segment for the time of one call.
  shmid_ds own = status(), lent = own;
  lent.shm_perm.uid = static_cast<uid_t>(tracee.execute(SYS_geteuid, {}));
  shmctl(id_, IPC_SET, &lent);
  const long result = tracee.execute(SYS_shmat, arguments);
  shmctl(id_, IPC_SET, &own);
  return result;
}

namespace {

class SharedSegments {
 public:
  Outcome get(Call& call) {
    const key_t key = call.integer(0);
    const std::size_t bytes = call.argument(1);
    const int flags = call.integer(2);
    OfHost& host = of_host(call);
    for (const auto& [id, segment] : host.segments) {
      if (key == IPC_PRIVATE || segment.shown.shm_perm.__key != key) continue;
      if ((flags & IPC_CREAT) != 0 && (flags & IPC_EXCL) != 0) return fail(EEXIST);
      return bytes > segment.shown.shm_segsz ? fail(EINVAL) : answer(id);
    }
    if (key != IPC_PRIVATE && (flags & IPC_CREAT) == 0) return fail(ENOENT);
    if ((flags & SHM_HUGETLB) != 0) return fail(ENOMEM);
    auto real = std::make_unique<RealSegment>(bytes);
    if (real->error() == EINVAL && bytes == 0) return fail(EINVAL);
    if (real->error() != 0) return call.refuse(real->error(), "needs more System V shared memory than this machine allows; see ipcs -l");

    Segment& segment = host.segments[++host.ids_given];
    segment.real = std::move(real);
    ipc_perm& permissions = segment.shown.shm_perm;
    permissions.__key = key, permissions.mode = static_cast<mode_t>(flags) & kPermissionBits;
    permissions.uid = permissions.cuid = static_cast<uid_t>(call.execute(SYS_geteuid, {}));
    permissions.gid = permissions.cgid = static_cast<gid_t>(call.execute(SYS_getegid, {}));
    segment.shown.shm_segsz = bytes, segment.shown.shm_cpid = call.process().id;
    segment.shown.shm_ctime = call.host().reading(CLOCK_REALTIME, call.now()) / kSecond;
    return answer(host.ids_given);
  }

  Outcome attach(Call& call) { return answer(named(call).real->attach(call.thread().tracee, call.argument(1), call.argument(2))); }

  Outcome control(Call& call) {
    Segment& segment = named(call);
    ipc_perm& permissions = segment.shown.shm_perm;
    switch (call.integer(1)) {
      case IPC_STAT: segment.shown.shm_nattch = segment.users(); return call.put(call.argument(2), segment.shown), answer(0);
      case IPC_SET: {
        const ipc_perm wanted = call.get<shmid_ds>(call.argument(2)).shm_perm;
        permissions.uid = wanted.uid, permissions.gid = wanted.gid;
        permissions.mode = (permissions.mode & ~kPermissionBits) | (wanted.mode & kPermissionBits);
        return answer(0);
      }
      case IPC_RMID: permissions.__key = IPC_PRIVATE, permissions.mode |= SHM_DEST; return answer(0);
      case SHM_LOCK:
      case SHM_UNLOCK: return answer(0);
      default:
        return call.refuse(EINVAL, "uses shmctl command " + std::to_string(call.integer(1)) + ", which the simulator does not support");
    }
  }

 private:
  static constexpr mode_t kPermissionBits = 0777;  // they are shown, but not enforced

  struct Segment {
    std::unique_ptr<RealSegment> real;
    shmid_ds shown{};

    [[nodiscard]] shmatt_t users() const { return real->status().shm_nattch - 1; }
  };
  struct OfHost {
    std::map<int, Segment> segments;
    int ids_given = 0;
  };

  /// First frees the removed segments that have lost their last user.
  OfHost& of_host(const Call& call) {
    OfHost& host = hosts_[call.host().id];
    std::erase_if(host.segments,
                  [](const auto& entry) { return (entry.second.shown.shm_perm.mode & SHM_DEST) != 0 && entry.second.users() == 0; });
    return host;
  }

  Segment& named(const Call& call) {
    std::map<int, Segment>& segments = of_host(call).segments;
    const auto found = segments.find(call.integer(0));
    if (found == segments.end()) throw Failure{EINVAL};
    return found->second;
  }

  std::map<HostId, OfHost> hosts_;
};

}  // namespace

void add_shared_memory_calls(CallTable& table) {
  const auto segments = std::make_shared<SharedSegments>();
  table.handle({SYS_shmget}, [segments](Call& call) { return segments->get(call); });
  table.handle({SYS_shmat}, [segments](Call& call) { return segments->attach(call); });
  table.handle({SYS_shmctl}, [segments](Call& call) { return segments->control(call); });
  table.leave_untraced({SYS_shmdt});
}

}  // namespace clio::tracer
