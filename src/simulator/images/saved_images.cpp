// The Docker layout has manifest.json (moby/docker-image-spec, "Combined Image JSON + Filesystem Changeset Format"). The OCI layout has
// index.json (image-layout.md and image-index.md of the OCI image specification). Docker 25 and later write both. The entries may come in
// any order, so the archive is read once for its documents, and again for each layer.
//
// Tested by tests/simulator/images/archives_test.py.
#include "src/simulator/images/saved_images.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "src/simulator/images/layers.hpp"
#include "src/support/text/words.hpp"

namespace clio::images {
namespace {

using Document = nlohmann::ordered_json;

constexpr std::int64_t kDocumentBytesMax = 4 << 20, kAllDocumentsBytesMax = 256 << 20;
constexpr int kIndirectionsMax = 8;

std::string plain_entry_name(const std::filesystem::path& name) { return name.lexically_normal().relative_path().string(); }

std::string blob_of(const Document& descriptor) {
  std::string digest = descriptor.at("digest");
  std::ranges::replace(digest, ':', '/');
  return "blobs/" + digest;
}

/// Takes an image's configuration, or the "platform" of a descriptor.
bool is_own_platform(const Document& platform) {
  return platform.is_object() && platform.value("os", "") == "linux" && platform.value("architecture", "") == own_architecture();
}

bool is_for_this_machine(const Document& descriptor) { return !descriptor.contains("platform") || is_own_platform(descriptor["platform"]); }

}  // namespace

const char* own_architecture() {
#ifdef __aarch64__
  return "arm64";
#else
  return "amd64";
#endif
}

std::string short_name(std::string name) {
  for (const std::string_view prefix : {"localhost/", "index.docker.io/", "docker.io/", "library/"}) {
    if (name.starts_with(prefix)) name.erase(0, prefix.size());
  }
  const bool has_tag = name.find(':', name.rfind('/') + 1) != std::string::npos;
  return has_tag ? name : name + ":latest";
}

std::string checked_id(const std::string& text) {
  constexpr std::string_view kPrefix = "sha256:";
  constexpr std::size_t kDigits = 64;
  const std::string digits = text.substr(text.starts_with(kPrefix) ? kPrefix.size() : 0);
  if (digits.size() != kDigits || digits.find_first_not_of("0123456789abcdef") != std::string::npos)
    throw std::runtime_error("found the image id \"" + printable(text) + "\"; expected a SHA-256 digest");
  return std::string(kPrefix) + digits;
}

SavedImages::SavedImages(std::string file) try : file_(std::move(file)) {
  read_entries();
  if (documents_.contains("manifest.json")) {
    read_docker_layout();
  } else if (documents_.contains("index.json")) {
    read_oci_index("index.json", {}, 0);
  } else {
    throw std::runtime_error("it has neither manifest.json nor index.json; expected the output of docker save or podman save");
  }
  std::ranges::stable_partition(images_,
                                [](const Saved& image) { return is_own_platform(Document::parse(image.configuration, nullptr, false)); });
} catch (const Document::exception& error) {
  throw std::runtime_error("its manifest is not valid: " + printable(error.what()));
}

void SavedImages::read_entries() {
  TarReader archive(file_);
  std::int64_t bytes = 0, entries = 0;
  while (const std::optional<TarReader::Entry> entry = archive.next()) {
    if (bytes > kAllDocumentsBytesMax || ++entries > LayerStack::kEntriesMax) throw std::runtime_error("it has too many entries");
    const std::filesystem::path name = plain_entry_name(entry->name);
    if (!entry->hard_link.empty()) links_[name] = plain_entry_name(entry->hard_link);
    if (S_ISLNK(entry->mode)) links_[name] = plain_entry_name(name.parent_path() / entry->symbolic_link);
    if (!S_ISREG(entry->mode)) continue;
    std::string& text = documents_[name];
    if (entry->size > kDocumentBytesMax) continue;
    for (std::string_view piece = archive.read(); !piece.empty(); piece = archive.read()) text += piece;
    if (const std::size_t first = text.find_first_not_of(" \t\r\n");
        first == std::string::npos || (text[first] != '{' && text[first] != '['))
      text = std::string();
    bytes += std::ssize(text);
  }
}

std::string SavedImages::entry_named(const std::string& name) const {
  std::string entry = plain_entry_name(name);
  for (int links = 0; links < kIndirectionsMax && links_.contains(entry); ++links) entry = links_.at(entry);
  if (!documents_.contains(entry)) throw std::runtime_error("its manifest refers to " + printable(name) + ", which is missing");
  return entry;
}

void SavedImages::add_image(std::vector<std::string> names, const std::string& configuration, const std::vector<std::string>& layers) {
  for (std::string& name : names) name = short_name(name);
  Saved image{.names = std::move(names),
              .id = checked_id(std::filesystem::path(configuration).stem()),
              .configuration = documents_.at(entry_named(configuration)),
              .layers = {}};
  for (const std::string& layer : layers) image.layers.push_back(entry_named(layer));
  images_.push_back(std::move(image));
}

void SavedImages::read_docker_layout() {
  for (const Document& image : Document::parse(documents_.at("manifest.json"))) {
    const Document tags = image.value("RepoTags", Document());
    add_image(tags.is_null() ? std::vector<std::string>() : tags.get<std::vector<std::string>>(), image.at("Config"), image.at("Layers"));
  }
}

void SavedImages::read_oci_index(const std::string& index, const std::vector<std::string>& names, int depth) {
  if (depth > kIndirectionsMax) throw std::runtime_error("its indexes are nested too deeply");
  const Document document = Document::parse(documents_.at(entry_named(index)));
  if (!document.contains("manifests")) {
    std::vector<std::string> layers;
    for (const Document& layer : document.at("layers")) layers.push_back(blob_of(layer));
    return add_image(names, blob_of(document.at("config")), layers);
  }
  for (const Document& descriptor : document["manifests"]) {
    // Engines omit the blobs of other platforms. If the top has no other image, it is kept anyway, so that a message can name its platform.
    const bool is_optional =
        depth > 0 || (!is_for_this_machine(descriptor) && std::ranges::any_of(document["manifests"], is_for_this_machine));
    if (is_optional && (!is_for_this_machine(descriptor) || !documents_.contains(blob_of(descriptor)))) continue;
    if (images_.size() > kIndirectionsMax * documents_.size()) throw std::runtime_error("its indexes list too many images");
    const Document annotations = descriptor.value("annotations", Document::object());
    const std::string name = annotations.value("io.containerd.image.name", annotations.value("org.opencontainers.image.ref.name", ""));
    std::vector<std::string> its_names = depth > 0 || name.empty() ? names : std::vector{name};
    its_names.push_back("@" + descriptor.at("digest").get<std::string>());
    read_oci_index(blob_of(descriptor), its_names, depth + 1);
  }
}

void SavedImages::unpack(const Saved& image, const std::filesystem::path& root) const {
  LayerStack stack(root);
  for (const std::string& name : image.layers) {
    TarReader archive(file_);
    std::optional<TarReader::Entry> entry = archive.next();
    while (entry && plain_entry_name(entry->name) != name) entry = archive.next();
    if (!entry) throw std::runtime_error("the archive has changed while it was read");
    TarReader layer(&archive);
    stack.apply(layer);
  }
}

}  // namespace clio::images
