#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "src/simulator/tracer/agenda.hpp"

namespace clio::tracer {

/// Delivers duplicates of old datagrams to a host that has restarted, as a real network may. This exposes servers that forget their request
/// numbers or versions on restart and then mistake a duplicate for a new datagram.
///
/// The duplicates from a peer arrive right after the host sends to that peer, when the host is probably waiting for a response. This
/// happens only the first few times. Only the oldest and the newest datagrams are duplicated. The oldest have the request numbers that a
/// restarted server reuses, and the newest could still have been in flight.
class OldDatagrams {
 public:
  explicit OldDatagrams(Agenda& agenda) : agenda_(agenda) {}

  /// See Options::repeats_old.
  void select_with(std::function<bool(HostId, HostId, std::uint32_t)> selects) { selects_ = std::move(selects); }

  /// Remembers a datagram. Calling `deliver` later delivers a duplicate of it.
  void remember(HostId from, HostId to, std::function<void()> deliver) {
    std::vector<std::function<void()>>& kept = links_[{from, to}].kept;
    if (kept.size() == 2 * kKeptAtEachEnd) kept.erase(kept.begin() + kKeptAtEachEnd);
    kept.push_back(std::move(deliver));
  }

  void restarts(HostId host) {
    for (auto& [ends, link] : links_) {
      if (ends.second == host) link.old = link.kept, link.repeats_left = kRepeats;
    }
  }

  void sends(HostId from, HostId to) {
    const auto back = links_.find({to, from});
    if (back == links_.end() || back->second.repeats_left == 0) return;
    --back->second.repeats_left;
    std::uint32_t nth = 0;
    for (const std::function<void()>& deliver : back->second.old) {
      if (!selects_ || selects_(to, from, ++nth)) agenda_.at(agenda_.now(), deliver);
    }
  }

 private:
  static constexpr std::size_t kKeptAtEachEnd = 12, kRepeats = 6;

  struct Link {
    std::vector<std::function<void()>> kept, old;  ///< `kept` has the saved datagrams; `old` is `kept` as of the receiver's last restart
    std::size_t repeats_left = 0;
  };

  Agenda& agenda_;
  std::function<bool(HostId, HostId, std::uint32_t)> selects_;
  std::map<std::pair<HostId, HostId>, Link> links_;  ///< by sender and receiver
};

}  // namespace clio::tracer
