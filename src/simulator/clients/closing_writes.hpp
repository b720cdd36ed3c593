#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "src/simulator/clients/client_requests.hpp"

namespace clio {

/// Checks whether the servers accept updates again after the faults. These updates are sent after the history is closed, so they do not
/// affect any model's verdict. One session tries first. If its update fails, all sessions retry until one succeeds or the timeout
/// Scenario::liveness expires.
class ClosingWrites {
 public:
  /// All references are borrowed. This object must outlive the sessions. The updates will write only values greater than `value_max`.
  ClosingWrites(ClientSessions& sessions, ClientRequests& requests, const run::Scenario& config, std::int64_t value_max);

  [[nodiscard]] bool finished() const { return succeeded_ || std::ranges::count(is_asking_, true) == 0; }
  /// True if any update was attempted. No update is attempted if the object has no update operation.
  [[nodiscard]] bool asked() const { return !last_failure_.empty() || succeeded_ || turn_ > 0; }
  [[nodiscard]] bool succeeded() const { return succeeded_; }
  /// True if the check passes even without a successful update, because the store may have been right to reject the updates. For example, a
  /// lock stays held if its holder has died, and a decided value cannot be changed. If the run's keys reject updates, the check also tries
  /// an unused key, and passes if that key accepts one.
  [[nodiscard]] bool is_excused() const { return is_excused_ || new_key_took_one_; }
  /// Describes the last update request and its outcome, for the error message if no update succeeds.
  [[nodiscard]] const std::string& last_failure() const { return last_failure_; }
  /// Makes all sessions try another update. succeeded() then ignores the updates that were sent earlier.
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
