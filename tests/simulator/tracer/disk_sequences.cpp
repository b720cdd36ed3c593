#include "tests/simulator/tracer/disk_sequences.hpp"

#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mount.h>

#include <filesystem>
#include <fstream>
#include <random>
#include <set>

#include "tests/simulator/tracer/disk_calls/calls.hpp"

namespace clio::test {
namespace {

class SequenceDrawer {
 public:
  explicit SequenceDrawer(std::uint64_t seed) : random_(seed) {}

  std::string sequence() {
    std::string calls = change();
    for (std::uint64_t more = 1 + random_() % 6; more > 0; --more) calls += "; " + (random_() % 3 == 0 ? sync() : change());
    if (random_() % 3 != 0) return calls + "; " + sync();
    const std::string part = has_cut_block_ ? " 0 0" : one_of({" 0 4096", " 4096 4096", " 8192 4096", " 0 0"});
    return calls + "; ~sync_file_range " + file() + part + "; ~fsync .other";
  }

 private:
  std::string one_of(const std::vector<std::string>& words) { return words[random_() % words.size()]; }
  /// Often the file of the call before, so that calls meet.
  std::string file() {
    if (!names_.contains(last_) || random_() % 2 == 0) last_ = one_of({names_.begin(), names_.end()});
    return last_;
  }
  std::string new_name() { return last_ = *names_.insert(one_of({"", "", "d/"}) + "n" + std::to_string(++made_)).first; }
  std::string range() { return one_of({" 0 60", " 0 4096", " 512 1024", " 3000 3000", " 4096 512", " 8000 900", " 13000 200"}); }

  std::string change() {
    const std::string verb = one_of({"create", "append", "append", "append", "write", "write", "truncate", "truncate", "fallocate",
                                     "reserve", "punch", "rename", "rename", "replace", "link", "unlink", "close", "chmod"});
    if (verb == "create" || names_.size() < 2) {
      sizes_.insert(" 0");
      return "create " + new_name();
    }
    const std::string name = file();
    const std::string call = verb + " " + name;
    // From 8 KiB on, Linux may cache a write in one large folio. The sync of a range then keeps its neighbours too, by luck.
    if (verb == "append") return call + one_of({" 41", " 703", " 5011", " 8101"});
    if (verb == "write") return call + range();
    // A hole in an unsynced append may become the file's end on ext4, which the model leaves out.
    if (verb == "punch") return "fdatasync " + name + "; " + call + range();
    if (verb == "truncate") {
      // After a truncation to the size that the disk has already, fdatasync commits nothing on ext4, which the model leaves out.
      const std::string size = one_of({" 0", " 0", " 50", " 6000", " 20000", " 24576"});
      if (!sizes_.insert(size).second) return "chmod " + name;
      has_cut_block_ |= size == " 50" || size == " 6000";
      return call + size;
    }
    if (verb == "fallocate" || verb == "reserve") return call + one_of({" 16384", " 60000"});
    if (verb == "link") return call + " " + new_name();
    if (verb == "close" || verb == "chmod") return verb + " " + name;
    names_.erase(name);
    if (verb == "unlink") return verb + " " + name;
    return "rename " + name + " " + (verb == "rename" ? new_name() : file());
  }

  std::string sync() {
    const std::string verb = one_of({"fsync", "fsync", "fsync", "fdatasync", "fdatasync", "fdatasync", "fsync .", "fsync .", "fsync d",
                                     "syncfs", "sync_file_range", "o_sync", "o_dsync", "rwf_sync", "rwf_dsync", "o_direct"});
    if (verb == "syncfs" || verb.starts_with("fsync ")) return std::string(verb);
    if (has_cut_block_ && verb != "fsync") return "fdatasync " + file();
    const std::string call = verb + " " + file();
    if (verb == "o_direct") return call + one_of({" 0 4096", " 512 1024", " 12288 4096"});
    return call + (verb == "fsync" || verb == "fdatasync" ? "" : range());
  }

  std::mt19937_64 random_;
  std::set<std::string> names_{"a", "b", "d/c"};
  std::set<std::string> sizes_;  ///< that some file has been given
  std::string last_;
  int made_ = 0;
  /// On XFS, the sync of a later block would then show the bytes that were cut off, which the model leaves out.
  bool has_cut_block_ = false;
};

}  // namespace

FolderState state_of_folder(const std::string& folder) {
  FolderState state;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
    if (!entry.is_regular_file() || entry.path().filename().string().starts_with('.')) continue;
    std::ostringstream content;
    content << std::ifstream(entry.path(), std::ios::binary).rdbuf();
    state[entry.path().lexically_relative(folder).string()] = content.str();
  }
  return state;
}

std::string text_of_state(const FolderState& state) {
  std::string text;
  for (const auto& [name, content] : state) {
    text += (text.empty() ? "" : " ") + name + "=";
    for (std::size_t at = 0, end = 0; at < content.size(); at = end) {
      end = std::min(content.find_first_not_of(content[at], at), content.size());
      text += (content[at] == '\0' ? '.' : content[at]) + std::to_string(end - at);
    }
  }
  return text;
}

FolderState state_in_text(const std::string& text) {
  FolderState state;
  std::istringstream files(text);
  for (std::string file; files >> file;) {
    std::string& content = state[file.substr(0, file.find('='))];
    std::istringstream runs(file.substr(file.find('=') + 1));
    char letter = 0;
    for (std::size_t length = 0; runs >> letter >> length;) content.append(length, letter == '.' ? '\0' : letter);
  }
  return state;
}

std::string draw_disk_sequence(std::uint64_t seed) { return SequenceDrawer(seed).sequence(); }

DiskImage::DiskImage(tracer::DiskFormat format) {
  if (::unshare(CLONE_NEWNS) != 0 || ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0)
    throw std::system_error(errno, std::generic_category(), "no mount namespace");
  // XFS needs 300 MB. For so small a disk, ext4 would take smaller blocks than usual.
  const std::string make = format == tracer::DiskFormat::ext4 ? "mkfs.ext4 -q -b 4096" : "mkfs.xfs -q";
  run("mkdir mounted && truncate -s 320M image && " + make + " image && mount -o loop image mounted");
}

DiskImage::~DiskImage() { ::umount2((scratch_.path().string() + "/mounted").c_str(), MNT_DETACH); }

void DiskImage::run(const std::string& command) const {
  if (std::system(("cd '" + scratch_.path().string() + "' && " + command).c_str()) != 0) throw std::runtime_error("failed: " + command);
}

FolderState DiskImage::left_of(const std::string& sequence) {
  // EXT4_IOC_SHUTDOWN and XFS_IOC_GOINGDOWN are one request. With this flag they write neither data nor the journal.
  constexpr unsigned long kShutDown = _IOR('X', 125, std::uint32_t);
  constexpr std::uint32_t kNoLogFlush = 2;
  const std::string folder = scratch_.path().string() + "/mounted/data";
  std::filesystem::remove_all(folder);
  std::filesystem::create_directory(folder);
  {
    DiskCalls disk(folder);
    for (const std::string& call : calls_in(sequence)) {
      disk.let_time_pass();
      disk.make(call.substr(call.starts_with('~') ? 1 : 0));
    }
    disk.let_time_pass();
    const int root = ::open(folder.c_str(), O_RDONLY);
    const bool stopped = ::ioctl(root, kShutDown, &kNoLogFlush) == 0;
    ::close(root);
    if (!stopped) throw std::runtime_error("the file system cannot be shut down");
  }
  run("umount mounted && mount -o loop image mounted");
  return state_of_folder(folder);
}

}  // namespace clio::test
