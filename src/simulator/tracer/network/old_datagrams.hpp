#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "src/simulator/tracer/agenda.hpp"

namespace clio::tracer {

/// Delivers copies of old datagrams to a host that has restarted, as a network may. A server that has forgotten its request numbers or
/// versions then takes them for new ones.
///
/// A stale response misleads only while a new request awaits one. So the copies follow each of the first datagrams that the host sends.
/// They are the first and the last that it has received: numbers that start anew match the former, and the latter were under way.
class OldDatagrams {
 public:
  explicit OldDatagrams(Agenda& agenda) : agenda_(agenda) {}

  /// `deliver` makes a copy arrive.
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
    for (const std::function<void()>& deliver : back->second.old) agenda_.at(agenda_.now(), deliver);
  }

 private:
  static constexpr std::size_t kKeptAtEachEnd = 12, kRepeats = 6;

  struct Link {
    std::vector<std::function<void()>> kept, old;  ///< now, and at the receiver's last restart
    std::size_t repeats_left = 0;
  };

  Agenda& agenda_;
  std::map<std::pair<HostId, HostId>, Link> links_;  ///< by sender and receiver
};

}  // namespace clio::tracer
