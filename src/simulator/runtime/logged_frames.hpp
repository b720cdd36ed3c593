#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "src/simulator/run/frame.hpp"

// The lines of a stack, as languages print them.
namespace clio {

inline constexpr std::string_view kTraceback = "Traceback (most recent call last):";

/// Whether the line is a frame below lib/python: of the standard library, or of an installed package.
[[nodiscard]] bool is_of_python_library(std::string_view line);

struct InstalledFrame {
  std::string package;
  run::Frame frame;
};
/// The frame in such a line, unless it belongs to the standard library.
[[nodiscard]] std::optional<InstalledFrame> installed_frame_in(std::string_view line);

/// The line without the bar behind which Python prints the tracebacks of an exception group. Empty for a rule between two of them.
[[nodiscard]] std::string without_group_margin(const std::string& line);

/// The first "name.ext:123" of the line, or Python's form of that, without folders. In the simulator's stacks also "libx.so+0x1f".
/// Empty for a place in the language's runtime.
[[nodiscard]] std::string place_in(std::string line);

/// The frame in an indented line, unless it belongs to the language itself. Go and Rust name the function on the `previous` line.
[[nodiscard]] std::optional<run::Frame> frame_in(const std::string& line, std::string_view previous);

}  // namespace clio
