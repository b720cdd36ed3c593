#include "src/tracer/files/files.hpp"

#include <filesystem>

#include "src/tracer/files/file_system.hpp"

namespace clio::tracer {
namespace {

class SimulatedFiles final : public Files {
 public:
  explicit SimulatedFiles(const Options& options) : files_(options) {}

  void add_calls(CallTable& table) override {
    add_open_calls(table, files_);
    add_status_calls(table, files_);
    add_name_calls(table, files_);
    add_listing_calls(table, files_);
    add_disk_calls(table, files_);
    add_mapping_calls(table, files_);
  }

  [[nodiscard]] std::string real_path(std::string_view seen) const override { return files_.paths.real(seen); }

  [[nodiscard]] std::string path_to_execute(Call& call, std::string_view seen) const override {
    std::string real = files_.paths.real(seen);
    if (real == seen) return real;
    // A relative path shows nothing real if it is the same between the seen paths as between the real ones.
    const std::string folder = link_target(call.path_of(AT_FDCWD));
    const auto from = [](const std::string& start, std::string_view to) {
      return std::filesystem::path(to).lexically_normal().lexically_relative(start).string();
    };
    if (const std::string relative = from(folder, real); relative == from(files_.paths.seen(folder), seen)) return "./" + relative;
    // Otherwise only its length can be hidden, which decides where the new stack begins.
    constexpr std::size_t kPaddedLength = 512;
    return real.insert(0, kPaddedLength - std::min(real.size(), kPaddedLength), '/');
  }

  [[nodiscard]] std::string with_seen_paths(std::string_view list) const override {
    std::string result;
    for (std::size_t end = list.find(':'); end != std::string_view::npos; end = list.find(':')) {
      result += files_.paths.seen_if_inside(list.substr(0, end)) + ':';
      list.remove_prefix(end + 1);
    }
    return result + files_.paths.seen_if_inside(list);
  }

  void created(const Call& call, const FileStatus& status) override { files_.created(call, status); }

  [[nodiscard]] std::string with_real_paths(std::string_view text) const override { return files_.paths.with_real_paths(text); }

  std::uint64_t forget_unsynced(Host& host, bool torn) override {
    return files_.disk.forget_unsynced(files_.paths.data() + "/n" + std::to_string(host.id), host, torn);
  }

  /// The kernel may have given these files the inode numbers of deleted ones, so what is known under those numbers must go.
  void adopt_files(HostId host) override {
    std::error_code error;
    for (std::filesystem::recursive_directory_iterator entry(files_.paths.data() + "/n" + std::to_string(host), error), end; entry != end;
         entry.increment(error)) {
      FileStatus status{};
      if (::lstat(entry->path().c_str(), &status) != 0) continue;
      files_.inodes.created(status, kNever);
      files_.disk.drop(key_of(status));
    }
  }

 private:
  FileSystem files_;
};

/// It holds the /dev/shm of each host.
std::string shared_memory_root(const Paths& paths) { return paths.data() + "/.clio-shm"; }

void remove_shared_memory(const Paths& paths) {
  std::error_code ignored;
  std::filesystem::remove_all(shared_memory_root(paths), ignored);
}

}  // namespace

FileSystem::FileSystem(Options given) : options(std::move(given)), paths(options.data_folder), inodes(paths) {
  remove_shared_memory(paths);  // of a run that was killed
}

FileSystem::~FileSystem() { remove_shared_memory(paths); }

std::string FileSystem::in_shared_memory(HostId host, std::string_view seen) const {
  const std::string root = shared_memory_root(paths), folder = root + "/" + std::to_string(host);
  if (::mkdir(root.c_str(), 0) == 0) ::chmod(root.c_str(), 0711);
  if (::mkdir(folder.c_str(), 0) == 0) ::chmod(folder.c_str(), 01777);
  return folder + std::string(seen.substr(kSharedMemoryFolder.size()));
}

void FileSystem::created(const Call& call, const FileStatus& status) {
  inodes.created(status, wall_time(call));
  disk.drop(key_of(status));
}

bool FileSystem::tracks(const std::string& path) const {
  if (!options.tracks_syncs) return false;
  const std::string resolved = resolved_path(path);
  return is_within(resolved, paths.data()) && !is_within(resolved, shared_memory_root(paths));
}

std::unique_ptr<Files> Files::make(const Options& options) { return std::make_unique<SimulatedFiles>(options); }

}  // namespace clio::tracer
