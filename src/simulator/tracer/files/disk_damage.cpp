// The fault corrupt: it damages a file, and remembers enough to mend it. Tested by tests/simulator/tracer/disk_test.cpp.
#include <algorithm>

#include "src/simulator/tracer/files/disk.hpp"

namespace clio::tracer {
namespace {

constexpr off_t kSearchedForData = off_t{16} << 20;

/// The sectors that hold something. Many files are mostly zeros that were allocated in advance.
std::vector<off_t> used_sectors(std::string_view content) {
  std::vector<off_t> used;
  for (std::size_t at = content.find_first_not_of('\0'); at != std::string_view::npos;) {
    used.push_back(static_cast<off_t>(at) / kSector * kSector);
    at = content.find_first_not_of('\0', static_cast<std::size_t>(used.back() + kSector));
  }
  return used;
}

}  // namespace

std::vector<FoundFile> Disk::files_of_server() const {
  std::vector<FoundFile> files = files_below(folder_);
  std::map<FileKey, nlink_t> names;
  for (const FoundFile& file : files) ++names[key_of(file.status)];
  std::erase_if(files, [&](const FoundFile& file) {
    const FileKey key = key_of(file.status);
    const auto written = written_.find(key);
    const bool by_server = S_ISREG(file.status.st_mode) && written != written_.end() && written->second.by_server;
    return !by_server || names[key] + kept_links(key) < own_links(file.status);
  });
  return files;
}

std::string Disk::corrupt(bool whole_sector) {
  std::vector<FoundFile> files = files_of_server();
  while (!files.empty()) {
    const auto chosen = files.begin() + static_cast<std::ptrdiff_t>(random_() % files.size());
    const RealFile file(chosen->path);
    const std::string content = file.read(0, std::min(chosen->status.st_size, kSearchedForData));
    const std::vector<off_t> sectors = used_sectors(content);
    if (sectors.empty()) {
      files.erase(chosen);
      continue;
    }
    const off_t offset = sectors[random_() % sectors.size()];
    const std::string sound = content.substr(static_cast<std::size_t>(offset), kSector);
    std::string damaged = sound;
    const std::size_t byte = random_() % (sound.find_last_not_of('\0') + 1);
    damaged[byte] = static_cast<char>(damaged[byte] ^ 1 << random_() % 8);
    if (const bool zeros = random_() % 2 == 0; whole_sector)
      std::ranges::generate(damaged, [&] { return zeros ? '\0' : static_cast<char>(random_()); });
    file.write(offset, damaged);
    damage_.push_back({key_of(chosen->status), offset, sound, damaged});
    end_sync_of_all(UINT64_MAX);
    return (whole_sector ? "the sector at byte " + std::to_string(offset)
                         : "a bit of byte " + std::to_string(offset + static_cast<off_t>(byte))) +
           " of " + chosen->path.substr(folder_.size() + 1);
  }
  return "";
}

std::string Disk::holder_of(const Damage& damage, const std::vector<FoundFile>& files) {
  const auto length = static_cast<off_t>(damage.damaged.size());
  const auto holder = std::ranges::find_if(files, [&](const FoundFile& file) {
    return key_of(file.status) == damage.file && S_ISREG(file.status.st_mode) && file.status.st_size >= damage.offset + length &&
           RealFile(file.path).read(damage.offset, length) == damage.damaged;
  });
  return holder == files.end() ? "" : holder->path;
}

bool Disk::is_damaged() {
  const std::vector<FoundFile> files = damage_.empty() ? std::vector<FoundFile>() : files_below(folder_);
  return std::ranges::any_of(damage_, [&](const Damage& damage) { return !holder_of(damage, files).empty(); });
}

void Disk::repair() {
  const std::vector<FoundFile> files = files_below(folder_);
  for (; !damage_.empty(); damage_.pop_back()) {
    const Damage& damage = damage_.back();
    if (const std::string path = holder_of(damage, files); !path.empty()) RealFile(path).write(damage.offset, damage.sound);
  }
  end_sync_of_all(UINT64_MAX);
}

}  // namespace clio::tracer
