#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace clio {

/// Returns a log line with its numbers and ids replaced by #: "# became leader in term #". Numbers separated only by punctuation, such as a
/// date or a list of any length, become a single #. Avoid changing these rules: users quote masked lines in their lists of known failures
/// (the setting `known`), so a change can make their CI tests fail.
[[nodiscard]] std::string masked_line(std::string_view line);

/// Replaces each single word in quotes by #, because such words are usually data: "KeyError: 'x'" becomes "KeyError: #".
[[nodiscard]] std::string masked_quotes(std::string_view line);

/// Returns a hash that is equal for all lines that are equal after masking.
[[nodiscard]] std::uint64_t pattern_hash(std::string_view line);

}  // namespace clio
