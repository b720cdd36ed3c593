#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/history/value.hpp"
#include "checker/support/result.hpp"

namespace clio {

/// One of several parts of a job, each of which runs in a different process or on a different machine.
struct Shard {
  std::uint64_t number = 1, of = 1;  ///< shard `number` out of `of`, counting from 1
  bool operator==(const Shard&) const = default;
};

[[nodiscard]] std::string text_of(const Shard& shard);
/// Parses a shard such as "3/8". The error says what was expected.
[[nodiscard]] Result<Shard, std::string> shard_named(std::string_view text);
/// True if this key of a history is assigned to the shard. The result is the same on every machine.
[[nodiscard]] bool has_key(const Shard& shard, const Value& key);

/// Checks that every shard appears exactly once. Returns an error message, or an empty string on success. The string in each pair says
/// where the shard came from, for use in the message. Precondition: all shards have the same `of`.
[[nodiscard]] std::string gap_in(std::vector<std::pair<Shard, std::string>> shards);

}  // namespace clio
