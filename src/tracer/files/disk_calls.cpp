// Calls that write, resize and sync files. A sync takes virtual time and never reaches the real disk.

#include <linux/falloc.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <cerrno>
#include <sstream>

#include "src/tracer/files/file_system.hpp"

namespace clio::tracer {
namespace {

/// True once the sync that this call began has taken its time. Call::progress keeps the sync's mark meanwhile.
bool sync_is_over(FileSystem& files, Call& call) {
  if (!call.has_waited()) call.progress = files.disk.begin_sync();
  return call.times_out_after(files.options.sync_time);
}

/// The position and the flags of a real descriptor.
std::pair<off_t, int> descriptor_state(const Call& call, int descriptor) {
  std::istringstream fields(content_of(process_entry(call, "fdinfo/" + std::to_string(descriptor))));
  std::string label;
  std::pair<off_t, int> state;
  fields >> label >> state.first >> label >> std::oct >> state.second;
  return state;
}

class WrittenFile final : public Description {
 public:
  WrittenFile(FileSystem& files, bool is_tracked, bool synchronous) : tracked(is_tracked), files_(files), synchronous_(synchronous) {}

  [[nodiscard]] unsigned events() const override { return POLLIN | POLLOUT; }
  [[nodiscard]] mode_t type() const override { return S_IFREG; }
  [[nodiscard]] Outcome read(Call& /*call*/, const Buffers& /*into*/) override { return pass(); }
  [[nodiscard]] Outcome write(Call& call, const Buffers& from) override { return write_at(call, std::nullopt, size_of(from)); }

  /// Without an offset it writes at the descriptor's position.
  [[nodiscard]] Outcome write_at(Call& call, std::optional<off_t> offset, std::size_t length) {
    // A synchronous write takes effect when its time is over.
    if (synchronous_ && !call.times_out_after(files_.options.sync_time)) return call.wait(Call::Signals::stay);
    if (call.description(call.integer(0)).get() != this) return fail(EBADF);
    if (!tracked) return pass();
    const Place file = place_of_descriptor(call, call.integer(0));
    if (synchronous_) {
      files_.disk.end_sync(key_of(file.status), files_.disk.begin_sync());
      return pass();
    }
    const auto [position, real_flags] = descriptor_state(call, call.integer(0));
    // On Linux even pwrite(2) appends to a file that has O_APPEND.
    const off_t at = (real_flags & O_APPEND) != 0 ? file.status.st_size : offset.value_or(position);
    files_.disk.before_write({call.host().id, file.outside, file.status}, at, static_cast<off_t>(length));
    return pass();
  }

  const bool tracked;

 private:
  FileSystem& files_;
  bool synchronous_;
};

Outcome write_at_offset(Call& call) {
  auto* const file = dynamic_cast<WrittenFile*>(call.file().get());
  if (file == nullptr) return pass();
  const std::size_t length = call.number() == SYS_pwrite64 ? call.argument(2) : size_of(call.buffers(call.argument(1), call.argument(2)));
  return file->write_at(call, static_cast<off_t>(call.argument(3)), length);
}

Outcome truncate_path(FileSystem& files, Call& call) {
  const Place file = find_place(files, call, {}, Links::follow);
  if (file.error == 0 && file.kind == Place::Kind::real && S_ISREG(file.status.st_mode) && files.tracks(file.outside)) {
    files.disk.before_resize({call.host().id, file.outside, file.status}, static_cast<off_t>(call.argument(1)));
  }
  return forward_to(call, {}, file);
}

Outcome truncate_descriptor(FileSystem& files, Call& call) {
  if (!is_tracked_descriptor(call, call.integer(0))) return pass();
  const Place file = place_of_descriptor(call, call.integer(0));
  files.disk.before_resize({call.host().id, file.outside, file.status}, static_cast<off_t>(call.argument(1)));
  return pass();
}

Outcome allocate_range(FileSystem& files, Call& call) {
  if (!is_tracked_descriptor(call, call.integer(0))) return pass();
  const int mode = call.integer(1), zeroes = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE;
  if ((mode & ~(zeroes | FALLOC_FL_KEEP_SIZE)) != 0) return fail(EOPNOTSUPP);
  const Place file = place_of_descriptor(call, call.integer(0));
  const Disk::Target target{call.host().id, file.outside, file.status};
  const auto end = static_cast<off_t>(call.argument(2) + call.argument(3));
  if ((mode & zeroes) != 0) {
    files.disk.before_write(target, static_cast<off_t>(call.argument(2)), static_cast<off_t>(call.argument(3)));
  } else if (mode == 0 && end > file.status.st_size) {
    files.disk.before_resize(target, end);
  }
  return pass();
}

Outcome sync_descriptor(FileSystem& files, Call& call) {
  const Place file = place_of_descriptor(call, call.integer(0));
  if (file.error != 0) return fail(file.error);
  if (!S_ISREG(file.status.st_mode) && !S_ISDIR(file.status.st_mode)) return fail(EINVAL);
  if (!sync_is_over(files, call)) return call.wait(Call::Signals::stay);
  // sync_file_range(2) promises no durability.
  if (call.number() != SYS_sync_file_range) files.disk.end_sync(key_of(file.status), call.progress);
  return answer(0);
}

Outcome sync_host(FileSystem& files, Call& call) {
  if (!sync_is_over(files, call)) return call.wait(Call::Signals::stay);
  files.disk.end_sync_of_host(call.host().id, call.progress);
  return answer(0);
}

}  // namespace

std::shared_ptr<Description> written_file_description(FileSystem& files, bool tracked, bool synchronous) {
  return std::make_shared<WrittenFile>(files, tracked, synchronous);
}

bool is_tracked_descriptor(const Call& call, int descriptor) {
  const auto* const file = dynamic_cast<const WrittenFile*>(call.description(descriptor).get());
  return file != nullptr && file->tracked;
}

void add_disk_calls(CallTable& table, FileSystem& files) {
  table.handle({SYS_fsync, SYS_fdatasync, SYS_sync_file_range}, [&files](Call& call) { return sync_descriptor(files, call); });
  table.handle({SYS_sync, SYS_syncfs}, [&files](Call& call) { return sync_host(files, call); });
  table.handle_if(SYS_msync, 2, MS_SYNC, [&files](Call& call) {
    return call.times_out_after(files.options.sync_time) ? answer(0) : call.wait(Call::Signals::stay);
  });
  table.handle({SYS_truncate}, [&files](Call& call) { return truncate_path(files, call); });
  table.leave_untraced({SYS_pread64, SYS_preadv, SYS_fadvise64, SYS_readahead});
  table.leave_out({SYS_preadv2, SYS_pwritev2});
  if (!files.options.tracks_syncs) {
    table.leave_untraced({SYS_pwrite64, SYS_pwritev, SYS_ftruncate, SYS_fallocate});
    return;
  }
  table.handle({SYS_pwrite64, SYS_pwritev}, write_at_offset);
  table.handle({SYS_ftruncate}, [&files](Call& call) { return truncate_descriptor(files, call); });
  table.handle({SYS_fallocate}, [&files](Call& call) { return allocate_range(files, call); });
}

}  // namespace clio::tracer
