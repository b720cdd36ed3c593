#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

#include "src/simulator/clients/client_requests.hpp"

namespace clio {

/// Finds out whether a majority serves while the other nodes stay cut off. All sessions ask for updates until one succeeds or
/// `liveness` is over. These are operations of the history. Tested by tests/testing/gate/majority_test.cpp.
class MajorityCalls {
 public:
  /// All references are borrowed. The plan's values end at `value_max`.
  MajorityCalls(const ClientSessions& sessions, ClientRequests& requests, const run::Scenario& config, run::NodeSet minority,
                std::int64_t value_max)
      : sessions_(sessions),
        requests_(requests),
        config_(config),
        minority_(minority),
        until_(sessions.now() + config.liveness),
        value_(std::max(value_max, kValuesAfter)) {}

  /// Nothing once the outcome is known.
  [[nodiscard]] std::optional<std::pair<run::Call, ClientRequestLine>> next(std::size_t place) {
    constexpr int kDrawsMax = 100;
    for (int draws = 0; draws < kDrawsMax && !served_ && sessions_.now() < until_; ++draws) {
      auto key = static_cast<std::size_t>(++value_) % config_.workload.keys;
      const bool reads = may_refuse() && !answered_ && value_ % 2 == 0;
      std::optional<ClientRequestLine> request = reads ? requests_.read(place, key) : requests_.toward_update(place, key, value_);
      if (!request) continue;
      if (minority_.intersected(sessions_.homes(place)).empty() && sessions_.now() + config_.deadline >= until_ - config_.liveness / 2)
        reaches_ = true;
      const run::Operation operation = reads || request->kind == Kind::read ? run::Operation::read
                                       : request->kind == Kind::cas         ? run::Operation::cas
                                                                            : run::Operation::write;
      return std::pair{
          run::Call{.session = place, .operation = operation, .key = static_cast<run::Key>(key), .value = value_, .request = request->call},
          *request};
    }
    return std::nullopt;
  }
  void take(Service service) {
    answered_ = answered_ || service == Service::answer;
    served_ = served_ || service == Service::update;
  }

  [[nodiscard]] run::NodeSet minority() const { return minority_; }
  [[nodiscard]] bool served() const { return served_; }
  /// A client whose own node is cut off may know no other, and so shows nothing.
  [[nodiscard]] bool stalled() const { return !served_ && reaches_ && !(may_refuse() && answered_); }

 private:
  /// If such an object answers anything, nobody knows whether it should have taken an update.
  [[nodiscard]] bool may_refuse() const { return !always_takes_updates(config_.workload.object); }

  static constexpr std::int64_t kValuesAfter = 1'000'000;  // objects count their values apart from the plan

  const ClientSessions& sessions_;
  ClientRequests& requests_;
  const run::Scenario& config_;
  const run::NodeSet minority_;
  const run::Time until_;
  std::int64_t value_;
  bool served_ = false, answered_ = false;
  bool reaches_ = false;  ///< whether a client beside the majority has asked in the second half of the time
};

}  // namespace clio
