#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "checker/engines/transactional/accesses.hpp"
#include "checker/engines/transactional/transactions.hpp"
#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// The few operations of a counterexample, seen as what the row orders: transactions, or single operations, each of which is a transaction
/// of its own. Registers, sets and lists.
///
/// What it derives is what the engines derive from a history (checker/engines/transactional/accesses.hpp), here from the counterexample's
/// operations alone; none of their decisions is used. Operations are named by their ids in the whole history. Borrows the history and the
/// model.
class Core {
 public:
  /// Precondition: the operations are sorted participants.
  Core(const History& history, const Model& model, std::span<const OpId> operations);
  Core(const Core&) = delete;
  Core& operator=(const Core&) = delete;

  [[nodiscard]] const History& history() const { return *history_; }
  [[nodiscard]] const Model& model() const { return *model_; }
  /// Whether the row orders transactions, of one operation or more.
  [[nodiscard]] bool over_transactions() const { return over_transactions_; }
  [[nodiscard]] std::span<const OpId> operations() const { return part_.origin; }
  [[nodiscard]] const transactional::Accesses& accesses() const { return accesses_; }
  /// The id in the whole history of an operation that accesses() names.
  [[nodiscard]] OpId whole(OpId op) const { return part_.origin[index(op)]; }

  /// A way to give reads of several possible sources one of them, or some of these reads: by the number of the read (Accesses::first_read);
  /// kOpen where nothing is chosen.
  using Sources = std::vector<OpId>;
  [[nodiscard]] Sources no_choice() const { return Sources(accesses_.read_count(), transactional::kOpen); }
  /// The possible sources of a read, the initial value first; of reads that have no choice nothing.
  [[nodiscard]] std::vector<OpId> choices(std::size_t read) const;

 private:
  const History* history_;
  const Model* model_;
  bool over_transactions_;
  SubHistory part_;
  BaseRelations relations_;
  transactional::Accesses accesses_;
};

/// The transactions of a core that took effect, under one choice of sources. Borrows the core.
class Case {
 public:
  // As sources, where that is no transaction.
  static constexpr int kInitial = -1;    ///< the initial value
  static constexpr int kUndecided = -2;  ///< not chosen yet

  struct Read {
    std::size_t number = 0;  ///< the same in all cases
    int by = 0;              ///< the transaction that reads
    OpId op{};
    transactional::Place place = 0;
    bool inner = false;  ///< of a list: the source is not the last appender that it shows, so it tells of no miss
    int source = kInitial;
  };

  Case(const Core& core, const Core::Sources& sources);

  [[nodiscard]] const Core& core() const { return *core_; }
  [[nodiscard]] int size() const { return static_cast<int>(nodes_.size()); }
  /// The operations of a transaction that are part of the counterexample.
  [[nodiscard]] std::span<const OpId> operations(int transaction) const {
    const auto [first, length] = operations_[static_cast<std::size_t>(transaction)];
    return core_->operations().subspan(first, length);
  }
  [[nodiscard]] ProcessId process(int transaction) const { return core_->history().process(operations(transaction).front()); }
  [[nodiscard]] const std::vector<Read>& reads() const { return reads_; }
  /// Precondition: its transaction took effect.
  [[nodiscard]] const Read& read(std::size_t number) const;
  /// The write that a transaction leaves behind at a place, if it writes there.
  [[nodiscard]] std::optional<OpId> write(int transaction, transactional::Place place) const;
  [[nodiscard]] std::size_t place_count() const { return nodes_.place_count(); }
  /// The transactions that write a place.
  [[nodiscard]] std::vector<int> writers(transactional::Place place) const;
  /// Lists: those whose appends reads have shown, oldest first.
  [[nodiscard]] std::vector<int> version_order(transactional::Place place) const;
  /// Null without Header::version_order.
  [[nodiscard]] const transactional::VersionSpans* spans() const { return nodes_.spans(); }

 private:
  const Core* core_;
  transactional::Transactions nodes_;
  std::vector<std::pair<std::size_t, std::size_t>> operations_;  // by transaction: the first of them among the core's, and how many
  std::vector<Read> reads_;
};

}  // namespace clio
