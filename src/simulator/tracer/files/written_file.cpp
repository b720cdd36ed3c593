#include "src/simulator/tracer/files/written_file.hpp"

#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/inotify.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <sstream>

#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

/// The position of a real descriptor.
off_t position_of(const Call& call, int descriptor) {
  std::istringstream fields(content_of(process_entry(call, "fdinfo/" + std::to_string(descriptor))));
  std::string label;
  off_t position = 0;
  fields >> label >> position;
  return position;
}

bool is_aligned(const iovec& buffer) { return (reinterpret_cast<Address>(buffer.iov_base) | buffer.iov_len) % kSector == 0; }

/// Lets the kernel write the first `length` bytes of the request.
long write_really(Call& call, const WriteRequest& request, std::size_t length) {
  const auto descriptor = static_cast<std::uint64_t>(request.descriptor);
  std::optional<off_t> offset = request.offset;
  if ((request.flags & RWF_APPEND) != 0 && offset) offset = place_of_descriptor(call, request.descriptor).status.st_size;
  if ((request.flags & RWF_APPEND) != 0 && !offset) call.execute(SYS_lseek, {descriptor, 0, SEEK_END});
  std::size_t done = 0;
  for (const iovec& buffer : request.from) {
    const std::size_t size = std::min(buffer.iov_len, length - done);
    const long written = call.execute(offset ? SYS_pwrite64 : SYS_write, {descriptor, reinterpret_cast<Address>(buffer.iov_base), size,
                                                                          static_cast<std::uint64_t>(offset.value_or(0)) + done});
    if (written < 0 && done == 0) return written;
    done += static_cast<std::size_t>(std::max(written, 0L));
    if (written != static_cast<long>(size) || done == length) break;
  }
  return static_cast<long>(done);
}

/// Adds a seccomp filter to all threads of the calling process. Its request to trace a call overrides the first filter's permission.
void trace_all_reads(Call& call) {
  constexpr std::uint32_t kFlagsOfMapping = offsetof(seccomp_data, args) + 3 * sizeof(std::uint64_t);
  constexpr sock_filter kFilter[] = {{BPF_LD | BPF_W | BPF_ABS, 0, 0, offsetof(seccomp_data, nr)},
                                     {BPF_JMP | BPF_JEQ | BPF_K, 4, 0, SYS_pread64},
                                     {BPF_JMP | BPF_JEQ | BPF_K, 3, 0, SYS_preadv},
                                     {BPF_JMP | BPF_JEQ | BPF_K, 0, 3, SYS_mmap},
                                     {BPF_LD | BPF_W | BPF_ABS, 0, 0, kFlagsOfMapping},
                                     {BPF_JMP | BPF_JSET | BPF_K, 1, 0, MAP_ANONYMOUS},
                                     {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_TRACE},
                                     {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ALLOW}};
  const auto copy = [&](const auto& value) { return call.scratch({reinterpret_cast<const char*>(&value), sizeof value}); };
  const std::array<std::uint64_t, 2> program{std::size(kFilter), copy(kFilter)};  // a sock_fprog
  if (call.execute(SYS_seccomp, {SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_TSYNC, copy(program)}) != 0)
    throw Error("the kernel has refused a second seccomp filter");
}

}  // namespace

WrittenFile::WrittenFile(FileSystem& files, FileKey its_key, Disk* its_disk, std::string path)
    : key(std::move(its_key)),
      disk(its_disk),
      files_(files),
      path_(std::move(path)),
      failures_told_(disk == nullptr ? 0 : disk->failed_syncs(key)) {}

WrittenFile::~WrittenFile() {
  if (disk != nullptr) disk->closed(key);
  files_.watches.report(path_, IN_CLOSE_WRITE);
}

WrittenFile* WrittenFile::at(const Call& call, int descriptor) { return dynamic_cast<WrittenFile*>(call.description(descriptor).get()); }

void WrittenFile::watch_reads(Call& call) {
  is_watched_ = true;
  if (!std::exchange(call.process().traces_reads, true)) trace_all_reads(call);
}

void WrittenFile::before_read(const Call& call, int descriptor) {
  const WrittenFile* const file = at(call, descriptor);
  if (file == nullptr || !file->is_watched_) return;
  FileSystem& files = file->files_;
  files.reads_back(call, file->key, file->path_);
  if (const Root* const root = files.root_of(call.host().id))
    files.shared_mounts.opens(*root, files.seen_path(call.host().id, file->path_), file->path_, O_RDONLY);
}

Outcome WrittenFile::read(Call& call, const Buffers& /*into*/) {
  before_read(call, call.integer(0));
  return pass();
}

ByteRange WrittenFile::admit(Call& call, const WriteRequest& request) {
  const Buffers& from = request.from;
  if ((flags & O_DIRECT) != 0 && (request.offset.value_or(0) % kSector != 0 || !std::ranges::all_of(from, is_aligned)))
    throw Failure{EINVAL};
  const auto length = static_cast<off_t>(size_of(from));
  if (length > 0) files_.modified(call, key, call.path_of(request.descriptor));
  if (disk == nullptr && call.kernel().has_sent(call.host().id)) files_.outside_data.note(call.host().id, key, OutsideData::State::written);
  if (disk == nullptr || request.offset.value_or(0) < 0) return {0, length};
  const FoundFile file = place_of_descriptor(call, request.descriptor).file();
  // On Linux even pwrite(2) appends to a file that has O_APPEND.
  const bool appends = (flags & O_APPEND) != 0 || (request.flags & RWF_APPEND) != 0;
  const off_t at = appends ? file.status.st_size : request.offset ? *request.offset : position_of(call, request.descriptor);
  if (length < 0 || length > ByteRange().end - at) throw Failure{EINVAL};
  const ByteRange bytes{at, at + disk->before_write(file, at, length)};
  if ((flags & O_DIRECT) != 0) disk->hand_to_device(key, bytes);
  return bytes;
}

std::optional<Sync::Kind> WrittenFile::sync_for(const WriteRequest& request) const {
  if ((flags & O_SYNC) == O_SYNC || (request.flags & RWF_SYNC) != 0) return Sync::Kind::all;
  if ((flags & O_DSYNC) != 0 || (request.flags & RWF_DSYNC) != 0) return Sync::Kind::data;
  return std::nullopt;
}

WriteResult WrittenFile::carry_out(Call& call, const WriteRequest& request, ByteRange admitted) const {
  WriteResult result{write_really(call, request, static_cast<std::size_t>(admitted.end - admitted.begin))};
  if (const std::optional<Sync::Kind> kind = sync_for(request); kind && result.count > 0) result.sync = {*kind, admitted};
  return result;
}

WriteResult WrittenFile::write_now(Call& call, const WriteRequest& request) try {
  return carry_out(call, request, admit(call, request));
} catch (const Failure& failure) {
  return {-failure.error};
}

bool WrittenFile::is_still_on_disk(const Call& call, int descriptor) {
  if (disk == nullptr || (on_disk_at_ != files_.name_changes && files_.disk_with(call, call.path_of(descriptor)) == nullptr)) return false;
  on_disk_at_ = files_.name_changes;
  return true;
}

int WrittenFile::end_sync(Serial mark, const Sync& sync) {
  if (disk == nullptr) return 0;
  const int error = disk->end_sync(key, mark, sync);
  const std::uint64_t failures = disk->failed_syncs(key);
  return std::exchange(failures_told_, failures) != failures ? -EIO : error;
}

Outcome WrittenFile::write_at(Call& call, const WriteRequest& request) {
  if (!call.has_waited()) {
    const ByteRange admitted = admit(call, request);
    if (static_cast<std::size_t>(admitted.end - admitted.begin) == size_of(request.from) && !sync_for(request)) return pass();
    const WriteResult result = carry_out(call, request, admitted);
    if (!result.sync) return answer(result.count);
    syncing_[&call] = result;
    if (disk != nullptr) call.progress = disk->begin_sync();
  }
  if (!call.times_out_after(call.has_waited() ? 0 : files_.time_of_sync(call))) return call.wait(Call::Signals::stay);
  const WriteResult result = syncing_.extract(&call).mapped();
  const int error = end_sync(call.progress, *result.sync);
  return answer(error != 0 ? error : result.count);
}

}  // namespace clio::tracer
