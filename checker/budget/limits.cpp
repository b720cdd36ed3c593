#include "checker/limits.hpp"

#include <algorithm>
#include <cstdio>
#include <limits>

namespace clio {
namespace {

constexpr Budget::Clock::duration kBetweenMeasurements = std::chrono::milliseconds(4);
constexpr std::uint64_t kStepsBetweenPolls = 256;
constexpr std::size_t kNotableBytes = std::size_t{1} << 20;

std::atomic<MemoryGauge> gauge_of_process{nullptr};

}  // namespace

void set_memory_gauge(MemoryGauge gauge) { gauge_of_process.store(gauge); }

void Limits::set_timeout(std::chrono::nanoseconds timeout) {
  time = timeout;
  explain_time = std::min(explain_time.value_or(timeout), timeout);
  clock = LimitClock::real;
}

Limits Limits::at_most(std::chrono::nanoseconds work) const {
  constexpr std::chrono::nanoseconds kLongest = std::chrono::hours(1'000'000);  // a longer timeout would overflow the deadline
  Limits shorter = *this;
  if (time && clock == LimitClock::real) shorter.deadline = std::chrono::steady_clock::now() + std::min(*time, kLongest);
  shorter.time = std::min(work, time.value_or(work));
  shorter.clock = LimitClock::work;
  return shorter;
}

WorkClock::time_point Limits::now() const {
  return clock == LimitClock::work ? WorkClock::now() : WorkClock::time_point(std::chrono::steady_clock::now().time_since_epoch());
}

Budget::Budget(const Limits& limits, std::optional<std::chrono::nanoseconds> time) : limits_(limits), allowed_(time) {
  const auto now = limits_.now();
  const auto longest = std::chrono::duration_cast<std::chrono::nanoseconds>(Clock::time_point::max() - now);
  deadline_ = now + std::chrono::duration_cast<Clock::duration>(std::min(allowed_.value_or(longest), longest));
  if (limits_.gauge == nullptr) limits_.gauge = gauge_of_process.load(std::memory_order_relaxed);
  next_measurement_.store((now + kBetweenMeasurements).time_since_epoch().count(), std::memory_order_relaxed);
}

Budget::Budget(Budget& whole, std::uint64_t asks) : Budget(whole.limits_) {
  whole_ = &whole;
  asks_max_ = asks;
}

bool Budget::spent() {
  if (state_.load(std::memory_order_relaxed) != State::running) return true;
  const std::uint64_t call = calls_.fetch_add(1, std::memory_order_relaxed);
  if (call >= asks_max_) end(State::turn);
  else if (call % kStepsBetweenPolls != 0) return false;
  return spent_now();
}

bool Budget::spent_now() {
  if (state_.load(std::memory_order_relaxed) != State::running) return true;
  if (whole_ != nullptr) {
    if (whole_->spent_now()) end(State::stopped);
    return state_.load(std::memory_order_relaxed) != State::running;
  }
  if (limits_.interrupted != nullptr && limits_.interrupted->load(std::memory_order_relaxed)) {
    end(State::interrupted);
    return true;
  }
  if (limits_.search_steps != 0 && searching_.load(std::memory_order_relaxed) &&
      search_steps_.fetch_add(kStepsBetweenPolls, std::memory_order_relaxed) >= limits_.search_steps) {
    end(State::search_steps);
    return true;
  }
  const Clock::rep search_deadline = search_deadline_.load(std::memory_order_relaxed);
  if (!allowed_ && search_deadline == Clock::duration::max().count() && limits_.gauge == nullptr) return false;
  const Clock::time_point now = limits_.now();
  if (allowed_ && (now >= deadline_ || limits_.is_past_deadline())) end(State::time);
  else if (now.time_since_epoch().count() >= search_deadline) end(State::search_time);
  else if (now.time_since_epoch().count() >= next_measurement_.load(std::memory_order_relaxed)) measure_process(0);
  return state_.load(std::memory_order_relaxed) != State::running;
}

// A decision that has reached the ceiling needs a while to free its tables. Asking for growth spares the decisions that start meanwhile.
void Budget::measure_process(std::size_t more) {
  if (limits_.gauge == nullptr) return;
  next_measurement_.store((limits_.now() + kBetweenMeasurements).time_since_epoch().count(), std::memory_order_relaxed);
  const MemoryUse use = limits_.gauge();
  if (use.ceiling == 0 || limits_.memory_bytes > use.ceiling) return;
  std::size_t first = 0;
  if (used_at_first_.compare_exchange_strong(first, use.used, std::memory_order_relaxed)) first = use.used;
  const std::size_t wanted = use.used + std::min(more, use.ceiling);
  if (wanted > use.ceiling && wanted >= first + kNotableBytes) end(State::process_memory);
}

bool Budget::out_of_memory() const {
  const State state = state_.load(std::memory_order_relaxed);
  return state == State::memory || state == State::search_memory || state == State::process_memory || (whole_ != nullptr && whole_->out_of_memory());
}

void Budget::begin_search() {
  if (whole_ != nullptr) return whole_->begin_search();
  if (searching_.exchange(true) || allowed_ || !limits_.search_time) return;
  search_deadline_.store((limits_.now() + std::chrono::duration_cast<Clock::duration>(*limits_.search_time)).time_since_epoch().count());
}

void Budget::hold(std::size_t bytes) {
  if (whole_ != nullptr) return whole_->hold(bytes);
  const std::size_t held = held_.fetch_add(bytes, std::memory_order_relaxed) + bytes;
  if (limits_.memory_bytes != 0) {
    if (held > limits_.memory_bytes) end(State::memory);
  } else if (limits_.search_memory != 0 && held > limits_.search_memory && searching_.load(std::memory_order_relaxed)) {
    end(State::search_memory);
  }
  if (bytes >= kNotableBytes) measure_process(bytes);
}

std::size_t Budget::memory_left() const {
  if (whole_ != nullptr) return whole_->memory_left();
  const std::size_t most = limits_.memory_bytes != 0 ? limits_.memory_bytes : searching_.load(std::memory_order_relaxed) ? limits_.search_memory : 0;
  if (most == 0) return std::numeric_limits<std::size_t>::max();
  const std::size_t held = held_.load(std::memory_order_relaxed);
  return held >= most ? 0 : most - held;
}

std::optional<std::chrono::nanoseconds> Budget::time_left() const {
  if (whole_ != nullptr) return whole_->time_left();
  if (!allowed_) return std::nullopt;
  const auto now = limits_.now();
  return now >= deadline_ || limits_.is_past_deadline() ? std::chrono::nanoseconds(0) : std::chrono::duration_cast<std::chrono::nanoseconds>(deadline_ - now);
}

std::string Budget::reason() const {
  if (whole_ != nullptr && whole_->state_.load(std::memory_order_relaxed) != State::running) return whole_->reason();
  char text[96];
  switch (state_.load(std::memory_order_relaxed)) {
    case State::turn:
    case State::search_steps:
    case State::running: return "the search was abandoned";
    case State::stopped: return "the search was stopped";
    case State::interrupted: return "interrupted";
    case State::search_time:
      std::snprintf(text, sizeof text, "the search took longer than %g s, the default limit", std::chrono::duration<double>(*limits_.search_time).count());
      return text;
    case State::search_memory:
      std::snprintf(text, sizeof text, "the search used more than %zu MiB, the default limit", limits_.search_memory >> 20);
      return text;
    case State::time:
      std::snprintf(text, sizeof text, "the time limit of %g s was reached", std::chrono::duration<double>(*allowed_).count());
      return text;
    case State::memory:
      std::snprintf(text, sizeof text, "the memory limit of %zu MiB was reached", limits_.memory_bytes >> 20);
      return text;
    case State::process_memory:
      std::snprintf(text, sizeof text, "the memory limit of %zu MiB for the whole process was reached", limits_.gauge().ceiling >> 20);
      return text;
  }
  return {};
}

std::optional<SpentLimit> Budget::limit() const {
  if (whole_ != nullptr) return whole_->limit();
  switch (state_.load(std::memory_order_relaxed)) {
    case State::running:
    case State::turn:
    case State::search_steps:
    case State::stopped: break;
    case State::interrupted: return SpentLimit{.kind = SpentLimit::Kind::interrupt};
    case State::time: return SpentLimit{.kind = SpentLimit::Kind::time, .time = *allowed_};
    case State::search_time: return SpentLimit{.kind = SpentLimit::Kind::time, .time = *limits_.search_time};
    case State::memory: return SpentLimit{.kind = SpentLimit::Kind::memory, .memory_bytes = limits_.memory_bytes};
    case State::search_memory: return SpentLimit{.kind = SpentLimit::Kind::memory, .memory_bytes = limits_.search_memory};
    case State::process_memory: return SpentLimit{.kind = SpentLimit::Kind::process_memory};
  }
  return std::nullopt;
}

void Budget::phase(const char* name, std::uint64_t total) const {
  if (limits_.progress == nullptr) return;
  limits_.progress->done.store(0, std::memory_order_relaxed);
  limits_.progress->total.store(total, std::memory_order_relaxed);
  limits_.progress->phase.store(name, std::memory_order_relaxed);
}

void Budget::advance(std::uint64_t done) const {
  if (limits_.progress != nullptr) limits_.progress->done.store(done, std::memory_order_relaxed);
}

}  // namespace clio
