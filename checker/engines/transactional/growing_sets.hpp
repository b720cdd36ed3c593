#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/engines/engine.hpp"

namespace clio::transactional {

/// Indexes a history of grow-only sets without transactions. In such a history, nothing is removed and no element is added twice, so a
/// read's result identifies the adds that it saw. Lists are treated as sets, with their appends as adds. Unlike a set, a list may receive
/// the same value twice; a read that returns such a value is *ambiguous*.
///
/// Cost: linear in the operations and the elements read. Memory: 4 bytes per element read. Lifetime: borrows `relations`.
class GrowingSets {
 public:
  /// Precondition: a history of sets or lists without transactions.
  explicit GrowingSets(const BaseRelations& relations);

  /// False if an element is removed, or added to a set twice. All other functions in this file require only_grow() to be true.
  [[nodiscard]] bool only_grow() const { return only_grow_; }
  [[nodiscard]] const BaseRelations& relations() const { return *relations_; }
  [[nodiscard]] std::size_t bytes() const { return sizeof(OpId) * shown_.capacity() + sizeof(Range) * ranges_.size(); }

  [[nodiscard]] bool adds(OpId op) const {
    return relations_->history().kind(op) == Kind::add || relations_->history().kind(op) == Kind::append;
  }
  /// Returns the operation that added the element. Returns kNoOp if no operation added it, and kOpen if several did.
  [[nodiscard]] OpId add_of(KeyId key, ValueId element) const;
  /// Returns the appends whose values a list read returned, in the order of the list. Precondition: there is no impossible_read().
  [[nodiscard]] std::vector<OpId> shown_in_order(OpId read) const;
  [[nodiscard]] bool is_ambiguous(OpId read) const { return ranges_[index(read)].ambiguous; }
  [[nodiscard]] bool has_ambiguous_read() const { return has_ambiguous_read_; }
  /// Returns the adds whose elements `op` found. `op` is a read or a `contains` operation.
  [[nodiscard]] std::span<const OpId> shown(OpId op) const { return {shown_.data() + ranges_[index(op)].begin, ranges_[index(op)].count}; }
  /// Returns the adds in shown(op) whose elements were not found by any earlier operation of the same session.
  [[nodiscard]] std::span<const OpId> newly_shown(OpId op) const { return shown(op).first(ranges_[index(op)].newly); }
  /// True if the operation certainly took effect: it is ok, or it is an add of unknown outcome whose element some operation found.
  [[nodiscard]] bool effective(OpId op) const { return last_shown_[index(op)] != 0 || relations_->history().status(op) == Status::ok; }
  /// Returns the first read whose result contains a duplicate or an element that was never added, or kNoOp if there is no such read.
  [[nodiscard]] OpId impossible_read() const { return impossible_read_; }
  /// Returns `operations` together with the adds of all elements that they found, sorted.
  [[nodiscard]] std::vector<OpId> closed(std::vector<OpId> operations) const;

 private:
  struct Range {
    std::size_t begin = 0;
    std::uint32_t count = 0, newly = 0;
    bool ambiguous = false;
  };
  void take_read(OpId op, std::uint32_t number, std::uint32_t first_of_session);

  const BaseRelations* relations_;
  bool only_grow_ = false, has_ambiguous_read_ = false;
  std::unordered_map<std::uint64_t, OpId> adds_;  // by key and element
  std::vector<OpId> shown_;
  std::vector<Range> ranges_;              // by operation: its part of shown_
  std::vector<std::uint32_t> last_shown_;  // by add: the last read that found it; reads are numbered from 1, session by session
  OpId impossible_read_ = kNoOp;
};

/// True for the models that decide_growing_sets() supports: serializable, causal-convergent and the session guarantees.
[[nodiscard]] bool decided_on_growing_sets(const Model& model);
/// Decides a model without a search. Ambiguous reads are checked leniently: their repeated values are ignored, and they never count as
/// missing an element.
/// Cost: O(n log n + elements read) for serializable. For the other models, linear in the causal past of each session that reads.
[[nodiscard]] Finding decide_growing_sets(const GrowingSets& sets, const Model& model, Budget& budget);

/// Checks monotonic-writes or writes-follow-reads on lists. Returns operations that prove that two appends are in a forbidden order, or an
/// empty vector if there is no such pair.
[[nodiscard]] std::vector<OpId> misplaced_append(const GrowingSets& lists, Visibility sees, Budget& budget);

}  // namespace clio::transactional
