#include "src/simulator/tracer/files/real_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>

namespace clio::tracer {

constexpr off_t kLongestRead = off_t{2} << 30;  // a sparse file can be far larger than the memory

RealFile::RealFile(std::string path) : path_(std::move(path)), descriptor_(::open(path_.c_str(), O_RDWR | O_CLOEXEC)) {
  FileStatus status{};
  if (descriptor_ < 0 && errno == EACCES && ::stat(path_.c_str(), &status) == 0 && ::chmod(path_.c_str(), S_IRUSR | S_IWUSR) == 0) {
    descriptor_ = ::open(path_.c_str(), O_RDWR | O_CLOEXEC);
    const int error = errno;
    ::chmod(path_.c_str(), status.st_mode);
    errno = error;
  }
  if (descriptor_ < 0 && errno == ETXTBSY) descriptor_ = ::open(path_.c_str(), O_RDONLY | O_CLOEXEC);  // nobody writes a running program
  require(descriptor_ >= 0);
}

RealFile::~RealFile() { ::close(descriptor_); }

FileStatus RealFile::status() const {
  FileStatus status{};
  require(::fstat(descriptor_, &status) == 0);
  return status;
}

void RealFile::resize(off_t size) const { require(::ftruncate(descriptor_, size) == 0); }

std::string RealFile::read(off_t offset, off_t length) const {
  if (length > kLongestRead) give_up_on_disk(path_, "one system call overwrites or truncates more than 2 GiB of the file");
  std::string bytes(static_cast<std::size_t>(length), '\0');
  for (off_t done = 0; done < length;) {
    const ssize_t count = ::pread(descriptor_, bytes.data() + done, static_cast<std::size_t>(length - done), offset + done);
    require(count > 0);
    done += count;
  }
  return bytes;
}

std::string RealFile::read_up_to_last_hole(off_t offset, off_t length) const {
  if (length > kLongestRead) return read(offset, length);  // it throws, since a power failure would have to write all these zeros
  off_t end = offset;
  for (off_t data = 0; (data = ::lseek(descriptor_, end, SEEK_DATA)) >= 0 && data < offset + length;) {
    end = ::lseek(descriptor_, data, SEEK_HOLE);
    require(end > data);
  }
  return read(offset, std::min(end - offset, length));
}

std::map<off_t, std::string> RealFile::pieces(std::size_t most, off_t from, off_t to) const {
  constexpr off_t kAtOnce = 64 * kBlock;
  ::posix_fadvise(descriptor_, 0, 0, POSIX_FADV_RANDOM);  // what is read ahead in a preallocated file would count as data
  std::map<off_t, std::string> found;
  std::size_t count = 0;
  for (off_t at = from; count <= most && (at = ::lseek(descriptor_, at, SEEK_DATA)) >= 0 && at < to;) {
    const off_t end = std::min(size(), (std::min(to, ::lseek(descriptor_, at, SEEK_HOLE)) + kBlock - 1) / kBlock * kBlock);
    at -= at % kBlock;
    const std::string bytes = read(at, std::min(end - at, kAtOnce));
    for (std::size_t i = 0; i < bytes.size(); i += kBlock) {
      const std::string_view block = std::string_view(bytes).substr(i, kBlock);
      const bool is_zero = block.size() == kBlock && block.find_first_not_of('\0') == std::string_view::npos;
      count += found.emplace(at + static_cast<off_t>(i), is_zero ? "" : block).first->second.size();
    }
    at += static_cast<off_t>(bytes.size());
  }
  return found;
}

void RealFile::write(off_t offset, std::string_view bytes) const {
  while (!bytes.empty()) {
    const ssize_t count = ::pwrite(descriptor_, bytes.data(), bytes.size(), offset);
    require(count > 0);
    offset += count;
    bytes.remove_prefix(static_cast<std::size_t>(count));
  }
}

void RealFile::require(bool done) const {
  if (!done) give_up_on_disk(path_, std::strerror(errno));
}

std::set<FileKey>& linked_by_snapshots() {
  static std::set<FileKey> files;
  return files;
}

std::vector<FoundFile> files_below(const std::string& folder) {
  namespace fs = std::filesystem;
  std::vector<FoundFile> files;
  std::error_code error;
  for (fs::recursive_directory_iterator entry(folder, fs::directory_options::skip_permission_denied, error), end; entry != end;
       entry.increment(error)) {
    if (FileStatus status{}; ::lstat(entry->path().c_str(), &status) == 0) files.push_back({entry->path().string(), status});
  }
  std::ranges::sort(files, [](const FoundFile& one, const FoundFile& other) { return one.path < other.path; });
  return files;
}

void empty_folder(const std::string& folder) {
  namespace fs = std::filesystem;
  std::error_code missing;
  for (const fs::path& entry : std::vector<fs::path>(fs::directory_iterator(folder, missing), {})) fs::remove_all(entry, missing);
}

void give_up_on_disk(const std::string& path, const std::string& why) {
  throw Error("cannot simulate the disk for " + path + ": " + why + "; run without disk faults");
}

}  // namespace clio::tracer
