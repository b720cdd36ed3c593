#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>
#include <utility>

namespace clio {

/// A thread that mostly sleeps until its owner stops it. Use it instead of std::jthread and std::stop_token, which libc++ does not have
/// before version 20. In a class, declare the thread after the members that it uses.
class StoppableThread {
 public:
  StoppableThread() = default;
  ~StoppableThread() { stop(); }
  StoppableThread(const StoppableThread&) = delete;
  StoppableThread& operator=(const StoppableThread&) = delete;

  /// Starts the thread, which runs `work`. Call this at most once.
  void start(std::function<void()> work) { thread_ = std::thread(std::move(work)); }

  /// For use in `work`: sleeps for `time` and returns true. If stop() is or has been called, wakes at once and returns false.
  bool sleep(std::chrono::milliseconds time) {
    std::unique_lock lock(mutex_);
    return !stopped_.wait_for(lock, time, [this] { return stopping_; });
  }

  /// Wakes the thread and waits until it exits.
  void stop() {
    {
      const std::lock_guard lock(mutex_);
      stopping_ = true;
    }
    stopped_.notify_all();
    if (thread_.joinable()) thread_.join();
  }

 private:
  std::mutex mutex_;
  std::condition_variable stopped_;
  bool stopping_ = false;
  std::thread thread_;
};

}  // namespace clio
