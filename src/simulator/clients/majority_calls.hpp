#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

#include "src/simulator/clients/client_requests.hpp"

namespace clio {

/// Checks whether a majority of the nodes serves requests while a partition disconnects the remaining nodes. All sessions send updates
/// until an update succeeds or the timeout Scenario::liveness expires. These updates are recorded in the history. Tested by
/// tests/testing/gate/majority_test.cpp.
class MajorityCalls {
 public:
  /// All references are borrowed. `value_max` is the largest value in the plan.
  MajorityCalls(const ClientSessions& sessions, ClientRequests& requests, const run::Scenario& config, run::NodeSet minority,
                std::int64_t value_max)
      : sessions_(sessions),
        requests_(requests),
        config_(config),
        minority_(minority),
        until_(sessions.now() + config.time_to_recover()),
        value_(std::max(value_max, kValuesAfter)) {}

  /// Returns the session's next request, or `nullopt` once the outcome of the check is known.
  [[nodiscard]] std::optional<std::pair<run::Call, ClientRequestLine>> next(std::size_t place) {
    constexpr int kDrawsMax = 100;
    for (int draws = 0; draws < kDrawsMax && !served_ && sessions_.now() < until_; ++draws) {
      auto key = static_cast<std::size_t>(++value_) % config_.workload.keys;
      const bool reads = may_refuse() && !answered_ && value_ % 2 == 0;
      std::optional<ClientRequestLine> request = reads ? requests_.read(place, key) : requests_.toward_update(place, key, value_);
      if (!request) continue;
      if (minority_.intersected(sessions_.homes(place)).empty() &&
          sessions_.now() + config_.deadline >= until_ - config_.time_to_recover() / 2)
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
  /// True if the check failed: the majority should have accepted an update, but did not. Failures of clients that are configured with a
  /// node of the minority do not count, because those clients may not know any other node.
  [[nodiscard]] bool stalled() const { return !served_ && reaches_ && !(may_refuse() && answered_); }

 private:
  /// True if a correct store may reject updates of this object. In that case, any valid response shows that the majority is serving.
  [[nodiscard]] bool may_refuse() const { return !always_takes_updates(config_.workload.object); }

  /// The updates write values above both this number and `value_max`, so that the values are new. Exceeding `value_max` is not enough,
  /// because objects other than registers also write values that are not in the plan.
  static constexpr std::int64_t kValuesAfter = 1'000'000;

  const ClientSessions& sessions_;
  ClientRequests& requests_;
  const run::Scenario& config_;
  const run::NodeSet minority_;
  const run::Time until_;
  std::int64_t value_;
  bool served_ = false, answered_ = false;
  /// True if a client configured only with nodes of the majority was still trying in the second half of the timeout. Otherwise the majority
  /// had no fair chance to serve an update, and the check cannot fail.
  bool reaches_ = false;
};

}  // namespace clio
