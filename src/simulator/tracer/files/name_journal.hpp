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

/// Records the file creations, renames and removals that a power failure can undo. As in the journals of ext4 and XFS, they become durable
/// in the order in which they were made. Paths are real and absolute.
class NameJournal {
 public:
  struct Change {
    std::string path;       ///< the name that is created, replaced or removed
    std::string from = {};  ///< the old name in a rename
    bool exchanges = false;
  };

  /// Removed files are kept in the directory `bin`, which must be on the same file system.
  explicit NameJournal(std::string bin) : bin_(std::move(bin)) {}
  ~NameJournal() { commit(UINT64_MAX); }
  NameJournal(const NameJournal&) = delete;
  NameJournal& operator=(const NameJournal&) = delete;

  /// Records a name that has just been created.
  void made(const std::string& path, Serial serial);
  /// Calls `act`, which must carry out `change`, and returns the result of `act`. Records the change unless that result is an error.
  long change(Change change, Serial serial, const std::function<long()>& act);

  /// Returns the sequence number of the last change to the file's names or, for a directory, to its entries. Returns 0 if all such changes
  /// are durable.
  [[nodiscard]] Serial last_change_of(const FileKey& file) const;
  /// Makes all changes up to and including `last` durable.
  void commit(Serial last);
  /// Simulates a power failure: undoes `first_lost` and all later changes. Returns the undone changes, with absolute paths.
  std::vector<Loss> undo(Serial first_lost);
  /// Returns the sequence numbers of the changes that are not yet durable.
  [[nodiscard]] std::vector<Serial> pending() const;

  [[nodiscard]] bool empty() const { return entries_.empty(); }
  /// Returns how many hard links to the file this journal keeps in order to undo removals. stat(2) must not count these links.
  [[nodiscard]] nlink_t kept_links(const FileKey& file) const;

 private:
  struct Entry {
    Change change;
    Serial serial = 0;
    std::optional<FileStatus> replaced = {};  ///< the file that was at the path before
    std::vector<FileKey> touched = {};
  };

  void add(Entry entry);
  void take_back(const Entry& entry) const;
  [[nodiscard]] std::string place_in_bin(const Entry& entry) const { return bin_ + "/" + std::to_string(entry.serial); }

  std::string bin_;
  std::deque<Entry> entries_;
};

}  // namespace clio::tracer
