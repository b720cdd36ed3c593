#pragma once

#include <sys/types.h>

#include <map>
#include <memory>
#include <string>
#include <utility>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// The names of AF_UNIX sockets. Each is valid within one host. An abstract name begins with a zero byte. Any other is a path, where a
/// file of type S_IFSOCK stands for the socket, so that programs can link, rename and remove it. No real socket is behind that file.
class UnixNames {
 public:
  UnixNames() = default;
  UnixNames(const UnixNames&) = delete;
  UnixNames& operator=(const UnixNames&) = delete;
  /// Removes the files, which would make the next run's bind(2) fail.
  ~UnixNames();

  [[nodiscard]] static bool is_abstract(std::string_view name) { return name.starts_with('\0'); }
  /// Returns the name; for an empty one, a new abstract one. Throws Failure.
  [[nodiscard]] std::string bind(Call& call, std::string name, const std::shared_ptr<Description>& socket);
  /// Never null. Throws Failure.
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
