// Follows "Applying Changesets" and "Whiteouts" in layer.md of the OCI image specification. Owners, extended attributes, devices and named
// pipes are dropped, because the simulator does not use them.
//
// Tested by tests/simulator/images/archives_test.py.
#include "src/simulator/images/layers.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <array>
#include <fstream>
#include <stdexcept>
#include <vector>

#include "src/simulator/runtime/stop_on_signal.hpp"
#include "src/simulator/tracer/containers.hpp"
#include "src/support/text/words.hpp"

namespace clio::images {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kWhiteout = ".wh.", kOpaqueWhiteout = ".wh..wh..opq";
constexpr int kLinksInEntryMax = 40;

struct LeadsOutside {};

void set_usable_mode(const fs::path& path, mode_t mode) { fs::permissions(path, static_cast<fs::perms>(tracer::usable_mode(mode))); }

void write_content(const fs::path& path, const TarReader::Entry& entry, TarReader& layer) {
  std::ofstream file(path, std::ios::binary);
  for (std::string_view piece = layer.read(); !piece.empty(); piece = layer.read()) file << piece;
  file.close();
  if (!file) throw std::runtime_error("cannot write " + path.string() + "; is the disk full?");
  set_usable_mode(path, entry.mode);
  const std::array<timespec, 2> times{{{entry.modified, 0}, {entry.modified, 0}}};  // Python checks its compiled files by them
  ::utimensat(AT_FDCWD, path.c_str(), times.data(), 0);
}

}  // namespace

fs::path LayerStack::enter(fs::path folder, const fs::path& path, int& links_left, Above above) {
  if (path.is_absolute()) folder = root_;
  for (const fs::path& name : path.relative_path()) {
    if (name.empty() || name == ".") continue;
    if (name == ".." && folder == root_) {
      if (above == Above::is_rejected) throw LeadsOutside();
      continue;
    }
    const fs::path next = name == ".." ? folder.parent_path() : folder / name;
    if (fs::is_symlink(next)) {
      if (--links_left < 0) throw std::runtime_error("a layer has a cycle of symbolic links");
      folder = enter(folder, fs::read_symlink(next), links_left, Above::is_root);
      continue;
    }
    if (fs::create_directory(next)) set_usable_mode(next, S_IFDIR | 0755);
    folder = next;
  }
  return folder;
}

fs::path LayerStack::place_of(const std::string& name) {
  const fs::path path = name.substr(0, name.find_last_not_of('/') + 1);
  int links_left = kLinksInEntryMax;
  if (!path.has_filename() || path.filename() == "." || path.filename() == "..") return enter(root_, path, links_left, Above::is_rejected);
  return enter(root_, path.parent_path(), links_left, Above::is_rejected) / path.filename();
}

void LayerStack::remove_from_lower_layers(const fs::path& path) const {
  if (path != root_ && !in_this_layer_.contains(path)) {
    fs::remove_all(path);
  } else if (fs::is_directory(fs::symlink_status(path))) {
    for (const fs::path& child : std::vector<fs::path>(fs::directory_iterator(path), {})) remove_from_lower_layers(child);
  }
}

void LayerStack::add(const TarReader::Entry& entry, TarReader& layer) {
  const fs::path path = place_of(entry.name);
  if (path == root_) return;
  for (fs::path parent = path.parent_path(); parent != root_ && in_this_layer_.insert(parent).second;) parent = parent.parent_path();
  const std::string name = path.filename();
  if (name == kOpaqueWhiteout) return remove_from_lower_layers(path.parent_path());
  if (name.starts_with(kWhiteout)) {
    const std::string hidden = name.substr(kWhiteout.size());
    if (hidden.empty() || hidden == "." || hidden == "..") throw LeadsOutside();
    return remove_from_lower_layers(path.parent_path() / hidden);
  }

  in_this_layer_.insert(path);
  if (!S_ISDIR(entry.mode) || !fs::is_directory(fs::symlink_status(path))) fs::remove_all(path);
  if (!entry.hard_link.empty()) {
    fs::create_hard_link(place_of(entry.hard_link), path);  // link(2) does not follow a symbolic link
  } else if (S_ISLNK(entry.mode)) {
    fs::create_symlink(entry.symbolic_link, path);
  } else if (S_ISDIR(entry.mode)) {
    fs::create_directory(path);
    set_usable_mode(path, entry.mode);
  } else if (S_ISREG(entry.mode)) {
    write_content(path, entry, layer);
  }
}

void LayerStack::apply(TarReader& layer) {
  in_this_layer_.clear();
  while (const std::optional<TarReader::Entry> entry = layer.next()) {
    if (StopOnSignal::asked()) throw std::runtime_error(stop_text(StopOnSignal::number()));
    if (entry->size < 0 || entry->size > kBytesMax - bytes_) throw std::runtime_error("its layers contain more than 16 GiB");
    if (++entries_ > kEntriesMax) throw std::runtime_error("its layers have more than a million entries");
    bytes_ += entry->size;
    try {
      add(*entry, layer);
    } catch (const LeadsOutside&) {
      throw std::runtime_error("its entry " + printable(entry->name) + " leads outside the image");
    } catch (const fs::filesystem_error& error) {
      throw std::runtime_error("its entry " + printable(entry->name) + " cannot be unpacked: " + error.code().message());
    }
  }
}

}  // namespace clio::images
