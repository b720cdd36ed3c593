#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "src/clients/client_requests.hpp"

namespace clio {

/// Finds out whether servers take updates again after their faults. It begins when the history is closed, so it changes no verdict.
/// One session asks first. If that fails, all ask until one succeeds or `liveness` is over.
class ClosingWrites {
 public:
  /// All references are borrowed, and it must last until the sessions have ended. The values that it writes follow `value_max`.
  ClosingWrites(ClientSessions& sessions, ClientRequests& requests, const run::Scenario& config, std::int64_t value_max);

  [[nodiscard]] bool finished() const { return succeeded_ || asking_ == 0; }
  /// False if the object has no update.
  [[nodiscard]] bool asked() const { return !last_failure_.empty() || succeeded_; }
  [[nodiscard]] bool succeeded() const { return succeeded_; }
  /// Whether the run's keys may rightly take no more updates. A lock whose holder is gone stays held, and a decided value stays.
  [[nodiscard]] bool is_excused() const { return is_excused_ || new_key_took_one_; }
  /// The last request and its outcome.
  [[nodiscard]] const std::string& last_failure() const { return last_failure_; }

 private:
  void ask(std::size_t place);
  void ask_again(std::size_t place);

  ClientSessions& sessions_;
  ClientRequests& requests_;
  const run::Scenario& config_;
  const run::Time began_;
  std::int64_t value_;
  std::size_t tries_ = 0, asking_ = 1;
  bool all_ask_ = false, succeeded_ = false, refused_ = false, new_key_took_one_ = false, is_excused_ = false;
  std::string last_failure_;
};

}  // namespace clio
