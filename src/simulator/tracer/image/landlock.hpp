#pragma once

#include <string>
#include <vector>

namespace clio::tracer {

/// Returns the version of the kernel's Landlock interface, or a number below 1 if Landlock is missing or disabled.
[[nodiscard]] long landlock_version();

/// A Landlock ruleset that allows changes only below certain directories. It is a second barrier behind the translation of paths.
class WriteBarrier {
 public:
  /// Writes to /dev/null and similar devices are always allowed. Throws Error if the kernel has Landlock but rejects the rules.
  explicit WriteBarrier(const std::vector<std::string>& folders);
  ~WriteBarrier();
  WriteBarrier(const WriteBarrier&) = delete;
  WriteBarrier& operator=(const WriteBarrier&) = delete;

  /// False if the kernel lacks Landlock, or has only its first version, which forbids all renames between directories.
  [[nodiscard]] bool is_available() const { return ruleset_ >= 0; }
  /// Restricts the calling process and its descendants, if is_available(). Returns false on failure. Safe between fork and exec.
  [[nodiscard]] bool enforce() const;

 private:
  int ruleset_ = -1;
};

}  // namespace clio::tracer
