#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <vector>

#include "src/simulator/api/response.hpp"

namespace clio::api {

/// One request of the probe, with its response and its context.
struct Observation {
  enum class Effect : std::uint8_t { none, late, immediate };

  Request request;
  std::size_t node = 0;
  Response response = {};
  std::chrono::milliseconds took{0};  ///< until the last byte of the response
  bool is_warm_up = false;
  bool key_is_new = true;        ///< no write of the key has been sent before
  std::int64_t first_value = 0;  ///< the first value of the key that has taken effect before this request; 0: none
  std::int64_t last_value = 0;   ///< the latest such value
  Effect effect = Effect::none;  ///< of an update: when some node returned its value
};

/// Writes unique values to a cluster without faults, and reads them back at every node. It first waits up to `warm_up` until that
/// succeeds twice. Otherwise all observations are from the warm-up.
[[nodiscard]] std::vector<Observation> probe(const Api& api, const std::vector<std::string>& addresses, std::chrono::milliseconds warm_up);

}  // namespace clio::api
