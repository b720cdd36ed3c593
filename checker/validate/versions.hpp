#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

// The validator's checks for histories in which the store's version numbers order the writes (Header::version_order).
namespace clio::validate {

/// Checks an order of one key's operations against their versions. Pass the writes to write() in that order. After each write, pass the
/// reads that returned its value to read().
class VersionTrack {
 public:
  /// write() and read() return false if the version contradicts the order so far. `version` comes from versions::of_update() or
  /// versions::of_read().
  [[nodiscard]] bool write(std::optional<std::int64_t> version);
  [[nodiscard]] bool read(std::optional<std::int64_t> version);
  void encode(std::vector<std::uint64_t>& state) const;

 private:
  static constexpr std::int64_t kNone = std::numeric_limits<std::int64_t>::min();
  std::int64_t reached_ = kNone;  // the highest version so far
  std::int64_t lowest_ = kNone;   // the lowest version that a reader of the current write may have
  std::int64_t shared_ = kNone;   // a version that the next write may repeat (several writes can have the same version), or kNone
  bool has_version_ = false;      // true if the current write has a version
};

/// True if no later operation in the transaction of `op` updates the same key.
[[nodiscard]] bool is_final_update(const History& history, OpId op);

/// Checks a witness and its sources against the versions. Returns a description of the contradiction, or an empty string. `witness` and
/// `sources` have the same form as in Finding. Cost: O(n log n).
[[nodiscard]] std::string wrong_by_versions(const History& history, const Model& model, std::span<const OpId> witness,
                                            std::span<const OpId> sources);

/// True if `operations` contain two updates of a key with the same version but different values, or a read that has no possible source.
[[nodiscard]] bool contradict_versions(const History& history, std::span<const OpId> operations);
/// True if the operations include every update that their reads may have observed. A violation among them is then a violation of the whole
/// history.
[[nodiscard]] bool closed_by_versions(const History& history, const Model& model, std::span<const OpId> operations);

}  // namespace clio::validate
