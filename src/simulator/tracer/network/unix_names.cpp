#include "src/simulator/tracer/network/unix_names.hpp"

#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <optional>

#include "src/simulator/tracer/files/paths.hpp"
#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

/// A path at which the tracer finds the file.
std::string outside_path_of_socket(const Call& call, const std::string& name) {
  const std::string real = call.kernel().files().real_path(call, name, Use::reads);
  return real.starts_with('/') ? real : call.path_of(AT_FDCWD) + "/" + real;
}

std::optional<struct stat> status_of_socket_file(const std::string& path) {
  struct stat status{};
  return ::stat(path.c_str(), &status) == 0 ? std::optional(status) : std::nullopt;
}

}  // namespace

UnixNames::~UnixNames() {
  for (const auto& [key, file] : files_) {
    const auto status = status_of_socket_file(file.path);
    if (status && S_ISSOCK(status->st_mode) && key == std::pair(status->st_dev, status->st_ino)) ::unlink(file.path.c_str());
  }
}

std::string UnixNames::bind(Call& call, std::string name, const std::shared_ptr<Description>& socket) {
  if (!name.empty() && !is_abstract(name)) {
    bind_file(call, name, socket);
    return name;
  }
  std::erase_if(abstract_, [](const auto& entry) { return entry.second.expired(); });
  for (int number = 10'000; name.empty(); ++number) {  // unix(7), "Autobind feature"
    const std::string candidate = '\0' + std::to_string(number);
    if (!abstract_.contains({call.host().id, candidate})) name = candidate;
  }
  if (!abstract_.try_emplace({call.host().id, name}, socket).second) throw Failure{EADDRINUSE};
  return name;
}

void UnixNames::bind_file(Call& call, const std::string& name, const std::shared_ptr<Description>& socket) {
  Files& files = call.kernel().files();
  const long result = call.execute(
      SYS_mknodat, {static_cast<std::uint64_t>(AT_FDCWD), call.scratch(files.real_path(call, name, Use::names)), S_IFSOCK | ACCESSPERMS});
  if (result < 0) throw Failure{result == -EEXIST ? EADDRINUSE : static_cast<int>(-result)};
  const std::string path = resolved_path(outside_path_of_socket(call, name));
  const auto status = status_of_socket_file(path);
  if (!status) throw Failure{ENOENT};
  files.created(call, *status);
  files_[{status->st_dev, status->st_ino}] = {call.host().id, path, socket};
}

std::shared_ptr<Description> UnixNames::find(const Call& call, const std::string& name) const {
  std::shared_ptr<Description> socket;
  if (is_abstract(name)) {
    if (const auto found = abstract_.find({call.host().id, name}); found != abstract_.end()) socket = found->second.lock();
  } else if (const auto status = status_of_socket_file(outside_path_of_socket(call, name)); !status) {
    throw Failure{ENOENT};
  } else if (S_ISSOCK(status->st_mode)) {
    const auto found = files_.find({status->st_dev, status->st_ino});
    if (found == files_.end()) throw Failure{ENOENT};  // the socket of a real process, such as nscd
    if (found->second.host != call.host().id) {
      call.remark("connects to the AF_UNIX socket " + name +
                  " of another host; nodes and clients can reach each other only over TCP and UDP");
      throw Failure{ENOENT};
    }
    socket = found->second.socket.lock();
  }
  if (!socket) throw Failure{ECONNREFUSED};
  return socket;
}

}  // namespace clio::tracer
