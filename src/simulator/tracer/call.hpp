#pragma once

#include <array>
#include <cstdint>
#include <cstring>
#include <functional>
#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/tracer/description.hpp"
#include "src/simulator/tracer/host.hpp"

namespace clio::tracer {

class Kernel;
struct Process;
struct Thread;

using Address = std::uint64_t;  ///< an address in a simulated program's memory

/// What the simulator's handler for a system call has decided: to return `value`, to pass the call to the real kernel, or to wait.
struct Outcome {
  enum class Kind : std::uint8_t { answered, passed, waits };
  Kind kind = Kind::answered;
  long value = 0;
};
/// Makes the system call return `value`. A negative errno means failure.
[[nodiscard]] inline Outcome answer(long value) { return {Outcome::Kind::answered, value}; }
[[nodiscard]] inline Outcome fail(int error) { return answer(-error); }
/// Lets the real kernel execute the call. Use it only for calls that cannot block and that behave the same in every run.
[[nodiscard]] inline Outcome pass() { return {Outcome::Kind::passed, 0}; }

/// Makes the system call fail with this errno. Thrown by handlers, and by Call if the program passed a bad pointer.
struct Failure {
  int error;
};

/// The system call at which a thread is stopped. To block the call, a handler calls watch() and returns wait(). The handler is then run
/// again from the start, with the same Call, whenever a watched object changes or the deadline is reached.
class Call {
 public:
  /// What happens to a waiting call when a signal arrives for which the program has a signal handler.
  enum class Signals : std::uint8_t {
    interrupt,  ///< EINTR
    restart,    ///< the call fails with EINTR, or restarts if the signal handler has SA_RESTART
    stay        ///< no effect until the call has finished
  };

  Call(Kernel& kernel, Thread& thread);

  [[nodiscard]] long number() const { return number_; }
  [[nodiscard]] std::uint64_t argument(std::size_t index) const { return arguments_[index]; }
  /// Returns an argument of type int, ignoring the upper half of its register.
  [[nodiscard]] int integer(std::size_t index) const { return static_cast<int>(arguments_[index]); }
  /// Returns a hash of the call's path argument or, if it has none, of its descriptor. The simulator uses the hash to recognise repeated
  /// calls on the same file. Valid only after the handler has run.
  [[nodiscard]] std::size_t target() const;
  [[nodiscard]] Kernel& kernel() const { return kernel_; }
  [[nodiscard]] Thread& thread() const { return thread_; }
  [[nodiscard]] Process& process() const;
  [[nodiscard]] Host& host() const;
  [[nodiscard]] Agenda& agenda() const;
  [[nodiscard]] Nanos now() const;

  // The program's memory. A bad address throws Failure{EFAULT}.
  [[nodiscard]] std::string bytes(Address from, std::size_t count) const;
  void copy(Address from, void* into, std::size_t count) const;
  /// Speeds up many small reads of the program's memory by caching the last page that was read. The cache is cleared when the handler
  /// writes to the memory, or when the call waits in a multithreaded process. Do not use this in handlers that call execute().
  void cache_reads() { caches_reads_ = true; }
  void put_bytes(Address to, std::string_view bytes) const;
  template <class T>
  [[nodiscard]] T get(Address from) const {
    T value;
    copy(from, &value, sizeof value);
    return value;
  }
  /// Copies `value` to the program's memory, unless `to` is null. Padding bytes are copied too, so the caller must zero them.
  template <class T>
  void put(Address to, const T& value) const {
    if (to != 0) put_bytes(to, {reinterpret_cast<const char*>(&value), sizeof value});
  }
  /// Reads a C string of at most PATH_MAX bytes.
  [[nodiscard]] std::string text(Address from) const;
  /// Reads an array of iovec from the program's memory.
  [[nodiscard]] Buffers buffers(Address array, std::size_t count) const;
  /// Reads at most `most` bytes from the buffers, skipping their first `skip` bytes.
  [[nodiscard]] std::string gather(const Buffers& from, std::size_t skip, std::size_t most) const;
  /// Fills the buffers, skipping their first `skip` bytes. Returns the number of bytes copied.
  std::size_t scatter(const Buffers& into, std::size_t skip, std::string_view bytes) const;

  // Descriptors.
  [[nodiscard]] Descriptors& descriptors() const;
  /// Returns the descriptor's open file description. Returns null if the descriptor is not open, or if the simulator does not track it.
  [[nodiscard]] std::shared_ptr<Description> description(int descriptor) const;
  /// Returns description(integer(0)). The result is cached, so a waiting call keeps its file even if another thread closes the descriptor.
  [[nodiscard]] const std::shared_ptr<Description>& file();
  /// Gives the program a new descriptor, and returns its number. Throws Failure{EMFILE} if the program has too many open.
  int install(std::shared_ptr<Description> description, bool close_on_exec);
  /// Returns a path through which the tracer can reach the file behind one of the program's real descriptors. `descriptor` may also be
  /// AT_FDCWD.
  [[nodiscard]] std::string path_of(int descriptor) const;

  // Calls into the real kernel. Each returns the result or a negative errno. A handler that has used one of them must not return pass().
  /// Executes the call with its original arguments.
  long execute();
  /// Executes any system call in the program, and may be used repeatedly. The program's registers are preserved.
  long execute(long number, const std::array<std::uint64_t, 6>& arguments);
  [[nodiscard]] const std::array<std::uint64_t, 6>& arguments() const { return arguments_; }
  /// Copies `bytes` and a terminating zero into the program's memory, for use as an argument of execute(). The returned address is valid
  /// until the handler returns. A handler may copy at most 16 KiB in total.
  [[nodiscard]] Address scratch(std::string_view bytes);

  // Waiting.
  /// Returns true once the call has waited for `duration` on the host's clocks. The first use sets the call's deadline, and later runs of
  /// the handler only check that deadline. A duration of kNever means no timeout.
  [[nodiscard]] bool times_out_after(Nanos duration);
  /// Like times_out_after(), for an absolute time on `clock`. The deadline follows jumps of the wall clock.
  [[nodiscard]] bool times_out_at(clockid_t clock, Nanos reading);
  [[nodiscard]] Nanos time_left() const;
  void watch(WaitList& list);
  /// Sets the signal mask that applies while the call waits. `mask` is an address in the program; null keeps the thread's usual mask.
  void wait_with_mask(Address mask) { mask_ = mask; }
  [[nodiscard]] Outcome wait(Signals signals);
  [[nodiscard]] bool has_waited() const { return has_waited_; }
  /// How much data the call has transferred so far. If a signal interrupts the call after a partial transfer, the call returns this value.
  std::size_t progress = 0;
  /// Called before a signal makes the call fail with EINTR.
  std::function<void()> interrupted;

  void raise(int signal) const;
  /// Warns the user once. The warning is the program's name followed by `what`, such as "uses io_uring, which is not supported".
  void remark(const std::string& what) const;
  /// Calls remark() and returns fail(error).
  [[nodiscard]] Outcome refuse(int error, const std::string& what) const;
  /// Returns fail(error) without a warning, for an unsupported call that libraries can do without. The user is told about the call only if
  /// the program fails.
  [[nodiscard]] Outcome refuse_silently(int error) const;
  /// True if remark(), refuse() or refuse_silently() was called.
  [[nodiscard]] bool is_unsupported() const { return is_unsupported_; }

 private:
  friend class Scheduler;
  friend class SignalSender;

  static constexpr std::size_t kPageBytes = 4096;

  Kernel& kernel_;
  Thread& thread_;
  long number_;
  std::array<std::uint64_t, 6> arguments_;
  std::optional<std::shared_ptr<Description>> file_;
  std::optional<Nanos> deadline_;
  std::optional<long> real_result_;  ///< the real kernel's result after pass(), for the call log
  std::shared_ptr<Watcher> watcher_;
  mutable std::string path_;  ///< the last string that text() read
  Address mask_ = 0;
  std::size_t scratch_used_ = 0;
  Signals signals_ = Signals::stay;
  bool has_waited_ = false;
  bool caches_reads_ = false;
  mutable bool is_unsupported_ = false;
  mutable std::optional<Address> cached_page_;
  mutable std::array<char, kPageBytes> cache_;
};

[[nodiscard]] Buffers single_buffer(Address address, std::size_t size);
[[nodiscard]] std::size_t size_of(const Buffers& buffers);

/// Maps system calls to their handlers. A call without an entry fails with ENOSYS, and a warning reports its name.
class CallTable {
 public:
  using Handler = std::function<Outcome(Call&)>;
  struct Row {
    Handler handler;
    /// If true, the real kernel executes the call directly. The exception is a call whose argument at index `argument` has any of `bits`
    /// set: that call goes to `handler`.
    bool untraced = false;
    unsigned argument = 0;
    std::uint64_t bits = 0;
    bool is_traced_in_images = false;  ///< overrides `untraced` on hosts that have an image
  };

  void handle(std::initializer_list<long> numbers, const Handler& handler);
  /// Handles the call only if the argument has one of these bits set. Otherwise the real kernel executes the call directly.
  void handle_if(long number, unsigned argument, std::uint64_t bits, const Handler& handler);
  /// Handles the call only on hosts that have an image. Elsewhere the real kernel executes the call directly.
  void handle_in_images(long number, const Handler& handler);
  /// Lets the real kernel execute these calls directly. They must not block, and must behave the same in every run.
  void leave_untraced(std::initializer_list<long> numbers);
  /// Makes these calls fail with ENOSYS without a warning. Use it where libraries handle ENOSYS by falling back to an older call.
  void leave_out(std::initializer_list<long> numbers);

  /// Indexed by system call number. Each number may be registered only once.
  [[nodiscard]] const std::vector<Row>& rows() const { return rows_; }

 private:
  Row& new_row(long number);

  std::vector<Row> rows_;
};

}  // namespace clio::tracer
