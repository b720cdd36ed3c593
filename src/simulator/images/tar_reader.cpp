// Uses libarchive 3, whose functions are described in archive_read(3) and archive_entry(3). The library is loaded on first use, and its few
// functions are declared here, so neither building Clio nor a test without images needs it.
//
// Tested by tests/simulator/images/archives_test.py.
#include "src/simulator/images/tar_reader.hpp"

#include <dlfcn.h>

#include <stdexcept>

namespace clio::images {
namespace {

constexpr int kArchiveOk = 0, kArchiveEnd = 1, kArchiveWarning = -20;

/// Calls a function of libarchive. The arguments must have exactly the types of its parameters.
template <class Returned, class... Arguments>
Returned call_libarchive(const char* name, Arguments... arguments) {
  static void* const library = dlopen("libarchive.so.13", RTLD_NOW | RTLD_LOCAL);
  void* const function = library == nullptr ? nullptr : dlsym(library, name);
  if (function == nullptr) throw std::runtime_error("Clio needs libarchive to read images; on Debian, install libarchive13");
  return reinterpret_cast<Returned (*)(Arguments...)>(function)(arguments...);
}

std::string text_from_libarchive(const char* name, void* object) {
  const char* const text = call_libarchive<const char*>(name, object);
  return text == nullptr ? "" : text;
}

}  // namespace

TarReader::TarReader() : archive_(call_libarchive<void*>("archive_read_new")) {
  for (const char* support : {"archive_read_support_filter_gzip", "archive_read_support_filter_zstd", "archive_read_support_filter_xz",
                              "archive_read_support_filter_bzip2", "archive_read_support_format_tar", "archive_read_support_format_empty"})
    call_libarchive<int>(support, archive_);
}

TarReader::TarReader(const std::string& file) : TarReader() {
  if (call_libarchive<int>("archive_read_open_filename", archive_, file.c_str(), buffer_.size()) != kArchiveOk) fail();
}

TarReader::TarReader(TarReader* outer) : TarReader() {
  const auto read_outer = +[](void* /*archive*/, void* reader, const void** piece) noexcept -> ssize_t {
    try {
      const std::string_view bytes = static_cast<TarReader*>(reader)->read();
      *piece = bytes.data();
      return static_cast<ssize_t>(bytes.size());
    } catch (const std::runtime_error&) {
      return -1;
    }
  };
  void* const no_callback = nullptr;
  if (call_libarchive<int>("archive_read_open", archive_, static_cast<void*>(outer), no_callback, read_outer, no_callback) != kArchiveOk)
    fail();
}

// NOLINTNEXTLINE(bugprone-exception-escape): the constructor has loaded the library
TarReader::~TarReader() { call_libarchive<int>("archive_read_free", archive_); }

void TarReader::fail() const {
  const std::string why = text_from_libarchive("archive_error_string", archive_);
  throw std::runtime_error(why.empty() ? "the archive is truncated" : why);
}

std::optional<TarReader::Entry> TarReader::next() {
  void* entry = nullptr;
  const int result = call_libarchive<int>("archive_read_next_header", archive_, &entry);
  if (result == kArchiveEnd) return std::nullopt;
  // A name that is not ASCII causes a warning, and keeps its bytes.
  if (result != kArchiveOk && result != kArchiveWarning) fail();
  return Entry{.name = text_from_libarchive("archive_entry_pathname", entry),
               .mode = call_libarchive<mode_t>("archive_entry_mode", entry),
               .size = call_libarchive<std::int64_t>("archive_entry_size", entry),
               .modified = call_libarchive<std::time_t>("archive_entry_mtime", entry),
               .symbolic_link = text_from_libarchive("archive_entry_symlink", entry),
               .hard_link = text_from_libarchive("archive_entry_hardlink", entry)};
}

std::string_view TarReader::read() {
  const auto count = call_libarchive<ssize_t>("archive_read_data", archive_, static_cast<void*>(buffer_.data()), buffer_.size());
  if (count < 0) fail();
  return {buffer_.data(), static_cast<std::size_t>(count)};
}

}  // namespace clio::images
