#include "src/analysis/watch/dropped_values.hpp"

#include <bit>
#include <cstring>

namespace clio::watch {
namespace {

constexpr int kBitsOfAValue = 4;

/// The same in every run, for checkpoints: FNV-1a over both as JSON, mixed.
std::uint64_t hash_of(const History& history, KeyId key, ValueId value) {
  std::uint64_t hash = 0xcbf29ce484222325u;
  for (const std::string& text : {history.key_name(key).to_json(), history.value_at(value).to_json()}) {
    for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3u;
    hash = (hash ^ 0xFFu) * 0x100000001b3u;  // no byte of UTF-8
  }
  hash ^= hash >> 32;
  hash *= 0x9E3779B97F4A7C15u;
  return hash ^ hash >> 29;
}

/// Calls use(word, bit) for each bit of a value, until one answer is false.
template <class Use>
bool each_bit(std::uint64_t hash, std::size_t words, const Use& use) {
  const std::uint64_t step = std::rotl(hash, 32) | 1;
  for (int i = 0; i < kBitsOfAValue; ++i, hash += step) {
    if (!use((hash >> 6) & (words - 1), std::uint64_t{1} << (hash & 63))) return false;
  }
  return true;
}

}  // namespace

DroppedValues::DroppedValues(std::size_t bytes_max) : words_(std::bit_floor(bytes_max < 8 ? 1 : bytes_max / 8)) {}

void DroppedValues::add(const History& history, KeyId key, ValueId value) {
  bits_.resize(words_, 0);
  each_bit(hash_of(history, key, value), words_, [&](std::size_t word, std::uint64_t bit) { return (bits_[word] |= bit) != 0; });
}

bool DroppedValues::may_hold(const History& history, KeyId key, ValueId value) const {
  return !bits_.empty() &&
         each_bit(hash_of(history, key, value), words_, [&](std::size_t word, std::uint64_t bit) { return (bits_[word] & bit) != 0; });
}

std::string DroppedValues::bytes() const {
  std::string bytes(bits_.size() * sizeof(std::uint64_t), '\0');
  if (!bits_.empty()) std::memcpy(bytes.data(), bits_.data(), bytes.size());
  return bytes;
}

void DroppedValues::set_bytes(const std::string& bytes) {
  bits_.assign(bytes.size() / sizeof(std::uint64_t), 0);
  if (!bits_.empty()) std::memcpy(bits_.data(), bytes.data(), bits_.size() * sizeof(std::uint64_t));
  if (!bits_.empty()) words_ = bits_.size();
}

}  // namespace clio::watch
