#pragma once

#include <cstdint>
#include <ctime>
#include <random>
#include <set>
#include <string>
#include <utility>

#include "src/simulator/tracer/agenda.hpp"

namespace clio::tracer {

/// A simulated machine, with its own clocks and random numbers. Its clocks may run faster or slower than the global virtual time.
struct Host {
  static constexpr Nanos kUptime = 1'000 * kSecond;       ///< the monotonic clock when a run begins
  static constexpr Nanos kClockTick = 10 * kMillisecond;  ///< the unit of times(2) and of times in /proc
  static constexpr Nanos kLongest = 1'000'000'000 * kSecond;

  Host(HostId number, std::uint64_t seed);

  /// Returns the value of a clock of clock_gettime(2) at virtual time `now`. CPU-time clocks are not supported.
  [[nodiscard]] Nanos reading(clockid_t clock, Nanos now) const;
  /// Returns the virtual time at which `duration` will have passed on this host's clocks. Returns kNever if `duration` is kLongest or more.
  [[nodiscard]] Nanos after(Nanos duration, Nanos now) const;
  [[nodiscard]] std::string random_bytes(std::size_t count);

  HostId id;
  std::mt19937_64 random;  ///< portable, because the C++ standard specifies this engine's output
  std::int64_t drift_ppm = 0;
  Nanos wall_at_start = 0;  ///< this host's wall clock at virtual time 0: Options::date plus the host's clock offset
  bool paused = false;
  int ids_given = 0;  ///< the number of process and thread ids assigned so far
  /// The refused system calls, each with its error, after which a program on this host went on to accept its first connection.
  std::set<std::pair<long, int>> survived_at_start;
};

/// Returns the CPU mask for sched_getaffinity(2). Precondition: `count` is from 1 to 64.
[[nodiscard]] inline std::uint64_t mask_of_cores(std::size_t count) { return ~std::uint64_t{0} >> (64 - count); }

/// Converts a time to nanoseconds. A time that is decades in the future becomes kNever. An invalid time, which the kernel would reject with
/// EINVAL, becomes a negative number.
[[nodiscard]] Nanos nanos_of(const timespec& time);
[[nodiscard]] Nanos nanos_of(const timeval& time);
[[nodiscard]] timespec timespec_of(Nanos time);
[[nodiscard]] timeval timeval_of(Nanos time);

}  // namespace clio::tracer
