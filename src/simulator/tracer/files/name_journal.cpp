// Changes are taken back in reverse order, so each finds its paths as it left them. Tested by tests/simulator/tracer/disk_test.cpp.
#include "src/simulator/tracer/files/name_journal.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <ranges>

namespace clio::tracer {
namespace {

std::optional<FileStatus> status_at(const std::string& path) {
  FileStatus status{};
  return ::lstat(path.c_str(), &status) == 0 ? std::optional(status) : std::nullopt;
}

/// A folder that is removed is empty, so its mode and owner are all that there is to keep.
bool is_kept_in_bin(const std::optional<FileStatus>& replaced) { return replaced && !S_ISDIR(replaced->st_mode); }

}  // namespace

void NameJournal::made(const std::string& path, Serial serial) { add({{path}, serial}); }

long NameJournal::change(Change change, Serial serial, const std::function<long()>& act) {
  Entry entry{std::move(change), serial};
  const std::string& path = entry.change.path;
  if (!entry.change.exchanges) entry.replaced = status_at(path);
  if (is_kept_in_bin(entry.replaced)) {
    std::error_code ignored;
    std::filesystem::create_directories(bin_, ignored);
    if (::link(path.c_str(), place_in_bin(entry).c_str()) != 0) give_up_on_disk(path, std::strerror(errno));
  }
  const long result = act();
  if (result >= 0)
    add(std::move(entry));
  else if (is_kept_in_bin(entry.replaced))
    ::unlink(place_in_bin(entry).c_str());
  return result;
}

void NameJournal::add(Entry entry) {
  if (entry.replaced) entry.touched.push_back(key_of(*entry.replaced));
  for (const std::string& path : {entry.change.path, entry.change.from}) {
    for (const std::string& touched : {path, std::filesystem::path(path).parent_path().string()}) {
      if (const std::optional<FileStatus> status = status_at(touched)) entry.touched.push_back(key_of(*status));
    }
  }
  entries_.push_back(std::move(entry));
}

Serial NameJournal::last_change_of(const FileKey& file) const {
  const auto touches = [&](const Entry& entry) { return std::ranges::contains(entry.touched, file); };
  const auto last = std::ranges::find_if(std::views::reverse(entries_), touches);
  return last == entries_.rend() ? 0 : last->serial;
}

void NameJournal::commit(Serial last) {
  for (; !entries_.empty() && entries_.front().serial <= last; entries_.pop_front()) {
    if (is_kept_in_bin(entries_.front().replaced)) ::unlink(place_in_bin(entries_.front()).c_str());
  }
}

std::vector<Serial> NameJournal::pending() const {
  std::vector<Serial> serials;
  for (const Entry& entry : entries_) serials.push_back(entry.serial);
  return serials;
}

std::vector<Loss> NameJournal::undo(Serial first_lost) {
  commit(first_lost - 1);
  std::vector<Loss> lost;
  for (const Entry& entry : entries_) {
    const Loss::Kind kind = !entry.change.from.empty() ? Loss::Kind::rename : entry.replaced ? Loss::Kind::removal : Loss::Kind::creation;
    lost.push_back({kind, entry.change.path, entry.change.from});
  }
  for (; !entries_.empty(); entries_.pop_back()) take_back(entries_.back());
  return lost;
}

void NameJournal::take_back(const Entry& entry) const {
  const Change& change = entry.change;
  const char* const path = change.path.c_str();
  const auto require = [&](int result) {
    if (result != 0) give_up_on_disk(change.path, std::strerror(errno));
  };
  std::error_code ignored;
  if (change.from.empty())
    std::filesystem::remove_all(path, ignored);
  else
    require(::renameat2(AT_FDCWD, path, AT_FDCWD, change.from.c_str(), change.exchanges ? RENAME_EXCHANGE : 0));
  if (is_kept_in_bin(entry.replaced)) {
    require(::rename(place_in_bin(entry).c_str(), path));
  } else if (entry.replaced) {
    require(::mkdir(path, 0));
    require(::chown(path, entry.replaced->st_uid, entry.replaced->st_gid));
    require(::chmod(path, entry.replaced->st_mode));
  }
}

nlink_t NameJournal::kept_links(const FileKey& file) const {
  const auto keeps = [&](const Entry& entry) { return is_kept_in_bin(entry.replaced) && key_of(*entry.replaced) == file; };
  return static_cast<nlink_t>(std::count_if(entries_.begin(), entries_.end(), keeps));
}

}  // namespace clio::tracer
