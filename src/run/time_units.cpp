// Tested by tests/store/server_faults_test.cpp.
#include "src/run/time_units.hpp"

#include <algorithm>

#include "checker/history/duration.hpp"
#include "src/text/commas.hpp"

namespace clio {
namespace {

/// The other members of run::Faults are times.
constexpr std::string_view kCountsAndRatios[] = {"loss",    "duplication", "reordering", "torn",  "drift_ppm", "down_max",
                                                 "forgets", "kills",       "in_sync",    "split", "garbage"};

}  // namespace

std::string in_microseconds(std::string_view text) {
  const Result<Duration, std::string> duration = duration_of(text);
  return duration && duration->in_seconds ? std::to_string(time_of(*duration, {.exponent = -6}).value()) : std::string(text);
}

std::string faults_in_microseconds(std::string_view list) {
  std::string result;
  for (const std::string& item : split_at_commas(list)) {
    const std::string name = item.substr(0, item.find('='));
    const bool is_time = name != item && std::count(std::begin(kCountsAndRatios), std::end(kCountsAndRatios), name) == 0;
    result += (is_time ? name + "=" + in_microseconds(item.substr(name.size() + 1)) : item) + ",";
  }
  result.pop_back();
  return result;
}

}  // namespace clio
