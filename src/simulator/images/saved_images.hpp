#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

namespace clio::images {

/// An archive that `docker save` or `podman save` has written, in the Docker or the OCI layout. Every member function may throw
/// std::runtime_error.
class SavedImages {
 public:
  struct Saved {
    std::vector<std::string> names;   ///< in the form of short_name(), or "@" and the digest of a manifest or an index
    std::string id;                   ///< the digest of its configuration, as "sha256:" and 64 digits
    std::string configuration;        ///< as JSON
    std::vector<std::string> layers;  ///< the names of entries in the archive, lowest first
  };

  explicit SavedImages(std::string file);

  [[nodiscard]] const std::vector<Saved>& images() const { return images_; }
  /// Precondition: `root` is an empty directory.
  void unpack(const Saved& image, const std::filesystem::path& root) const;

 private:
  void read_entries();
  void read_docker_layout();
  void read_oci_index(const std::string& index, const std::vector<std::string>& names, int depth);
  void add_image(std::vector<std::string> names, const std::string& configuration, const std::vector<std::string>& layers);
  /// Follows links between entries.
  [[nodiscard]] std::string entry_named(const std::string& name) const;

  std::string file_;
  std::map<std::string, std::string> documents_;  ///< every regular entry by name, with its content if that may be JSON
  std::map<std::string, std::string> links_;
  std::vector<Saved> images_;
};

/// Returns a form in which two names of one image are equal. For example, "docker.io/library/redis" becomes "redis:latest".
[[nodiscard]] std::string short_name(std::string name);
/// Returns the id with its prefix "sha256:". Throws std::runtime_error unless the text is a SHA-256 digest.
[[nodiscard]] std::string checked_id(const std::string& text);
/// Returns this machine's processor architecture, as images name it.
[[nodiscard]] const char* own_architecture();

}  // namespace clio::images
