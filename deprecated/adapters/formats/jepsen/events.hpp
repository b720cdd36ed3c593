#pragma once

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <vector>

#include "adapters/formats/jepsen/read_maps.hpp"

namespace clio::jepsen {

/// Calls read_maps() with default options, and also fills Log::annotations and Log::processes.
[[nodiscard, deprecated("use read_maps()")]] inline Result<Log, std::vector<InputError>> read_log(std::string_view text, edn::Syntax syntax,
                                                                                                  std::size_t errors_max) {
  Result<Log, std::vector<InputError>> log = read_maps(text, syntax, {.errors_max = errors_max});
  if (!log) return log;
  log->annotations = log->nemesis.annotations(log->timed());
  log->processes =
      std::none_of(log->operations.begin(), log->operations.end(), [](const Recorded& one) { return one.by == Recorded::By::nobody; });
  return log;
}

}  // namespace clio::jepsen
