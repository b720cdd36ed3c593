#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/scans/ranges.hpp"

namespace clio::scans {

/// A key that a scan did not return, although the key is in the scan's range.
struct Miss {
  OpId scan{};
  KeyId key{};

  friend auto operator<=>(const Miss&, const Miss&) = default;
};

/// Selects which misses are expanded to reads. The misses of a scan that is marked final are always expanded.
struct Misses {
  bool all = false;
  std::vector<Miss> some = {};  ///< the misses to expand if `all` is false, sorted; an entry is ignored if the scan did return that key
  std::vector<OpId> part = {};  ///< sorted; if not empty, the expanded history contains only these operations
};

/// How the reads that replace a scan are grouped.
enum class Reading : std::uint8_t {
  at_once,     ///< all reads are in one transaction; a scan outside a transaction gets a new one
  key_by_key,  ///< each read is a separate operation with the scan's times
  twice,       ///< like key_by_key, but in two passes; if both passes read the same writes, the scan saw a single state
};

/// Replaces scans with reads: one read for each row, and a read of null for each miss (docs/semantics.md, "Scans").
///
/// A scan with a predicate also omits keys whose values do not match, so a miss does not imply that the key was null. Such a miss reads
/// null from a *shadow* key instead. The shadow is a copy of the real key in which every non-matching value is written as null.
/// Lifetime: the expander and its expansions borrow the history. Precondition: the history has scans.
class Expander {
 public:
  /// Cost: O((keys + operations + rows) log keys).
  explicit Expander(const History& history);

  [[nodiscard]] const Ranges& ranges() const { return ranges_; }
  /// The number of keys in each ok scan's range, summed over all those scans.
  [[nodiscard]] std::uint64_t covered() const { return covered_; }
  /// An upper bound on the number of reads and shadow writes that these misses add.
  [[nodiscard]] std::uint64_t added_at_most(const Misses& misses) const;
  /// True if expanding all misses makes the history only a few times longer.
  [[nodiscard]] bool has_few_misses() const;

  /// Returns the history with its scans replaced by reads. Every operation expands to at least one operation. Keys and transactions keep
  /// their ids. Cost: linear in the result and the keys.
  [[nodiscard]] SubHistory expand(Reading reading, const Misses& misses) const;

  /// Adds to `misses` each miss that could violate `read-committed`. That model normally lets a scan miss a key, because the scan may have
  /// seen the key before its first write. So a miss is added only if its key:
  /// - has an initial value,
  /// - is written by the scan's own transaction, or
  /// - is written by a transaction from which the scan's transaction may already have read.
  /// Returns false if expanding these misses would add more than `most` operations.
  [[nodiscard]] bool add_misses_of_seen_writes(Misses& misses, std::size_t most) const;

 private:
  friend class Expansion;

  void count_shadow_writes();
  void guess_versions();

  const History& history_;
  Ranges ranges_;
  std::uint64_t covered_ = 0;
  std::uint64_t shadow_writes_ = 0;          // an upper bound on the writes to shadow keys if all misses are expanded
  std::vector<std::uint64_t> writes_below_;  // by position in key order: the number of writes to all lower keys
  // A guessed version for each operation, which helps the engines to guess sources. If this is empty, the recorded versions are used.
  std::vector<std::int64_t> versions_;
};

/// Expands the scans to reads, for code that only computes statistics or warnings. Every returned row becomes a read. So does every miss,
/// unless there are many; then only the misses of scans that are marked final do.
[[nodiscard]] SubHistory with_reads(const History& history);
/// Detects scans that test nothing, probably by mistake. True if the history has ok scans, but nothing in it matches the range and
/// predicate of any of them. Always false if there are too many misses to expand. `reads` must be with_reads(history).
[[nodiscard]] bool can_match_nothing(const History& history, const History& reads);

}  // namespace clio::scans
