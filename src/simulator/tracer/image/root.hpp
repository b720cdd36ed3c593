#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/tracer/containers.hpp"
#include "src/simulator/tracer/files/lookup.hpp"
#include "src/simulator/tracer/files/real_file.hpp"

namespace clio::tracer {

/// The root directory of a host that has an image. It combines the *lower* files, which belong to the image or to a mount and are never
/// changed, with the host's writable *layer*. A *seen* path is one that the host's programs use.
class Root {
 public:
  struct Hooks {
    /// Called for each file that this class creates in the layer. `original` is the lower file of which it is a copy, or null.
    std::function<void(const FileStatus& file, const FoundFile* original)> created;
    /// True for a lower file, given by its real path, that programs must not see.
    std::function<bool(const std::string& path)> is_hidden;
    /// Returns the real directory for the tmpfs mount with this number, and creates it if necessary.
    std::function<std::string(std::size_t number)> tmpfs_folder;
  };
  /// If the seen path is a link in /proc, returns the seen path of its target, or "" if the target has none. Otherwise returns nullopt.
  using ProcessLinks = std::function<std::optional<std::string>(const std::string& seen)>;

  struct Resolved {
    std::string seen;         ///< without links, "." and ".."
    std::string real;         ///< empty for a file that the simulator provides, such as /proc/stat, /dev/null or /etc/hosts
    std::string ending = {};  ///< for Use::names: the "/", "/." or "/.." that the kernel must see after `real`
  };

  /// `layer` is the host's data directory. `windows` maps seen directories to real ones that programs use directly, such as /dev/shm.
  /// Borrows the container.
  Root(const Container& container, std::string layer, std::map<std::string, std::string> windows, Hooks hooks);

  /// Fills the layer with references to the image and the mounts. Files that the layer already has are kept. Throws Error.
  void lay_out();
  /// Removes all files from the tmpfs mounts.
  void empty_tmpfs_mounts();
  /// Creates a directory and its parents, and returns its real path. Throws Failure.
  std::string make_folders(const std::string& seen);

  /// Resolves an absolute seen path as the kernel would in a chroot. Every path that a program passes to the kernel goes through this
  /// function. The kernel finds no link on the way to the result. Unless `use` is Use::reads or Use::opens, a real result is writable.
  /// Throws Failure if the path leads nowhere, except that Use::writes and Use::names accept a missing last component.
  [[nodiscard]] Resolved resolve(const std::string& path, Links links, Use use, const ProcessLinks& process_links = {});

  /// Returns the seen path of a real file, or nullopt if the file is outside this root.
  [[nodiscard]] std::optional<std::string> seen(std::string_view real) const;
  /// Makes seen() report `seen` for a copy of that file.
  void add_copy(const std::string& real, const std::string& seen) { origins_[real] = seen; }
  /// If the real path is a copy of a lower file with content, returns the real path of that file, but only once. Otherwise returns "".
  [[nodiscard]] std::string take_original_of(const std::string& real);
  /// True if both real paths are in the layer, or both are in the same window.
  [[nodiscard]] bool are_on_one_device(std::string_view one, std::string_view other) const;
  /// True if the real path is in the layer or in a window.
  [[nodiscard]] bool is_writable(std::string_view real) const;
  [[nodiscard]] std::vector<std::string> writable_folders() const;
  /// These take a seen path without links. source_of() returns the file on the machine that it is a copy of, or "" outside bind mounts.
  [[nodiscard]] bool is_read_only(const std::string& seen) const;
  [[nodiscard]] std::string source_of(const std::string& seen) const;
  [[nodiscard]] const Container& container() const { return container_; }

  /// If an entry of the layer only refers to a lower file, returns the real path of that file. Otherwise returns "".
  [[nodiscard]] static std::string lower_file_of(const std::string& entry);

 private:
  /// A component of a resolved path.
  struct Step {
    enum class Kind : std::uint8_t { writable, lower, missing, system };
    Kind kind = Kind::writable;
    std::string seen, real;
    mode_t mode = S_IFDIR;
    off_t size = 0;
  };

  [[nodiscard]] std::vector<Step> walk(const std::string& path, Links links, const ProcessLinks& process_links) const;
  [[nodiscard]] Step step_into(const Step& folder, const std::string& name) const;
  void copy_up(Step& step);
  void add_markers(const std::string& folder, const std::string& lower) const;
  void add_link(const std::string& entry, const std::string& target) const;
  void add_folder(const std::string& entry, mode_t mode) const;
  void mount(const std::string& lower, Mount given);
  /// Returns the innermost mount that contains the seen path, or null.
  [[nodiscard]] const Mount* mount_around(std::string_view seen) const;
  void add_windows_of_mounts();
  void show_windows(const std::string& folder);
  [[nodiscard]] std::string lower_file_for(const Mount& mount);

  const Container& container_;
  const std::string layer_;
  const std::map<std::string, std::string> given_windows_;
  /// Also the tmpfs mounts, and the mounts inside them, which lead back into the layer.
  std::map<std::string, std::string> windows_;
  std::vector<Mount> mounts_;  ///< without links in their sources and targets; a later mount covers an earlier one
  const Hooks hooks_;
  std::map<std::string, std::string> originals_;             ///< for take_original_of()
  std::map<std::string, std::string, std::less<>> origins_;  ///< maps real files and directories to their seen paths; "" is the root
};

}  // namespace clio::tracer
