// epoll(7), built as Linux builds it. An entry watches its file, and joins the end of the ready list when the file wakes its watchers.
// A wait asks only the files on that list what is true now. A level-triggered entry that was reported goes to the end of the list again;
// an edge-triggered one waits for the next wake. So a wait costs what is ready, not what is watched.
#include <sys/epoll.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <deque>

#include "src/simulator/tracer/calls/families.hpp"
#include "src/simulator/tracer/calls/timeouts.hpp"

namespace clio::tracer {
namespace {

class EpollSet final : public Description {
 public:
  [[nodiscard]] unsigned events() const override {
    const auto is_ready = [](const std::weak_ptr<Entry>& entry) { return !entry.expired() && entry.lock()->events() != 0; };
    return std::ranges::any_of(ready_, is_ready) ? EPOLLIN | EPOLLRDNORM : 0U;
  }

  [[nodiscard]] Outcome control(int operation, int descriptor, const std::shared_ptr<Description>& file, const epoll_event& event) {
    auto place = find(descriptor, file);
    if (operation == EPOLL_CTL_ADD) {
      if (place != entries_.end()) return fail(EEXIST);
      if (const auto* inner = dynamic_cast<const EpollSet*>(file.get()); inner != nullptr && inner->contains(*this)) return fail(ELOOP);
      place = entries_.emplace(descriptor, std::make_shared<Entry>(*this, file));
      file->watchers.add(place->second);
    } else if (place == entries_.end()) {
      return fail(ENOENT);
    }
    if (operation == EPOLL_CTL_DEL) {
      entries_.erase(place);
      return answer(0);
    }
    Entry& entry = *place->second;
    entry.wanted = event.events | EPOLLERR | EPOLLHUP;
    entry.data = event.data.u64;
    entry.notice(entry.events());
    return answer(0);
  }

  /// An array of at most so many epoll_event.
  [[nodiscard]] std::string take_events(std::size_t most) {
    std::string taken;
    for (std::size_t left = ready_.size(); left > 0 && taken.size() < most * sizeof(epoll_event); --left) {
      const std::shared_ptr<Entry> entry = ready_.front().lock();
      ready_.pop_front();
      if (!entry) continue;
      epoll_event event;
      std::memset(&event, 0, sizeof event);  // it may have padding
      event.events = entry->events(), event.data.u64 = entry->data;
      entry->is_listed = event.events != 0 && (entry->wanted & (EPOLLET | EPOLLONESHOT)) == 0;
      if (entry->is_listed) ready_.push_back(entry);
      if (event.events == 0) continue;
      if ((entry->wanted & EPOLLONESHOT) != 0) entry->wanted = 0;
      taken.append(reinterpret_cast<const char*>(&event), sizeof event);
    }
    return taken;
  }

 private:
  /// It does not keep its file open, and reports nothing after the file's last close.
  struct Entry final : Watcher, std::enable_shared_from_this<Entry> {
    Entry(EpollSet& owner, const std::shared_ptr<Description>& watched) : set(owner), file(watched) {}

    [[nodiscard]] unsigned events() const {
      const std::shared_ptr<Description> open = file.lock();
      return open ? open->events() & wanted : 0;
    }
    void notice(unsigned possible) override {
      if ((possible & wanted) == 0) return;
      if (!std::exchange(is_listed, true)) set.ready_.push_back(weak_from_this());
      set.watchers.wake(EPOLLIN | EPOLLRDNORM);
    }

    EpollSet& set;
    std::weak_ptr<Description> file;
    unsigned wanted = 0;  ///< events and flags; 0 after a one-shot entry was reported
    std::uint64_t data = 0;
    bool is_listed = false;
  };
  /// A number can be here twice: a closed descriptor stays for as long as a copy of it is open.
  using Entries = std::multimap<int, std::shared_ptr<Entry>>;

  /// Also forgets the closed files that had this number.
  Entries::iterator find(int descriptor, const std::shared_ptr<Description>& file) {
    for (auto place = entries_.lower_bound(descriptor); place != entries_.end() && place->first == descriptor;) {
      const std::shared_ptr<Description> open = place->second->file.lock();
      if (open == file) return place;
      place = open ? std::next(place) : entries_.erase(place);
    }
    return entries_.end();
  }

  [[nodiscard]] bool contains(const EpollSet& other) const {
    return std::ranges::any_of(entries_, [&](const auto& entry) {
      const auto inner = std::dynamic_pointer_cast<EpollSet>(entry.second->file.lock());
      return inner && (inner.get() == &other || inner->contains(other));
    });
  }

  Entries entries_;
  std::deque<std::weak_ptr<Entry>> ready_;
};

EpollSet& epoll_set_of(Call& call) {
  auto* set = dynamic_cast<EpollSet*>(call.file().get());
  if (set == nullptr) throw Failure{is_open(call, call.integer(0)) ? EINVAL : EBADF};
  return *set;
}

Outcome make_epoll_set(Call& call, int flags) {
  if ((flags & ~EPOLL_CLOEXEC) != 0) return fail(EINVAL);
  return answer(call.install(std::make_shared<EpollSet>(), flags != 0));
}

Outcome control_epoll_set(Call& call) {
  const int operation = call.integer(1), descriptor = call.integer(2);
  const epoll_event event = operation == EPOLL_CTL_DEL ? epoll_event{} : call.get<epoll_event>(call.argument(3));
  EpollSet& set = epoll_set_of(call);
  const std::shared_ptr<Description> file = call.description(descriptor);
  if (!file || file->is_real()) return fail(is_open(call, descriptor) ? EPERM : EBADF);
  if (file.get() == &set || operation < EPOLL_CTL_ADD || operation > EPOLL_CTL_MOD) return fail(EINVAL);
  if (operation == EPOLL_CTL_MOD && (event.events & EPOLLEXCLUSIVE) != 0) return fail(EINVAL);
  return set.control(operation, descriptor, file, event);
}

Outcome wait_for_epoll_set(Call& call) {
  const Nanos timeout =
      call.number() == SYS_epoll_pwait2 ? timeout_stored_at<timespec>(call, call.argument(3)) : timeout_of_milliseconds(call.integer(3));
  EpollSet& set = epoll_set_of(call);
  if (call.integer(2) <= 0) return fail(EINVAL);
  if (const std::string events = set.take_events(static_cast<std::size_t>(call.integer(2))); !events.empty()) {
    call.put_bytes(call.argument(1), events);
    return answer(static_cast<long>(events.size() / sizeof(epoll_event)));
  }
  if (call.times_out_after(timeout)) return answer(0);
  if (call.number() != SYS_epoll_wait) call.wait_with_mask(call.argument(4));
  call.watch(set.watchers);
  return call.wait(Call::Signals::interrupt);
}

}  // namespace

void add_epoll_calls(CallTable& table) {
  table.handle({SYS_epoll_create}, [](Call& call) { return call.integer(0) > 0 ? make_epoll_set(call, 0) : fail(EINVAL); });
  table.handle({SYS_epoll_create1}, [](Call& call) { return make_epoll_set(call, call.integer(0)); });
  table.handle({SYS_epoll_ctl}, control_epoll_set);
  table.handle({SYS_epoll_wait, SYS_epoll_pwait, SYS_epoll_pwait2}, wait_for_epoll_set);
}

}  // namespace clio::tracer
