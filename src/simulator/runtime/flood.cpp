// Tested by tests/simulator/servers/flood_test.cpp.
#include "src/simulator/runtime/flood.hpp"

#include <algorithm>

#include "src/simulator/runtime/traffic_text.hpp"
#include "src/simulator/scenario/time_units.hpp"

namespace clio {

bool Flood::add(run::Time now) {
  constexpr run::Time kForEachMessage = run::kSecond / kForEachSecond;
  constexpr std::int64_t kSampled = 1'000;
  const std::int64_t allowed = (now - counted_until_) / kForEachMessage;
  counted_until_ += allowed * kForEachMessage;
  excess_ = std::max<std::int64_t>(excess_ - allowed, 0) + 1;
  if (excess_ > limit_ - kSampled) return !complaint_;
  samples_.clear();
  return false;
}

void Flood::operation_ended() { excess_ = std::max<std::int64_t>(excess_ - kForEachOperation, 0); }

void Flood::take_sample(const std::string& what, std::string_view bytes) {
  constexpr std::size_t kShownMax = 120;
  Sample& sample = samples_[what];
  ++sample.count;
  if (bytes.size() > 1) sample.last = traffic_text(bytes, kShownMax);  // a line break may be a write of its own
  if (excess_ <= limit_) return;
  const auto& [who, most] =
      *std::ranges::max_element(samples_, [](const auto& one, const auto& other) { return one.second.count < other.second.count; });
  complaint_ = "too many messages: after " + milliseconds_text(counted_until_) + ", the run had sent " + std::to_string(limit_) +
               " more messages than its budget allows (the budget grows with simulated time and completed operations). "
               "The most frequent traffic: " +
               who + (most.last.empty() ? "" : " (" + most.last + ")") +
               ". Look for an endless loop of replies or forwarded messages, or raise CLIO_MESSAGE_LIMIT";
}

}  // namespace clio
