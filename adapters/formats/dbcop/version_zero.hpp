#pragma once

#include <utility>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// Decides whether a read of version 0 in a dbcop file observed the initial value or a write of 0. dbcop assumes the write if any
/// transaction, committed or not, writes 0 to that key. That write may appear later in the file than the read, so the reader parses the
/// text a second time if take_surprises() returns true. Key ids are the same in both passes, because they are assigned in order of first
/// appearance.
class VersionZero {
 public:
  void write(KeyId key) {
    surprised_ = surprised_ || (!holds(written_, key) && holds(read_, key));
    mark(written_, key);
  }
  [[nodiscard]] bool reads_the_beginning(KeyId key) {
    if (!holds(written_, key)) mark(read_, key);
    return !holds(written_, key);
  }
  /// True if a second pass is needed: a read was treated as a read of the initial value, but a write of 0 to its key appeared later. Also
  /// prepares for that pass: forgets the reads seen so far, but remembers the writes.
  [[nodiscard]] bool take_surprises() {
    read_.clear();
    return std::exchange(surprised_, false);
  }

 private:
  static bool holds(const std::vector<bool>& keys, KeyId key) { return index(key) < keys.size() && keys[index(key)]; }
  static void mark(std::vector<bool>& keys, KeyId key) {
    if (index(key) >= keys.size()) keys.resize(index(key) + 1);
    keys[index(key)] = true;
  }

  std::vector<bool> written_, read_;  ///< by key: whether 0 was written or read
  bool surprised_ = false;
};

}  // namespace clio
