#include "src/simulator/tracer/host.hpp"

#include <sys/time.h>

namespace clio::tracer {
namespace {

constexpr std::int64_t kMillion = 1'000'000;
constexpr std::int64_t kSecondsOfNever = 2'700'000'000;  // as a date, in 2055
__extension__ using WideNanos = __int128;

std::mt19937_64 stream_of_host(HostId host, std::uint64_t seed) {
  std::seed_seq words{static_cast<std::uint32_t>(seed), static_cast<std::uint32_t>(seed >> 32), host};
  return std::mt19937_64(words);
}

Nanos nanos_of_parts(std::int64_t seconds, std::int64_t parts, Nanos part) {
  if (seconds < 0 || parts < 0 || parts >= kSecond / part) return -1;
  return seconds >= kSecondsOfNever ? kNever : seconds * kSecond + parts * part;
}

}  // namespace

Host::Host(HostId number, std::uint64_t seed) : id(number), random(stream_of_host(number, seed)) {}

Nanos Host::reading(clockid_t clock, Nanos now) const {
  const Nanos passed = drift_ppm == 0 ? now : static_cast<Nanos>(WideNanos{now} * (kMillion + drift_ppm) / kMillion);
  switch (clock) {
    case CLOCK_REALTIME:
    case CLOCK_REALTIME_COARSE:
    case CLOCK_REALTIME_ALARM:
    case CLOCK_TAI: return wall_at_start + passed;
    default: return kUptime + passed;
  }
}

Nanos Host::after(Nanos duration, Nanos now) const {
  if (duration >= kLongest) return kNever;
  if (duration <= 0 || drift_ppm == 0) return now + std::max<Nanos>(duration, 0);
  const std::int64_t rate = kMillion + drift_ppm;
  return now + static_cast<Nanos>((WideNanos{duration} * kMillion + rate - 1) / rate);  // rounded up: no timer is early
}

std::string Host::random_bytes(std::size_t count) {
  std::string bytes(count, '\0');
  std::uint64_t word = 0;
  for (std::size_t i = 0; i < count; ++i, word >>= 8) {
    if (i % sizeof word == 0) word = random();
    bytes[i] = static_cast<char>(word);
  }
  return bytes;
}

Nanos nanos_of(const timespec& time) { return nanos_of_parts(time.tv_sec, time.tv_nsec, 1); }
Nanos nanos_of(const timeval& time) { return nanos_of_parts(time.tv_sec, time.tv_usec, kMicrosecond); }
timespec timespec_of(Nanos time) { return {time / kSecond, time % kSecond}; }
timeval timeval_of(Nanos time) { return {time / kSecond, time % kSecond / kMicrosecond}; }

}  // namespace clio::tracer
