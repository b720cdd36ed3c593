#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

// Functions that fit text into a given width. Widths are terminal columns, and all text must be valid UTF-8.
namespace clio {

/// Returns the text if it fits, otherwise its beginning and an ellipsis. Precondition: width > 0.
[[nodiscard]] std::string clipped(std::string_view text, std::size_t width);

/// Shortens the text to `width` by replacing its less important parts with ellipses: "R(k)[1,…,63,…,63,…,90]". In order of priority, it
/// keeps the beginning, the occurrences of `words`, the place where the text first differs from the most similar of `others`, and the end.
[[nodiscard]] std::string abridged(std::string_view text, std::size_t width, std::span<const std::string> others,
                                   std::span<const std::string> words = {});

/// Returns "a, b and c" if that fits, otherwise "a and 2 more". The first item is always included.
[[nodiscard]] std::string listed_within(std::span<const std::string> items, std::size_t width);

/// Word-wraps the text into indented lines of at most `width` columns. A word longer than a line is shortened in the middle. An ellipsis
/// replaces everything after line `lines_max`. Preconditions: lines_max > 0, and `width` exceeds the indent.
[[nodiscard]] std::string wrapped_within(std::string_view text, std::size_t width, std::string_view indent, std::size_t lines_max);

}  // namespace clio
