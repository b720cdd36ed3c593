#include "src/simulator/tracer/call.hpp"

#include <sys/eventfd.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <stdexcept>

#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

constexpr std::size_t kTransferBytesMax = std::size_t{1} << 30;

class ThreadWaker final : public Watcher {
 public:
  ThreadWaker(Scheduler& scheduler, Thread& thread) : scheduler_(scheduler), thread_(thread) {}
  void notice(unsigned /*events*/) override { scheduler_.wake(thread_); }

 private:
  Scheduler& scheduler_;
  Thread& thread_;
};

/// Calls `use` with the address and the size of each piece of the buffers from byte `skip` on, for at most `most` bytes in all.
template <class Use>
void for_each_piece(const Buffers& buffers, std::size_t skip, std::size_t most, Use use) {
  for (const iovec& buffer : buffers) {
    const std::size_t skipped = std::min(skip, buffer.iov_len), size = std::min(buffer.iov_len - skipped, most);
    if (size > 0) use(reinterpret_cast<Address>(buffer.iov_base) + skipped, size);
    skip -= skipped, most -= size;
  }
}

}  // namespace

Call::Call(Kernel& kernel, Thread& thread)
    : kernel_(kernel), thread_(thread), number_(thread.tracee.registers().call), arguments_(thread.tracee.arguments()) {}

std::size_t Call::target() const {
  constexpr std::uint64_t kDescriptorMax = 1 << 16;  // more is an address, which may change from call to call
  return path_.empty() ? std::min(arguments_[0], kDescriptorMax) : std::hash<std::string>()(path_);
}

Process& Call::process() const { return thread_.process; }
Host& Call::host() const { return thread_.process.host; }
Agenda& Call::agenda() const { return kernel_.agenda(); }
Nanos Call::now() const { return kernel_.now(); }

std::string Call::bytes(Address from, std::size_t count) const {
  if (count > kTransferBytesMax) throw Failure{EFAULT};
  std::string bytes(count, '\0');
  copy(from, bytes.data(), count);
  return bytes;
}

void Call::copy(Address from, void* into, std::size_t count) const {
  const Address page = from - from % kPageBytes;
  if (!caches_reads_ || count == 0 || from - page + count > kPageBytes) {
    if (!thread_.tracee.read(from, into, count)) throw Failure{EFAULT};
    return;
  }
  if (std::exchange(cached_page_, std::nullopt) != page && !thread_.tracee.read(page, cache_.data(), kPageBytes)) throw Failure{EFAULT};
  cached_page_ = page;
  std::memcpy(into, &cache_[from - page], count);
}

void Call::put_bytes(Address to, std::string_view bytes) const {
  cached_page_.reset();
  if (!thread_.tracee.write(to, bytes.data(), bytes.size())) throw Failure{EFAULT};
}

std::string Call::text(Address from) const {
  constexpr std::size_t kUsual = 256;
  for (std::string text; text.size() < PATH_MAX;) {
    const Address next = from + text.size();
    text += bytes(next, std::min(kUsual, kPageBytes - next % kPageBytes));  // the next page may not be there
    if (const std::size_t end = text.find('\0'); end != std::string::npos) return path_ = text.substr(0, end);
  }
  throw Failure{ENAMETOOLONG};
}

Buffers Call::buffers(Address array, std::size_t count) const {
  if (count > IOV_MAX) throw Failure{EINVAL};
  Buffers buffers(count);
  copy(array, buffers.data(), count * sizeof(iovec));
  return buffers;
}

std::string Call::gather(const Buffers& from, std::size_t skip, std::size_t most) const {
  std::string all;
  for_each_piece(from, skip, std::min(most, kTransferBytesMax), [&](Address address, std::size_t size) {
    all.resize(all.size() + size);
    copy(address, &all[all.size() - size], size);
  });
  return all;
}

std::size_t Call::scatter(const Buffers& into, std::size_t skip, std::string_view bytes) const {
  std::size_t done = 0;
  for_each_piece(into, skip, bytes.size(), [&](Address address, std::size_t size) {
    put_bytes(address, bytes.substr(done, size));
    done += size;
  });
  return done;
}

Buffers single_buffer(Address address, std::size_t size) {
  return {{reinterpret_cast<void*>(address), size}};  // NOLINT(performance-no-int-to-ptr): it points into another process
}

std::size_t size_of(const Buffers& buffers) {
  std::size_t size = 0;
  for (const iovec& buffer : buffers) size += buffer.iov_len;
  return size;
}

Descriptors& Call::descriptors() const { return *thread_.process.descriptors; }

std::shared_ptr<Description> Call::description(int descriptor) const {
  const auto found = descriptors().find(descriptor);
  return found == descriptors().end() ? nullptr : found->second.description;
}

const std::shared_ptr<Description>& Call::file() {
  if (!file_) file_ = description(integer(0));
  return *file_;
}

int Call::install(std::shared_ptr<Description> description, bool close_on_exec) {
  const auto number =
      static_cast<int>(execute(SYS_eventfd2, {0, static_cast<std::uint64_t>(EFD_NONBLOCK | (close_on_exec ? EFD_CLOEXEC : 0))}));
  if (number < 0) throw Failure{-number};
  descriptors()[number] = {std::move(description), close_on_exec};
  return number;
}

std::string Call::path_of(int descriptor) const {
  return "/proc/" + std::to_string(thread_.tracee.id()) + (descriptor == AT_FDCWD ? "/cwd" : "/fd/" + std::to_string(descriptor));
}

long Call::execute() { return execute(number_, arguments_); }
long Call::execute(long number, const std::array<std::uint64_t, 6>& arguments) { return thread_.tracee.execute(number, arguments); }

Address Call::scratch(std::string_view bytes) {
  const std::size_t size = (bytes.size() + sizeof(Address)) / sizeof(Address) * sizeof(Address);
  if (scratch_used_ + size > ClockPage::kScratchBytes) throw Failure{ENAMETOOLONG};
  const Address place = ClockPage::kScratch + std::exchange(scratch_used_, scratch_used_ + size);
  put_bytes(place, std::string(bytes) + '\0');
  return place;
}

bool Call::times_out_after(Nanos duration) {
  if (!deadline_) deadline_ = host().after(duration, now());
  return *deadline_ <= now();
}

bool Call::times_out_at(clockid_t clock, Nanos reading) {
  const Nanos left = reading == kNever ? kNever : reading - host().reading(clock, now());
  deadline_ = host().after(left, now());
  return left <= 0;
}

Nanos Call::time_left() const {
  if (deadline_.value_or(kNever) == kNever) return kNever;
  return std::max<Nanos>(host().reading(CLOCK_MONOTONIC, *deadline_) - host().reading(CLOCK_MONOTONIC, now()), 0);
}

void Call::watch(WaitList& list) {
  if (!watcher_) watcher_ = std::make_shared<ThreadWaker>(kernel_.scheduler(), thread_);
  list.add(watcher_);
}

Outcome Call::wait(Signals signals) {
  signals_ = signals;
  if (process().threads.size() > 1) cached_page_.reset();
  return {Outcome::Kind::waits, 0};
}

void Call::raise(int signal) const { kernel_.signals().send(process(), signal_from(process().id, signal, SI_USER), thread_.id); }

void Call::remark(const std::string& what) const {
  is_unsupported_ = true;
  kernel_.remark(*process().program, what);
}

Outcome Call::refuse_silently(int error) const {
  is_unsupported_ = true;
  return fail(error);
}

Outcome Call::refuse(int error, const std::string& what) const {
  remark(what);
  return fail(error);
}

CallTable::Row& CallTable::new_row(long number) {
  const auto place = static_cast<std::size_t>(number);
  rows_.resize(std::max(rows_.size(), place + 1));
  if (rows_[place].handler || rows_[place].untraced)
    throw std::logic_error("two families register the system call " + name_of_call(number));
  return rows_[place];
}

void CallTable::handle(std::initializer_list<long> numbers, const Handler& handler) {
  for (const long number : numbers) new_row(number).handler = handler;
}

void CallTable::handle_if(long number, unsigned argument, std::uint64_t bits, const Handler& handler) {
  new_row(number) = {handler, true, argument, bits};
}

void CallTable::handle_in_images(long number, const Handler& handler) {
  new_row(number) = {.handler = handler, .untraced = true, .is_traced_in_images = true};
}

void CallTable::leave_untraced(std::initializer_list<long> numbers) {
  for (const long number : numbers) new_row(number).untraced = true;
}

void CallTable::leave_out(std::initializer_list<long> numbers) {
  handle(numbers, [](Call&) { return fail(ENOSYS); });
}

}  // namespace clio::tracer
