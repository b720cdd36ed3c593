#pragma once

#include <map>
#include <string>
#include <vector>

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/image/root.hpp"

namespace clio::tracer {

/// Each node has its own copy of a bind mount. These functions throw WrongSetup if nodes would have exchanged data through a real mount.
/// They take paths as the node sees them, without links.
class SharedMounts {
 public:
  /// Call this when a node creates or removes a file, or opens it for writing.
  void writes(const Call& call, const Root& root, const std::string& seen, const std::string& real);
  /// Call this before a node opens a file. If it may be a log, call this before each read instead, with O_RDONLY.
  /// `real` is the path that the kernel opens, and `flags` are those of open(2).
  void opens(const Root& root, const std::string& seen, const std::string& real, int flags);
  /// Call this when a node asks for the status of a file, and finds none.
  void misses(const Root& root, const std::string& seen);
  /// Returns the names of the files that other nodes have in this directory. Listings show them, so that a node which wants one asks for
  /// it.
  [[nodiscard]] std::vector<std::string> files_of_others(const Root& root, const std::string& seen) const;

 private:
  struct Users {
    std::map<std::string, std::string> writers, readers;  ///< the real path that each node has used, by the node's name
  };
  std::map<std::string, Users> users_;  ///< by the file's path on the machine
};

/// True if the file is in a bind mount, and the other container mounts the same file without making it read-only.
[[nodiscard]] bool can_both_write(const Root& root, const std::string& seen, const Container& other);

}  // namespace clio::tracer
