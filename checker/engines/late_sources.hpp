#pragma once

#include <span>
#include <vector>

#include "checker/engines/engine.hpp"
#include "checker/judged_as.hpp"

namespace clio {

/// True if the read returned before the write was called. `write` may also be a sentinel such as kNoOp; the result is then false.
[[nodiscard]] inline bool is_in_the_future(const BaseRelations& relations, OpId write, OpId read) {
  return index(write) < relations.history().size() && relations.history().timed() && relations.before_in_real_time(read, write);
}

/// Identifies the writes that come too late to be a read's source. It covers only the writes that the model's own ordering rules do not
/// already exclude. Under a session guarantee, a write is late if it follows the read in the same process. With Header::reads_in_time, a
/// write is also late if it was called after the read returned. Lifetime: borrows `relations`.
class LateSources {
 public:
  LateSources(const BaseRelations& relations, const Model& model)
      : relations_(&relations), own_(is_session_guarantee(model)), future_(relations.history().header().reads_in_time) {}

  [[nodiscard]] const BaseRelations& relations() const { return *relations_; }
  /// False if no write can be late.
  [[nodiscard]] bool possible() const { return own_ || future_; }
  /// Precondition: BaseRelations::participates() is true for both operations.
  [[nodiscard]] bool is_late(OpId write, OpId read) const {
    return (own_ && relations_->session_ordered(read, write)) || (future_ && relations_->before_in_real_time(read, write));
  }

 private:
  const BaseRelations* relations_;
  bool own_, future_;
};

/// An operation that returned a value before any update that adds this value was called.
struct EarlyRead {
  OpId read = kNoOp;   ///< kNoOp if there is no early read
  OpId write = kNoOp;  ///< the earliest update that adds the value
};
/// Finds the first early read of a set, list, queue or stack. Precondition: the history is timed. Cost: O(n + elements read).
[[nodiscard]] EarlyRead first_early_read(const BaseRelations& relations);

/// Runs the transactions of `order` serially, and returns true if some read then observes a write from the future, that is, a write that
/// was called after the read had returned. For a list, this applies to every append that the read returned. Precondition:
/// reads_have_sources().
[[nodiscard]] bool order_reads_the_future(const BaseRelations& relations, std::span<const OpId> order);

/// Like order_reads_the_future(), for sources in the form of Finding::sources.
[[nodiscard]] bool sources_read_the_future(const BaseRelations& relations, std::span<const OpId> sources);

/// True if the satisfied verdict in `finding` may rely on a read from the future. False means that the model holds without such reads.
[[nodiscard]] bool may_read_the_future(const BaseRelations& relations, const Model& model, const Finding& finding);

}  // namespace clio
