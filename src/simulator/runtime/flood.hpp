#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "src/simulator/scenario/ids.hpp"

namespace clio {

/// Detects programs that send or write endlessly. Each message takes real time but almost no virtual time, so such a run would never
/// finish. Detection depends only on message counts and virtual time, so the same run stops at the same point on any machine.
class Flood {
 public:
  static constexpr std::int64_t kUsualLimit = 100'000;
  /// A run's budget is kForEachSecond messages per virtual second, plus kForEachOperation messages per completed operation. Unused budget
  /// is not saved for later. The run is stopped when the number of messages over budget exceeds `limit`, the constructor's argument.
  static constexpr std::int64_t kForEachSecond = 20'000, kForEachOperation = 1'000;

  explicit Flood(std::int64_t limit) : limit_(limit) {}

  /// Counts a message. `what` returns its description, such as "n0 sends to n1", and is called only when the count is near the limit.
  template <class What>
  void count(run::Time now, const What& what, std::string_view bytes) {
    if (add(now)) take_sample(what(), bytes);
  }
  void operation_ended();
  /// Returns the error message once the limit is reached. It names the most frequent sender and what it sends.
  [[nodiscard]] const std::optional<std::string>& complaint() const { return complaint_; }

 private:
  struct Sample {
    std::int64_t count = 0;
    std::string last;
  };

  /// Counts a message. Returns true if the limit is near, in which case the caller passes the message to take_sample().
  [[nodiscard]] bool add(run::Time now);
  void take_sample(const std::string& what, std::string_view bytes);

  std::int64_t limit_, excess_ = 0;
  run::Time counted_until_ = 0;
  std::map<std::string, Sample> samples_;
  std::optional<std::string> complaint_;
};

}  // namespace clio
