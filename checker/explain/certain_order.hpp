#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

/// Some updates of one key, such as all appends of one value.
struct Updates {
  std::vector<OpId> possible;      ///< ok or unknown, sorted by call
  std::vector<OpId> acknowledged;  ///< ok, sorted by return
  std::vector<OpId> failed;        ///< sorted by call
};

/// Which operations a model forces before which others, whatever their answers: by real time or by session order. The asynchronous models
/// keep only a part of real time. Each question costs O(log n). Borrows the history and the model.
class CertainOrder {
 public:
  CertainOrder(const History& history, const Model& model);

  [[nodiscard]] bool before(OpId a, OpId b) const;
  [[nodiscard]] bool by_time() const { return model_.extends == Base::real_time; }
  /// Only operations of one chain are ordered. Real time has one chain, session order has one for each process.
  [[nodiscard]] std::size_t chain(OpId op) const { return by_time() ? 0 : index(history_.process(op)); }

  /// Adds an update. Call sort() after the last one.
  void add(OpId update, Updates& updates) const;
  void sort(Updates& updates) const;
  void sort_by_return(std::vector<OpId>& operations) const;

  /// Those of the ok operations, which are sorted by return, that come before `op`.
  [[nodiscard]] std::span<const OpId> preceding(std::span<const OpId> by_return, OpId op) const;
  /// How many of the updates may have taken effect before `op`.
  [[nodiscard]] std::size_t possible_before(const Updates& updates, OpId op) const;
  /// True if none of the updates can have taken effect between `a` and `b`. Precondition: `a` is before `b`.
  [[nodiscard]] bool none_between(const Updates& updates, OpId a, OpId b) const {
    return possible_before(updates, b) == preceding(updates.acknowledged, a).size();
  }

 private:
  [[nodiscard]] std::span<const OpId> chain_of(std::span<const OpId> sorted, OpId op) const;

  const History& history_;
  const Model& model_;
  std::vector<OpId> final_reads_;  // under eventual
};

/// The last few of the operations. Of operations that are sorted by return, these are the ones worth comparing with a later one.
[[nodiscard]] inline std::span<const OpId> last_few(std::span<const OpId> operations) {
  constexpr std::size_t kFew = 8;
  return operations.size() > kFew ? operations.last(kFew) : operations;
}

}  // namespace clio
