#pragma once

#include <array>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace clio::tracer {

/// Where programs see the working folder. Each "up" stands for one of its real ancestors, so that "../x" can be resolved lexically.
inline constexpr std::string_view kWorkingFolder = "/clio/up/up/up/up/cwd";

/// True if `path` is `folder` or lies below it.
[[nodiscard]] bool is_within(std::string_view path, std::string_view folder);
/// The target of a symbolic link; empty if there is none.
[[nodiscard]] std::string link_target(const std::string& path);
/// The absolute path of a file, without links, "." and ".."; empty if there is no such file.
[[nodiscard]] std::string resolved_path(const std::string& path);
/// True for the libraries of a Python installation or virtual environment, wherever it is.
[[nodiscard]] bool is_python_library(std::string_view path);

/// Translates between real paths and those that programs see, which are the same from every working folder.
class Paths {
 public:
  /// Throws Error if the data folder or the working folder does not exist.
  explicit Paths(const std::string& data_folder);

  [[nodiscard]] const std::string& data() const { return data_; }
  /// It holds the /dev/shm of each host, and its /tmp if hosts have names.
  [[nodiscard]] std::string shared_memory() const { return data_ + "/.clio-shm"; }
  [[nodiscard]] const std::string& working() const { return levels_.back(); }

  /// A path outside /clio stays as it is.
  [[nodiscard]] std::string real(std::string_view seen) const;
  /// `mkdir -p` enters /clio one name at a time. True if a relative path begins with such a name.
  [[nodiscard]] static bool may_descend(std::string_view relative);
  /// The real path for such a step from a real folder, if it is one.
  [[nodiscard]] std::optional<std::string> descend(const std::string& folder, std::string_view relative) const;
  /// True for /clio and each "up" below it.
  [[nodiscard]] static bool is_level(std::string_view seen);

  /// For a path that the kernel reports. What programs have named by its real path keeps that path.
  [[nodiscard]] std::string seen(std::string_view real) const;
  /// For a path that somebody wrote down, as in PATH or a link. Only the two folders are translated.
  [[nodiscard]] std::string seen_if_inside(std::string_view real) const;
  /// True for the user's files and the run's data, false for what is installed on the machine.
  [[nodiscard]] bool moves_with_run(std::string_view real) const;

  [[nodiscard]] std::string with_real_paths(std::string_view text) const;

 private:
  static constexpr std::size_t kLevels = 5;

  [[nodiscard]] bool is_data(std::string_view real) const;
  /// The deepest level that contains the path, or kLevels.
  [[nodiscard]] std::size_t level_of(std::string_view real) const;
  /// The entry of that level in which the path lies.
  [[nodiscard]] std::string_view branch_of(std::string_view real, std::size_t level) const;

  std::string data_;
  /// Four ancestors and the working folder. The first ones are "/" if it has fewer.
  std::array<std::string, kLevels> levels_;
  /// Branches that programs have named by real paths. They do not move with the working folder: think of ~/.pyenv next to ~/project.
  mutable std::set<std::string, std::less<>> named_;
};

}  // namespace clio::tracer
