#pragma once

#include <span>
#include <string>
#include <string_view>

namespace clio {

/// The prefix of the multi-line error message for a file in an unknown format.
inline constexpr std::string_view kNotRecognised = "the format is not recognised; ";

/// A short example of a format in which users may write their own histories.
struct FormatSample {
  std::string_view format;  ///< the format's id
  std::string_view text;    ///< one or two lines
};
[[nodiscard]] std::span<const FormatSample> format_samples();

/// Returns a message that says what `text` looks like, quotes its first non-empty line, and shows samples of the closest formats. The first
/// line of the message makes sense on its own. Control characters from the file are escaped.
[[nodiscard]] std::string about_unrecognised(std::string_view text, const std::string& path);

/// These two functions detect input that the lenient table readers could mistake for a table: binary data, and objects that a program
/// printed as debug output, such as Op(key=x).
[[nodiscard]] bool is_binary_data(std::string_view text);
[[nodiscard]] bool is_printed_objects(std::string_view text);

/// The hint that is printed for a file that the user must convert before Clio can read it.
inline constexpr std::string_view kAboutConverters =
    "A short jq or Python script can convert a log; see adapters/table/README.md, \"Convert a log\".";

}  // namespace clio
