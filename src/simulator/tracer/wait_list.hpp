#pragma once

#include <memory>
#include <vector>

namespace clio::tracer {

/// An object that is notified of changes: a waiting thread, or an entry of an epoll set.
class Watcher {
 public:
  virtual ~Watcher() = default;
  /// `events` are the poll(2) events that may have become true. This function must not run a system call handler.
  virtual void notice(unsigned events) = 0;
};

/// The watchers to notify when an object changes. A watcher stays on the list until the watcher is destroyed.
class WaitList {
 public:
  static constexpr unsigned kAnything = ~0U;

  void add(const std::shared_ptr<Watcher>& watcher) {
    std::erase_if(watchers_, [](const std::weak_ptr<Watcher>& one) { return one.expired(); });
    watchers_.push_back(watcher);
  }
  void wake(unsigned events = kAnything) const {
    for (const std::weak_ptr<Watcher>& one : watchers_) {
      if (const std::shared_ptr<Watcher> watcher = one.lock()) watcher->notice(events);
    }
  }

 private:
  std::vector<std::weak_ptr<Watcher>> watchers_;
};

}  // namespace clio::tracer
