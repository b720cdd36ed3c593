#pragma once

#include <string>

#include "adapters/format.hpp"
#include "src/analysis/judgement/slice.hpp"

namespace clio {

// Digests that `clio check --merge` uses to verify that all shards checked the same history.

/// Returns the digest of a file's bytes, or of all files below a directory. Returns an empty string if reading fails, or if `path` is a
/// pipe, which cannot be read twice.
[[nodiscard]] std::string digest_of_content(const std::string& path);

/// Returns the digest of everything that affects how the history is read: the options, the selected part of the history (`slice`), and the
/// script of the user-defined object in `header`.
[[nodiscard]] std::string digest_of_options(const Format* format, const ReadOptions& reading, const Slice& slice, const Header& header);

}  // namespace clio
