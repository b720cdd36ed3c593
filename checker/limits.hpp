#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "checker/support/work_clock.hpp"

namespace clio {

/// What a long decision is doing, written by the engines and read by whoever shows it. All members may be read at any time.
struct Progress {
  std::atomic<const char*> phase{""};      ///< a string literal
  std::atomic<std::uint64_t> done{0};
  std::atomic<std::uint64_t> total{0};     ///< 0: not known
};

/// How much memory the whole process uses, and how much it may use, in bytes.
struct MemoryUse {
  std::size_t used = 0;
  std::size_t ceiling = 0;  ///< 0: none
};

/// Measures the process. Any thread may call it, every few milliseconds.
using MemoryGauge = MemoryUse (*)();

/// Sets the gauge of every decision whose limits name none. All decisions of the process share the ceiling: once it is passed, those
/// that are running answer unknown if the process goes on growing. There is no gauge at first, because the checker asks the system nothing.
void set_memory_gauge(MemoryGauge gauge);

/// How the time limits are measured.
enum class LimitClock : std::uint8_t {
  work,  ///< in CPU time (WorkClock), so that the machine's load changes no result
  real,
};

/// How much a decision may cost. The defaults have no limit.
struct Limits {
  std::optional<std::chrono::nanoseconds> time;  ///< for each model decided
  std::size_t memory_bytes = 0;                  ///< of search tables, beyond the history and its relations; 0: none
  std::optional<std::chrono::nanoseconds> search_time;  ///< for the part of a decision that may take exponential time; does not count where `time` is set
  std::size_t search_memory = 0;                 ///< likewise, beside memory_bytes
  const std::atomic<bool>* interrupted = nullptr;  ///< borrowed; once it is true, whatever is not decided stays so
  unsigned jobs = 1;                             ///< threads that an engine may use, at least 1
  std::optional<std::chrono::nanoseconds> explain_time = std::chrono::seconds(10);  ///< for shrinking and explaining a violation
  Progress* progress = nullptr;                  ///< borrowed
  MemoryGauge gauge = nullptr;                   ///< null: that of set_memory_gauge(); its ceiling does not count where memory_bytes is higher
  /// A violation without a cycle gets a second of `explain_time`, or as long as its verdict took. Its counterexample may then stay large.
  bool explain_briefly = false;
  /// For each attempt's search: about how many states it may visit; 0: no limit. With one job, the result does not depend on the machine.
  std::uint64_t search_steps = 0;
  LimitClock clock = LimitClock::work;
  /// Ends every decision that has a time limit, whatever its clock says. Set by at_most().
  std::optional<std::chrono::steady_clock::time_point> deadline = std::nullopt;

  /// Applies a user's timeout: sets `time` in real time, and limits `explain_time` to it.
  void set_timeout(std::chrono::nanoseconds timeout);
  /// The limits for extra work that begins now, and that gets at most this much CPU time. A timeout still applies, in real time.
  [[nodiscard]] Limits at_most(std::chrono::nanoseconds work) const;
  /// Reads `clock`.
  [[nodiscard]] WorkClock::time_point now() const;
  [[nodiscard]] bool is_past_deadline() const { return deadline && std::chrono::steady_clock::now() >= *deadline; }
};

/// The limit that has ended a decision.
struct SpentLimit {
  enum class Kind : std::uint8_t {
    time,            ///< `time` or `search_time` of the Limits
    memory,          ///< `memory_bytes` or `search_memory`
    process_memory,  ///< the ceiling of the gauge, or an allocation failed
    interrupt,
  };
  Kind kind = Kind::time;
  std::chrono::nanoseconds time{0};  ///< of Kind::time
  std::size_t memory_bytes = 0;      ///< of Kind::memory
};

/// The running account of one decision against its limits: asked often, cheap to ask, safe to share between threads.
///
///     if (budget.spent()) return Finding::unknown("zones", budget.reason());
class Budget {
 public:
  using Clock = WorkClock;

  explicit Budget(const Limits& limits) : Budget(limits, limits.time) {}
  Budget(const Limits& limits, std::optional<std::chrono::nanoseconds> time);
  /// A turn: a part of `whole`, spent with it, or once spent() has been asked so often. What it holds is held by the whole.
  Budget(Budget& whole, std::uint64_t asks);
  Budget(const Budget&) = delete;
  Budget& operator=(const Budget&) = delete;

  /// Whether a limit is reached or stop() was called; once true, always true. Looks at the clock only every 256th call.
  [[nodiscard]] bool spent();
  /// Whether nothing but the turn is over.
  [[nodiscard]] bool turn_over() const { return state_.load(std::memory_order_relaxed) == State::turn; }
  /// Whether a limit on memory has ended the work.
  [[nodiscard]] bool out_of_memory() const;
  /// Looks at the clock now.
  [[nodiscard]] bool spent_now();
  /// Accounts for search tables; spent() turns true when the sum passes the limit.
  void hold(std::size_t bytes);
  void release(std::size_t bytes) { (whole_ ? whole_->held_ : held_).fetch_sub(bytes, std::memory_order_relaxed); }
  /// From here on the work may take exponential time: the limits for searches count. May be said again.
  void begin_search();
  /// Ends the work from outside: a racing engine has answered.
  void stop() { state_.store(State::stopped, std::memory_order_relaxed); }

  [[nodiscard]] std::string reason() const;  ///< why it is spent, for people
  /// Why it is spent, for programs. Nothing if no limit was reached, as after stop() or at the end of a turn.
  [[nodiscard]] std::optional<SpentLimit> limit() const;
  [[nodiscard]] unsigned jobs() const { return limits_.jobs; }
  [[nodiscard]] const Limits& limits() const { return limits_; }
  [[nodiscard]] std::size_t memory_left() const;
  [[nodiscard]] std::optional<std::chrono::nanoseconds> time_left() const;
  void phase(const char* name, std::uint64_t total = 0) const;
  void advance(std::uint64_t done) const;

 private:
  enum class State : std::uint8_t { running, time, memory, stopped, interrupted, search_time, search_memory, process_memory, turn, search_steps };
  void end(State why) {
    State running = State::running;
    state_.compare_exchange_strong(running, why);
  }
  /// Ends the work if the process, with `more` bytes, is above its ceiling and has grown since it was first measured.
  void measure_process(std::size_t more);
  Budget* whole_ = nullptr;
  std::uint64_t asks_max_ = ~std::uint64_t{0};
  Limits limits_;
  std::optional<std::chrono::nanoseconds> allowed_;
  Clock::time_point deadline_;
  std::atomic<Clock::rep> search_deadline_{Clock::duration::max().count()};
  std::atomic<bool> searching_{false};
  std::atomic<State> state_{State::running};
  std::atomic<std::size_t> held_{0};
  std::atomic<std::uint64_t> calls_{0}, search_steps_{0};
  std::atomic<Clock::rep> next_measurement_{0};
  std::atomic<std::size_t> used_at_first_{0};  ///< 0: not measured yet
};

}  // namespace clio
