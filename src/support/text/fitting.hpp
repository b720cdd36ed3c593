#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

// Text that has to fit into a given room. Widths are columns of a terminal, and all text is valid UTF-8.
namespace clio {

/// The text if it fits; otherwise its beginning and an ellipsis. Precondition: width > 0.
[[nodiscard]] std::string clipped(std::string_view text, std::size_t width);

/// The text if it fits; otherwise the parts that matter, with ellipses between them: "R(k)[1,…,63,…,63,…,90]". These are, in this order:
/// its beginning, the places where one of `words` stands, the place where it first differs from the most similar of `others`, and its end.
[[nodiscard]] std::string abridged(std::string_view text, std::size_t width, std::span<const std::string> others,
                                   std::span<const std::string> words = {});

/// "a, b and c" if that fits; otherwise "a and 2 more". The first item is always named.
[[nodiscard]] std::string listed_within(std::span<const std::string> items, std::size_t width);

/// Like wrapped(), but a word that is longer than a line loses its middle, and an ellipsis stands for what follows line `lines_max`.
/// Preconditions: lines_max > 0, and `width` exceeds the indent.
[[nodiscard]] std::string wrapped_within(std::string_view text, std::size_t width, std::string_view indent, std::size_t lines_max);

}  // namespace clio
