// Pipes (pipe(7)). As in Linux, a pipe holds a number of pages, and a small write joins the last page only if it fits there whole.
// That makes writes of up to PIPE_BUF bytes atomic, and decides when the pipe is full.
#include "src/simulator/tracer/calls/pipes.hpp"

#include <poll.h>
#include <sys/syscall.h>

#include <algorithm>
#include <bit>
#include <cerrno>
#include <csignal>
#include <deque>

#include "src/simulator/tracer/calls/families.hpp"

namespace clio::tracer {
namespace {

constexpr std::size_t kPipePage = 4096;
constexpr unsigned kPipeReadable = POLLIN | POLLRDNORM, kPipeWritable = POLLOUT | POLLWRNORM;

/// What the two ends share.
class PipeBuffer {
 public:
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::size_t pages() const { return pages_.size(); }
  [[nodiscard]] bool full() const { return pages_.size() >= most_pages; }
  /// How many bytes of a write of this size join the last page.
  [[nodiscard]] std::size_t joining(std::size_t size) const {
    return !pages_.empty() && pages_.back().size() + size % kPipePage <= kPipePage ? size % kPipePage : 0;
  }

  void add(std::string_view bytes, std::size_t joining) {
    if (bytes.empty()) return;
    if (joining > 0) pages_.back() += bytes.substr(0, joining);
    for (std::size_t at = joining; at < bytes.size(); at += kPipePage) pages_.emplace_back(bytes.substr(at, kPipePage));
    size_ += bytes.size();
    if (readers != nullptr) readers->wake(kPipeReadable);
  }

  [[nodiscard]] std::string peek(std::size_t most) const {
    std::string bytes;
    for (auto page = pages_.begin(); page != pages_.end() && bytes.size() < most; ++page) {
      bytes.append(*page, page == pages_.begin() ? taken_ : 0, most - bytes.size());
    }
    return bytes;
  }

  void remove(std::size_t count) {
    const bool was_full = full();
    size_ -= count;
    for (taken_ += count; !pages_.empty() && taken_ >= pages_.front().size(); pages_.pop_front()) taken_ -= pages_.front().size();
    if (was_full && !full() && writers != nullptr) writers->wake(kPipeWritable);
  }

  std::size_t most_pages = 16;
  WaitList* readers = nullptr;  ///< null once that end is closed
  WaitList* writers = nullptr;

 private:
  std::deque<std::string> pages_;
  std::size_t taken_ = 0;  ///< of the first page
  std::size_t size_ = 0;
};

class PipeEnd : public Description {
 public:
  PipeEnd(std::shared_ptr<PipeBuffer> shared, int status) : buffer(std::move(shared)) { flags = status; }

  [[nodiscard]] Outcome read(Call& /*call*/, const Buffers& /*into*/) override { return fail(EBADF); }
  [[nodiscard]] Outcome write(Call& /*call*/, const Buffers& /*from*/) override { return fail(EBADF); }
  [[nodiscard]] mode_t type() const override { return S_IFIFO; }
  [[nodiscard]] std::size_t unread() const override { return buffer->size(); }

  const std::shared_ptr<PipeBuffer> buffer;
};

class PipeReader final : public PipeEnd {
 public:
  PipeReader(std::shared_ptr<PipeBuffer> shared, int status) : PipeEnd(std::move(shared), O_RDONLY | status) {
    buffer->readers = &watchers;
  }
  ~PipeReader() override {
    buffer->readers = nullptr;
    if (buffer->writers != nullptr) buffer->writers->wake();
  }

  [[nodiscard]] unsigned events() const override {
    return (buffer->size() > 0 ? kPipeReadable : 0U) | (buffer->writers == nullptr ? POLLHUP : 0U);
  }

  [[nodiscard]] Outcome read(Call& call, const Buffers& into) override {
    const std::size_t wanted = size_of(into);
    if (wanted > 0 && events() == 0) {
      if (!blocks()) return fail(EAGAIN);
      call.watch(watchers);
      return call.wait(Call::Signals::restart);
    }
    const std::size_t count = call.scatter(into, 0, buffer->peek(wanted));
    buffer->remove(count);
    return answer(static_cast<long>(count));
  }
};

class PipeWriter final : public PipeEnd {
 public:
  PipeWriter(std::shared_ptr<PipeBuffer> shared, int status) : PipeEnd(std::move(shared), O_WRONLY | status) {
    buffer->writers = &watchers;
  }
  ~PipeWriter() override {
    buffer->writers = nullptr;
    if (buffer->readers != nullptr) buffer->readers->wake();
  }

  [[nodiscard]] unsigned events() const override {
    return (buffer->full() ? 0U : kPipeWritable) | (buffer->readers == nullptr ? POLLERR : 0U);
  }

  [[nodiscard]] Outcome write(Call& call, const Buffers& from) override {
    const std::size_t size = size_of(from);
    if (size == 0) return answer(0);
    if (buffer->readers == nullptr) {
      call.raise(SIGPIPE);
      return call.progress > 0 ? answer(static_cast<long>(call.progress)) : fail(EPIPE);
    }
    const std::size_t joining = call.has_waited() ? 0 : buffer->joining(size);
    const std::size_t room = joining + (buffer->full() ? 0 : (buffer->most_pages - buffer->pages()) * kPipePage);
    const std::string bytes = call.gather(from, call.progress, room);
    buffer->add(bytes, joining);
    call.progress += bytes.size();
    if (call.progress < size && blocks()) {
      call.watch(watchers);
      return call.wait(Call::Signals::restart);
    }
    return call.progress > 0 ? answer(static_cast<long>(call.progress)) : fail(EAGAIN);
  }
};

class UnlimitedInput final : public InputPipe {
 public:
  explicit UnlimitedInput(std::shared_ptr<PipeBuffer> buffer) : end_(std::move(buffer), 0) {}

  bool send(std::string_view bytes) override {
    if (end_.buffer->readers == nullptr) return false;
    end_.buffer->add(bytes, end_.buffer->joining(bytes.size()));
    return true;
  }

 private:
  PipeWriter end_;
};

class UnlimitedOutput final : public PipeEnd {
 public:
  UnlimitedOutput(bool looks_like_terminal, std::function<void(std::string_view)> take)
      : PipeEnd(std::make_shared<PipeBuffer>(), O_WRONLY), looks_like_terminal_(looks_like_terminal), take_(std::move(take)) {}

  [[nodiscard]] bool looks_like_terminal() const override { return looks_like_terminal_; }
  [[nodiscard]] unsigned events() const override { return kPipeWritable; }
  [[nodiscard]] Outcome write(Call& call, const Buffers& from) override {
    const std::string bytes = call.gather(from, 0, size_of(from));
    if (!bytes.empty() && take_) take_(bytes);
    return answer(static_cast<long>(bytes.size()));
  }

 private:
  bool looks_like_terminal_;
  std::function<void(std::string_view)> take_;
};

Outcome make_pipe_ends(Call& call, int flags) {
  if ((flags & O_DIRECT) != 0) return call.refuse(EINVAL, "uses a pipe in packet mode (O_DIRECT), which the simulator does not support");
  if ((flags & ~(O_CLOEXEC | O_NONBLOCK)) != 0) return fail(EINVAL);
  if (call.argument(0) == 0) return fail(EFAULT);
  const auto buffer = std::make_shared<PipeBuffer>();
  std::vector<int> ends;
  try {
    ends.push_back(call.install(std::make_shared<PipeReader>(buffer, flags & O_NONBLOCK), (flags & O_CLOEXEC) != 0));
    ends.push_back(call.install(std::make_shared<PipeWriter>(buffer, flags & O_NONBLOCK), (flags & O_CLOEXEC) != 0));
    call.put(call.argument(0), std::array{ends[0], ends[1]});
  } catch (const Failure&) {
    for (const int end : ends) {
      call.descriptors().erase(end);
      call.execute(SYS_close, {static_cast<std::uint64_t>(end)});
    }
    throw;
  }
  return answer(0);
}

}  // namespace

InputEnds input_pipe() {
  const auto buffer = std::make_shared<PipeBuffer>();
  return {std::make_unique<UnlimitedInput>(buffer), std::make_shared<PipeReader>(buffer, 0)};
}

std::shared_ptr<Description> output_pipe(bool looks_like_terminal, std::function<void(std::string_view bytes)> take) {
  return std::make_shared<UnlimitedOutput>(looks_like_terminal, std::move(take));
}

Outcome control_pipe_size(Call& call) {
  constexpr std::size_t kLargest = std::size_t{1} << 20;  // the default of /proc/sys/fs/pipe-max-size
  const auto* end = dynamic_cast<const PipeEnd*>(call.file().get());
  if (end == nullptr) return fail(EBADF);
  PipeBuffer& buffer = *end->buffer;
  if (call.integer(1) == F_SETPIPE_SZ) {
    const std::size_t size = static_cast<unsigned>(call.argument(2));
    if (size > kLargest) return fail(EPERM);
    const std::size_t pages = std::bit_ceil(std::max(size, kPipePage)) / kPipePage;
    if (pages < buffer.pages()) return fail(EBUSY);
    buffer.most_pages = pages;
    if (buffer.writers != nullptr) buffer.writers->wake();
  }
  return answer(static_cast<long>(buffer.most_pages * kPipePage));
}

void add_pipe_calls(CallTable& table) {
  table.handle({SYS_pipe}, [](Call& call) { return make_pipe_ends(call, 0); });
  table.handle({SYS_pipe2}, [](Call& call) { return make_pipe_ends(call, call.integer(1)); });
}

}  // namespace clio::tracer
