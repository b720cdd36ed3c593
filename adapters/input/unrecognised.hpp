#pragma once

#include <span>
#include <string>
#include <string_view>

namespace clio {

/// How the message about a file in no known format begins. It is the only message of a reader that has several lines.
inline constexpr std::string_view kNotRecognised = "the format is not recognised; ";

/// A short history in one of the formats that people write by themselves.
struct FormatSample {
  std::string_view format;  ///< its id
  std::string_view text;    ///< one or two lines
};
[[nodiscard]] std::span<const FormatSample> format_samples();

/// Says what `text` looks like, quotes its first line that is not empty, and shows samples of the nearest formats. The first line of the
/// message makes sense alone. Control characters of the file are escaped.
[[nodiscard]] std::string about_unrecognised(std::string_view text, const std::string& path);

/// Whether `text` is binary data or a program's printed objects. The lenient readers of tables may mistake these for their own.
[[nodiscard]] bool is_binary_data(std::string_view text);
[[nodiscard]] bool is_printed_objects(std::string_view text);

/// The way on for a file that Clio cannot read as it is.
inline constexpr std::string_view kAboutConverters =
    "Ten lines of jq or Python can convert a log: adapters/table/README.md, \"Convert a log\".";

}  // namespace clio
