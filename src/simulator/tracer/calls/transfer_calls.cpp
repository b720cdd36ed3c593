// Reading and writing. Each kind of description does its own; a descriptor that the simulator does not know is the kernel's.
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <optional>
#include <utility>

#include "src/simulator/tracer/calls/families.hpp"
#include "src/simulator/tracer/files/written_file.hpp"

namespace clio::tracer {
namespace {

Buffers buffers_to_transfer(const Call& call) {
  if (call.number() == SYS_read || call.number() == SYS_write) return single_buffer(call.argument(1), call.argument(2));
  if (call.argument(2) > UIO_MAXIOV) throw Failure{EINVAL};
  return call.buffers(call.argument(1), call.argument(2));
}

/// Sends the next bytes of the file through `piece`, and moves the file's offset and the call's progress on by as much as was taken.
/// Returns nothing if that was the whole piece.
std::optional<Outcome> send_piece_of_file(Call& call, Address piece, std::size_t wanted) {
  const Address offset = call.argument(2);
  const long start = offset != 0 ? call.get<long>(offset) : call.execute(SYS_lseek, {call.argument(1), 0, SEEK_CUR});
  if (start < 0) return offset != 0 ? fail(EINVAL) : answer(start);
  const long size = call.execute(SYS_pread64, {call.argument(1), piece, wanted, static_cast<std::uint64_t>(start)});
  if (size <= 0) return answer(size);

  const std::size_t before = std::exchange(call.progress, 0);  // write() counts within the piece
  const Outcome outcome = call.file()->write(call, single_buffer(piece, static_cast<std::size_t>(size)));
  const std::size_t taken = outcome.kind == Outcome::Kind::waits ? call.progress : static_cast<std::size_t>(std::max(outcome.value, 0L));
  call.progress = before + taken;
  const std::uint64_t end = static_cast<std::uint64_t>(start) + taken;
  call.put(offset, end);
  if (offset == 0) call.execute(SYS_lseek, {call.argument(1), end, SEEK_SET});
  return outcome.value == size ? std::nullopt : std::optional(outcome);
}

/// From a real file to a socket or a pipe, through the program's memory. Between two files it fails, and libraries then read and write.
Outcome send_file(Call& call) {
  constexpr std::size_t kPiece = std::size_t{12} * 1024;
  const std::shared_ptr<Description> source = call.description(call.integer(1));
  if (!call.file() || call.file()->is_real() || (source && !source->is_real())) return call.refuse_silently(EINVAL);
  WrittenFile::before_read(call, call.integer(1));
  const Address piece = call.scratch(std::string(kPiece, '\0'));
  std::optional<Outcome> last;
  while (!last) last = send_piece_of_file(call, piece, std::min(call.argument(3) - call.progress, kPiece));
  return last->kind == Outcome::Kind::waits || call.progress == 0 ? *last : answer(static_cast<long>(call.progress));
}

}  // namespace

void add_transfer_calls(CallTable& table) {
  table.handle({SYS_read, SYS_readv}, [](Call& call) { return call.file() ? call.file()->read(call, buffers_to_transfer(call)) : pass(); });
  table.handle({SYS_write, SYS_writev},
               [](Call& call) { return call.file() ? call.file()->write(call, buffers_to_transfer(call)) : pass(); });
  table.handle({SYS_sendfile}, send_file);
  // EINVAL says that these descriptors cannot be spliced. Go falls back on no other error.
  table.handle({SYS_splice, SYS_tee, SYS_vmsplice}, [](Call& call) { return call.refuse_silently(EINVAL); });
  table.leave_out({SYS_copy_file_range});
}

}  // namespace clio::tracer
