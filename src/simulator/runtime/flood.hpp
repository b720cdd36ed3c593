#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "src/simulator/run/ids.hpp"

namespace clio {

/// Notices programs that send or write without end. Each message takes real time and next to no virtual time, so such a run would never
/// be over. It only counts, so the same run ends at the same point on any machine.
class Flood {
 public:
  static constexpr std::int64_t kUsualLimit = 100'000;
  /// A run may have so many messages without counting towards the limit.
  static constexpr std::int64_t kForEachSecond = 20'000, kForEachOperation = 1'000;

  explicit Flood(std::int64_t limit) : limit_(limit) {}

  /// `what` says who has done what, such as "n0 has sent to n1". It is only called when the limit is near.
  template <class What>
  void count(run::Time now, const What& what, std::string_view bytes) {
    if (add(now)) take_sample(what(), bytes);
  }
  void operation_ended();
  /// Once the limit is reached: who repeats what.
  [[nodiscard]] const std::optional<std::string>& complaint() const { return complaint_; }

 private:
  struct Sample {
    std::int64_t count = 0;
    std::string last;
  };

  /// Whether the limit is near.
  [[nodiscard]] bool add(run::Time now);
  void take_sample(const std::string& what, std::string_view bytes);

  std::int64_t limit_, excess_ = 0;
  run::Time counted_until_ = 0;
  std::map<std::string, Sample> samples_;
  std::optional<std::string> complaint_;
};

}  // namespace clio
