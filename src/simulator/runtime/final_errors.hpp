#pragma once

#include <deque>
#include <string>
#include <utility>

#include "src/simulator/runtime/crash_reason.hpp"

namespace clio {

/// Log lines with their times, earliest first. No line is empty.
using TimedLines = std::deque<std::pair<run::Time, std::string>>;

/// True if the line contains a word such as "error" or "cannot".
[[nodiscard]] bool sounds_fatal(const std::string& line);

/// True if the traceback of a Python ExceptionGroup ends within the last few lines of `log`. Lines written before `since` are ignored.
[[nodiscard]] bool ends_with_exception_group(const TimedLines& log, run::Time since);

/// Appends the stack frames that identify the crash in `report`, including frames of installed Python packages.
void add_frames(std::vector<run::Frame>& frames, const CrashReason& report);

/// Sets `reason.errors` to all error lines at the end of `log`, and `reason.further_frames` to the frames of their stack traces. Lines
/// before the time `survived_until` are ignored, because the program kept serving requests after them. Precondition: `reason` already
/// describes the last crash report or the last log line, and `reason.at` is set.
void add_final_errors(CrashReason& reason, const TimedLines& log, run::Time survived_until);

}  // namespace clio
