// Files that commands write, and what they may replace.
//
// A file is written without a name in the folder where it will stand, so that neither a signal nor a crash leaves a part of it. It gets a name of its own beside its
// target and is renamed at once: whoever opens the target finds the old file or the new one. Where a file system has no files without a name, an unlinked one is copied instead.
//
// Tested by tests/apps/cli/output_file_test.cpp.
#include "src/apps/cli/output/output_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <streambuf>
#include <system_error>

#include "base/text/shell_word.hpp"
#include "checker/platform/platform.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

namespace fs = std::filesystem;

constexpr int kLinksMax = 40;  // as many as the kernel follows

[[noreturn]] void cannot_write(const std::string& path, const std::string& why) { throw UsageError("cannot write " + path + ": " + why); }

fs::path folder_of(const fs::path& path) { return path.has_parent_path() ? path.parent_path() : fs::path("."); }

/// Where a path leads, links followed to their end, even if nothing is there yet; or the open descriptor that it names, such as /dev/stdout or /dev/fd/3.
struct Target {
  fs::path path;
  std::optional<int> descriptor;
};

Target target_of(fs::path path) {
  std::error_code ignored;
  for (int links = 0; links < kLinksMax && fs::exists(fs::symlink_status(path, ignored)); ++links) {
    if (const fs::path open_files = fs::canonical(platform::descriptor_folder(), ignored); !open_files.empty() && fs::canonical(folder_of(path), ignored) == open_files) {
      const std::string number = path.filename().string();
      int descriptor = -1;
      std::from_chars(number.data(), number.data() + number.size(), descriptor);
      return {path, descriptor};
    }
    if (!fs::is_symlink(path, ignored)) break;
    path = folder_of(path) / fs::read_symlink(path, ignored);
  }
  return {path, std::nullopt};
}

/// A file in `folder` that has no name; -1, with errno, where there can be none.
int file_without_name(const fs::path& folder) {
  const int file = platform::open_unnamed_file(folder);
  if (file >= 0) return file;
  const fs::path name = folder / (".clio-" + std::to_string(getpid()));
  const int named = ::open(name.c_str(), O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, 0666);
  if (named >= 0) ::unlink(name.c_str());
  return named;
}

/// Takes over the mode and the owner of `old` as far as the system allows that.
void resemble(int file, const struct stat& old) {
  const bool owned = ::fchown(file, old.st_uid, old.st_gid) == 0;
  if (!owned) (void)!::fchown(file, static_cast<uid_t>(-1), old.st_gid);
  (void)!::fchmod(file, old.st_mode & (owned ? 07777u : 0777u));
}

/// Gives an open file without a name one. False, with errno, where that fails; then there is no such file.
bool give_name(int file, const fs::path& name) {
  if (platform::link_unnamed_file(file, name)) return true;
  struct stat status {};
  const int copy = ::open(name.c_str(), O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, 0600);
  if (copy < 0) return false;
  bool whole = ::fstat(file, &status) == 0;
  resemble(copy, status);
  std::vector<char> block(std::size_t{1} << 16);
  for (off_t at = 0; whole && at < status.st_size;) {
    const ssize_t size = ::pread(file, block.data(), block.size(), at);
    const ssize_t written = size > 0 ? ::write(copy, block.data(), static_cast<std::size_t>(size)) : size;
    whole = written > 0;
    at += written;
  }
  whole = whole && ::fsync(copy) == 0;
  const int error = errno;
  if (::close(copy) == 0 && whole) return true;
  ::unlink(name.c_str());
  errno = whole ? errno : error;
  return false;
}

volatile std::sig_atomic_t caught_signal = 0;

/// While it lives, signals that end the program wait.
class SignalsWait {
 public:
  SignalsWait() {
    caught_signal = 0;
    struct sigaction remember {};
    remember.sa_handler = [](int number) { caught_signal = number; };
    for (std::size_t i = 0; i < kSignals.size(); ++i) ::sigaction(kSignals[i], &remember, &before_[i]);
  }
  ~SignalsWait() {
    for (std::size_t i = 0; i < kSignals.size(); ++i) ::sigaction(kSignals[i], &before_[i], nullptr);
    if (caught_signal != 0) (void)::raise(caught_signal);
  }
  SignalsWait(const SignalsWait&) = delete;
  SignalsWait& operator=(const SignalsWait&) = delete;

 private:
  static constexpr std::array kSignals{SIGINT, SIGTERM, SIGHUP, SIGQUIT};
  std::array<struct sigaction, kSignals.size()> before_{};
};

/// What tells a file from all others, whatever path or link names it: its device and inode; of one that is not there yet, those of its folder, and its name.
struct Identity {
  dev_t device;
  ino_t inode;
  std::string name;
  friend bool operator==(const Identity&, const Identity&) = default;
};

/// None of devices, pipes and folders, which nobody destroys by writing. `standard`: the descriptor that "-" means.
std::optional<Identity> identity_of(const std::string& path, int standard) {
  struct stat status {};
  if ((path == "-" ? ::fstat(standard, &status) : ::stat(path.c_str(), &status)) == 0)
    return S_ISREG(status.st_mode) ? std::optional(Identity{status.st_dev, status.st_ino, {}}) : std::nullopt;
  const fs::path target = target_of(path).path;
  if (::stat(folder_of(target).c_str(), &status) != 0) return std::nullopt;
  return Identity{status.st_dev, status.st_ino, target.filename().string()};
}

/// Whether a file stands in `folder` or below it.
bool is_below(const std::string& path, const std::string& folder) {
  std::error_code ignored;
  if (!fs::is_directory(folder, ignored) || !fs::exists(path, ignored)) return false;
  const fs::path top = fs::canonical(folder, ignored), file = fs::canonical(path, ignored);
  return std::mismatch(top.begin(), top.end(), file.begin(), file.end()).first == top.end();
}

bool called_like(Derived kind, std::string_view path) {
  const auto& extensions = names_of(kind).extensions;
  return std::any_of(extensions.begin(), extensions.end(), [&](std::string_view extension) { return path.ends_with(extension); });
}

/// False for the data of a run, which Clio or another program reads again.
bool is_for_people(const Output& output) { return output.kind && output.kind != Derived::trace && output.kind < Derived::recorded; }

/// What to type instead of an output that would destroy a file.
std::string advice(const Output& output, const std::string& beginning, const std::vector<std::string>& inputs) {
  if (!is_for_people(output)) return "choose another file name, or remove the existing file first";
  const std::string path = shell_quoted(output.path);
  for (const std::string& input : inputs) {  // the two names may have changed places
    if (input == output.path) continue;
    const std::string held = beginning_of(input);
    if (is_derived(*output.kind, input, held) || (called_like(*output.kind, input) && !holds_history(input, held))) return "did you mean " + output.option + " " + shell_quoted(input) + " " + path + "?";
  }
  if (holds_history(output.path, beginning)) return "did you mean " + output.option + " " + std::string(names_of(*output.kind).example) + " " + path + "?";
  return "choose another file name, or remove the existing file first";
}

}  // namespace

/// Bytes on their way into a descriptor, which it owns.
class OutputFile::Buffer final : public std::streambuf {
 public:
  explicit Buffer(int descriptor) : descriptor_(descriptor), bytes_(std::size_t{1} << 16) { setp(bytes_.data(), bytes_.data() + bytes_.size()); }
  ~Buffer() override { ::close(descriptor_); }
  Buffer(const Buffer&) = delete;
  Buffer& operator=(const Buffer&) = delete;

  [[nodiscard]] int descriptor() const { return descriptor_; }
  [[nodiscard]] int error() const { return error_; }  ///< errno of what failed

 protected:
  int_type overflow(int_type next) override {
    if (sync() != 0) return traits_type::eof();
    if (!traits_type::eq_int_type(next, traits_type::eof())) sputc(traits_type::to_char_type(next));
    return traits_type::not_eof(next);
  }

  int sync() override {
    for (const char* at = pbase(); at < pptr();) {
      const ssize_t written = ::write(descriptor_, at, static_cast<std::size_t>(pptr() - at));
      if (written < 0 && errno == EINTR) continue;
      if (written < 0) {
        error_ = errno;
        return -1;
      }
      at += written;
    }
    setp(bytes_.data(), bytes_.data() + bytes_.size());
    return 0;
  }

 private:
  int descriptor_, error_ = 0;
  std::vector<char> bytes_;
};

OutputFile::OutputFile(std::string path, std::ostream& standard_output) : path_(std::move(path)), standard_output_(standard_output), file_(nullptr) {
  if (path_ == "-") return;
  const Target target = target_of(path_);
  if (target.descriptor == STDOUT_FILENO) return;
  if (!target.path.has_filename()) cannot_write(path_, "the path has no file name");
  int descriptor = -1;
  struct stat old {};
  const bool exists = ::stat(target.path.c_str(), &old) == 0;
  if (target.descriptor) {
    descriptor = ::dup(*target.descriptor);
  } else if (exists && !S_ISREG(old.st_mode)) {  // a device or a pipe cannot be replaced
    descriptor = ::open(target.path.c_str(), O_WRONLY | O_CLOEXEC);
  } else if (!exists || ::access(target.path.c_str(), W_OK) == 0) {  // a file that is protected against writing stays
    descriptor = file_without_name(folder_of(target.path));
    target_ = target.path.string();
  }
  if (descriptor < 0) cannot_write(path_, std::strerror(errno));
  buffer_ = std::make_unique<Buffer>(descriptor);
  file_.rdbuf(buffer_.get());
}

OutputFile::~OutputFile() = default;

std::ostream& OutputFile::stream() { return buffer_ ? file_ : standard_output_; }

void OutputFile::commit() {
  if (!buffer_) return;
  if (!file_.flush()) cannot_write(path_, std::strerror(buffer_->error()));
  if (target_.empty()) return;
  struct stat old {};
  const bool replaces = ::stat(target_.c_str(), &old) == 0;
  // Before it is renamed, all of it has to be on the disk: otherwise a power failure could leave neither the old file nor the new one.
  if (replaces) resemble(buffer_->descriptor(), old);
  if (replaces && ::fsync(buffer_->descriptor()) != 0) cannot_write(path_, std::strerror(errno));
  const fs::path name = folder_of(target_) / (".clio-" + std::to_string(getpid()));
  const SignalsWait wait;
  if (!give_name(buffer_->descriptor(), name)) cannot_write(path_, std::strerror(errno));
  if (::rename(name.c_str(), target_.c_str()) == 0) return;
  const int error = errno;
  ::unlink(name.c_str());
  cannot_write(path_, std::strerror(error));
}

OutputFile& Outputs::open(const Output& output) {
  const std::optional<Identity> identity = identity_of(output.path, STDOUT_FILENO);
  for (const Output& other : opened_) {
    if ((output.path == "-" && other.path == "-") || (identity && identity == identity_of(other.path, STDOUT_FILENO)))
      throw UsageError(other.option + " and " + output.option + " both write to " + (output.path == "-" ? "standard output" : output.path) + "; each needs its own file");
  }
  const std::string beginning = output.path == "-" ? std::string() : beginning_of(output.path);
  const bool is_input = std::any_of(inputs_.begin(), inputs_.end(), [&](const std::string& input) {
    return (identity && identity == identity_of(input, STDIN_FILENO)) || (!is_for_people(output) && is_below(output.path, input));
  });
  const std::string would = output.option + " would replace " + output.path + ", which ";
  if (is_input) throw UsageError(would + "this command reads; " + (is_for_people(output) ? advice(output, beginning, inputs_) : "choose another file"));
  if (output.kind && !beginning.empty() && !is_derived(*output.kind, output.path, beginning))
    throw UsageError(would + "contains " + what_it_holds(output.path, beginning) + ", not " + std::string(names_of(*output.kind).title) + "; " + advice(output, beginning, inputs_));
  // A history stays exact wherever it is read on; for a terminal, and in what people read, it has to be printable.
  files_.push_back(std::make_unique<OutputFile>(output.path, is_for_people(output) || console_.out_is_terminal ? console_.out : console_.raw->out));
  opened_.push_back(output);
  return *files_.back();
}

}  // namespace clio
