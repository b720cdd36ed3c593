// Uses libarchive 3, whose functions are described in archive_read(3) and archive_entry(3).
//
// Tested by tests/simulator/images/archives_test.py.
#include "src/simulator/images/tar_reader.hpp"

#include <archive.h>
#include <archive_entry.h>

#include <stdexcept>

namespace clio::images {
namespace {

std::string text_or_empty(const char* text) { return text == nullptr ? "" : text; }

la_ssize_t read_from_outer(archive* /*inner*/, void* outer, const void** piece) noexcept try {
  const std::string_view bytes = static_cast<TarReader*>(outer)->read();
  *piece = bytes.data();
  return static_cast<la_ssize_t>(bytes.size());
} catch (const std::runtime_error&) {
  return ARCHIVE_FATAL;
}

}  // namespace

TarReader::TarReader() : archive_(archive_read_new(), archive_read_free) {
  archive_read_support_filter_gzip(archive_.get());
  archive_read_support_filter_zstd(archive_.get());
  archive_read_support_filter_xz(archive_.get());
  archive_read_support_filter_bzip2(archive_.get());
  archive_read_support_format_tar(archive_.get());
  archive_read_support_format_empty(archive_.get());
}

TarReader::TarReader(const std::string& file) : TarReader() {
  if (archive_read_open_filename(archive_.get(), file.c_str(), buffer_.size()) != ARCHIVE_OK) fail();
}

TarReader::TarReader(TarReader* outer) : TarReader() {
  if (archive_read_open(archive_.get(), outer, nullptr, read_from_outer, nullptr) != ARCHIVE_OK) fail();
}

void TarReader::fail() const {
  const std::string why = text_or_empty(archive_error_string(archive_.get()));
  throw std::runtime_error(why.empty() ? "the archive is truncated" : why);
}

std::optional<TarReader::Entry> TarReader::next() {
  archive_entry* entry = nullptr;
  const int result = archive_read_next_header(archive_.get(), &entry);
  if (result == ARCHIVE_EOF) return std::nullopt;
  // A name that is not ASCII causes a warning, and keeps its bytes.
  if (result != ARCHIVE_OK && result != ARCHIVE_WARN) fail();
  return Entry{.name = text_or_empty(archive_entry_pathname(entry)),
               .mode = archive_entry_mode(entry),
               .size = archive_entry_size(entry),
               .modified = archive_entry_mtime(entry),
               .symbolic_link = text_or_empty(archive_entry_symlink(entry)),
               .hard_link = text_or_empty(archive_entry_hardlink(entry))};
}

std::string_view TarReader::read() {
  const la_ssize_t count = archive_read_data(archive_.get(), buffer_.data(), buffer_.size());
  if (count < 0) fail();
  return {buffer_.data(), static_cast<std::size_t>(count)};
}

}  // namespace clio::images
