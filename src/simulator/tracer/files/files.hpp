#pragma once

#include <sys/stat.h>

#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/files/disk.hpp"
#include "src/simulator/tracer/files/outside_data.hpp"
#include "src/simulator/tracer/image/first_process.hpp"

namespace clio::tracer {

/// The file system as programs see it. The files are real, but programs see the same paths, times and inode numbers in every run,
/// regardless of the directory in which Clio was started. This object must outlive every Description.
class Files {
 public:
  [[nodiscard]] static std::unique_ptr<Files> make(Agenda& agenda, const Options& options);
  virtual ~Files() = default;

  virtual void add_calls(CallTable& table) = 0;
  /// Translates a path used by a program on this host to the real path. A relative path is returned unchanged.
  [[nodiscard]] virtual std::string real_path(HostId host, std::string_view seen) = 0;
  /// Like the overload above, but also translates a relative path that leads into the host's own /tmp, such as "../tmp/x". If the host
  /// has an image, resolves the path in that image, and may throw Failure.
  [[nodiscard]] virtual std::string real_path(const Call& call, std::string_view seen, Use use) = 0;
  /// These replace path_to_execute() and /bin/sh on a host that has an image.
  [[nodiscard]] virtual std::unique_ptr<Executable> executable_in_image(const Call& call, const std::string& name) = 0;
  [[nodiscard]] virtual FirstProcess first_process_in_image(const Command& command, Variables environment) = 0;
  /// Translates the path argument of execve(2). The new program can see the result, so it should not depend on where Clio was started. A
  /// translated path is therefore made relative if possible. Otherwise it is padded to a fixed length, to keep the stack layout the same.
  [[nodiscard]] virtual std::string path_to_execute(Call& call, std::string_view seen) = 0;
  /// Replaces the real paths in the value of an environment variable such as PATH with the paths that programs see.
  [[nodiscard]] virtual std::string with_seen_paths(std::string_view list) const = 0;
  /// Call this with the real status of a file that another part of the simulator has created for a program.
  virtual void created(const Call& call, const struct stat& status) = 0;
  /// Call this before a program takes an exclusive lock with flock(2). Throws Error if other hosts would see the lock.
  virtual void before_exclusive_lock(const Call& call, int descriptor) = 0;
  /// Call this before a power failure, while the host's processes still run. Looks for mappings that the disk does not follow.
  virtual void before_power_failure(HostId host, const std::vector<Process*>& processes) = 0;
  [[nodiscard]] virtual OutsideData& outside_data() = 0;
  /// Decides whether a host without a Container uses the image of kHostOfClientImage.
  virtual void use_client_image(HostId host, bool is_used) = 0;
  [[nodiscard]] virtual Disk& disk_of(HostId host) = 0;
  /// The real path of Options::data_folder.
  [[nodiscard]] virtual const std::string& data_folder() const = 0;
  /// Returns the path of one file that programs have created or written outside the data directory and that still exists, or "" if none.
  [[nodiscard]] virtual std::string changed_outside() const = 0;
  /// Returns the real path of a non-empty file that the host has written outside the data directory, or "" if there is none.
  [[nodiscard]] virtual std::string file_written_outside(HostId host) const = 0;
  /// Returns the files that were opened with O_TMPFILE and later linked to a name.
  [[nodiscard]] virtual const std::set<FileKey>& named_later() const = 0;
  virtual void reseed(std::uint64_t seed) = 0;
  /// In a replay, returns the input files that are no longer as the original run saw them; see InputWatch::changed().
  [[nodiscard]] virtual std::vector<std::string> changed_inputs() const = 0;
  // These implement the functions of Simulator with the same names.
  [[nodiscard]] virtual std::string with_real_paths(std::string_view text) const = 0;
  virtual void adopt_files(HostId host) = 0;
  virtual void empty_shared_memory(HostId host) = 0;
};

}  // namespace clio::tracer
