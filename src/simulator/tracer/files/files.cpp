#include "src/simulator/tracer/files/files.hpp"

#include <sys/inotify.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "src/simulator/tracer/files/file_system.hpp"
#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {
namespace {

constexpr std::string_view kTemporaryFolder = "/tmp";
constexpr const char* kLinksToPrograms = "programs";

/// Whether a path leads into a named host's own /tmp. The folders and files of the real /tmp stay visible, because they may be the user's
/// programs or data.
bool is_private_temporary(std::string_view seen) {
  if (!is_within(seen, kTemporaryFolder)) return false;
  const std::string path = std::filesystem::path(seen).lexically_normal().string();
  if (!is_within(path, kTemporaryFolder)) return false;
  const std::size_t name = kTemporaryFolder.size() + 1;
  if (path.size() <= name) return true;
  FileStatus entry{};
  return ::stat(path.substr(0, path.find('/', name)).c_str(), &entry) != 0 || S_ISSOCK(entry.st_mode);
}

/// "/tmp/x" for "//tmp/x", "../tmp/x" and the like, if what precedes the name "tmp" `is_root`. Other paths stay as they are.
std::string with_plain_temporary(std::string_view seen, const auto& is_root) {
  constexpr std::string_view kName = kTemporaryFolder.substr(1);
  for (std::size_t at = seen.size(); at > 0 && (at = seen.rfind(kName, at - 1)) != std::string_view::npos;) {
    if ((at == 0 || seen[at - 1] == '/') && is_within(seen.substr(at), kName) && is_root(std::string(seen.substr(0, at))))
      return std::string("/").append(seen.substr(at));
  }
  return std::string(seen);
}

class SimulatedFiles final : public Files {
 public:
  SimulatedFiles(Agenda& agenda, const Options& options) : files_(agenda, options) {}

  void add_calls(CallTable& table) override {
    add_open_calls(table, files_);
    add_status_calls(table, files_);
    add_name_calls(table, files_);
    add_listing_calls(table, files_);
    add_disk_calls(table, files_);
    add_aio_calls(table, files_);
    add_mapping_calls(table, files_);
    add_watch_calls(table, files_);
  }

  [[nodiscard]] std::string real_path(HostId host, std::string_view seen) override { return files_.real_path(host, seen); }

  [[nodiscard]] std::string real_path(const Call& call, std::string_view seen, Use use) override {
    if (files_.root_of(call.host().id) == nullptr) return files_.real_path(call, AT_FDCWD, seen);
    const Place place = place_in_image(files_, call, AT_FDCWD, std::string(seen), use == Use::names ? Links::keep : Links::follow, use);
    if (place.kind != Place::Kind::real) throw Failure{EACCES};
    if (use == Use::names && place.is_read_only) throw Failure{EROFS};
    if (use == Use::names) files_.writes_to(call, place.outside);
    return place.path;
  }

  [[nodiscard]] std::unique_ptr<Executable> executable_in_image(const Call& call, const std::string& name) override {
    const auto resolve = [&](const std::string& path) {
      Root::Resolved resolved = resolve_in_image(files_, call, AT_FDCWD, path, Links::follow, Use::reads);
      // A program may be an open file without a name.
      if (resolved.real.empty()) resolved.real = place_in_image(files_, call, AT_FDCWD, path, Links::follow, Use::reads).outside;
      files_.reads(call.host().id, resolved.real);
      return resolved;
    };
    return std::make_unique<Executable>(*files_.root_of(call.host().id), name, resolve, files_.folder_in_memory(kLinksToPrograms));
  }

  [[nodiscard]] FirstProcess first_process_in_image(const Command& command, Variables environment) override {
    return first_process_in(*files_.root_of(command.host), command.in_container, std::move(environment),
                            files_.folder_in_memory(kLinksToPrograms));
  }

  [[nodiscard]] std::string path_to_execute(Call& call, std::string_view seen) override {
    std::string real = files_.real_path(call, AT_FDCWD, seen);
    files_.inputs.reads(real.starts_with('/') ? real : call.path_of(AT_FDCWD) + "/" + real);
    if (real == seen) return real;
    // A relative path shows nothing real if it is the same between the seen paths as between the real ones.
    const std::string folder = link_target(call.path_of(AT_FDCWD));
    const auto from = [](const std::string& start, std::string_view to) {
      return std::filesystem::path(to).lexically_normal().lexically_relative(start).string();
    };
    if (const std::string relative = from(folder, real); relative == from(files_.paths.seen(folder), seen)) return "./" + relative;
    return padded_path(real);  // only its length can be hidden
  }

  [[nodiscard]] std::string with_seen_paths(std::string_view list) const override {
    std::string result;
    for (std::size_t end = list.find(':'); end != std::string_view::npos; end = list.find(':')) {
      result += files_.paths.seen_if_inside(list.substr(0, end)) + ':';
      list.remove_prefix(end + 1);
    }
    return result + files_.paths.seen_if_inside(list);
  }

  void created(const Call& call, const FileStatus& status) override { files_.created(status, wall_time(call)); }

  void before_exclusive_lock(const Call& call, int descriptor) override { require_own_file_to_lock(files_, call, descriptor); }

  void before_power_failure(HostId host, const std::vector<Process*>& processes) override {
    const Disk& disk = files_.disk_of(host);
    for (const Process* process : processes) {
      for (const Mapping& mapping : process->threads.empty() ? std::vector<Mapping>() : mappings_of(*process->threads.front())) {
        const bool writes_file = mapping.permissions.starts_with("rw") && mapping.permissions.ends_with('s');
        if (!writes_file || !disk.holds(mapping.name) || mapping.name.ends_with(" (deleted)") || disk.follows_mapping(mapping.inode))
          continue;
        files_.outside_data.finding =
            "a power failure cannot affect " + files_.seen_path(host, mapping.name) +
            ", because its mapping became writable after mmap; map it with PROT_WRITE, or run without the disk fault";
      }
    }
  }

  [[nodiscard]] OutsideData& outside_data() override { return files_.outside_data; }

  void use_client_image(HostId host, bool is_used) override {
    is_used ? void(files_.in_client_image.insert(host)) : void(files_.in_client_image.erase(host));
  }

  [[nodiscard]] std::string with_real_paths(std::string_view text) const override { return files_.paths.with_real_paths(text); }

  [[nodiscard]] std::vector<std::string> changed_inputs() const override { return files_.inputs.changed(); }
  [[nodiscard]] Disk& disk_of(HostId host) override { return files_.disk_of(host); }
  [[nodiscard]] const std::string& data_folder() const override { return files_.paths.data(); }
  [[nodiscard]] std::string changed_outside() const override { return files_.changed_outside(); }
  [[nodiscard]] std::string file_written_outside(HostId host) const override { return files_.file_written_outside(host); }
  [[nodiscard]] const std::set<FileKey>& named_later() const override { return files_.named_later; }
  void reseed(std::uint64_t seed) override { files_.reseed(seed); }

  /// The kernel may have given these files the inode numbers of deleted ones, so what is known under those numbers must go.
  void adopt_files(HostId host) override {
    files_.disk_of(host).renew();
    files_.outside_data.spare(host);
    if (Root* const root = files_.root_of(host)) root->lay_out();
    for (const FoundFile& file : files_below(files_.folder_of(host))) files_.created(file.status, kNever);
  }

  void empty_shared_memory(HostId host) override {
    empty_folder(files_.paths.shared_memory() + "/" + std::to_string(host));
    if (Root* const root = files_.root_of(host)) root->empty_tmpfs_mounts();
  }

 private:
  FileSystem files_;
};

/// It holds the files that programs have removed, for as long as a power failure can bring them back.
std::string bin_root(const Paths& paths) { return paths.data() + "/.clio-removed"; }

std::uint64_t seed_of_disk(HostId host, std::uint64_t seed) { return Host(host, ~seed).random(); }

void remove_own_folders(const Paths& paths) {
  std::error_code ignored;
  std::filesystem::remove_all(paths.shared_memory(), ignored);
  std::filesystem::remove_all(bin_root(paths), ignored);
}

}  // namespace

FileSystem::FileSystem(Agenda& agenda, Options given)
    : options(std::move(given)), paths(options.data_folder), inodes(paths, options.date), agenda_(agenda) {
  remove_own_folders(paths);  // of a run that was killed
  for (const auto& [host, container] : options.containers) add_root(host, container);
  if (Root* const root = root_of(kHostOfClientImage)) root->lay_out();
}

void FileSystem::add_root(HostId host, const Container& container) {
  std::map<std::string, std::string> windows{{std::string(kSharedMemoryFolder), in_shared_memory(host, kSharedMemoryFolder)}};
  for (const std::string& folder : container.shared) windows[folder] = paths.real(folder);
  const auto note_creation = [this, host](const FileStatus& file, const FoundFile* original) {
    created(file, kNever);
    if (original == nullptr) return;
    inodes.copied(original->status, original->path, key_of(file));
    if (S_ISREG(file.st_mode)) reads(host, original->path);
  };
  // A mounted directory of the user's hides the same files as it does for programs without an image.
  const auto is_hidden = [this, &container](const std::filesystem::path& file) {
    if (is_within(file.native(), container.image)) return false;
    if (std::error_code unknown; is_other(symlink_status(file, unknown))) return true;  // such as a socket that an earlier start has left
    if (file.filename() == "__pycache__") return !is_python_library(file.native());
    return options.unlisted && file.parent_path() == paths.working() && options.unlisted(file.filename().native());
  };
  inodes.keep_times_in(container.image);
  const auto tmpfs_folder = [this, host](std::size_t number) {
    return folder_in_memory(std::to_string(host) + "-" + std::to_string(number));
  };
  const std::string layer = host == kHostOfClientImage ? folder_in_memory("clients") : folder_of(host);
  roots_.try_emplace(host, container, layer, std::move(windows), Root::Hooks{note_creation, is_hidden, tmpfs_folder});
}

Root* FileSystem::root_of(HostId host) {
  const auto found = roots_.find(in_client_image.contains(host) ? kHostOfClientImage : host);
  return found == roots_.end() ? nullptr : &found->second;
}

std::string FileSystem::seen_path(HostId host, std::string_view real) {
  const Root* const root = root_of(host);
  return root == nullptr ? paths.seen(real) : root->seen(real).value_or(std::string(real));
}

void FileSystem::keep_usable(HostId host, const FoundFile& file) {
  const mode_t mode = file.status.st_mode;
  if (root_of(host) != nullptr && !S_ISLNK(mode) && usable_mode(mode) != (mode & ALLPERMS)) ::chmod(file.path.c_str(), usable_mode(mode));
}

void FileSystem::reads(HostId host, const std::string& path) {
  const Root* const root = root_of(host);
  if (root == nullptr || !is_within(path, root->container().image)) inputs.reads(path);  // the image's id stands for its files
}

FileSystem::~FileSystem() {
  if (linked_by_snapshots().empty()) remove_own_folders(paths);  // else the next branch needs them
}

std::string FileSystem::folder_of(HostId host) const {
  return paths.data() + "/" + (host < options.host_names.size() ? options.host_names[host] : "n" + std::to_string(host));
}

std::string FileSystem::folder_in_memory(const std::string& name) {
  const std::string root = paths.shared_memory();
  std::string folder = root + "/" + name;
  if (::mkdir(root.c_str(), 0) == 0) ::chmod(root.c_str(), 0711);
  // It may get the inode number of a file that was deleted.
  if (FileStatus made{}; ::mkdir(folder.c_str(), 0) == 0 && ::chmod(folder.c_str(), 01777) == 0 && ::stat(folder.c_str(), &made) == 0)
    created(made, kNever);
  return folder;
}

std::string FileSystem::in_shared_memory(HostId host, std::string_view seen) {
  return folder_in_memory(std::to_string(host)).append(seen.substr(kSharedMemoryFolder.size()));
}

std::string FileSystem::real_path(HostId host, std::string_view seen) {
  if (options.host_names.empty()) return paths.real(seen);
  const std::string plain = with_plain_temporary(seen, [](const std::filesystem::path& start) { return start.lexically_normal() == "/"; });
  if (!is_private_temporary(plain)) return paths.real(seen);
  return folder_in_memory(std::to_string(host) + "-tmp").append(plain.substr(kTemporaryFolder.size()));
}

std::string FileSystem::real_path(const Call& call, int folder, std::string_view seen) {
  if (options.host_names.empty() || seen.starts_with('/')) return real_path(call.host().id, seen);
  const std::string plain = with_plain_temporary(seen, [&](const std::string& start) {
    const std::string real = resolved_path(call.path_of(folder) + "/" + start);
    return real == "/" || real == paths.shared_memory();  // the parent of a host's own /tmp
  });
  return real_path(call.host().id, plain);
}

void FileSystem::created(const FileStatus& status, Nanos wall) {
  inodes.created(key_of(status), wall);
  outside_data.forget(key_of(status));
  for (auto& [host, disk] : disks_) disk.drop(key_of(status));
}

void FileSystem::writes_to(const Call& call, const std::string& path) {
  constexpr std::size_t kNotedMax = 10'000;
  if (!is_within(path, paths.data()) && written_outside_.size() < kNotedMax) written_outside_.emplace(path, call.host().id);
  const Root* const root = root_of(call.host().id);
  if (std::error_code unknown; root != nullptr && !is_directory(std::filesystem::symlink_status(path, unknown)))
    shared_mounts.writes(call, *root, seen_path(call.host().id, path), path);
}

void FileSystem::reads_back(const Call& call, const FileKey& file, const std::string& path, Links links) {
  if (!outside_data.finding.empty() || !outside_data.was_spared(call.host().id, file)) return;
  const std::string real = links == Links::keep ? absolute_name(path) : resolved_path(path);
  const std::string own_tmp = paths.shared_memory() + "/" + std::to_string(call.host().id) + "-tmp";
  const auto is_ending = [&](const char* ending) { return real.ends_with(ending); };
  const bool marks_process = std::ranges::any_of(std::array{".pid", "/pid", "-pid", "_pid", ".lock"}, is_ending);
  if (marks_process || is_within(real, folder_of(call.host().id))) return;
  outside_data.finding = "the " + call.process().program->command.name + " recovers data from " +
                         (is_within(real, own_tmp) ? "/tmp" + real.substr(own_tmp.size()) : real) +
                         ", which is outside {folder}, so the faults could not destroy it. Make the server keep its data in {folder}; "
                         "for a relative path, set \"own_directory\" (--own-directory)";
}

std::string FileSystem::changed_outside() const {
  const auto exists = [](const auto& entry) { return ::access(entry.first.c_str(), F_OK) == 0; };
  const auto found = std::ranges::find_if(written_outside_, exists);
  return found == written_outside_.end() ? "" : found->first;
}

std::string FileSystem::file_written_outside(HostId host) const {
  for (const auto& [path, writer] : written_outside_) {
    const bool is_of_runtime = path.contains("/hsperfdata_") || path.contains("/__pycache__/");
    FileStatus status{};
    if (writer == host && !is_of_runtime && ::stat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode) && status.st_size > 0)
      return path;
  }
  return "";
}

void FileSystem::reseed(std::uint64_t seed) {
  seed_ = seed;
  for (auto& [host, disk] : disks_) disk.reseed(seed_of_disk(host, seed));
}

void FileSystem::named(const Call& call, const std::string& path) {
  ++name_changes;
  writes_to(call, path);
  if (FileStatus folder{}; ::stat(path.substr(0, path.rfind('/') + 1).c_str(), &folder) == 0)
    inodes.set_modified(key_of(folder), wall_time(call));
}

void FileSystem::modified(const Call& call, const FileKey& file, const std::string& path) {
  inodes.set_modified(file, wall_time(call));
  if (watches.has_instances()) watches.report(resolved_path(path), IN_MODIFY);
}

Disk& FileSystem::disk_of(HostId host) {
  if (const auto found = disks_.find(host); found != disks_.end()) return found->second;
  const std::uint64_t seed = seed_of_disk(host, seed_);
  return disks_.try_emplace(host, agenda_, seed, folder_of(host), bin_root(paths) + "/" + std::to_string(host)).first->second;
}

Disk* FileSystem::disk_with(const Call& call, const std::string& path) {
  return options.tracks_syncs && is_within(resolved_path(path), folder_of(call.host().id)) ? &disk_of(call.host().id) : nullptr;
}

Nanos FileSystem::time_of_sync(const Call& call) const { return options.syncs ? options.syncs(call.host().id) : options.sync_time; }

std::unique_ptr<Files> Files::make(Agenda& agenda, const Options& options) { return std::make_unique<SimulatedFiles>(agenda, options); }

}  // namespace clio::tracer
