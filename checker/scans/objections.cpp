// One sweep in the order of the calls compares each new reader with the live writes of its keys, and each new write with the readers that
// have not returned. A write stays live until a later write of its key, or a later reader that objects to it, has returned.
//
// Only a row can object to a delete, so a scan passes over the keys that have no other live write. Cost: for each scan its rows and the
// keys that exist in its range, and for each write the concurrent readers. Tested by tests/checker/scans/timed_order_test.cpp.
#include "checker/scans/objections.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/budget/limit_reached.hpp"
#include "checker/budget/reservation.hpp"

namespace clio::scans {
namespace {

class ObjectionSweep {
 public:
  ObjectionSweep(const BaseRelations& relations, const Ranges& ranges, Budget& budget)
      : relations_(relations),
        history_(relations.history()),
        ranges_(ranges),
        budget_(budget),
        reservation_(budget),
        live_(history_.key_count()),
        objections_(history_.size()) {}

  Objections run(std::span<const OpId> transactions) && {
    for (const OpId first : transactions) {
      now_ = history_.call(first);
      std::erase_if(readers_, [&](OpId reader) { return relations_.settled(reader) < now_; });
      for (std::size_t i = index(first); i < end_of_transaction(history_, first); ++i) {
        const OpId op = id_at<OpId>(i);
        if (history_.kind(op) != Kind::write && history_.kind(op) != Kind::erase) add_reader(op);
        if (may_write(history_, op)) add_write(op);
      }
    }
    return std::move(objections_);
  }

 private:
  struct LiveWrite {
    OpId op{};
    Time until = kNever;
  };

  void add_reader(OpId reader) {
    readers_.push_back(reader);
    const auto compare_on = [&](Rank rank) {
      for (LiveWrite& write : live_writes(rank)) compare(write, reader, rank);
    };
    if (history_.kind(reader) != Kind::scan) return compare_on(ranges_.rank(history_.key(reader)));
    const Range& range = ranges_.of(reader);
    const std::span<const RankedRow> rows = ranges_.rows(range);
    for (const RankedRow& row : rows) compare_on(row.first);
    auto row = rows.begin();
    const auto is_put = [&](const LiveWrite& write) { return history_.value(write.op) != kNull; };
    for (auto rank = existing_.lower_bound(range.begin); rank != existing_.end() && *rank < range.end;) {
      while (row != rows.end() && row->first < *rank) ++row;
      if (row == rows.end() || row->first != *rank) compare_on(*rank);
      rank = std::any_of(live_[*rank].begin(), live_[*rank].end(), is_put) ? std::next(rank) : existing_.erase(rank);
    }
  }

  void add_write(OpId op) {
    const Rank rank = ranges_.rank(history_.key(op));
    for (LiveWrite& earlier : live_writes(rank)) end_with(earlier, op);
    LiveWrite& write = live_[rank].emplace_back(LiveWrite{.op = op});
    if (history_.value(op) != kNull) existing_.insert(rank);
    for (const OpId reader : readers_) {
      if (has_read(reader, rank)) compare(write, reader, rank);
    }
  }

  std::span<LiveWrite> live_writes(Rank rank) {
    stop_if_spent(&budget_);
    std::erase_if(live_[rank], [&](const LiveWrite& write) { return write.until < now_; });
    return live_[rank];
  }

  [[nodiscard]] bool has_read(OpId reader, Rank rank) const {
    stop_if_spent(&budget_);
    if (history_.kind(reader) != Kind::scan) return ranges_.rank(history_.key(reader)) == rank;
    return ranges_.of(reader).begin <= rank && rank < ranges_.of(reader).end;
  }

  void compare(LiveWrite& write, OpId reader, Rank rank) {
    const TxnId transaction = history_.transaction(reader);
    if (history_.transaction(write.op) == transaction || answer_fits(history_, ranges_, reader, rank, history_.value(write.op))) return;
    const auto hides_it = [&](const LiveWrite& own) { return own.op < reader && history_.transaction(own.op) == transaction; };
    if (std::any_of(live_[rank].begin(), live_[rank].end(), hides_it)) return;
    reservation_.add(2 * sizeof(OpId));
    stop_if_spent(&budget_);
    objections_[index(write.op)].push_back(reader);
    end_with(write, reader);
  }

  /// If the write precedes `op` in real time, its value is gone when `op` returns.
  void end_with(LiveWrite& write, OpId op) const {
    if (relations_.before_in_real_time(write.op, op)) write.until = std::min(write.until, relations_.settled(op));
  }

  const BaseRelations& relations_;
  const History& history_;
  const Ranges& ranges_;
  Budget& budget_;
  Reservation reservation_;
  Time now_ = 0;
  std::vector<OpId> readers_;                 // that have not returned
  std::vector<std::vector<LiveWrite>> live_;  // by rank
  std::set<Rank> existing_;                   // the keys that may have a live write of a value
  Objections objections_;
};

}  // namespace

Objections objections_to_writes(const BaseRelations& relations, const Ranges& ranges, std::span<const OpId> transactions, Budget& budget) {
  return ObjectionSweep(relations, ranges, budget).run(transactions);
}

}  // namespace clio::scans
