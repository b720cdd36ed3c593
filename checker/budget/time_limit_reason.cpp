#include "checker/budget/time_limit_reason.hpp"

#include <format>

namespace clio {

std::string time_limit_reason(std::chrono::duration<double> limit) {
  return std::format("the time limit of {:g} s was reached", limit.count());
}

}  // namespace clio
