#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "adapters/input/temporary.hpp"

namespace clio {

/// Where the servers of a run keep their data (by the names of the nodes) and Clio keeps their logs ("logs").
class RunFolder {
 public:
  /// The folder in it to which the Antithesis SDK writes.
  static constexpr const char* kAssertions = ".clio-assertions";

  /// Makes these folders, empty. What an earlier run of Clio made in `given` is deleted; nothing else is. Without `given` the folder is
  /// temporary. Throws std::runtime_error if something is in the way, or if another run uses the folder.
  RunFolder(const std::string& given, const std::vector<std::string>& data_folders);
  ~RunFolder();
  RunFolder(const RunFolder&) = delete;
  RunFolder& operator=(const RunFolder&) = delete;

  /// Absolute.
  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  /// Moves the logs out of a temporary folder. Returns where they stay.
  [[nodiscard]] std::string keep_logs();

 private:
  void claim(const std::vector<std::string>& data_folders);
  void let_other_users_through() const;

  std::optional<TemporaryFolder> temporary_;
  std::filesystem::path path_;
  int lock_ = -1;
};

}  // namespace clio
