// A file in the folder lists what Clio has made there. Only those entries are ever deleted.
//
// Tested by tests/simulator/servers/real_time_test.cpp.
#include "src/simulator/servers/run_folder.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <set>
#include <stdexcept>
#include <vector>

#include "src/support/text/regex.hpp"

namespace clio {
namespace {

constexpr const char* kMadeByClio = ".made-by-clio";

bool names_data_or_logs(const std::string& name) {
  static const Regex kOfNode("^(n|[a-z][a-z0-9-]{0,60}-)[0-9]{1,3}$");
  return name == "logs" || name == RunFolder::kAssertions || !kOfNode.matches_in(name).empty();
}

}  // namespace

RunFolder::RunFolder(const std::string& given, const std::vector<std::string>& data_folders) {
  try {
    if (given.empty()) temporary_.emplace();
    const std::filesystem::path asked = temporary_ ? temporary_->path() : std::filesystem::path(given);
    std::filesystem::create_directories(asked);
    path_ = std::filesystem::canonical(asked);
    claim(data_folders);
    let_other_users_through();
  } catch (const std::exception& error) {
    if (lock_ >= 0) close(lock_);
    const auto* const system = dynamic_cast<const std::system_error*>(&error);
    const std::string why = system == nullptr ? error.what() : system->code().message();
    throw std::runtime_error((given.empty() ? "cannot create a temporary directory: " : "--folder " + given + ": ") + why);
  }
}

RunFolder::~RunFolder() { close(lock_); }

void RunFolder::claim(const std::vector<std::string>& data_folders) {
  lock_ = open(path_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (lock_ < 0) throw std::system_error(errno, std::generic_category());
  if (flock(lock_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
    throw std::runtime_error("another run is using this directory; pass a different directory");

  std::set<std::string> earlier;
  std::set<std::string> left;  // directories of nodes with other names, which a later run may use again
  std::ifstream list(path_ / kMadeByClio);
  for (std::string name; std::getline(list, name);) {
    const bool is_replaced = names_data_or_logs(name) || std::ranges::count(data_folders, name) > 0;
    (is_replaced ? earlier : left).insert(name);
  }
  std::vector<std::string> needed{"logs", kAssertions};
  needed.insert(needed.end(), data_folders.begin(), data_folders.end());
  for (const std::string& name : needed) {
    if (!earlier.contains(name) && std::filesystem::exists(std::filesystem::symlink_status(path_ / name)))
      throw std::runtime_error("the directory contains " + name + ", which Clio did not create; remove it, or pass a different directory");
  }

  for (const std::string& name : earlier) std::filesystem::remove_all(path_ / name);
  std::ofstream made(path_ / kMadeByClio);
  for (const std::string& name : left) {
    if (std::filesystem::exists(path_ / name)) made << name << std::endl;
  }
  for (const std::string& name : needed) {
    made << name << std::endl;
    std::filesystem::create_directory(path_ / name);
  }
  using std::filesystem::perms;
  if (geteuid() == 0)  // a server may change its user
    std::filesystem::permissions(path_ / kAssertions, perms::owner_all | perms::others_write | perms::others_exec | perms::sticky_bit);
}

/// A server may change its user. It can then reach its folder, but cannot list the run's, nor read the logs in a private one.
void RunFolder::let_other_users_through() const {
  namespace fs = std::filesystem;
  if (geteuid() != 0 || (fs::status(path_).permissions() & fs::perms::others_exec) != fs::perms::none) return;
  fs::permissions(path_ / "logs", fs::perms::owner_all);
  fs::permissions(path_, fs::perms::group_exec | fs::perms::others_exec, fs::perm_options::add);
}

std::string RunFolder::keep_logs() {
  std::string logs = (path_ / "logs").string(), kept = path_.string() + "-logs";
  if (!temporary_) return logs;
  std::error_code failed;
  std::filesystem::permissions(logs, std::filesystem::perms::owner_all, failed);  // as private as the temporary folder was
  std::filesystem::rename(logs, kept, failed);
  return failed ? "a temporary directory that could not be kept (" + failed.message() + "); pass --folder to keep the logs" : kept;
}

}  // namespace clio
