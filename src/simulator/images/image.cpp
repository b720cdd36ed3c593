// The cache has a directory for each image, named after its id. It gets that name only when it is complete, so an interrupted process
// leaves at most a draft, which the next process removes. A lock file lets only one process unpack an image.
//
// Tested by tests/simulator/images/archives_test.py.
#include "src/simulator/images/image.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <fstream>
#include <mutex>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "base/text/shell_word.hpp"
#include "src/simulator/images/saved_images.hpp"
#include "src/simulator/runtime/command_output.hpp"
#include "src/support/text/words.hpp"

namespace clio::images {
namespace {

namespace fs = std::filesystem;

constexpr const char* kEngines[] = {"docker", "podman"};

fs::path cache_folder() {
  for (const auto& [variable, below] :
       {std::pair("CLIO_CACHE", "images"), {"XDG_CACHE_HOME", "clio/images"}, {"HOME", ".cache/clio/images"}}) {
    const char* const value = std::getenv(variable);
    if (value == nullptr || *value == '\0') continue;
    fs::create_directories(fs::path(value) / below);
    return fs::canonical(fs::path(value) / below);
  }
  throw std::runtime_error("there is no directory for Clio's cache; set CLIO_CACHE");
}

/// Holds an exclusive lock on a file.
class CacheLock {
 public:
  explicit CacheLock(const fs::path& file) : descriptor_(::open(file.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600)) {
    if (descriptor_ < 0) throw fs::filesystem_error("open", file, {errno, std::generic_category()});
    while (::flock(descriptor_, LOCK_EX) != 0 && errno == EINTR) {
    }
  }
  ~CacheLock() { ::close(descriptor_); }
  CacheLock(const CacheLock&) = delete;
  CacheLock& operator=(const CacheLock&) = delete;

 private:
  int descriptor_;
};

/// Reading a compressed archive takes seconds, so each process does it once.
const SavedImages& saved_in(const std::string& archive) try {
  static std::mutex mutex;
  static std::map<std::string, SavedImages> known;
  const std::scoped_lock lock(mutex);
  if (!fs::is_regular_file(archive)) throw std::runtime_error("there is no such file");
  return known.try_emplace(archive, archive).first->second;
} catch (const std::runtime_error& error) {
  throw std::runtime_error("cannot read images from " + archive + ": " + error.what());
}

std::optional<std::string> id_in_engine(const std::string& engine, const std::string& name) {
  const Result<CommandOutput, std::string> said = output_of(engine + " image inspect --format '{{.Id}}' -- " + shell_quoted(name));
  if (!said) return std::nullopt;
  return checked_id(said->output.substr(0, said->output.find('\n')));
}

Image image_with(const std::string& configuration) try {
  using Words = std::vector<std::string>;
  const auto whole = nlohmann::ordered_json::parse(configuration);
  const std::string platform = whole.value("os", "") + "/" + whole.value("architecture", "");
  const std::string own_platform = std::string("linux/") + own_architecture();
  if (platform != own_platform)
    throw std::runtime_error("it is for " + printable(platform) + ", and this machine needs " + own_platform + "; get it with --platform " +
                             own_platform);
  const auto defaults = whole.value("config", nlohmann::ordered_json());
  const auto field = [&]<class T>(const char* name, T& value) {
    if (defaults.contains(name) && !defaults[name].is_null()) value = defaults[name].template get<T>();
  };
  Image image;
  Words variables;
  field("Entrypoint", image.entrypoint);
  field("Cmd", image.command);
  field("Env", variables);
  field("User", image.user);
  field("WorkingDir", image.directory);
  field("StopSignal", image.stop_signal);
  nlohmann::ordered_json volumes;
  field("Volumes", volumes);
  for (const auto& [folder, unused] : volumes.items())
    image.volumes.push_back((fs::path("/") / folder / "").lexically_normal().parent_path());
  for (const std::string& variable : variables) {
    const std::size_t equals = variable.find('=');
    if (equals != std::string::npos) image.environment.emplace_back(variable.substr(0, equals), variable.substr(equals + 1));
  }
  return image;
} catch (const nlohmann::ordered_json::exception& error) {
  throw std::runtime_error("its configuration is not valid: " + printable(error.what()));
}

void unpack_into(const fs::path& draft, const SavedImages& archive, const SavedImages::Saved& image) {
  (void)image_with(image.configuration);
  fs::create_directory(draft / "root");
  archive.unpack(image, draft / "root");
  if (!(std::ofstream(draft / "config.json") << image.configuration << std::flush)) throw std::runtime_error("the disk is full");
}

void fill_draft(const fs::path& draft, const std::string& id, const std::vector<std::string>& archives) {
  for (const std::string& file : archives) {
    const SavedImages& archive = saved_in(file);
    const auto image = std::ranges::find(archive.images(), id, &SavedImages::Saved::id);
    if (image != archive.images().end()) return unpack_into(draft, archive, *image);
  }
  for (const std::string engine : kEngines) {
    if (!id_in_engine(engine, id)) continue;
    const std::string file = draft / "saved.tar";
    if (const auto said = output_of(engine + " save -o " + shell_quoted(file) + " " + id); !said)
      throw std::runtime_error(engine + " save failed: " + said.error());
    // An engine's id is not always the digest of the configuration.
    const SavedImages archive(file);
    if (archive.images().empty()) throw std::runtime_error(engine + " has not saved it for this machine's platform");
    unpack_into(draft, archive, archive.images().front());
    fs::remove(file);
    return;
  }
  throw std::runtime_error("its id " + id + " is no longer available");
}

void add_to_cache(const fs::path& folder, const std::string& id, const std::vector<std::string>& archives) {
  const CacheLock lock(folder.string() + ".lock");
  if (fs::exists(folder)) return;
  const fs::path draft = folder.string() + ".draft";
  fs::remove_all(draft);
  fs::create_directory(draft);
  fs::permissions(draft, fs::perms::owner_all);  // an image may contain secrets and profile-writable directories
  try {
    fill_draft(draft, id, archives);
  } catch (const std::runtime_error&) {
    fs::remove_all(draft);
    throw;
  }
  fs::rename(draft, folder);
}

}  // namespace

std::optional<std::string> id_of(const std::string& name, const std::vector<std::string>& archives) {
  // In NAME:TAG@DIGEST, the digest decides. The Docker layout does not record it, so the tag is the fallback.
  std::vector<std::string> spellings{short_name(name)};
  if (const std::size_t at = name.find('@'); at != std::string::npos) {
    spellings.push_back(name.substr(at));
    if (name.find(':', name.rfind('/') + 1) < at) spellings.push_back(short_name(name.substr(0, at)));
  }
  for (const std::string& spelling : spellings) {
    for (const std::string& file : archives) {
      for (const SavedImages::Saved& image : saved_in(file).images()) {
        if (image.id == name || std::ranges::count(image.names, spelling) > 0) return image.id;
      }
    }
  }
  for (const char* engine : kEngines) {
    if (std::optional<std::string> id = id_in_engine(engine, name)) return id;
  }
  return std::nullopt;
}

Image unpacked(const std::string& id, const std::string& name, const std::vector<std::string>& archives) try {
  const fs::path folder = cache_folder() / id.substr(id.find(':') + 1);
  if (!fs::exists(folder)) add_to_cache(folder, id, archives);
  std::ifstream configuration(folder / "config.json");
  if (!configuration) throw std::runtime_error("its cached copy is incomplete; delete " + folder.string());
  Image image = image_with({std::istreambuf_iterator<char>(configuration), {}});
  image.id = id;
  image.root = folder / "root";
  image.programs = folder / "programs";
  return image;
} catch (const fs::filesystem_error& error) {
  throw std::runtime_error("cannot cache the image " + name + ": " + error.path1().string() + ": " + error.code().message() +
                           "; to use another directory, set CLIO_CACHE");
} catch (const std::runtime_error& error) {
  throw std::runtime_error("cannot use the image " + name + ": " + error.what());
}

std::vector<std::string> names_in(const std::vector<std::string>& archives) {
  std::vector<std::string> names;
  for (const std::string& file : archives) {
    for (const SavedImages::Saved& image : saved_in(file).images()) names.insert(names.end(), image.names.begin(), image.names.end());
  }
  std::erase_if(names, [](const std::string& name) { return name.starts_with('@'); });
  return names;
}

}  // namespace clio::images
