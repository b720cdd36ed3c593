#pragma once

#include <cstdint>
#include <filesystem>
#include <set>
#include <string>

#include "src/simulator/images/tar_reader.hpp"

namespace clio::images {

/// Builds the root directory of an image from its layers. It writes nothing outside that directory.
class LayerStack {
 public:
  /// The limits for all layers of an image together (docs/compose.md).
  static constexpr std::int64_t kBytesMax = std::int64_t{16} << 30, kEntriesMax = 1'000'000;

  /// Precondition: `root` is an empty directory.
  explicit LayerStack(std::filesystem::path root) : root_(std::move(root)) {}

  /// Applies the next layer. Throws std::runtime_error if an entry leads outside the image, or if a limit is exceeded.
  void apply(TarReader& layer);

 private:
  /// What ".." means in the root. In a link it stays there, as it does in a container.
  enum class Above : std::uint8_t { is_rejected, is_root };

  /// Returns the real path of the entry. Links in its parents are followed inside the image, and missing parents are created.
  [[nodiscard]] std::filesystem::path place_of(const std::string& name);
  [[nodiscard]] std::filesystem::path enter(std::filesystem::path folder, const std::filesystem::path& path, int& links_left, Above above);
  void add(const TarReader::Entry& entry, TarReader& layer);
  void remove_from_lower_layers(const std::filesystem::path& path) const;

  const std::filesystem::path root_;
  std::set<std::string> in_this_layer_;  ///< the real paths of its entries and their parents
  std::int64_t bytes_ = 0, entries_ = 0;
};

}  // namespace clio::images
