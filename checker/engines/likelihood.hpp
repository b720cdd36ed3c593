#pragma once

#include <algorithm>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/relations/base_relations.hpp"

namespace clio {

/// Sentinel values for the source of a read.
inline constexpr OpId kInitialValue{0xfffffffeu};  ///< the key's initial value
inline constexpr OpId kOpen{0xfffffffdu};          ///< one of several candidates, not chosen yet

/// True if the history has no times and its file lists the operations session by session, instead of interleaving the sessions.
[[nodiscard]] bool sessions_listed_apart(const History& history);

/// Guesses which of several candidate writes a read returned. The guess affects how long a search takes, but never its result.
///
/// The candidates, from most to least likely, are:
/// 1. the write that the read's version identifies;
/// 2. the writes that were called before the read ended, latest first, except those with a higher version than the read;
/// 3. the initial value;
/// 4. all other writes, earliest first.
/// If the history has no times, "latest" and "earliest" refer to the file's order or to a guessed order. An order that the caller guessed
/// may be slightly wrong, so a write just after the read can then rank above a write that was overwritten long ago.
/// Not thread-safe. Lifetime: borrows `relations`.
class Likelihood {
 public:
  /// `order` is an optional guessed order of the transactions, to use instead of the history's times. It lists the first operation of each
  /// transaction.
  explicit Likelihood(const BaseRelations& relations, std::span<const OpId> order = {});

  /// The guessed time of each operation. Empty if this object uses the recorded times or the file's order instead of a guess.
  [[nodiscard]] std::span<const Time> guessed_times() const { return guessed_; }

  /// Returns the likeliest source of `read`, or kNoOp if there is none. The candidates are the `operations` that satisfy `fits`, plus the
  /// initial value if `may_be_initial`. Precondition: `operations` are in file order, and their storage outlives this object.
  /// Cost: O(log operations), plus one step for each operation that is nearer to the read in time than the result.
  template <class Fits>
  [[nodiscard]] OpId best(OpId read, std::span<const OpId> operations, bool may_be_initial, Fits fits) const {
    if (const OpId named = named_by_version(read); named != kNoOp) {
      if (named == kInitialValue ? may_be_initial : std::ranges::binary_search(operations, named) && fits(named)) return named;
    }
    if (!in_file_order_) operations = by_time(operations);
    const auto late = std::partition_point(operations.begin(), operations.end(), [&](OpId op) { return in_time(op, read); });
    const auto before =
        std::find_if(std::make_reverse_iterator(late), operations.rend(), [&](OpId op) { return fits(op) && !newer(op, read); });
    const OpId past = before != operations.rend() ? *before : may_be_initial ? kInitialValue : kNoOp;
    if (past != kNoOp && !nearest_first_) return past;
    const auto after = std::find_if(by_version_.empty() ? late : operations.begin(), operations.end(), fits);
    const OpId future = after != operations.end() ? *after : kNoOp;
    return future != kNoOp && (past == kNoOp || nearer(future, past, read)) ? future : past;
  }
  /// All candidates, likeliest first. Cost: O(c log c) for c candidates.
  [[nodiscard]] std::vector<OpId> ranked(OpId read, const std::vector<OpId>& candidates, bool may_be_initial) const;

 private:
  struct Versioned {
    std::int64_t version;
    OpId write;
    friend auto operator<=>(const Versioned&, const Versioned&) = default;
  };

  void guess_from_order(std::span<const OpId> order);
  void guess_from_sessions();
  void list_versions();

  /// Returns the last write of the read's key whose version is at most the read's version. Returns kInitialValue if all writes have higher
  /// versions, and kNoOp if the versions do not identify a source.
  [[nodiscard]] OpId named_by_version(OpId read) const { return by_version_.empty() ? kNoOp : last_at_version_of(read); }
  [[nodiscard]] OpId last_at_version_of(OpId read) const;
  /// True if both operations have versions and the write's version is higher.
  [[nodiscard]] bool newer(OpId writer, OpId read) const {
    if (by_version_.empty()) return false;
    const auto written = relations_->history().version(writer), seen = relations_->history().version(read);
    return written && seen && *written > *seen;
  }
  /// True if the write may have started before the read ended.
  [[nodiscard]] bool in_time(OpId writer, OpId read) const {
    return guessed_.empty() && relations_->history().timed() ? !relations_->before_in_real_time(read, writer) : earlier(writer, read);
  }
  [[nodiscard]] Time start(OpId op) const {
    if (!guessed_.empty()) return guessed_[index(op)];
    return relations_->history().timed() ? relations_->history().call(op) : 0;
  }
  [[nodiscard]] bool earlier(OpId a, OpId b) const { return start(a) == start(b) ? a < b : start(a) < start(b); }
  /// True if `future`, a write after the read, is a likelier source than `past`, a write before the read.
  [[nodiscard]] bool nearer(OpId future, OpId past, OpId read) const;
  /// Returns `operations` sorted by time, earliest first. The result is valid until the next call.
  [[nodiscard]] std::span<const OpId> by_time(std::span<const OpId> operations) const;

  const BaseRelations* relations_;
  std::vector<Time> guessed_;                       // by operation
  bool nearest_first_ = false;                      // true if a write after the read may be a likelier source than one before it
  bool in_file_order_ = true;                       // the file lists earlier operations first
  std::vector<std::vector<Versioned>> by_version_;  // by key: its versioned writes, sorted; empty if the history has no versions
  // Caches the results of by_time(), keyed by the address of the input. The entry for nullptr is scratch space for short inputs.
  mutable std::unordered_map<const OpId*, std::vector<OpId>> sorted_;
};

}  // namespace clio
