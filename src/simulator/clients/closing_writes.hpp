#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "src/simulator/clients/client_requests.hpp"

namespace clio {

/// Finds out whether servers take updates again after their faults. It begins when the history is closed, so it changes no verdict.
/// One session asks first. If that fails, all ask until one succeeds or `liveness` is over.
class ClosingWrites {
 public:
  /// All references are borrowed, and it must last until the sessions have ended. The values that it writes follow `value_max`.
  ClosingWrites(ClientSessions& sessions, ClientRequests& requests, const run::Scenario& config, std::int64_t value_max);

  [[nodiscard]] bool finished() const { return succeeded_ || std::ranges::count(is_asking_, true) == 0; }
  /// False if the object has no update.
  [[nodiscard]] bool asked() const { return !last_failure_.empty() || succeeded_ || turn_ > 0; }
  [[nodiscard]] bool succeeded() const { return succeeded_; }
  /// Whether the run's keys may rightly take no more updates. A lock whose holder is gone stays held, and a decided value stays.
  [[nodiscard]] bool is_excused() const { return is_excused_ || new_key_took_one_; }
  /// The last request and its outcome.
  [[nodiscard]] const std::string& last_failure() const { return last_failure_; }
  /// All sessions ask for another update, and only one that is sent from now on counts.
  void ask_anew();

 private:
  void let_all_ask();
  void ask(std::size_t place);
  void ask_again(std::size_t place);

  ClientSessions& sessions_;
  ClientRequests& requests_;
  const run::Scenario& config_;
  run::Time began_;
  std::int64_t value_;
  std::size_t tries_ = 0, turn_ = 0;
  std::vector<bool> is_asking_;  ///< by session
  bool all_ask_ = false, succeeded_ = false, refused_ = false, new_key_took_one_ = false, is_excused_ = false;
  std::string last_failure_;
};

}  // namespace clio
