#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace clio {

/// A line of a log with # in place of its numbers and ids: "# became leader in term #". Numbers with only punctuation between them become
/// one #, so a date or a list of any length does too. Users' known failures quote such lines, so a change here can break their gates.
[[nodiscard]] std::string masked_line(std::string_view line);

/// The line with # in place of each single word in quotes, which is mostly data: "KeyError: #".
[[nodiscard]] std::string masked_quotes(std::string_view line);

/// The same for all lines that are alike once they are masked.
[[nodiscard]] std::uint64_t pattern_hash(std::string_view line);

}  // namespace clio
