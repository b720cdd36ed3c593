#pragma once

#include <poll.h>

#include <cstdint>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// The object created by eventfd(2).
class EventCounter final : public Description {
 public:
  EventCounter(std::uint64_t count, int options);

  [[nodiscard]] unsigned events() const override { return (count_ > 0 ? POLLIN : 0U) | (count_ < kMost ? POLLOUT : 0U); }
  [[nodiscard]] Outcome read(Call& call, const Buffers& into) override;
  [[nodiscard]] Outcome write(Call& call, const Buffers& from) override;
  void add(std::uint64_t count);

 private:
  static constexpr std::uint64_t kMost = UINT64_MAX - 1;

  std::uint64_t count_;
  bool is_semaphore_;
};

}  // namespace clio::tracer
