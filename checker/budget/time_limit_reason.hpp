#pragma once

#include <chrono>
#include <format>
#include <string>

namespace clio {

[[nodiscard]] inline std::string time_limit_reason(std::chrono::duration<double> limit) {
  return std::format("the time limit of {:g} s was reached", limit.count());
}

}  // namespace clio
