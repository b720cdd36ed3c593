#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio::listing {

/// True for the operations that the list may call anomalous: the ok reads. All other participants count as updates.
[[nodiscard]] bool is_answered_read(const History& history, OpId op);

/// Selects small parts of a history such that a violation by a part is also a violation by the whole. Lifetime: borrows its arguments.
///
/// The participants are *ranked* by their responses, or by the order of the file if there are no times. A timed-out update is ranked at
/// its call. A *lane* is a list of participants in this order, and a *window* is an interval of a lane.
class Windows {
 public:
  enum class Lanes : std::uint8_t { one_for_each_key, one_for_all_keys };
  /// The updates that a part needs besides its reads.
  enum class Closure : std::uint8_t {
    sources,     ///< the possible sources of the reads
    keys,        ///< all updates of the part's keys
    everything,  ///< all updates
  };

  Windows(const BaseRelations& relations, const Model& model);

  [[nodiscard]] Closure closure() const { return closure_; }
  [[nodiscard]] std::uint32_t rank(OpId op) const { return rank_[index(op)]; }
  [[nodiscard]] std::span<const OpId> ranked() const { return ranked_; }
  [[nodiscard]] std::vector<std::span<const OpId>> lanes(Lanes lanes) const;

  /// Returns the operations together with the updates that they need, sorted.
  [[nodiscard]] std::vector<OpId> closed(std::vector<OpId> operations) const;

 private:
  const BaseRelations& relations_;
  const Model& model_;
  Closure closure_;
  std::vector<OpId> ranked_;
  std::vector<std::uint32_t> rank_;        // by operation
  std::vector<std::vector<OpId>> on_key_;  // ranked
};

}  // namespace clio::listing
