// Tested by tests/testing/gate/shard_test.cpp and tests/analysis/report/merged_verdicts_test.cpp.
#include "src/support/text/shard.hpp"

#include <algorithm>

#include "checker/support/number_text.hpp"

namespace clio {
namespace {

constexpr std::uint64_t kMostShards = 100'000;

}  // namespace

std::string text_of(const Shard& shard) { return std::to_string(shard.number) + "/" + std::to_string(shard.of); }

Result<Shard, std::string> shard_named(std::string_view text) {
  Shard shard;
  const std::size_t slash = text.find('/');
  const bool has_numbers = slash != std::string_view::npos && read_number_text(text.substr(0, slash), shard.number) &&
                           read_number_text(text.substr(slash + 1), shard.of);
  if (has_numbers && shard.number >= 1 && shard.number <= shard.of && shard.of <= kMostShards) return shard;
  return Unexpected("found \"" + std::string(text) + "\"; expected a shard such as 3/8 (the third of eight)");
}

bool has_key(const Shard& shard, const Value& key) {
  std::uint64_t hash = 14695981039346656037u;  // FNV-1a, and then its upper bits, which depend on all characters
  for (const char c : key.to_json()) hash = (hash ^ static_cast<unsigned char>(c)) * 1099511628211u;
  return (hash >> 20) % shard.of == shard.number - 1;
}

std::string gap_in(std::vector<std::pair<Shard, std::string>> shards) {
  std::ranges::stable_sort(shards, [](const auto& a, const auto& b) { return a.first.number < b.first.number; });
  std::uint64_t next = 1;
  for (std::size_t i = 0; i < shards.size() && shards[i].first.number <= next; ++i, ++next) {
    const auto& [shard, place] = shards[i];
    if (shard.number < next) return "shard " + text_of(shard) + " appears twice: " + shards[i - 1].second + " and " + place;
  }
  const std::uint64_t of = shards.front().first.of;
  return next <= of ? "shard " + text_of(Shard{next, of}) + " is missing" : "";
}

}  // namespace clio
