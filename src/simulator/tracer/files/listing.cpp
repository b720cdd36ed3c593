// Listings of folders, sorted by name. The kernel's order depends on the file system and on a folder's past.

#include <dirent.h>
#include <poll.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>

#include "src/simulator/tracer/files/file_system.hpp"

namespace clio::tracer {
namespace {

class OpenFolder final : public Description {
 public:
  explicit OpenFolder(const Place& place) : invented_path(place.kind == Place::Kind::invented ? place.path : "") {
    for (const std::string& name : place.names) entries_.push_back({name});
  }

  [[nodiscard]] unsigned events() const override { return POLLIN | POLLOUT; }
  [[nodiscard]] mode_t type() const override { return S_IFDIR; }
  [[nodiscard]] Outcome read(Call& /*call*/, const Buffers& /*into*/) override { return fail(EISDIR); }
  [[nodiscard]] Outcome write(Call& /*call*/, const Buffers& /*from*/) override { return fail(EBADF); }

  [[nodiscard]] Outcome list(FileSystem& files, Call& call) {
    if (invented_path.empty() && (position_ == 0 || entries_.empty())) load(files, call, place_of_descriptor(call, call.integer(0)));
    const auto room = static_cast<unsigned>(call.argument(2));
    std::string records;
    std::size_t next = position_;
    for (; next < entries_.size(); ++next) {
      const std::string record = record_of(entries_[next], next + 1);
      if (records.size() + record.size() > room) break;
      records += record;
    }
    if (records.empty()) return next < entries_.size() ? fail(EINVAL) : answer(0);
    call.put_bytes(call.argument(1), records);
    position_ = next;
    return answer(static_cast<long>(records.size()));
  }

  [[nodiscard]] Outcome seek(long offset, int whence) {
    if (whence == SEEK_CUR) offset += static_cast<long>(position_);
    if (offset < 0 || (whence != SEEK_SET && whence != SEEK_CUR)) return fail(EINVAL);
    position_ = static_cast<std::size_t>(offset);
    return answer(offset);
  }

  const std::string invented_path;  ///< empty for a real folder

 private:
  struct Entry {
    std::string name;
    unsigned char type = DT_UNKNOWN;
    ino_t number = 1;
  };

  static std::string record_of(const Entry& entry, std::size_t next) {
    constexpr std::size_t kHead = offsetof(dirent64, d_name);
    dirent64 head{};
    head.d_ino = entry.number;
    head.d_off = static_cast<off64_t>(next);
    head.d_reclen = static_cast<unsigned short>((kHead + entry.name.size() + 8) / 8 * 8);
    head.d_type = entry.type;
    std::string record = std::string(reinterpret_cast<const char*>(&head), kHead) + entry.name;
    record.resize(head.d_reclen);
    return record;
  }

  void load(FileSystem& files, const Call& call, const Place& folder) {
    const std::unique_ptr<DIR, int (*)(DIR*)> stream(::opendir(folder.outside.c_str()), ::closedir);
    if (!stream) throw Failure{errno};
    const std::string path = link_target(folder.outside);
    const bool hides_output = files.options.unlisted && path == files.paths.working();
    const bool has_image = files.root_of(call.host().id) != nullptr, hides_bytecode = !has_image && files.paths.moves_with_run(path);
    Inputs::Listing listing;
    std::map<std::string, FileKey> real_files;
    while (const dirent64* entry = ::readdir64(stream.get())) {
      const std::string name = entry->d_name;
      if (name == "." || name == ".." || (hides_bytecode && name == "__pycache__") || (hides_output && files.options.unlisted(name)))
        continue;
      if (name.starts_with(".clio-") && path == files.paths.data()) continue;
      listing[name] = entry->d_type;
      real_files[name] = {folder.status.st_dev, entry->d_ino};
      const std::string lower = has_image ? Root::lower_file_of(std::string(path).append("/").append(name)) : "";
      if (FileStatus status{}; !lower.empty() && ::lstat(lower.c_str(), &status) == 0) {
        listing[name] = IFTODT(status.st_mode);
        real_files[name] = key_of(status);
      }
    }
    if (const std::string other = folder.kind == Place::Kind::real ? files.inputs.lists(path, listing) : ""; !other.empty())
      call.remark("lists the directory " + path + ", in which " + other +
                  " has been added or removed since the original run; the simulator returns the original listing");
    if (const Root* const root = files.root_of(call.host().id)) {
      for (const std::string& name : files.shared_mounts.files_of_others(*root, files.seen_path(call.host().id, path)))
        listing.emplace(name, DT_REG);
    }
    entries_ = {{".", DT_DIR}, {"..", DT_DIR}};
    for (const auto& [name, type] : listing) {
      entries_.push_back({name, type});
      if (folder.kind != Place::Kind::real) continue;
      const auto real = real_files.find(name);
      entries_.back().number = real == real_files.end() ? files.inodes.new_number() : files.inodes.number(real->second);
    }
  }

  std::vector<Entry> entries_;  ///< as they were when the listing began
  std::size_t position_ = 0;
};

Outcome list_folder(FileSystem& files, Call& call) {
  if (auto* const folder = dynamic_cast<OpenFolder*>(call.file().get())) return folder->list(files, call);
  const Place place = place_of_descriptor(call, call.integer(0));
  return fail(place.error != 0 || S_ISDIR(place.status.st_mode) ? EBADF : ENOTDIR);
}

Outcome seek_descriptor(Call& call) {
  Description* const file = call.file().get();
  if (file == nullptr || file->type() == S_IFREG) return pass();
  if (auto* const folder = dynamic_cast<OpenFolder*>(file)) return folder->seek(static_cast<long>(call.argument(1)), call.integer(2));
  return file->type() == S_IFSOCK || file->type() == S_IFIFO ? fail(ESPIPE) : answer(0);
}

}  // namespace

std::shared_ptr<Description> folder_description(const Place& place) { return std::make_shared<OpenFolder>(place); }

const std::string* path_of_invented_folder(const Call& call, int descriptor) {
  const auto* const folder = dynamic_cast<const OpenFolder*>(call.description(descriptor).get());
  return folder == nullptr || folder->invented_path.empty() ? nullptr : &folder->invented_path;
}

void add_listing_calls(CallTable& table, FileSystem& files) {
  table.handle({SYS_getdents64}, [&files](Call& call) { return list_folder(files, call); });
  table.handle({SYS_lseek}, seek_descriptor);
}

}  // namespace clio::tracer
