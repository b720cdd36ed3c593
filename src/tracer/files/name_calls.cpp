// Calls that create, rename and remove names. The simulated disk makes each of them durable at once.

#include <sys/syscall.h>

#include <cerrno>

#include "src/tracer/files/file_system.hpp"

namespace clio::tracer {
namespace {

Outcome create_name(FileSystem& files, Call& call, PathArgument argument, const std::optional<std::string>& link_text = std::nullopt) {
  const Place place = find_place(files, call, argument, Links::keep);
  if (place.kind == Place::Kind::hidden) return fail(EACCES);
  if (place.error == 0) return fail(EEXIST);
  std::array<std::uint64_t, 6> arguments = arguments_for(call, argument, place);
  // The kernel follows links without the tracer, so they must hold real paths.
  if (link_text) arguments[0] = call.scratch(files.paths.real(*link_text));
  const long result = call.execute(call.number(), arguments);
  if (FileStatus status{}; result == 0 && ::lstat(place.outside.c_str(), &status) == 0) files.created(call, status);
  return answer(result);
}

Outcome create_node(FileSystem& files, Call& call, PathArgument argument) {
  const auto type = static_cast<mode_t>(call.argument(static_cast<std::size_t>(argument.path) + 1)) & S_IFMT;
  if (type == 0 || type == S_IFREG) return create_name(files, call, argument);
  return call.refuse(EPERM, "creates a named pipe (FIFO) or a device, which the simulator does not have");
}

/// Frees the undo log of a file that a call has left without a name.
void drop_if_gone(FileSystem& files, const Place& place, long result) {
  if (result == 0 && place.error == 0 && place.status.st_nlink == 1) files.disk.drop(key_of(place.status));
}

Outcome remove_name(FileSystem& files, Call& call, PathArgument argument) {
  const Place place = find_place(files, call, argument, Links::keep);
  if (place.kind == Place::Kind::level) return fail(EBUSY);
  if (place.kind != Place::Kind::real || !files.disk.knows(key_of(place.status))) return forward_to(call, argument, place);
  const long result = call.execute(call.number(), arguments_for(call, argument, place));
  drop_if_gone(files, place, result);
  return answer(result);
}

/// link(2) and rename(2). `replaces` says that a file at the new name goes.
Outcome give_second_name(FileSystem& files, Call& call, PathArgument old_name, PathArgument new_name, bool replaces) {
  const Place from = find_place(files, call, old_name, Links::keep), to = find_place(files, call, new_name, Links::keep);
  if (from.kind == Place::Kind::hidden) return fail(ENOENT);
  if ((from.kind != Place::Kind::real && from.kind != Place::Kind::process) || to.kind != Place::Kind::real) return fail(EACCES);
  std::array<std::uint64_t, 6> arguments = arguments_for(call, old_name, from);
  if (to.rewritten) arguments[static_cast<std::size_t>(new_name.path)] = call.scratch(to.path);
  const long result = call.execute(call.number(), arguments);
  if (replaces && key_of(from.status) != key_of(to.status)) drop_if_gone(files, to, result);
  return answer(result);
}

}  // namespace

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
  table.handle({SYS_link, SYS_rename},
               [=, &files](Call& call) { return give_second_name(files, call, kFirst, kSecondPath, call.number() == SYS_rename); });
  table.handle({SYS_linkat, SYS_renameat, SYS_renameat2}, [=, &files](Call& call) {
    const bool replaces = call.number() == SYS_renameat || (call.number() == SYS_renameat2 && call.integer(4) == 0);
    return give_second_name(files, call, kFirstAt, kSecondAt, replaces);
  });
  table.handle({SYS_chdir}, [=, &files](Call& call) { return forward_to(call, kFirst, find_place(files, call, kFirst, Links::follow)); });
  table.leave_untraced({SYS_fchdir});
}

}  // namespace clio::tracer
