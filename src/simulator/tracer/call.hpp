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

using Address = std::uint64_t;  ///< in a program's memory

/// What a handler does with a system call.
struct Outcome {
  enum class Kind : std::uint8_t { answered, passed, waits };
  Kind kind = Kind::answered;
  long value = 0;
};
/// The call returns this; a negative errno is a failure.
[[nodiscard]] inline Outcome answer(long value) { return {Outcome::Kind::answered, value}; }
[[nodiscard]] inline Outcome fail(int error) { return answer(-error); }
/// The real kernel makes the call. Only for what can neither block nor differ between runs.
[[nodiscard]] inline Outcome pass() { return {Outcome::Kind::passed, 0}; }

/// Thrown by a handler, or by Call where the program's pointer is bad: the call fails with this errno.
struct Failure {
  int error;
};

/// A system call at which a thread stands. A handler that cannot answer yet says what to watch and returns wait(). It is run again from
/// its beginning, with the same Call, whenever something that it watched has changed or its deadline has come.
class Call {
 public:
  /// What a signal with a handler does to a waiting call.
  enum class Signals : std::uint8_t {
    interrupt,  ///< EINTR
    restart,    ///< EINTR, unless the handler has SA_RESTART
    stay        ///< nothing until the call is over
  };

  Call(Kernel& kernel, Thread& thread);

  [[nodiscard]] long number() const { return number_; }
  [[nodiscard]] std::uint64_t argument(std::size_t index) const { return arguments_[index]; }
  /// An argument of type int: the upper half of its register means nothing.
  [[nodiscard]] int integer(std::size_t index) const { return static_cast<int>(arguments_[index]); }
  /// Equal for two calls with the same path, or else the same descriptor. Call it after the handler.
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
  /// From now on, a small read fetches its whole page, and further reads use that copy. Writes discard it, and so does a wait during which
  /// another thread can run. Only for handlers that do not call execute().
  void cache_reads() { caches_reads_ = true; }
  void put_bytes(Address to, std::string_view bytes) const;
  template <class T>
  [[nodiscard]] T get(Address from) const {
    T value;
    copy(from, &value, sizeof value);
    return value;
  }
  /// Does nothing if `to` is null. Padding is copied too, so clear it.
  template <class T>
  void put(Address to, const T& value) const {
    if (to != 0) put_bytes(to, {reinterpret_cast<const char*>(&value), sizeof value});
  }
  /// A C string of at most PATH_MAX bytes.
  [[nodiscard]] std::string text(Address from) const;
  /// An array of iovec in the program's memory.
  [[nodiscard]] Buffers buffers(Address array, std::size_t count) const;
  /// At most `most` bytes of the buffers, after their first `skip`.
  [[nodiscard]] std::string gather(const Buffers& from, std::size_t skip, std::size_t most) const;
  /// Fills the buffers after their first `skip` bytes. Returns how much fitted.
  std::size_t scatter(const Buffers& into, std::size_t skip, std::string_view bytes) const;

  // Descriptors.
  [[nodiscard]] Descriptors& descriptors() const;
  /// Null if the descriptor is the kernel's, or is not open.
  [[nodiscard]] std::shared_ptr<Description> description(int descriptor) const;
  /// The same for the first argument. A waiting call keeps it, even if another thread closes the descriptor.
  [[nodiscard]] const std::shared_ptr<Description>& file();
  /// Gives the program a new descriptor, and returns its number. Throws Failure{EMFILE}.
  int install(std::shared_ptr<Description> description, bool close_on_exec);
  /// A path at which the tracer finds what a real descriptor, or AT_FDCWD, stands for.
  [[nodiscard]] std::string path_of(int descriptor) const;

  // The real kernel. Each returns the result or a negative errno. Do not return pass() afterwards.
  /// Makes the call as it was asked.
  long execute();
  /// Makes any call in the program, any number of times. The program's registers stay as they are.
  long execute(long number, const std::array<std::uint64_t, 6>& arguments);
  [[nodiscard]] const std::array<std::uint64_t, 6>& arguments() const { return arguments_; }
  /// Copies bytes and a closing zero into the program for execute(). They last until the handler returns; all together may have 16 KiB.
  [[nodiscard]] Address scratch(std::string_view bytes);

  // Waiting.
  /// Sets the deadline, on the host's clocks, unless an earlier run of the handler has set it. Says whether it has come.
  /// kNever waits for ever.
  [[nodiscard]] bool times_out_after(Nanos duration);
  /// The same for a reading of a clock. It follows the wall clock when that jumps.
  [[nodiscard]] bool times_out_at(clockid_t clock, Nanos reading);
  /// What remains until the deadline.
  [[nodiscard]] Nanos time_left() const;
  void watch(WaitList& list);
  /// The signal mask while the call waits, as ppoll(2) takes it: a pointer, which may be null.
  void wait_with_mask(Address mask) { mask_ = mask; }
  [[nodiscard]] Outcome wait(Signals signals);
  /// Whether the handler has waited for this call before.
  [[nodiscard]] bool has_waited() const { return has_waited_; }
  /// What a call has transferred before it had to wait. If that is not 0, a signal makes the call return it.
  std::size_t progress = 0;
  /// Run before a signal makes the call fail with EINTR.
  std::function<void()> interrupted;

  /// Sends a signal to the calling thread.
  void raise(int signal) const;
  /// Tells the user once: "uses io_uring, which the simulator does not have". The program's name is put before it.
  void remark(const std::string& what) const;
  /// remark() and fail().
  [[nodiscard]] Outcome refuse(int error, const std::string& what) const;
  /// The same without a remark, for what libraries have a fallback for. The call is named only if the program fails.
  [[nodiscard]] Outcome refuse_silently(int error) const;
  /// Whether one of these three was called.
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
  std::optional<long> real_result_;  ///< of a passed call, for the log
  std::shared_ptr<Watcher> watcher_;
  mutable std::string path_;  ///< what text() has read last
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

/// Who handles which system call. A call that is not here fails with ENOSYS, and the user is told its name.
class CallTable {
 public:
  using Handler = std::function<Outcome(Call&)>;
  struct Row {
    Handler handler;
    bool untraced = false;  ///< the program does not even stop, unless the argument below has one of the bits
    unsigned argument = 0;
    std::uint64_t bits = 0;
  };

  void handle(std::initializer_list<long> numbers, const Handler& handler);
  /// Handles the call only where an argument has one of these bits set; else it is untraced.
  void handle_if(long number, unsigned argument, std::uint64_t bits, const Handler& handler);
  /// Calls that can neither block nor differ between runs.
  void leave_untraced(std::initializer_list<long> numbers);
  /// Calls that fail with ENOSYS without a remark, because libraries then use older ones.
  void leave_out(std::initializer_list<long> numbers);

  /// By number. Each number may be entered once.
  [[nodiscard]] const std::vector<Row>& rows() const { return rows_; }

 private:
  Row& new_row(long number);

  std::vector<Row> rows_;
};

}  // namespace clio::tracer
