#pragma once

#include <sys/stat.h>

#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/files/disk.hpp"

namespace clio::tracer {

/// The file system as programs see it. Files are real, but their paths, times and numbers are the same in every run and from every
/// working folder. It outlives every Description.
class Files {
 public:
  [[nodiscard]] static std::unique_ptr<Files> make(Agenda& agenda, const Options& options);
  virtual ~Files() = default;

  virtual void add_calls(CallTable& table) = 0;
  /// The real path for one that a program of this host names. A relative path stays as it is.
  [[nodiscard]] virtual std::string real_path(HostId host, std::string_view seen) = 0;
  /// Also translates a relative path that leads into the caller's own /tmp.
  [[nodiscard]] virtual std::string real_path(const Call& call, std::string_view seen) = 0;
  /// What to give the kernel for a program that is executed. The new program sees this path, on its stack and as a script's name.
  [[nodiscard]] virtual std::string path_to_execute(Call& call, std::string_view seen) = 0;
  /// The value of a variable such as PATH, with the paths that programs see in place of real ones.
  [[nodiscard]] virtual std::string with_seen_paths(std::string_view list) const = 0;
  /// Call it with the real status of a file that another part has created for a program.
  virtual void created(const Call& call, const struct stat& status) = 0;
  [[nodiscard]] virtual Disk& disk_of(HostId host) = 0;
  /// The real path of Options::data_folder.
  [[nodiscard]] virtual const std::string& data_folder() const = 0;
  /// A file outside of it that programs have made or written, and that is still there. Empty if there is none.
  [[nodiscard]] virtual std::string changed_outside() const = 0;
  /// As in Machines.
  [[nodiscard]] virtual std::string file_written_outside(HostId host) const = 0;
  /// The files that were opened with O_TMPFILE, and have got a name since.
  [[nodiscard]] virtual const std::set<FileKey>& named_later() const = 0;
  virtual void reseed(std::uint64_t seed) = 0;
  /// As InputWatch::changed().
  [[nodiscard]] virtual std::vector<std::string> changed_inputs() const = 0;
  // As in Simulator.
  [[nodiscard]] virtual std::string with_real_paths(std::string_view text) const = 0;
  virtual void adopt_files(HostId host) = 0;
};

}  // namespace clio::tracer
