// A depth-first search over the operations that real time allows next (Wing and Gong 1993), which remembers hopeless states. Reads are
// taken as soon as they fit, writes with versions only in their order, and a timed-out write only if a waiting read needs its value.
//
// Tested by tests/oracle/version_order_test.cpp.
#include "checker/versions/interleaving.hpp"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <unordered_set>

#include "checker/history/final_reads.hpp"
#include "checker/versions/declared.hpp"

namespace clio::versions {
namespace {

class Interleaving {
 public:
  Interleaving(const BaseRelations& relations, KeyId key) : relations_(relations), history_(relations.history()) {
    for (const OpId op : relations.on_key(key)) {
      (relations.optional(op) ? spare_ : waiting_).push_back(op);
      if (const std::optional<std::int64_t> version = of_update(history_, op)) chain_.push_back(*version);
    }
    std::sort(chain_.begin(), chain_.end());
    std::sort(waiting_.begin(), waiting_.end(), [&](OpId a, OpId b) { return is_called_before(b, a); });
    state_.held = relations.initial_cell(key);
  }

  bool run(Budget& budget, std::vector<OpId>& order) {
    std::unordered_set<std::uint64_t> seen;  // hashes; a collision only loses a guess
    std::size_t tried = 0;                   // of the moves in the present state
    for (std::size_t steps = 100 * waiting_.size() + 1000; !waiting_.empty(); --steps) {
      if (steps == 0 || budget.spent()) return false;
      const bool is_new =
          tried > 0 || seen.insert(state_.done ^ mixed(mixed(index(state_.held)) + static_cast<std::uint64_t>(state_.lowest))).second;
      const std::vector<OpId> possible = is_new ? moves() : std::vector<OpId>();
      if (tried < possible.size()) {
        take(possible[tried], tried);
        tried = 0;
      } else if (path_.empty()) {
        return false;
      } else {
        tried = undo() + 1;
      }
    }
    for (const Move& move : path_) order.push_back(move.op);
    return true;
  }

 private:
  static constexpr std::int64_t kLowest = std::numeric_limits<std::int64_t>::min();
  struct State {
    CellId held{};
    std::size_t chained = 0;         // how many writes with versions have been taken
    std::int64_t lowest = kLowest;   // what `reached` was at the last write
    bool has_version = false;        // of the last write; otherwise a read needs more than `lowest`
    std::int64_t reached = kLowest;  // the highest version so far
    std::uint64_t done = 0;          // a hash of the operations taken
  };
  struct Move {
    OpId op;
    std::size_t choice, place;  // among the moves, and in its list
    State before;
  };

  static std::uint64_t mixed(std::uint64_t bits) { return (bits ^ (bits >> 29)) * 0x9e3779b97f4a7c15U + 1; }
  [[nodiscard]] bool is_called_before(OpId a, OpId b) const { return std::pair(history_.call(a), a) < std::pair(history_.call(b), b); }
  [[nodiscard]] bool finds(OpId read, CellId cell) const { return (cell == relations_.read_cell(read)) != relations_.reads_other(read); }

  [[nodiscard]] bool fits(OpId op) const {
    if (history_.kind(op) != Kind::write && history_.kind(op) != Kind::erase && !finds(op, state_.held)) return false;
    const std::optional<std::int64_t> seen = of_read(history_, op), own = of_update(history_, op);
    if (seen && (*seen < state_.lowest || (*seen == state_.lowest && !state_.has_version) ||
                 (state_.chained < chain_.size() && *seen >= chain_[state_.chained])))
      return false;
    return !own || (*own == chain_[state_.chained] && *own > state_.reached);
  }

  [[nodiscard]] std::vector<OpId> moves() const {
    std::vector<OpId> open, writes;
    Time deadline = kNever;
    for (auto op = waiting_.rbegin(); op != waiting_.rend() && history_.call(*op) <= deadline; ++op) {
      open.push_back(*op);
      deadline = std::min(deadline, relations_.settled(*op));
    }
    const auto may_come_next = [&](OpId op) {
      const auto precedes = [&](OpId other) { return relations_.session_ordered(other, op) && keeps_its_place(history_, other); };
      return fits(op) && !(keeps_its_place(history_, op) && std::any_of(open.begin(), open.end(), precedes));
    };
    for (const OpId op : open) {
      if (!may_come_next(op)) continue;
      if (!relations_.writes(op)) return {op};
      writes.push_back(op);
    }
    std::sort(writes.begin(), writes.end(),
              [&](OpId a, OpId b) { return std::pair(history_.response(a), a) < std::pair(history_.response(b), b); });
    for (const OpId read : open) {
      const auto helps = [&](OpId write) {
        return finds(read, relations_.write_cell(write)) && history_.call(write) <= deadline && may_come_next(write);
      };
      const auto found = relations_.reads(read) ? std::find_if(spare_.begin(), spare_.end(), helps) : spare_.end();
      if (found != spare_.end()) writes.push_back(*found);
    }
    return writes;
  }

  void take(OpId op, std::size_t choice) {
    std::vector<OpId>& list = relations_.optional(op) ? spare_ : waiting_;
    const auto place = std::find(list.rbegin(), list.rend(), op).base() - 1;
    path_.push_back({op, choice, static_cast<std::size_t>(place - list.begin()), state_});
    list.erase(place);
    state_.done ^= mixed(mixed(mixed(index(op))));
    state_.reached = std::max({state_.reached, of_read(history_, op).value_or(kLowest), of_update(history_, op).value_or(kLowest)});
    if (!relations_.writes(op)) return;
    state_.held = relations_.write_cell(op);
    const bool has_version = of_update(history_, op).has_value();
    state_.chained += has_version ? 1 : 0;
    state_.lowest = state_.reached;
    state_.has_version = has_version;
  }

  /// Returns which of the moves it was.
  std::size_t undo() {
    const Move move = path_.back();
    path_.pop_back();
    std::vector<OpId>& list = relations_.optional(move.op) ? spare_ : waiting_;
    list.insert(list.begin() + static_cast<std::ptrdiff_t>(move.place), move.op);
    state_ = move.before;
    return move.choice;
  }

  const BaseRelations& relations_;
  const History& history_;
  std::vector<OpId> waiting_;        // the acknowledged operations that are left, the first call last
  std::vector<OpId> spare_;          // the timed-out writes that are left
  std::vector<std::int64_t> chain_;  // the versions of the writes
  std::vector<Move> path_;
  State state_;
};

}  // namespace

bool append_interleaving(const BaseRelations& relations, KeyId key, Budget& budget, std::vector<OpId>& order) {
  return Interleaving(relations, key).run(budget, order);
}

}  // namespace clio::versions
