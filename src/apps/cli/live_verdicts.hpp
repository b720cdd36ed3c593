#pragma once

#include <chrono>
#include <functional>
#include <mutex>
#include <string>
#include <vector>

#include "src/analysis/report/text.hpp"
#include "src/apps/cli/stoppable_thread.hpp"

namespace clio {

/// Prints the verdicts on one history as they come, once that has taken a while: the search for one model may hold up the others for hours.
class LiveVerdicts {
 public:
  /// `print` is called by one thread at a time.
  LiveVerdicts(TextOptions options, std::chrono::milliseconds patience, std::function<void(const std::string&)> print);
  ~LiveVerdicts();
  LiveVerdicts(const LiveVerdicts&) = delete;
  LiveVerdicts& operator=(const LiveVerdicts&) = delete;

  /// As Question::decided has it.
  void decided(const Judgement& judgement, const Verdict& verdict);
  /// No more is printed; answers what has been.
  [[nodiscard]] std::vector<Told> end();

 private:
  void tell();

  TextOptions options_;
  std::function<void(const std::string&)> print_;
  std::mutex mutex_;
  std::string untold_;
  std::vector<Told> verdicts_;
  std::size_t told_ = 0;  ///< of verdicts_
  bool telling_ = false;
  StoppableThread watcher_;
};

}  // namespace clio
