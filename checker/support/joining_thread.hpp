#pragma once

#include <thread>

namespace clio {

#ifdef __cpp_lib_jthread
using JoiningThread = std::jthread;
#else
/// The subset of std::jthread that Clio uses, for the playground's libc++ 19.
class JoiningThread : public std::thread {
 public:
  using std::thread::thread;
  JoiningThread(JoiningThread&&) noexcept = default;
  ~JoiningThread() {
    if (joinable()) join();
  }
};
#endif

}  // namespace clio
