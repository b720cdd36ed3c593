#pragma once

#include <array>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace clio::tracer {

/// The fixed path at which programs see the working directory. The "up" components stand for its four nearest real ancestors, so that paths
/// with ".." work. For example, "/clio/up/up/up/up/x" is translated to "x" in the real parent directory.
inline constexpr std::string_view kWorkingFolder = "/clio/up/up/up/up/cwd";

/// True if `path` is `folder` or lies below it.
[[nodiscard]] bool is_within(std::string_view path, std::string_view folder);
/// Returns the target of the symbolic link at `path`, or "" if `path` is not a symbolic link.
[[nodiscard]] std::string link_target(const std::string& path);
/// The absolute path of a file, without links, "." and ".."; empty if there is no such file.
[[nodiscard]] std::string resolved_path(const std::string& path);
/// True for the libraries of a Python installation or virtual environment, wherever it is.
[[nodiscard]] bool is_python_library(std::string_view path);

/// Translates between real paths and the paths that programs see, which do not depend on the directory in which Clio was started.
class Paths {
 public:
  /// Throws Error if the data directory or the working directory does not exist.
  explicit Paths(const std::string& data_folder);

  [[nodiscard]] const std::string& data() const { return data_; }
  /// Returns the directory that contains each host's /dev/shm, and each host's /tmp if Options::host_names is set.
  [[nodiscard]] std::string shared_memory() const { return data_ + "/.clio-shm"; }
  [[nodiscard]] const std::string& working() const { return levels_.back(); }

  /// Translates a path that programs see to the real path. A path outside /clio is returned unchanged.
  [[nodiscard]] std::string real(std::string_view seen) const;
  /// True if the first component of the relative path is "clio", "up", "cwd" or "data". The path might then enter a virtual directory, such
  /// as /clio/up or /clio/data. For example, `mkdir -p` uses such paths when it walks down from /clio one component at a time.
  [[nodiscard]] static bool may_descend(std::string_view relative);
  /// Translates a relative path that enters a virtual directory, such as "data/n0" relative to /clio. `folder` is the real directory at
  /// which the path starts. Returns the real path, or nullopt for an ordinary relative path.
  [[nodiscard]] std::optional<std::string> descend(const std::string& folder, std::string_view relative) const;
  /// True for /clio, /clio/up, /clio/up/up and so on: the virtual ancestors of kWorkingFolder.
  [[nodiscard]] static bool is_level(std::string_view seen);

  /// Translates a real path reported by the kernel to the path that programs see. Directory trees that programs have accessed by their real
  /// paths are not translated. For example, a program that opens /home/me/.pyenv/x then sees real paths in /home/me/.pyenv.
  [[nodiscard]] std::string seen(std::string_view real) const;
  /// Like seen(), but translates only paths in the data directory or the working directory. Used for PATH and for symbolic links.
  [[nodiscard]] std::string seen_if_inside(std::string_view real) const;
  /// True for the user's files and the run's data files. False for files that are installed on the machine.
  [[nodiscard]] bool moves_with_run(std::string_view real) const;

  [[nodiscard]] std::string with_real_paths(std::string_view text) const;

 private:
  static constexpr std::size_t kLevels = 5;

  [[nodiscard]] bool is_data(std::string_view real) const;
  /// Returns the index of the deepest directory in `levels_` that contains the path, or kLevels if none does.
  [[nodiscard]] std::size_t level_of(std::string_view real) const;
  /// Truncates the path one component below `levels_[level]`. If that directory is "/a", then "/a/b/c" becomes "/a/b".
  [[nodiscard]] std::string_view branch_of(std::string_view real, std::size_t level) const;

  std::string data_;
  /// The working directory's four nearest ancestors, outermost first, and then the working directory itself. If there are fewer than four
  /// ancestors, "/" is repeated.
  std::array<std::string, kLevels> levels_;
  /// Subtrees that programs have accessed by their real paths, such as ~/.pyenv next to ~/project. Paths in them are not translated.
  mutable std::set<std::string, std::less<>> named_;
};

}  // namespace clio::tracer
