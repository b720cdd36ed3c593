#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/tracer/files/file_change.hpp"
#include "src/simulator/tracer/files/real_file.hpp"
#include "src/simulator/tracer/machines.hpp"

namespace clio::tracer {

/// The creations, renames and removals that a power failure can take back. As in the journals of ext4 and XFS, they become durable in
/// the order in which they were made. Paths are real and absolute.
class NameJournal {
 public:
  struct Change {
    std::string path;       ///< the name that is made, replaced or removed
    std::string from = {};  ///< of a rename
    bool exchanges = false;
  };

  /// Removed files are kept in the folder `bin`, which must be on their file system.
  explicit NameJournal(std::string bin) : bin_(std::move(bin)) {}
  ~NameJournal() { commit(UINT64_MAX); }
  NameJournal(const NameJournal&) = delete;
  NameJournal& operator=(const NameJournal&) = delete;

  /// Notes a name that has just been made.
  void made(const std::string& path, Serial serial);
  /// Notes what `act` does, unless it returns an error. Returns its result.
  long change(Change change, Serial serial, const std::function<long()>& act);

  /// The last change of this file's names, or of this folder's entries; 0 if all are durable.
  [[nodiscard]] Serial last_change_of(const FileKey& file) const;
  /// Makes all changes up to this one durable.
  void commit(Serial last);
  /// A power failure takes back the changes from this one on. Returns them, with absolute paths.
  std::vector<Loss> undo(Serial first_lost);
  /// The changes that are not durable.
  [[nodiscard]] std::vector<Serial> pending() const;

  [[nodiscard]] bool empty() const { return entries_.empty(); }
  /// How many of the file's links are only in the bin.
  [[nodiscard]] nlink_t kept_links(const FileKey& file) const;

 private:
  struct Entry {
    Change change;
    Serial serial = 0;
    std::optional<FileStatus> replaced = {};  ///< what was at the path
    std::vector<FileKey> touched = {};
  };

  void add(Entry entry);
  void take_back(const Entry& entry) const;
  [[nodiscard]] std::string place_in_bin(const Entry& entry) const { return bin_ + "/" + std::to_string(entry.serial); }

  std::string bin_;
  std::deque<Entry> entries_;
};

}  // namespace clio::tracer
