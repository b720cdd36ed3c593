#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

// Finds container images in archives or in the user's engine, and unpacks them into Clio's cache (docs/compose.md). Nothing is pulled or
// built. The functions throw std::runtime_error with a message for the user.
namespace clio::images {

/// An unpacked image, with the defaults of its configuration.
struct Image {
  std::string id;
  std::string root;      ///< the directory with its files
  std::string programs;  ///< see tracer::Container::programs
  std::vector<std::string> entrypoint = {}, command = {};
  std::vector<std::pair<std::string, std::string>> environment = {};
  std::string user = {}, directory = {}, stop_signal = {};
  std::vector<std::string> volumes = {};
};

/// Returns the id of the image with this name, or nullopt if there is none. Looks in the archives, and then asks docker and podman.
[[nodiscard]] std::optional<std::string> id_of(const std::string& name, const std::vector<std::string>& archives);
/// Returns the image from the cache, after unpacking it if necessary. `name` is used only in messages. Processes may call this in parallel.
[[nodiscard]] Image unpacked(const std::string& id, const std::string& name, const std::vector<std::string>& archives);
/// Returns the names of all images in the archives.
[[nodiscard]] std::vector<std::string> names_in(const std::vector<std::string>& archives);

}  // namespace clio::images
