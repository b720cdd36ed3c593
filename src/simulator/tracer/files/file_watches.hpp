#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "src/simulator/tracer/description.hpp"

namespace clio::tracer {

class Inotify;

/// Reports the file operations of a run's programs to its inotify(7) instances. Paths are real, absolute and without symbolic links.
class FileWatches {
 public:
  [[nodiscard]] std::shared_ptr<Description> make_instance(int flags);
  /// True if any program uses inotify. Usually none does, and callers can then skip the work of resolving paths for events.
  [[nodiscard]] bool has_instances() const { return !instances_.empty(); }

  /// `event` is one of IN_CREATE, IN_DELETE, IN_MODIFY and IN_CLOSE_WRITE, with IN_ISDIR for a directory.
  void report(const std::string& path, std::uint32_t event);
  /// `kind` is IN_ISDIR or 0.
  void report_rename(const std::string& from, const std::string& to, std::uint32_t kind);

 private:
  std::vector<std::weak_ptr<Inotify>> instances_;
  std::uint32_t last_cookie_ = 0;
};

}  // namespace clio::tracer
