#pragma once

#include <chrono>
#include <cstddef>
#include <iosfwd>
#include <string>
#include <vector>

#include "src/simulator/api/response.hpp"

namespace clio::api {

/// One request that probe() sent, its response, and what was known about the key at that time.
struct Observation {
  enum class Effect : std::uint8_t { none, late, immediate };
  /// `without_server` is only for commands, whose response to an unreachable node may look like any other.
  enum class Phase : std::uint8_t { warm_up, main, without_server };

  Request request;
  std::size_t node = 0;
  std::string node_name = {};  ///< as in reports, or else the node's address
  Response response = {};
  std::chrono::milliseconds took{0};  ///< the time until the last byte of the response arrived
  Phase phase = Phase::warm_up;
  bool key_is_new = true;        ///< true if no write of the key was sent before this request
  std::int64_t first_value = 0;  ///< the first value successfully written to the key before this request; 0 if none
  std::int64_t last_value = 0;   ///< the last value successfully written to the key before this request; 0 if none
  Effect effect = Effect::none;  ///< for an update: whether its value became readable at once, late or never
};

struct Samples {
  std::vector<Observation> observations;
  std::chrono::milliseconds formed_after{0};  ///< how long the cluster took to form, at most
};

/// Collects sample responses: writes unique values to a healthy cluster and reads them back from every node. It begins with a warm-up,
/// which lasts until two writes have been read back. If the warm-up does not succeed within the time `warm_up`, the function gives up and
/// returns the warm-up's observations. It writes a line to `progress` for each step.
[[nodiscard]] Samples probe(const Api& api, const std::vector<std::string>& addresses, std::chrono::milliseconds warm_up,
                            std::ostream& progress);

}  // namespace clio::api
