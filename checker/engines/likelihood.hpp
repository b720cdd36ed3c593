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

/// What a read may have read from, beside operations.
inline constexpr OpId kInitialValue{0xfffffffeu};  ///< the key's initial value
inline constexpr OpId kOpen{0xfffffffdu};          ///< one of several, nobody has chosen yet

/// Whether a history has no times and its file lists one session after the other.
[[nodiscard]] bool sessions_listed_apart(const History& history);

/// Which candidate a read most likely read from. Only a guess: it decides how long a search takes, never what it answers.
///
/// The likeliest is the write that the read's version names. Then come the writes that were called before the read ended, latest first,
/// then the initial value, then the rest, earliest first. A write with a higher version than the read's belongs to the rest.
/// Without times, the file's order or a guess stands for them. In a guessed order a write shortly after the read goes before one that was
/// overwritten long ago. Serves one thread. Lifetime: borrows `relations`.
class Likelihood {
 public:
  /// `order`: transactions, each by its first operation, in an order that stands for time. Empty: the history's own times count.
  explicit Likelihood(const BaseRelations& relations, std::span<const OpId> order = {});

  /// The guessed time of each operation. Empty where the recorded times or the file's order count.
  [[nodiscard]] std::span<const Time> guessed_times() const { return guessed_; }

  /// The likeliest of the operations that fit and of the initial value; kNoOp if there is none. Precondition: `operations` are in the
  /// order of the file, in a table that outlives this object. Cost: O(log operations) and those nearer in time than the likeliest.
  template <class Fits>
  [[nodiscard]] OpId best(OpId read, std::span<const OpId> operations, bool may_be_initial, Fits fits) const {
    if (const OpId named = named_by_version(read); named != kNoOp) {
      if (named == kInitialValue ? may_be_initial : std::binary_search(operations.begin(), operations.end(), named) && fits(named))
        return named;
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

  /// The last write of the key at or below the read's version, kInitialValue if all are above it, kNoOp if versions say nothing.
  [[nodiscard]] OpId named_by_version(OpId read) const { return by_version_.empty() ? kNoOp : last_at_version_of(read); }
  [[nodiscard]] OpId last_at_version_of(OpId read) const;
  /// Whether both have versions, and the write's is higher.
  [[nodiscard]] bool newer(OpId writer, OpId read) const {
    if (by_version_.empty()) return false;
    const auto written = relations_->history().version(writer), seen = relations_->history().version(read);
    return written && seen && *written > *seen;
  }
  /// Whether the write may have been under way when the read ended.
  [[nodiscard]] bool in_time(OpId writer, OpId read) const {
    return guessed_.empty() && relations_->history().timed() ? !relations_->before_in_real_time(read, writer) : earlier(writer, read);
  }
  [[nodiscard]] Time start(OpId op) const {
    if (!guessed_.empty()) return guessed_[index(op)];
    return relations_->history().timed() ? relations_->history().call(op) : 0;
  }
  [[nodiscard]] bool earlier(OpId a, OpId b) const { return start(a) == start(b) ? a < b : start(a) < start(b); }
  /// Whether the guessed order has to change less for the read to see the later write `future` than to see the earlier `past`.
  [[nodiscard]] bool nearer(OpId future, OpId past, OpId read) const;
  /// The same operations, earliest first. Valid until the next call.
  [[nodiscard]] std::span<const OpId> by_time(std::span<const OpId> operations) const;

  const BaseRelations* relations_;
  std::vector<Time> guessed_;                       // by operation
  bool nearest_first_ = false;                      // a write after the read may be likelier than one before it
  bool in_file_order_ = true;                       // the file lists earlier operations first
  std::vector<std::vector<Versioned>> by_version_;  // by key: its writes that have a version, sorted; empty where the history has none
  mutable std::unordered_map<const OpId*, std::vector<OpId>> sorted_;  // what by_time() made of each long table; null: of a short one
};

}  // namespace clio
