#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "base/files/temporary.hpp"

namespace clio {

/// The directory of a run. It contains one data directory for each node, named after the node, and the directory "logs" for the servers'
/// logs.
class RunFolder {
 public:
  /// The subdirectory to which the Antithesis SDK writes.
  static constexpr const char* kAssertions = ".clio-assertions";

  /// Creates empty subdirectories in the directory `given`, or in a temporary directory if `given` is empty. Files from an earlier Clio run
  /// are deleted first. Throws std::runtime_error if any other file is in the way, or if another run is using the directory.
  RunFolder(const std::string& given, const std::vector<std::string>& data_folders);
  ~RunFolder();
  RunFolder(const RunFolder&) = delete;
  RunFolder& operator=(const RunFolder&) = delete;

  /// Returns the absolute path.
  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  /// Moves the logs out of the directory if it is temporary. Returns their final location.
  [[nodiscard]] std::string keep_logs();

 private:
  void claim(const std::vector<std::string>& data_folders);
  void let_other_users_through() const;

  std::optional<TemporaryFolder> temporary_;
  std::filesystem::path path_;
  int lock_ = -1;
};

}  // namespace clio
