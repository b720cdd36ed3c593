// A search goes backward from each read along the model's path, and the read has to show every append of its key at the end of that path.
// What a session must see only grows, so its reads share one search. The same search, begun at an append, finds what that has to follow.
//
// Tested by tests/oracle/plain_lists_test.cpp.

#include "checker/history/plain_lists.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace clio {
namespace {

using By = ListStep::By;

class PlainLists {
 public:
  PlainLists(const History& history, std::string_view sees, const std::function<void(std::size_t)>& spend)
      : history_(history), sees_(sees), spend_(spend), facts_(history.size()), traces_(history.size() * (sees.size() + 1)) {
    order_sessions();
  }

  ListFinding run() {
    const auto any_read = [&](bool (PlainLists::*is_wrong)(OpId)) {
      const auto wrong = std::ranges::find_if(reads_, [&](OpId read) { return (this->*is_wrong)(read); });
      if (wrong != reads_.end()) found_.read = *wrong;
      return wrong != reads_.end();
    };
    if (any_read(&PlainLists::is_impossible) || any_read(&PlainLists::misses_an_append)) return found_;
    if (sees_ == "+") find_cycle();
    if (sees_.ends_with("sr")) any_read(&PlainLists::misplaces_an_append);
    return found_;
  }

 private:
  struct Facts {
    std::size_t rank = 0;                            // among all operations, session by session
    OpId previous = kNoOp, previous_on_key = kNoOp;  // the last ok operations before it in its session
    std::vector<OpId> shown, newly_shown;            // of a read; newly: no earlier read of its session has
    bool ambiguous = false;
  };
  /// How a search has reached an operation at a level, which is the number of steps of the path that it has gone.
  struct Trace {
    std::size_t search = 0;
    ListStep step;
  };

  void order_sessions() {
    std::vector<OpId> operations;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (history_.status(id_at<OpId>(i)) != Status::fail) operations.push_back(id_at<OpId>(i));
    }
    const auto place = [&](OpId op) { return std::tuple(history_.process(op), history_.timed() ? history_.call(op) : 0, op); };
    std::ranges::sort(operations, [&](OpId a, OpId b) { return place(a) < place(b); });
    std::map<std::pair<ProcessId, KeyId>, OpId> last_on_key;
    OpId last = kNoOp;
    for (std::size_t rank = 0; rank < operations.size(); ++rank) {
      const OpId op = operations[rank];
      OpId& on_key = last_on_key.try_emplace({history_.process(op), history_.key(op)}, kNoOp).first->second;
      facts_[index(op)].rank = rank;
      facts_[index(op)].previous = last != kNoOp && history_.process(last) == history_.process(op) ? last : kNoOp;
      facts_[index(op)].previous_on_key = on_key;
      if (history_.kind(op) == Kind::append) appends_[{history_.key(op), history_.value(op)}].push_back(op);
      if (history_.status(op) != Status::ok) continue;
      last = on_key = op;
      if (history_.kind(op) == Kind::read) reads_.push_back(op);
    }
  }

  /// Also finds the appends that the read shows.
  bool is_impossible(OpId read) {
    Facts& facts = facts_[index(read)];
    const Time uncertainty = history_.header().clock_uncertainty;
    const auto is_late = [&](OpId append) {
      return history_.header().reads_in_time && history_.response(read) <= kNever - uncertainty &&
             history_.response(read) + uncertainty < history_.call(append);
    };
    std::set<OpId> here;
    for (const Value& element : *history_.values().entry(history_.value(read)).as_array()) {
      spend_(4);
      ValueId id{};
      const auto appends = history_.values().find(element, id) ? appends_.find({history_.key(read), id}) : appends_.end();
      if (appends == appends_.end()) return true;
      const OpId append = appends->second.front();
      const bool alone = appends->second.size() == 1;
      const bool own = alone && history_.process(append) == history_.process(read) && facts.rank < facts_[index(append)].rank;
      if (own || std::all_of(appends->second.begin(), appends->second.end(), is_late)) {
        found_.cycle = {{read, append, own ? By::session : By::time}, {append, read, By::shown}};
        return true;
      }
      if (!alone) {
        facts.ambiguous = found_.ambiguous = true;
        continue;
      }
      if (!here.insert(append).second) return true;
      facts.shown.push_back(append);
      if (seen_by_.emplace(history_.process(read), append).second) facts.newly_shown.push_back(append);
    }
    return false;
  }

  [[nodiscard]] std::size_t last_level() const { return sees_ == "+" ? 0 : sees_.size(); }
  [[nodiscard]] Trace& trace(OpId op, std::size_t level) { return traces_[level * history_.size() + index(op)]; }

  /// Goes on with the search from `start`. Returns the appends that it newly finds at the end of the path.
  std::vector<OpId> search(OpId start, std::size_t level, OpId Facts::* previous) {
    std::vector<OpId> appends;
    std::vector<std::pair<OpId, std::size_t>> open;
    const auto reach = [&](ListStep step, std::size_t at) {
      spend_(1);
      if (step.from == kNoOp || trace(step.from, at).search == search_) return false;
      trace(step.from, at) = {search_, step};
      open.emplace_back(step.from, at);
      if (at == last_level() && history_.kind(step.from) == Kind::append) appends.push_back(step.from);
      return true;
    };
    reach({start, kNoOp}, level);
    for (std::size_t i = 0; i < open.size(); ++i) {
      const auto [op, at] = open[i];
      if (at == sees_.size()) continue;
      const char step = sees_[sees_.size() - 1 - at];
      const std::size_t next = std::min(at + 1, last_level());
      for (OpId before = facts_[index(op)].*previous; step != 'r' && reach({before, op, By::session}, next);)
        before = facts_[index(before)].*previous;
      for (const OpId append : step == 's' ? std::span<const OpId>() : facts_[index(op)].newly_shown) reach({append, op, By::shown}, next);
    }
    return appends;
  }

  /// The cycle of the search's path from an append to `closing.from`, and `closing`.
  void close_cycle(ListStep closing) {
    OpId op = closing.to;
    for (std::size_t level = last_level(); op != closing.from && trace(op, level).step.to != kNoOp; level -= level == 0 ? 0 : 1) {
      found_.cycle.push_back(trace(op, level).step);
      op = found_.cycle.back().to;
    }
    if (op != closing.from) found_.cycle.push_back({op, closing.from, By::session});
    found_.cycle.push_back(closing);
  }

  bool misses_an_append(OpId read) {
    if (std::exchange(reader_, history_.process(read)) != history_.process(read) || search_ == 0) {
      ++search_;
      must_see_.clear();
    }
    for (const OpId append : search(read, 0, &Facts::previous)) must_see_[history_.key(append)].push_back(append);
    const std::set<OpId> shown(facts_[index(read)].shown.begin(), facts_[index(read)].shown.end());
    const std::vector<OpId>& due = must_see_[history_.key(read)];
    const auto missed = std::ranges::find_if(due, [&](OpId append) { return !shown.contains(append); });
    if (missed == due.end() || facts_[index(read)].ambiguous) return false;
    close_cycle({read, *missed, By::missed});
    return true;
  }

  bool misplaces_an_append(OpId read) {
    ++search_;
    std::set<OpId> rest(facts_[index(read)].shown.begin(), facts_[index(read)].shown.end());
    for (const OpId append : facts_[index(read)].shown) {
      rest.erase(append);
      for (const OpId earlier : search(append, 1, &Facts::previous_on_key)) {
        if (!rest.contains(earlier)) continue;
        close_cycle({append, earlier, By::order, read});
        return true;
      }
    }
    return false;
  }

  /// Of session order, reads-from and the orders in the lists, by a depth-first search backward.
  void find_cycle() {
    std::vector<std::vector<ListStep>> into(history_.size());
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      const Facts& facts = facts_[i];
      if (facts.previous != kNoOp) into[i].push_back({facts.previous, op, By::session});
      for (const OpId append : facts.newly_shown) into[i].push_back({append, op, By::shown, op});
      for (std::size_t at = 1; at < facts.shown.size(); ++at)
        into[index(facts.shown[at])].push_back({facts.shown[at - 1], facts.shown[at], By::order, op});
    }
    std::vector<bool> on_path(history_.size());
    for (const OpId read : reads_) {
      for (std::vector<ListStep> path{{read, kNoOp}}; !path.empty();) {
        std::vector<ListStep>& steps = into[index(path.back().from)];
        on_path[index(path.back().from)] = !steps.empty();
        if (steps.empty()) {
          path.pop_back();
          continue;
        }
        path.push_back(steps.back());
        steps.pop_back();
        if (!on_path[index(path.back().from)]) continue;
        for (const OpId start = path.back().from; found_.cycle.empty() || found_.cycle.back().to != start; path.pop_back()) {
          found_.cycle.push_back(path.back());
          if (path.back().read != kNoOp) found_.read = path.back().read;
        }
        return;
      }
    }
  }

  const History& history_;
  std::string_view sees_;
  const std::function<void(std::size_t)>& spend_;
  std::vector<Facts> facts_;
  std::vector<OpId> reads_;  // the ok ones, session by session
  std::map<std::pair<KeyId, ValueId>, std::vector<OpId>> appends_;
  std::set<std::pair<ProcessId, OpId>> seen_by_;
  std::vector<Trace> traces_;
  std::size_t search_ = 0;
  ProcessId reader_{};
  std::map<KeyId, std::vector<OpId>> must_see_;  // by reader_
  ListFinding found_;
};

}  // namespace

ListFinding judge_plain_lists(const History& history, std::string_view sees, const std::function<void(std::size_t)>& spend) {
  return PlainLists(history, sees, spend).run();
}

}  // namespace clio
