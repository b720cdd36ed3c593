#pragma once

#include <chrono>
#include <string>

namespace clio {

[[nodiscard]] std::string time_limit_reason(std::chrono::duration<double> limit);

}  // namespace clio
