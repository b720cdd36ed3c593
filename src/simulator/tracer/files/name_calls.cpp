// Calls that create, rename and remove names.

#include <sys/inotify.h>
#include <sys/syscall.h>

#include <cerrno>
#include <cstdio>

#include "src/simulator/tracer/files/file_system.hpp"
#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

std::uint32_t kind_in_event(const Place& place) { return S_ISDIR(place.status.st_mode) ? IN_ISDIR : 0; }

/// Makes the call, and tells the disk, the folders and their watches what it has changed. `event` is inotify's.
Outcome change_names(FileSystem& files, Call& call, const std::array<std::uint64_t, 6>& arguments, const NameJournal::Change& change,
                     std::uint32_t event) {
  const auto act = [&] { return call.execute(call.number(), arguments); };
  Disk& disk = files.disk_of(call.host().id);
  const bool tracked = files.options.tracks_syncs && disk.holds(change.path) && (change.from.empty() || disk.holds(change.from));
  const long result = tracked ? disk.change_name(change, act) : act();
  if (result < 0) return answer(result);
  if (!tracked && (disk.holds(change.path) || disk.holds(change.from))) disk.commit_journal();  // a move over the border is not taken back
  files.named(call, change.path);
  if (!change.from.empty()) files.named(call, change.from);
  change.from.empty() ? files.watches.report(change.path, event) : files.watches.report_rename(change.from, change.path, event & IN_ISDIR);
  return answer(result);
}

Outcome create_name(FileSystem& files, Call& call, PathArgument argument, const std::optional<std::string>& link_text = std::nullopt) {
  const Place place = find_place(files, call, argument, Links::keep, Use::names);
  if (place.kind == Place::Kind::hidden) return fail(EACCES);
  if (place.error == 0) return fail(EEXIST);
  if (place.is_read_only) return fail(EROFS);
  std::array<std::uint64_t, 6> arguments = arguments_for(call, argument, place);
  // Outside an image, the kernel follows links without the tracer, so they must hold real paths.
  if (link_text && files.root_of(call.host().id) == nullptr) arguments[0] = call.scratch(files.real_path(call.host().id, *link_text));
  const bool is_folder = call.number() == SYS_mkdir || call.number() == SYS_mkdirat;
  const Outcome outcome = change_names(files, call, arguments, {absolute_name(place.outside)}, IN_CREATE | (is_folder ? IN_ISDIR : 0));
  if (FileStatus status{}; outcome.value == 0 && ::lstat(place.outside.c_str(), &status) == 0) {
    files.created(status, wall_time(call));
    files.keep_usable(call.host().id, {place.outside, status});
    if (link_text && call.kernel().has_sent(call.host().id))
      files.outside_data.note(call.host().id, key_of(status), OutsideData::State::written);
  }
  return outcome;
}

Outcome create_node(FileSystem& files, Call& call, PathArgument argument) {
  const auto type = static_cast<mode_t>(call.argument(static_cast<std::size_t>(argument.path) + 1)) & S_IFMT;
  if (type == 0 || type == S_IFREG) return create_name(files, call, argument);
  return call.refuse(EPERM, "creates a named pipe (FIFO) or a device, which the simulator does not support");
}

Outcome remove_name(FileSystem& files, Call& call, PathArgument argument) {
  const Place place = find_place(files, call, argument, Links::keep, Use::names);
  if (place.kind == Place::Kind::level) return fail(EBUSY);
  if (place.is_read_only) return fail(EROFS);
  if (place.kind != Place::Kind::real || place.error != 0) return forward_to(call, argument, place);
  return change_names(files, call, arguments_for(call, argument, place), {absolute_name(place.outside)}, IN_DELETE | kind_in_event(place));
}

/// link(2) and rename(2).
Outcome give_second_name(FileSystem& files, Call& call, PathArgument old_name, PathArgument new_name) {
  const bool links = call.number() == SYS_link || call.number() == SYS_linkat;
  // Outside an image, the kernel interprets these flags.
  const int flags = call.number() == SYS_linkat && files.root_of(call.host().id) != nullptr ? call.integer(4) : 0;
  const Place from = find_place(files, call, old_name, (flags & AT_SYMLINK_FOLLOW) != 0 ? Links::follow : Links::keep,
                                links ? Use::changes : Use::names, flags);
  const Place to = find_place(files, call, new_name, Links::keep, Use::names);
  if (from.kind == Place::Kind::hidden) return fail(ENOENT);
  if ((from.kind != Place::Kind::real && from.kind != Place::Kind::process) || to.kind != Place::Kind::real) return fail(EACCES);
  if (from.is_read_only || to.is_read_only) return fail(to.is_read_only ? EROFS : EXDEV);
  const Root* const root = files.root_of(call.host().id);
  if (root != nullptr && from.kind == Place::Kind::real && !is_within(from.outside, "/proc") &&
      !root->are_on_one_device(from.outside, to.outside))
    return fail(EXDEV);
  std::array<std::uint64_t, 6> arguments = arguments_for(call, old_name, from);
  if (to.rewritten) arguments[static_cast<std::size_t>(new_name.path)] = call.scratch(to.path);
  if ((flags & AT_EMPTY_PATH) != 0 && is_within(from.path, "/proc")) arguments[4] = AT_SYMLINK_FOLLOW;
  if (from.error == 0 && to.error == 0 && key_of(from.status) == key_of(to.status)) return answer(call.execute(call.number(), arguments));
  const bool exchanges = call.number() == SYS_renameat2 && (call.integer(4) & RENAME_EXCHANGE) != 0;
  const bool replaces = !links && from.error == 0 && to.error == 0 && (call.number() != SYS_renameat2 || call.integer(4) == 0);
  if (replaces && files.options.tracks_syncs) files.disk_of(call.host().id).before_replacing(key_of(from.status));
  const Outcome outcome =
      change_names(files, call, arguments, {absolute_name(to.outside), links ? "" : absolute_name(from.outside), exchanges},
                   IN_CREATE | kind_in_event(from));
  if (FileStatus status{}; links && outcome.value == 0 && ::lstat(to.outside.c_str(), &status) == 0 && status.st_nlink == 1)
    files.named_later.insert(key_of(status));
  return outcome;
}

}  // namespace

std::string absolute_name(std::string path) {
  path.erase(path.find_last_not_of('/') + 1);
  const std::size_t slash = path.rfind('/');
  return slash == std::string::npos ? "/" : resolved_path(path.substr(0, slash + 1)) + path.substr(slash);
}

void add_name_calls(CallTable& table, FileSystem& files) {
  constexpr PathArgument kFirst{}, kSecondPath{.path = 1}, kFirstAt{0, 1}, kSecondAt{2, 3};
  table.handle({SYS_mkdir}, [=, &files](Call& call) { return create_name(files, call, kFirst); });
  table.handle({SYS_mkdirat}, [=, &files](Call& call) { return create_name(files, call, kFirstAt); });
  table.handle({SYS_mknod}, [=, &files](Call& call) { return create_node(files, call, kFirst); });
  table.handle({SYS_mknodat}, [=, &files](Call& call) { return create_node(files, call, kFirstAt); });
  table.handle({SYS_symlink}, [=, &files](Call& call) { return create_name(files, call, kSecondPath, call.text(call.argument(0))); });
  table.handle({SYS_symlinkat}, [&files](Call& call) { return create_name(files, call, {1, 2}, call.text(call.argument(0))); });
  table.handle({SYS_unlink, SYS_rmdir}, [=, &files](Call& call) { return remove_name(files, call, kFirst); });
  table.handle({SYS_unlinkat}, [=, &files](Call& call) { return remove_name(files, call, kFirstAt); });
  table.handle({SYS_link, SYS_rename}, [=, &files](Call& call) { return give_second_name(files, call, kFirst, kSecondPath); });
  table.handle({SYS_linkat, SYS_renameat, SYS_renameat2},
               [=, &files](Call& call) { return give_second_name(files, call, kFirstAt, kSecondAt); });
  table.handle({SYS_chdir},
               [=, &files](Call& call) { return forward_to(call, kFirst, find_place(files, call, kFirst, Links::follow, Use::opens)); });
  table.leave_untraced({SYS_fchdir});
}

}  // namespace clio::tracer
