// inotify(7). The kernel's own events would include what the tracer and the rest of the machine do, and so differ between runs. These come
// only from the calls of simulated programs that change a file or a name. Opening, reading and changes of attributes are not reported.
//
// Tested by tests/simulator/tracer/programs/files.cpp.
#include "src/simulator/tracer/files/file_watches.hpp"

#include <poll.h>
#include <sys/inotify.h>
#include <sys/syscall.h>

#include <algorithm>
#include <deque>
#include <numeric>

#include "src/simulator/tracer/files/file_system.hpp"
#include "src/simulator/tracer/network/raw_bytes.hpp"

namespace clio::tracer {

class Inotify final : public Description {
 public:
  [[nodiscard]] unsigned events() const override { return queue_.empty() ? 0U : POLLIN; }
  [[nodiscard]] bool counts_unread() const override { return true; }
  [[nodiscard]] std::size_t unread() const override {
    return std::accumulate(queue_.begin(), queue_.end(), std::size_t{0}, [](std::size_t sum, const auto& one) { return sum + one.size(); });
  }

  [[nodiscard]] Outcome read(Call& call, const Buffers& into) override {
    if (queue_.empty()) return blocks() ? (call.watch(watchers), call.wait(Call::Signals::restart)) : fail(EAGAIN);
    std::string bytes;
    for (; !queue_.empty() && bytes.size() + queue_.front().size() <= size_of(into); queue_.pop_front()) bytes += queue_.front();
    return bytes.empty() ? fail(EINVAL) : answer(static_cast<long>(call.scatter(into, 0, bytes)));
  }

  [[nodiscard]] Outcome add_watch(const std::string& path, std::uint32_t mask) {
    const auto [entry, is_new] = watches_.try_emplace(path, Watch{last_watch_ + 1});
    if (!is_new && (mask & IN_MASK_CREATE) != 0) return fail(EEXIST);
    last_watch_ += is_new ? 1 : 0;
    entry->second.mask = mask | ((mask & IN_MASK_ADD) != 0 ? entry->second.mask : 0);
    return answer(entry->second.number);
  }

  [[nodiscard]] Outcome remove_watch(int watch) {
    const auto found = std::ranges::find(watches_, watch, [](const auto& entry) { return entry.second.number; });
    return found == watches_.end() ? fail(EINVAL) : (end_watch(found->first), answer(0));
  }

  void report(const std::string& path, std::uint32_t event, std::uint32_t cookie = 0) {
    if ((event & IN_DELETE) != 0) report_end_of(path);
    const std::size_t slash = path.rfind('/');
    report_to(path.substr(0, std::max<std::size_t>(slash, 1)), event, cookie, path.substr(slash + 1));
    if ((event & (IN_MODIFY | IN_CLOSE_WRITE)) != 0) report_to(path, event);
  }

  /// A watch belongs to the file, so it follows the name.
  void report_rename(const std::string& from, const std::string& to, std::uint32_t kind, std::uint32_t cookie) {
    report(from, IN_MOVED_FROM | kind, cookie);
    report(to, IN_MOVED_TO | kind, cookie);
    report_to(from, IN_MOVE_SELF);
    report_end_of(to);
    for (const auto& [path, watch] : std::exchange(watches_, {}))
      watches_[is_within(path, from) ? to + path.substr(from.size()) : path] = watch;
  }

 private:
  struct Watch {
    int number = 0;
    std::uint32_t mask = 0;
  };

  void report_to(const std::string& watched, std::uint32_t event, std::uint32_t cookie = 0, const std::string& name = "") {
    const auto found = watches_.find(watched);
    if (found == watches_.end() || (found->second.mask & event & IN_ALL_EVENTS) == 0) return;
    enqueue(found->second.number, event, cookie, name);
    if ((found->second.mask & IN_ONESHOT) != 0) end_watch(watched);
  }

  void report_end_of(const std::string& path) {
    report_to(path, IN_ATTRIB);  // its number of links has changed
    report_to(path, IN_DELETE_SELF);
    end_watch(path);
  }

  void end_watch(const std::string& path) {
    if (const auto ended = watches_.extract(path)) enqueue(ended.mapped().number, IN_IGNORED, 0, "");
  }

  /// Like Linux, it merges an event with an equal one before it, and reports an overflow once.
  void enqueue(int watch, std::uint32_t event, std::uint32_t cookie, std::string name) {
    constexpr std::size_t kQueuedMax = 16'384, kAlignment = sizeof(inotify_event);
    if (queue_.size() >= kQueuedMax) watch = -1, event = IN_Q_OVERFLOW, cookie = 0, name.clear();
    if (!name.empty()) name.resize((name.size() / kAlignment + 1) * kAlignment);
    const std::array header{static_cast<std::uint32_t>(watch), event, cookie, static_cast<std::uint32_t>(name.size())};
    std::string record = raw_bytes(header) + name;
    if (queue_.empty() || queue_.back() != record) queue_.push_back(std::move(record));
    watchers.wake(POLLIN);
  }

  std::map<std::string, Watch> watches_;  ///< by path
  std::deque<std::string> queue_;         ///< each is a struct inotify_event with its name
  int last_watch_ = 0;
};

std::shared_ptr<Description> FileWatches::make_instance(int flags) {
  std::erase_if(instances_, std::mem_fn(&std::weak_ptr<Inotify>::expired));
  auto instance = std::make_shared<Inotify>();
  instance->flags = O_RDONLY | (flags & IN_NONBLOCK);
  instances_.push_back(instance);
  return instance;
}

void FileWatches::report(const std::string& path, std::uint32_t event) {
  for (const std::weak_ptr<Inotify>& one : instances_) {
    if (const std::shared_ptr<Inotify> instance = one.lock()) instance->report(path, event);
  }
}

void FileWatches::report_rename(const std::string& from, const std::string& to, std::uint32_t kind) {
  ++last_cookie_;
  for (const std::weak_ptr<Inotify>& one : instances_) {
    if (const std::shared_ptr<Inotify> instance = one.lock()) instance->report_rename(from, to, kind, last_cookie_);
  }
}

namespace {

Inotify& inotify_of(Call& call) {
  auto* const instance = dynamic_cast<Inotify*>(call.file().get());
  if (instance == nullptr) throw Failure{is_open(call, call.integer(0)) ? EINVAL : EBADF};
  return *instance;
}

Outcome make_inotify(FileSystem& files, Call& call, int flags) {
  if ((flags & ~(IN_CLOEXEC | IN_NONBLOCK)) != 0) return fail(EINVAL);
  return answer(call.install(files.watches.make_instance(flags), (flags & IN_CLOEXEC) != 0));
}

Outcome add_inotify_watch(FileSystem& files, Call& call) {
  const auto mask = static_cast<std::uint32_t>(call.argument(2));
  if (mask == 0) return fail(EINVAL);
  Inotify& instance = inotify_of(call);
  // In an image, the watch must be on the copy that later calls will change.
  const Place place = find_place(files, call, {.path = 1}, (mask & IN_DONT_FOLLOW) != 0 ? Links::keep : Links::follow, Use::writes);
  if (place.error != 0) return fail(place.error);
  if ((mask & IN_ONLYDIR) != 0 && !S_ISDIR(place.status.st_mode)) return fail(ENOTDIR);
  return instance.add_watch(place.outside.empty() ? call.text(call.argument(1)) : resolved_path(place.outside), mask);
}

}  // namespace

void add_watch_calls(CallTable& table, FileSystem& files) {
  table.handle({SYS_inotify_init}, [&files](Call& call) { return make_inotify(files, call, 0); });
  table.handle({SYS_inotify_init1}, [&files](Call& call) { return make_inotify(files, call, call.integer(0)); });
  table.handle({SYS_inotify_add_watch}, [&files](Call& call) { return add_inotify_watch(files, call); });
  table.handle({SYS_inotify_rm_watch}, [](Call& call) { return inotify_of(call).remove_watch(call.integer(1)); });
}

}  // namespace clio::tracer
