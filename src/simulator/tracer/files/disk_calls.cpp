// Calls that write, resize and sync files. A sync takes virtual time and never reaches the real disk.

#include <linux/falloc.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <cerrno>

#include "src/simulator/tracer/files/written_file.hpp"

namespace clio::tracer {
namespace {

/// True once the sync that this call began has taken its time. Call::progress keeps the sync's mark meanwhile.
bool sync_is_over(FileSystem& files, Call& call) {
  if (call.has_waited()) return call.times_out_after(0);
  call.progress = files.disk_of(call.host().id).begin_sync();
  return call.times_out_after(files.time_of_sync(call));
}

Outcome read_at_offset(Call& call) {
  WrittenFile::before_read(call, call.integer(0));
  return pass();
}

Outcome write_at_offset(Call& call) {
  auto* const file = dynamic_cast<WrittenFile*>(call.file().get());
  if (file == nullptr) return pass();
  const Buffers from =
      call.number() == SYS_pwrite64 ? single_buffer(call.argument(1), call.argument(2)) : call.buffers(call.argument(1), call.argument(2));
  return file->write_at(call, {call.integer(0), from, static_cast<off_t>(call.argument(3))});
}

/// preadv2(2) and pwritev2(2). The offset -1 stands for the descriptor's position.
Outcome transfer_with_flags(Call& call) {
  const int flags = call.integer(5);
  // Whether RWF_NOWAIT fails would depend on the real page cache.
  if ((flags & ~(RWF_HIPRI | RWF_DSYNC | RWF_SYNC | RWF_APPEND)) != 0) return fail(EOPNOTSUPP);
  const auto offset = static_cast<off_t>(call.argument(3));
  if (offset < -1 || call.argument(2) > UIO_MAXIOV) return fail(EINVAL);
  if (!call.file()) return pass();
  const Buffers buffers = call.buffers(call.argument(1), call.argument(2));
  const bool writes = call.number() == SYS_pwritev2;
  if (auto* const file = dynamic_cast<WrittenFile*>(call.file().get()); file != nullptr && writes)
    return file->write_at(call, {call.integer(0), buffers, offset < 0 ? std::nullopt : std::optional(offset), flags});
  WrittenFile::before_read(call, call.integer(0));
  if (offset >= 0) return call.file()->is_real() ? pass() : fail(ESPIPE);
  return writes ? call.file()->write(call, buffers) : call.file()->read(call, buffers);
}

Outcome truncate_path(FileSystem& files, Call& call) {
  const Place place = find_place(files, call, {}, Links::follow, Use::changes);
  if (place.is_read_only) return fail(EROFS);
  if (place.error == 0 && place.kind == Place::Kind::real && S_ISREG(place.status.st_mode)) {
    files.modified(call, key_of(place.status), place.outside);
    if (Disk* const disk = files.disk_with(call, place.outside)) disk->before_resize(place.file(), static_cast<off_t>(call.argument(1)));
  }
  return forward_to(call, {}, place);
}

Outcome truncate_descriptor(FileSystem& files, Call& call) {
  const WrittenFile* const file = WrittenFile::at(call, call.integer(0));
  if (file == nullptr) return pass();
  files.modified(call, file->key, call.path_of(call.integer(0)));
  if (file->disk != nullptr)
    file->disk->before_resize(place_of_descriptor(call, call.integer(0)).file(), static_cast<off_t>(call.argument(1)));
  return pass();
}

/// Makes holes instead of reserving blocks. lseek(2) takes reserved blocks for data while they are in the page cache, and that differs
/// between runs.
Outcome allocate_as_hole(Call& call) {
  const int mode = call.integer(1);
  const auto offset = static_cast<off_t>(call.argument(2));
  const auto end = static_cast<off_t>(call.argument(2) + call.argument(3));
  if ((mode & ~(FALLOC_FL_ZERO_RANGE | FALLOC_FL_KEEP_SIZE)) != 0 || offset < 0 || end <= offset) return pass();
  if ((mode & FALLOC_FL_ZERO_RANGE) != 0) {
    const long result =
        call.execute(SYS_fallocate, {call.argument(0), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, call.argument(2), call.argument(3)});
    if (result < 0) return answer(result);
  }
  if ((mode & FALLOC_FL_KEEP_SIZE) != 0 || end <= place_of_descriptor(call, call.integer(0)).status.st_size) return answer(0);
  return answer(call.execute(SYS_ftruncate, {call.argument(0), static_cast<std::uint64_t>(end)}));
}

Outcome allocate_range(Call& call) {
  const WrittenFile* const written = WrittenFile::at(call, call.integer(0));
  if (written == nullptr) return pass();
  if (written->disk == nullptr) return allocate_as_hole(call);
  const int mode = call.integer(1), zeroes = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE;
  if ((mode & ~(zeroes | FALLOC_FL_KEEP_SIZE)) != 0) return fail(EOPNOTSUPP);
  const FoundFile file = place_of_descriptor(call, call.integer(0)).file();
  const auto offset = static_cast<off_t>(call.argument(2)), end = static_cast<off_t>(call.argument(2) + call.argument(3));
  const off_t size = file.status.st_size;
  if (offset < 0 || end <= offset || end > ByteRange().end - kBlockBytes) return pass();  // the kernel refuses it
  if ((mode & FALLOC_FL_PUNCH_HOLE) == 0) written->disk->before_allocation(file, end);
  if ((mode & FALLOC_FL_PUNCH_HOLE) != 0 && offset >= size) written->disk->change_attribute(key_of(file.status));  // only its times
  if ((mode & zeroes) != 0 && offset < size) written->disk->before_hole(file, {offset, std::min(end, size)});
  if ((mode & FALLOC_FL_KEEP_SIZE) == 0 && end > size) written->disk->before_resize(file, end);
  return allocate_as_hole(call);
}

Outcome sync_descriptor(FileSystem& files, Call& call) {
  const Sync::Kind of_file = call.number() == SYS_fsync ? Sync::Kind::all : Sync::Kind::data;
  if (WrittenFile* const written = WrittenFile::at(call, call.integer(0)); written != nullptr && call.number() != SYS_sync_file_range) {
    if (!sync_is_over(files, call)) return call.wait(Call::Signals::stay);
    return answer(written->is_still_on_disk(call, call.integer(0)) ? written->end_sync(call.progress, {of_file}) : 0);
  }
  const Place file = place_of_descriptor(call, call.integer(0));
  if (file.error != 0) return fail(file.error);
  if (!S_ISREG(file.status.st_mode) && !S_ISDIR(file.status.st_mode)) return fail(EINVAL);
  if (!sync_is_over(files, call)) return call.wait(Call::Signals::stay);
  Disk* const disk = files.disk_with(call, file.outside);
  if (disk == nullptr) return answer(0);
  if (call.number() == SYS_sync_file_range) {
    // It neither commits the journal nor empties the device's cache. A length of 0 reaches to the end.
    const auto offset = static_cast<off_t>(call.argument(1));
    const off_t end = call.argument(2) == 0 ? ByteRange().end : static_cast<off_t>(call.argument(1) + call.argument(2));
    if ((call.integer(3) & SYNC_FILE_RANGE_WRITE) != 0) disk->hand_to_device(key_of(file.status), {offset, end});
    return answer(0);
  }
  return answer(disk->end_sync(key_of(file.status), call.progress, {S_ISDIR(file.status.st_mode) ? Sync::Kind::folder : of_file}));
}

Outcome sync_host(FileSystem& files, Call& call) {
  if (!sync_is_over(files, call)) return call.wait(Call::Signals::stay);
  files.disk_of(call.host().id).end_sync_of_all(call.progress);
  return answer(0);
}

Outcome sync_mapping(FileSystem& files, Call& call) {
  const auto page = static_cast<Address>(getpagesize());
  if (!call.has_waited()) {
    const auto flags = static_cast<std::uint64_t>(call.integer(2) & ~MS_SYNC);  // the kernel then only checks the arguments
    if (const long result = (flags & MS_ASYNC) != 0 ? -EINVAL : call.execute(SYS_msync, {call.argument(0), call.argument(1), flags});
        result < 0)
      return answer(result);
  }
  if (!sync_is_over(files, call)) return call.wait(Call::Signals::stay);
  if (!files.options.tracks_syncs) return answer(0);
  const Address begin = call.argument(0), end = begin + (call.argument(1) + page - 1) / page * page;
  for (const Mapping& mapping : mappings_of(call.thread())) {
    const Address from = std::max(begin, mapping.begin), to = std::min(end, mapping.end);
    Disk& disk = files.disk_of(call.host().id);
    if (from >= to || !mapping.permissions.ends_with('s') || !disk.holds(mapping.name)) continue;
    FileStatus status{};
    const std::optional<FileKey> file = ::stat(mapping.name.c_str(), &status) == 0 ? key_of(status) : disk.mapped_file(mapping.inode);
    const auto offset = static_cast<off_t>(mapping.offset + from - mapping.begin);
    const Sync sync{Sync::Kind::data, {offset, offset + static_cast<off_t>(to - from)}};
    if (const int error = file ? disk.end_sync(*file, call.progress, sync) : 0; error != 0) return answer(error);
  }
  return answer(0);
}

}  // namespace

void add_disk_calls(CallTable& table, FileSystem& files) {
  table.handle({SYS_fsync, SYS_fdatasync, SYS_sync_file_range}, [&files](Call& call) { return sync_descriptor(files, call); });
  table.handle({SYS_sync, SYS_syncfs}, [&files](Call& call) { return sync_host(files, call); });
  table.handle_if(SYS_msync, 2, MS_SYNC, [&files](Call& call) { return sync_mapping(files, call); });
  table.handle({SYS_pwrite64, SYS_pwritev}, write_at_offset);
  table.handle({SYS_truncate}, [&files](Call& call) { return truncate_path(files, call); });
  table.handle({SYS_ftruncate}, [&files](Call& call) { return truncate_descriptor(files, call); });
  table.handle({SYS_fallocate}, allocate_range);
  // No argument selects these calls. They are traced only after WrittenFile::watch_reads().
  for (const long number : {SYS_pread64, SYS_preadv}) table.handle_if(number, 0, 0, read_at_offset);
  table.leave_untraced({SYS_fadvise64, SYS_readahead});
  table.handle({SYS_preadv2, SYS_pwritev2}, transfer_with_flags);
}

}  // namespace clio::tracer
