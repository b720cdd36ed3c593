#pragma once

#include <sys/types.h>

#include <cstdint>
#include <ctime>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

struct archive;

namespace clio::images {

/// Reads a tar archive, which may be compressed, from beginning to end. Every member function may throw std::runtime_error.
class TarReader {
 public:
  struct Entry {
    std::string name;
    mode_t mode = 0;
    std::int64_t size = 0;
    std::time_t modified = 0;
    std::string symbolic_link = {}, hard_link = {};  ///< the target, if the entry is such a link
  };

  explicit TarReader(const std::string& file);
  /// Reads the archive that is the current entry of `outer`, which must outlive this object.
  explicit TarReader(TarReader* outer);

  /// Moves to the next entry. Returns nullopt at the end of the archive.
  [[nodiscard]] std::optional<Entry> next();
  /// Returns the next piece of the current entry's content, or "" at its end. The piece is valid until the next call.
  [[nodiscard]] std::string_view read();

 private:
  TarReader();
  [[noreturn]] void fail() const;

  std::unique_ptr<archive, int (*)(archive*)> archive_;
  std::vector<char> buffer_ = std::vector<char>(std::size_t{1} << 18);
};

}  // namespace clio::images
