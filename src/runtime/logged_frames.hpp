#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "src/run/frame.hpp"

// The lines of a stack, as languages print them.
namespace clio {

[[nodiscard]] bool is_of_python_library(std::string_view line);

/// The first "name.ext:123" of the line, or Python's form of that, without folders. In the simulator's stacks also "libx.so+0x1f".
/// Empty for a place in the language's runtime.
[[nodiscard]] std::string place_in(std::string line);

/// The frame in an indented line, unless it belongs to the language itself. Go and Rust name the function on the `previous` line.
[[nodiscard]] std::optional<run::Frame> frame_in(const std::string& line, std::string_view previous);

}  // namespace clio
