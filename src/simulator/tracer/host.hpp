#pragma once

#include <cstdint>
#include <ctime>
#include <random>
#include <string>

#include "src/simulator/tracer/agenda.hpp"

namespace clio::tracer {

/// A simulated machine: its clocks and its randomness. "Virtual time" is the agenda's; a host's clocks may run faster or slower.
struct Host {
  static constexpr Nanos kUptime = 1'000 * kSecond;       ///< the monotonic clock when a run begins
  static constexpr Nanos kClockTick = 10 * kMillisecond;  ///< the unit of times(2) and of times in /proc
  static constexpr Nanos kLongest = 1'000'000'000 * kSecond;

  Host(HostId number, std::uint64_t seed);

  /// What a clock of clock_gettime(2) shows at a virtual time. It has no clocks of CPU time.
  [[nodiscard]] Nanos reading(clockid_t clock, Nanos now) const;
  /// The virtual time at which so much will have passed on this host's clocks; kNever from kLongest on.
  [[nodiscard]] Nanos after(Nanos duration, Nanos now) const;
  [[nodiscard]] std::string random_bytes(std::size_t count);

  HostId id;
  std::mt19937_64 random;  ///< the standard fixes its numbers
  std::int64_t drift_ppm = 0;
  Nanos wall_at_start = 0;  ///< Options::date, and how far this host's wall clock is ahead
  bool paused = false;
  int ids_given = 0;  ///< to processes and threads
};

/// As sched_getaffinity(2) has it. Precondition: `count` is from 1 to 64.
[[nodiscard]] inline std::uint64_t mask_of_cores(std::size_t count) { return ~std::uint64_t{0} >> (64 - count); }

/// kNever for what lies decades ahead; negative where the kernel would say EINVAL.
[[nodiscard]] Nanos nanos_of(const timespec& time);
[[nodiscard]] Nanos nanos_of(const timeval& time);
[[nodiscard]] timespec timespec_of(Nanos time);
[[nodiscard]] timeval timeval_of(Nanos time);

}  // namespace clio::tracer
