#pragma once

#include <string>

#include "adapters/format.hpp"
#include "src/analysis/judgement/slice.hpp"

namespace clio {

// What tells `clio check --merge` that shards have judged the same history.

/// The digest of a file's bytes, or of all files below a folder. Empty for a pipe, which can be read only once, and on an error.
[[nodiscard]] std::string digest_of_content(const std::string& path);

/// The digest of all that decides which history those bytes are: the options, the slice, and the script of the object in `header`.
[[nodiscard]] std::string digest_of_options(const Format* format, const ReadOptions& reading, const Slice& slice, const Header& header);

}  // namespace clio
