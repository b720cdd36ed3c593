#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

// The validator's checks for Header::version_order.
namespace clio::validate {

/// Follows the writes of one key in some order, each with its readers, and notices when they contradict the versions.
class VersionTrack {
 public:
  /// Both return false for a contradiction. `version` is that of versions::of_update() or versions::of_read().
  [[nodiscard]] bool write(std::optional<std::int64_t> version);
  [[nodiscard]] bool read(std::optional<std::int64_t> version);
  void encode(std::vector<std::uint64_t>& state) const;

 private:
  static constexpr std::int64_t kNone = std::numeric_limits<std::int64_t>::min();
  std::int64_t reached_ = kNone;  // the highest version so far
  std::int64_t lowest_ = kNone;   // the lowest version that a reader of the current write may have
  std::int64_t shared_ = kNone;   // the version that further writes may share
  bool has_version_ = false;      // of the current write
};

/// True if no later operation of its transaction updates the same key.
[[nodiscard]] bool is_final_update(const History& history, OpId op);

/// What in a witness and its sources contradicts the versions, or nothing. Both have the forms that Finding describes. Cost: O(n log n).
[[nodiscard]] std::string wrong_by_versions(const History& history, const Model& model, std::span<const OpId> witness,
                                            std::span<const OpId> sources);

/// True if two of the operations are updates with one version and different values, or if one is a read without a possible source.
[[nodiscard]] bool contradict_versions(const History& history, std::span<const OpId> operations);
/// True if the operations include what their reads may have observed, so that a violation by them alone is one of the history.
[[nodiscard]] bool closed_by_versions(const History& history, const Model& model, std::span<const OpId> operations);

}  // namespace clio::validate
