// A file is compared by its content, because writes through a mapping need not change its time. Its holes are put back as
// well, because lseek(2) shows them.
//
// Tested by tests/simulator/tracer/snapshot_test.cpp.
#include "src/simulator/tracer/snapshot/saved_files.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>

namespace clio::tracer {
namespace {

constexpr const char* kSecondLinks = "/.clio-kept";
constexpr const char* kSpoilt = "/.clio-kept/spoilt";
constexpr std::size_t kSavedBytesMax = std::size_t{1} << 30;

void require_of_file(bool done, const std::string& path) {
  if (!done) throw Error(path + ": " + std::strerror(errno));
}

bool is_still(const std::string& path, const FileStatus& saved) {
  FileStatus present{};
  return ::lstat(path.c_str(), &present) == 0 && key_of(present) == key_of(saved);
}

}  // namespace

SavedFiles::SavedFiles(std::string root) : root_(std::move(root)) {
  for (const FoundFile& file : files_below(root_)) {
    names_[file.path] = file.status;
    if (S_ISREG(file.status.st_mode) && !contents_.contains(key_of(file.status)))
      contents_[key_of(file.status)] = read(RealFile(file.path));
  }
}

SavedFiles::~SavedFiles() {
  for (const int folder : folders_) ::close(folder);
}

SavedFiles::Content SavedFiles::read(const RealFile& file) {
  Content content{file.size(), file.pieces(kSavedBytesMax - bytes_)};
  for (const auto& [offset, bytes] : content.pieces) bytes_ += bytes.size();
  if (bytes_ > kSavedBytesMax) throw Error("the nodes' files contain more than 1 GiB");
  return content;
}

void SavedFiles::add_unnamed(const std::string& path) {
  auto file = std::make_unique<RealFile>(path);
  const FileKey key = key_of(file->status());
  if (contents_.contains(key) || unnamed_.contains(key)) return;
  Content content = read(*file);
  unnamed_[key] = {std::move(file), std::move(content)};
}

bool SavedFiles::has_inode(ino_t number) const {
  const auto has_it = [number](const auto& entry) { return entry.first.second == number; };
  return std::ranges::any_of(contents_, has_it) || std::ranges::any_of(unnamed_, has_it);
}

std::string SavedFiles::second_link(const FileStatus& file) const { return root_ + kSecondLinks + "/" + std::to_string(file.st_ino); }

void SavedFiles::keep_inodes() {
  const std::string links = root_ + kSecondLinks;
  require_of_file((::mkdir(links.c_str(), 0700) == 0 || errno == EEXIST) && ::lstat(links.c_str(), &names_[links]) == 0, links);
  for (const auto& [path, status] : std::map(names_)) {
    if (S_ISDIR(status.st_mode)) {
      require_of_file(folders_.emplace_back(::open(path.c_str(), O_PATH | O_CLOEXEC)) >= 0, path);
    } else if (linked_by_snapshots().insert(key_of(status)).second) {
      require_of_file(::link(path.c_str(), second_link(status).c_str()) == 0, path);
      names_[second_link(status)] = status;
    }
  }
}

std::string SavedFiles::lost_folder() const {
  for (const auto& [path, status] : names_) {
    if (S_ISDIR(status.st_mode) && !is_still(path, status)) return path.substr(root_.size() + 1);
  }
  return "";
}

void SavedFiles::spoil() const { ::mkdir((root_ + kSpoilt).c_str(), 0700); }

void SavedFiles::put_back(const RealFile& file, const Content& content) {
  if (file.size() != content.size) file.resize(content.size);
  std::map<off_t, std::string> present = file.pieces(kSavedBytesMax);
  const auto was_hole = [&](const auto& piece) { return !content.pieces.contains(piece.first); };
  if (std::ranges::any_of(present, was_hole)) {
    file.resize(0);
    file.resize(content.size);
    present.clear();
  }
  const std::string zeros(RealFile::kBlock, '\0');
  for (const auto& [offset, bytes] : content.pieces) {
    const auto found = present.find(offset);
    if (found == present.end() || found->second != bytes) file.write(offset, bytes.empty() ? zeros : bytes);
  }
}

void SavedFiles::restore() const {
  if (!lost_folder().empty() || ::access((root_ + kSpoilt).c_str(), F_OK) == 0) throw Error("the snapshot can no longer be restored");
  for (const FoundFile& file : files_below(root_)) {
    const auto saved = names_.find(file.path);
    if (saved == names_.end() || key_of(saved->second) != key_of(file.status)) {
      std::error_code failure;
      std::filesystem::remove_all(file.path, failure);
      if (failure) throw Error(file.path + ": " + failure.message());
    } else if (const FileStatus& was = saved->second;
               was.st_mode != file.status.st_mode || was.st_uid != file.status.st_uid || was.st_gid != file.status.st_gid) {
      require_of_file(::lchown(file.path.c_str(), was.st_uid, was.st_gid) == 0, file.path);
      require_of_file(S_ISLNK(was.st_mode) || ::chmod(file.path.c_str(), was.st_mode) == 0, file.path);
    }
  }
  for (const auto& [path, status] : names_) {
    if (!is_still(path, status)) require_of_file(::link(second_link(status).c_str(), path.c_str()) == 0, path);
    if (S_ISREG(status.st_mode) && path == second_link(status)) put_back(RealFile(path), contents_.at(key_of(status)));
  }
  for (const auto& [key, one] : unnamed_) put_back(*one.file, one.content);
}

}  // namespace clio::tracer
