#pragma once

#include <sys/types.h>

#include <map>
#include <memory>
#include <string>
#include <utility>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// Maps the names of AF_UNIX sockets to the sockets. Names are local to a host. An abstract name begins with a zero byte, and any other
/// name is a path. For a path, the simulator creates a real S_IFSOCK file that programs can link, rename and remove, but no real socket.
class UnixNames {
 public:
  UnixNames() = default;
  UnixNames(const UnixNames&) = delete;
  UnixNames& operator=(const UnixNames&) = delete;
  /// Removes the socket files, because leftover files would make bind(2) fail in the next run.
  ~UnixNames();

  [[nodiscard]] static bool is_abstract(std::string_view name) { return name.starts_with('\0'); }
  /// Binds the socket and returns its name. If `name` is empty, a new abstract name is generated. Throws Failure.
  [[nodiscard]] std::string bind(Call& call, std::string name, const std::shared_ptr<Description>& socket);
  /// Returns the socket that is bound to this name, never null. Throws Failure.
  [[nodiscard]] std::shared_ptr<Description> find(const Call& call, const std::string& name) const;

 private:
  struct File {
    HostId host = 0;
    std::string path;  ///< real and absolute
    std::weak_ptr<Description> socket;
  };

  void bind_file(Call& call, const std::string& name, const std::shared_ptr<Description>& socket);

  std::map<std::pair<HostId, std::string>, std::weak_ptr<Description>> abstract_;
  std::map<std::pair<dev_t, ino_t>, File> files_;
};

}  // namespace clio::tracer
