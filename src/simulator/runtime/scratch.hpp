#pragma once

#include <sys/types.h>

#include <optional>

#include "adapters/input/temporary.hpp"

namespace clio {

/// While it lives, the temporary files of this process and of the Clios that it starts lie in one folder. That is removed even if this
/// process is killed. Make it before any thread. Where no such folder can be made, it does nothing.
class Scratch {
 public:
  Scratch();
  ~Scratch();
  Scratch(const Scratch&) = delete;
  Scratch& operator=(const Scratch&) = delete;

 private:
  std::optional<TemporaryFolder> folder_;
  pid_t cleaner_ = 0;
  int lifeline_ = -1;  ///< the cleaner waits for the end of this pipe
};

}  // namespace clio
