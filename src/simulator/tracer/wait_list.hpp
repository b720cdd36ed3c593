#pragma once

#include <memory>
#include <vector>

namespace clio::tracer {

/// Somebody who wants to hear of changes: a waiting thread, or an entry of an epoll set.
class Watcher {
 public:
  virtual ~Watcher() = default;
  /// `events` are those of poll(2) that may have become true. It must not run a system call's handler.
  virtual void notice(unsigned events) = 0;
};

/// A watcher stays on the list for as long as it lives.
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
