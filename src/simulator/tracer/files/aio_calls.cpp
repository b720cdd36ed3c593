// Linux's asynchronous file I/O: io_setup(2), io_submit(2) and io_getevents(2). A request is carried out when it is submitted. Its
// completion, and the sync that it asks for, come later.

#include <linux/aio_abi.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <cerrno>
#include <deque>

#include "src/simulator/tracer/calls/event_counter.hpp"
#include "src/simulator/tracer/files/written_file.hpp"
#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {

struct AioContext {
  std::deque<io_event> completed;
  WaitList watchers;
};

namespace {

constexpr Nanos kRequestTakes = 20 * kMicrosecond;
constexpr std::uint64_t kContextBytes = 4096;

const std::shared_ptr<AioContext>& context_of(const Call& call) {
  const auto found = call.process().aio_contexts.find(call.argument(0));
  if (found == call.process().aio_contexts.end()) throw Failure{EINVAL};
  return found->second;
}

/// A context's name is the address of its ring. libaio looks there, finds no magic number, and makes the system call.
Outcome set_up_context(Call& call) {
  if (call.integer(0) <= 0 || call.get<aio_context_t>(call.argument(1)) != 0) return fail(EINVAL);
  const long ring = call.execute(SYS_mmap, {0, kContextBytes, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, ~0ULL, 0});
  if (ring < 0) return answer(ring);
  call.process().aio_contexts[static_cast<Address>(ring)] = std::make_shared<AioContext>();
  return call.put(call.argument(1), ring), answer(0);
}

Outcome destroy_context(Call& call) {
  context_of(call)->watchers.wake();  // MariaDB ends its waiting thread in this way
  call.process().aio_contexts.erase(call.argument(0));
  return answer(call.execute(SYS_munmap, {call.argument(0), kContextBytes}));
}

/// Carries out the request's read or write. Throws Failure if it cannot be submitted.
WriteResult transfer(Call& call, const iocb& request, const Place& place) {
  const auto descriptor = static_cast<int>(request.aio_fildes);
  switch (const int operation = request.aio_lio_opcode) {
    case IOCB_CMD_PREAD:
    case IOCB_CMD_PREADV:
      WrittenFile::before_read(call, descriptor);
      return {call.execute(operation == IOCB_CMD_PREAD ? SYS_pread64 : SYS_preadv,
                           {request.aio_fildes, request.aio_buf, request.aio_nbytes, static_cast<std::uint64_t>(request.aio_offset)})};
    case IOCB_CMD_PWRITE:
    case IOCB_CMD_PWRITEV: {
      WrittenFile* const file = WrittenFile::at(call, descriptor);
      if (file == nullptr) throw Failure{EBADF};
      const Buffers from = operation == IOCB_CMD_PWRITE ? single_buffer(request.aio_buf, request.aio_nbytes)
                                                        : call.buffers(request.aio_buf, request.aio_nbytes);
      return file->write_now(call, {descriptor, from, request.aio_offset, request.aio_rw_flags});
    }
    case IOCB_CMD_FSYNC:
    case IOCB_CMD_FDSYNC:
      if (S_ISDIR(place.status.st_mode)) return {0, Sync{Sync::Kind::folder}};
      return {0, Sync{operation == IOCB_CMD_FSYNC ? Sync::Kind::all : Sync::Kind::data}};
    default: throw Failure{EINVAL};
  }
}

void submit(FileSystem& files, Call& call, Address address) {
  const auto request = call.get<iocb>(address);
  const Place file = place_of_descriptor(call, static_cast<int>(request.aio_fildes));
  if (file.error != 0 || file.kind != Place::Kind::real) throw Failure{file.error != 0 ? EBADF : EINVAL};
  std::shared_ptr<EventCounter> counter;
  if ((request.aio_flags & IOCB_FLAG_RESFD) != 0) {
    counter = std::dynamic_pointer_cast<EventCounter>(call.description(static_cast<int>(request.aio_resfd)));
    if (!counter) throw Failure{EINVAL};
  }
  const WriteResult result = transfer(call, request, file);
  const io_event event{.data = request.aio_data, .obj = address, .res = result.count};
  const bool syncs = result.sync.has_value();
  Disk* const disk = syncs ? files.disk_with(call, file.outside) : nullptr;
  const auto written = std::dynamic_pointer_cast<WrittenFile>(call.description(static_cast<int>(request.aio_fildes)));
  const Serial mark = disk == nullptr ? 0 : disk->begin_sync();
  call.agenda().at(
      call.now() + (syncs ? files.time_of_sync(call) : kRequestTakes), [=, context = context_of(call), key = key_of(file.status)] {
        context->completed.push_back(event);
        const int error = disk == nullptr ? 0 : written ? written->end_sync(mark, *result.sync) : disk->end_sync(key, mark, *result.sync);
        if (error != 0) context->completed.back().res = error;
        context->watchers.wake();
        if (counter) counter->add(1);
      });
}

Outcome submit_requests(FileSystem& files, Call& call) {
  (void)context_of(call);
  const auto count = static_cast<long>(call.argument(1));
  if (count < 0) return fail(EINVAL);
  for (long done = 0; done < count; ++done) {
    try {
      submit(files, call, call.get<Address>(call.argument(2) + static_cast<Address>(done) * sizeof(Address)));
    } catch (const Failure& failure) {
      return done > 0 ? answer(done) : fail(failure.error);
    }
  }
  return answer(count);
}

Outcome take_events(Call& call) {
  AioContext& context = *context_of(call);
  const auto least = static_cast<long>(call.argument(1)), most = static_cast<long>(call.argument(2));
  const Nanos timeout = call.argument(4) == 0 ? kNever : nanos_of(call.get<timespec>(call.argument(4)));
  if (least < 0 || least > most || timeout < 0) return fail(EINVAL);
  if (std::ssize(context.completed) < least && !call.times_out_after(timeout)) {
    call.watch(context.watchers);
    return call.wait(Call::Signals::interrupt);
  }
  long taken = 0;
  for (; taken < most && !context.completed.empty(); ++taken, context.completed.pop_front())
    call.put(call.argument(3) + static_cast<Address>(taken) * sizeof(io_event), context.completed.front());
  return answer(taken);
}

}  // namespace

void add_aio_calls(CallTable& table, FileSystem& files) {
  table.handle({SYS_io_setup}, set_up_context);
  table.handle({SYS_io_destroy}, destroy_context);
  table.handle({SYS_io_submit}, [&files](Call& call) { return submit_requests(files, call); });
  table.handle({SYS_io_getevents}, take_events);
  table.handle({SYS_io_cancel}, [](Call&) { return fail(EINVAL); });  // as for every request on a regular file
  table.leave_out({SYS_io_pgetevents});
}

}  // namespace clio::tracer
