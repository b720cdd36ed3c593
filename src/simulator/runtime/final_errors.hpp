#pragma once

#include <deque>
#include <string>
#include <utility>

#include "src/simulator/runtime/crash_reason.hpp"

namespace clio {

/// Lines of a log with their times, the earliest first. None is empty.
using TimedLines = std::deque<std::pair<run::Time, std::string>>;

/// Whether the line has a word such as "error" or "cannot".
[[nodiscard]] bool sounds_fatal(const std::string& line);

/// Whether one of the last few lines closes an exception group of Python, not earlier than `since`.
[[nodiscard]] bool ends_with_exception_group(const TimedLines& log, run::Time since);

/// Appends the frames of the report that count for an identity, with those of installed packages.
void add_frames(std::vector<run::Frame>& frames, const CrashReason& report);

/// Sets `reason.errors` to all error lines with which `log` ends, and `reason.further_frames` to the frames of their stacks. `reason` has
/// the last report or line, and its time. Lines before `survived_until` do not count.
void add_final_errors(CrashReason& reason, const TimedLines& log, run::Time survived_until);

}  // namespace clio
