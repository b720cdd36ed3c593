#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/history/value.hpp"
#include "checker/support/result.hpp"

namespace clio {

/// One of several shares of some work, each done by another process or machine.
struct Shard {
  std::uint64_t number = 1, of = 1;  ///< 1/8 to 8/8
  bool operator==(const Shard&) const = default;
};

[[nodiscard]] std::string text_of(const Shard& shard);
/// Reads "3/8". The error says what was expected.
[[nodiscard]] Result<Shard, std::string> shard_named(std::string_view text);
/// Whether the shard judges this key: the same answer on every machine.
[[nodiscard]] bool has_key(const Shard& shard, const Value& key);

/// What keeps shards, each with the place where it was found, from making a whole: one that is missing or there twice; empty: nothing.
/// Precondition: they are of one number.
[[nodiscard]] std::string gap_in(std::vector<std::pair<Shard, std::string>> shards);

}  // namespace clio
