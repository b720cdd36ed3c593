#pragma once

#include <chrono>
#include <functional>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "src/analysis/report/text.hpp"

namespace clio {

/// Prints each verdict, and the first violation's explanation, as soon as it is known, so that a slow search does not delay them. Nothing
/// is printed until the check has run for the time `patience` (a constructor argument).
class LiveVerdicts {
 public:
  /// `print` is called by one thread at a time.
  LiveVerdicts(TextOptions options, std::chrono::milliseconds patience, std::function<void(const std::string&)> print);
  ~LiveVerdicts();
  LiveVerdicts(const LiveVerdicts&) = delete;
  LiveVerdicts& operator=(const LiveVerdicts&) = delete;

  /// Receives each verdict as soon as it is known. Install it as the callback Question::decided.
  void decided(const Judgement& judgement, const Verdict& verdict);
  /// Stops printing, and returns the verdicts that were already printed.
  [[nodiscard]] std::vector<Told> end();

 private:
  void tell();

  TextOptions options_;
  std::function<void(const std::string&)> print_;
  std::mutex mutex_;
  std::string untold_;
  std::vector<Told> verdicts_;
  std::size_t told_ = 0;  ///< the number of `verdicts_` that were printed
  bool telling_ = false;
  std::jthread watcher_;
};

}  // namespace clio
