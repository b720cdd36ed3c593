#pragma once

#include <utility>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// In a dbcop file, a read of version 0 can mean two things. If any transaction (even an aborted one) writes 0 to the key, the read
/// observed that write. Otherwise it observed the initial value. This class tracks which case applies to each key. The write may appear
/// later in the file than the read, so the file may have to be parsed twice. Both passes must give each key the same KeyId.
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
  /// True if the text must be parsed a second time, because a key's first write of 0 appeared after a read of version 0. Also prepares for
  /// the second pass: this object forgets the reads that it has seen, but remembers the writes.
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
