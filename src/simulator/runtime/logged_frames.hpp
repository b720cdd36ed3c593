#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "src/simulator/run/frame.hpp"

// Parses the lines of stack traces as various languages print them.
namespace clio {

inline constexpr std::string_view kTraceback = "Traceback (most recent call last):";

/// True if the line is a frame under lib/python, that is, in the standard library or in an installed package.
[[nodiscard]] bool is_of_python_library(std::string_view line);

struct InstalledFrame {
  std::string package;
  run::Frame frame;
};
/// Parses a frame of an installed Python package. Returns nullopt for other lines, including frames of the standard library.
[[nodiscard]] std::optional<InstalledFrame> installed_frame_in(std::string_view line);

/// Removes the "|" margin that Python prints before each line in the tracebacks of an ExceptionGroup. Returns "" for a line that separates
/// two of these tracebacks.
[[nodiscard]] std::string without_group_margin(const std::string& line);

/// Returns the first source location in the line ("name.ext:123" or Python's equivalent), without directories. In stack traces printed by
/// the simulator, a location may also be "libx.so+0x1f". Returns "" for a location in the language runtime.
[[nodiscard]] std::string place_in(std::string line);

/// Parses an indented line as a stack frame. Returns nullopt for frames in the language runtime. `previous` is the preceding line, where Go
/// and Rust print the function's name.
[[nodiscard]] std::optional<run::Frame> frame_in(const std::string& line, std::string_view previous);

}  // namespace clio
