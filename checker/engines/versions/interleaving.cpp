// A depth-first search over the operations that real time allows next (Wing and Gong 1993), which remembers hopeless states. Reads are
// taken as soon as they fit, writes with versions only in their order, and a timed-out write only if a waiting read needs its value.
// If an acknowledged write without a version has that value too, the read gets a timed-out one only after the search was stuck there.
// Otherwise the timed-out writes would be used up long before a read that has no other source.
//
// Tested by tests/oracle/version_order_test.cpp.
#include "checker/engines/versions/interleaving.hpp"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <ranges>
#include <span>
#include <tuple>
#include <unordered_set>

#include "checker/history/final_reads.hpp"
#include "checker/models/declared_versions.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio::versions {
namespace {

class Interleaving {
 public:
  Interleaving(const BaseRelations& relations, KeyId key) : relations_(relations), history_(relations.history()) {
    for (const OpId op : relations.on_key(key)) {
      (relations.optional(op) ? spare_ : waiting_).push_back(op);
      if (const std::optional<std::int64_t> version = of_update(history_, op)) chain_.push_back(*version);
      if (relations.writes(op) && !relations.optional(op) && !of_update(history_, op)) unversioned_cells_.insert(relations.write_cell(op));
    }
    sort_and_unique(chain_);
    std::ranges::sort(waiting_, [&](OpId a, OpId b) { return is_called_before(b, a); });
    const auto by_value = [&](OpId op) { return std::tuple(relations.write_cell(op), history_.call(op), op); };
    std::ranges::sort(spare_, [&](OpId a, OpId b) { return by_value(a) < by_value(b); });
    state_.held = relations.initial_cell(key);
  }

  bool run(Budget& budget, std::vector<OpId>& order) {
    std::unordered_set<std::uint64_t> seen;  // hashes; a collision only loses a guess
    std::size_t tried = 0;                   // of the moves in the present state
    std::size_t fewest_waiting = std::numeric_limits<std::size_t>::max();
    Time stuck_at = kLowest;
    for (std::size_t steps = 100 * waiting_.size() + 1000; !waiting_.empty(); --steps) {
      if (steps == 0 || budget.spent()) return false;
      const bool is_new =
          tried > 0 || seen.insert(state_.done ^ mixed(mixed(index(state_.held)) + static_cast<std::uint64_t>(state_.lowest))).second;
      const std::vector<OpId> possible = is_new ? moves() : std::vector<OpId>();
      if (tried < possible.size()) {
        take(possible[tried], tried);
        tried = 0;
        continue;
      }
      if (waiting_.size() < fewest_waiting) {
        fewest_waiting = waiting_.size();
        stuck_at = std::max(stuck_at, open_operations().second);
      }
      const bool has_tried_enough = path_.empty() || waiting_.size() > fewest_waiting + kBacktrackMax;
      if (has_tried_enough && needy_until_ < stuck_at && !unversioned_cells_.empty()) {
        needy_until_ = stuck_at;
        seen = std::unordered_set<std::uint64_t>();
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
  static constexpr std::size_t kBacktrackMax = 64;  // operations; the choices that matter to a read are made while it is open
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
    return !own || repeats(op) || (state_.chained < chain_.size() && *own == chain_[state_.chained] && *own > state_.reached);
  }

  /// True if the update has the version and the value of the last one, so that it changes nothing.
  [[nodiscard]] bool repeats(OpId update) const {
    return state_.has_version && of_update(history_, update) == state_.lowest && relations_.write_cell(update) == state_.held;
  }

  [[nodiscard]] std::optional<std::int64_t> version_of(OpId op) const {
    return relations_.writes(op) ? of_update(history_, op) : of_read(history_, op);
  }

  /// True if the operation's version allows it to read from a write without a version that comes next.
  [[nodiscard]] bool may_read_new_write(OpId op) const {
    const std::optional<std::int64_t> seen = of_read(history_, op);
    return relations_.reads(op) &&
           (!seen || (*seen > state_.reached && (state_.chained == chain_.size() || *seen < chain_[state_.chained])));
  }

  /// The timed-out writes that are left and have the read's value. For a failed compare-and-set, all that are left.
  [[nodiscard]] std::span<const OpId> spare_for(OpId read) const {
    if (relations_.reads_other(read)) return spare_;
    const CellId cell = relations_.read_cell(read);
    const OpId* const end = spare_.data() + spare_.size();
    const OpId* const first = std::partition_point(spare_.data(), end, [&](OpId op) { return relations_.write_cell(op) < cell; });
    return {first, std::partition_point(first, end, [&](OpId op) { return relations_.write_cell(op) == cell; })};
  }

  /// The operations that real time allows next, and the time by which one of them must have taken effect.
  [[nodiscard]] std::pair<std::vector<OpId>, Time> open_operations() const {
    std::vector<OpId> open;
    Time deadline = kNever;
    for (auto op = waiting_.rbegin(); op != waiting_.rend() && history_.call(*op) <= deadline; ++op) {
      open.push_back(*op);
      deadline = std::min(deadline, relations_.settled(*op));
    }
    return {std::move(open), deadline};
  }

  [[nodiscard]] std::vector<OpId> moves() const {
    std::vector<OpId> open, choices;
    Time deadline = kNever;
    std::tie(open, deadline) = open_operations();
    const auto may_come_next = [&](OpId op) {
      const auto precedes = [&](OpId other) { return relations_.session_ordered(other, op) && keeps_its_place(history_, other); };
      return fits(op) && !(keeps_its_place(history_, op) && std::ranges::any_of(open, precedes));
    };
    std::int64_t oldest = std::numeric_limits<std::int64_t>::max();
    bool all_have_versions = true;
    for (const OpId op : open) {
      const std::optional<std::int64_t> version = version_of(op);
      oldest = std::min(oldest, version.value_or(oldest));
      all_have_versions = all_have_versions && version;
    }
    for (const OpId op : open) {
      if (!may_come_next(op)) continue;
      const std::optional<std::int64_t> version = version_of(op);
      const bool is_new_version = version > state_.reached;
      if (is_new_version && version > oldest) continue;
      const bool keeps_value = !relations_.writes(op) || repeats(op);
      // A read with a new version leaves no room for a write without a version below it, so taking it is a choice.
      if (keeps_value && (!is_new_version || all_have_versions)) return {op};
      choices.push_back(op);
    }
    const auto urgency = [&](OpId op) { return std::tuple(relations_.writes(op), history_.response(op), op); };
    std::ranges::sort(choices, [&](OpId a, OpId b) { return urgency(a) < urgency(b); });
    for (const OpId read : open) {
      if (!may_read_new_write(read)) continue;
      if (unversioned_cells_.contains(relations_.read_cell(read)) && history_.call(read) > needy_until_) continue;
      const auto helps = [&](OpId write) {
        return finds(read, relations_.write_cell(write)) && history_.call(write) <= deadline && may_come_next(write);
      };
      const std::span<const OpId> spare = spare_for(read);
      const auto found = std::ranges::find_if(spare, helps);
      if (found != spare.end()) choices.push_back(*found);
    }
    return choices;
  }

  void take(OpId op, std::size_t choice) {
    std::vector<OpId>& list = relations_.optional(op) ? spare_ : waiting_;
    const auto place = std::ranges::find(std::views::reverse(list), op).base() - 1;
    path_.push_back({op, choice, static_cast<std::size_t>(place - list.begin()), state_});
    list.erase(place);
    state_.done ^= mixed(mixed(mixed(index(op))));
    state_.reached = std::max({state_.reached, of_read(history_, op).value_or(kLowest), of_update(history_, op).value_or(kLowest)});
    if (!relations_.writes(op) || repeats(op)) return;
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
  std::vector<OpId> spare_;          // the timed-out writes that are left, by value and then by call
  std::vector<std::int64_t> chain_;  // the versions of the writes
  std::vector<Move> path_;
  State state_;
  std::unordered_set<CellId> unversioned_cells_;  // what the acknowledged writes without a version wrote
  Time needy_until_ = kLowest;                    // a read that was called by this time may use a timed-out write in any case
};

}  // namespace

bool append_interleaving(const BaseRelations& relations, KeyId key, Budget& budget, std::vector<OpId>& order) {
  return Interleaving(relations, key).run(budget, order);
}

}  // namespace clio::versions
