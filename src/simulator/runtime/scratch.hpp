#pragma once

#include <sys/types.h>

#include <optional>

#include "base/files/temporary.hpp"

namespace clio {

/// A temporary directory for this process and the Clio processes that it starts. They keep all their temporary files there while this
/// object exists. The directory is removed even if this process is killed. Create the object before starting any thread. If the directory
/// cannot be created, the object has no effect.
class Scratch {
 public:
  Scratch();
  ~Scratch();
  Scratch(const Scratch&) = delete;
  Scratch& operator=(const Scratch&) = delete;

 private:
  std::optional<TemporaryFolder> folder_;
  pid_t cleaner_ = 0;
  int lifeline_ = -1;  ///< when this pipe closes, the process `cleaner_` removes the directory
};

}  // namespace clio
