#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace clio {

/// "1250 ms", rounded down.
[[nodiscard]] inline std::string milliseconds_text(std::int64_t microseconds) { return std::to_string(microseconds / 1000) + " ms"; }

/// "60s" as "60000000". Any text that is no duration with a unit stays as it is.
[[nodiscard]] std::string in_microseconds(std::string_view text);

/// The same for each time in a list of faults, such as "crash,crash_for=2s".
[[nodiscard]] std::string faults_in_microseconds(std::string_view list);

}  // namespace clio
