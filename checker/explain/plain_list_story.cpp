// The teller of lists (objects/list_story.cpp) tells what shows on one key. This one tells the rest: a cause that was missed, an append
// that stands before its cause, and lists that fit no single order.
//
// Tested by tests/oracle/plain_lists_test.cpp.

#include "checker/explain/plain_list_story.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checker/budget/limit_reached.hpp"
#include "checker/history/bare_part.hpp"
#include "checker/support/listed.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "checker/validate/definition.hpp"
#include "checker/wording/phrases.hpp"
#include "checker/wording/version_words.hpp"

namespace clio {
namespace {

/// A cycle of two steps, if two reads of `cycle` show two appends in opposite orders. Otherwise it is empty.
std::vector<ListStep> opposite_orders(const History& history, const std::vector<ListStep>& cycle, Budget& budget) {
  std::map<std::pair<KeyId, Value>, OpId> appends;
  std::map<OpId, std::vector<OpId>> shown;  // by read: the appends of the cycle, in its order
  for (const ListStep& step : cycle) {
    if (step.by != ListStep::By::order) continue;
    shown[step.read];
    for (const OpId op : {step.from, step.to}) appends[{history.key(op), history.value_at(history.value(op))}] = op;
  }
  for (auto& [read, order] : shown) {
    for (const Value& element : *history.values().entry(history.value(read)).as_array()) {
      if (const auto append = appends.find({history.key(read), element}); append != appends.end()) order.push_back(append->second);
    }
  }
  for (const auto& [read, order] : shown) {
    std::map<OpId, std::size_t> position;
    for (const OpId append : order) position.emplace(append, position.size());
    for (const auto& [other, other_order] : shown) {
      stop_if_spent(&budget);
      OpId previous = kNoOp;
      for (const OpId append : other_order) {
        if (!position.contains(append)) continue;
        if (previous != kNoOp && position[append] < position[previous])
          return {{append, previous, ListStep::By::order, read}, {previous, append, ListStep::By::order, other}};
        previous = append;
      }
    }
  }
  return {};
}

class PlainListTeller {
 public:
  PlainListTeller(const History& history, const Model& model, std::span<const OpId> operations, std::vector<ListStep> cycle)
      : history_(history), model_(model), words_(Words(history, operations).with_keys()), say_(history, words_), cycle_(std::move(cycle)) {}

  [[nodiscard]] Story tell(OpId read) const {
    Story story = headline(read);
    for (const ListStep& step : cycle_) {
      story.cycle.push_back(edge_of(step));
      story.shown.insert(story.shown.end(), {step.from, step.read == kNoOp ? step.to : step.read});
      const std::string claim = words_.full(step.from) + (step.by == By::missed ? " missed " : " came before ") + words_.full(step.to);
      story.proof += with_capital(claim) + ", because " + story.cycle.back().because + ".\n";
    }
    story.proof += "That is a cycle.";
    sort_and_unique(story.shown);
    if (story.shown.size() > kShownOperationsMax) story.shown = {cycle_.back().from, cycle_.back().to};
    return story;
  }

 private:
  using By = ListStep::By;
  static constexpr std::size_t kClaimsMax = 4;  // in one sentence

  [[nodiscard]] Edge edge_of(const ListStep& step) const {
    const auto [from, to, by, read] = step;
    switch (by) {
      case By::session: return {from, to, Relation::session_order, {}, words_.process(from) + " ran them in this order"};
      case By::time: return {from, to, Relation::real_time, {}, words_.returned_before(from, to)};
      case By::shown: return {from, to, Relation::reads_from, history_.key(to), say_.finding(to, from)};
      case By::missed: return {from, to, Relation::anti_dependency, history_.key(to), say_.finding(from, to)};
      case By::order: break;
    }
    return {from, to, Relation::write_order, history_.key(to), say_.order_in_list(read, from, to)};
  }

  [[nodiscard]] std::vector<ListStep> steps(By by) const {
    std::vector<ListStep> some = cycle_;
    std::erase_if(some, [&](const ListStep& step) { return step.by != by; });
    return some;
  }

  [[nodiscard]] Story headline(OpId read) const {
    const Anomaly of_model = model_ == kMonotonicWrites     ? Anomaly::monotonic_writes_violation
                             : model_ == kWritesFollowReads ? Anomaly::writes_follow_reads_violation
                             : model_ == kMonotonicReads    ? Anomaly::non_monotonic_read
                             : model_ == kReadYourWrites    ? Anomaly::read_your_writes_violation
                                                            : Anomaly::causality_violation;
    const auto append = [&](OpId op) { return say_.the_write(op) + words_.place(op); };
    const std::vector<ListStep> orders = steps(By::order), shown = steps(By::shown);
    if (cycle_.back().by == By::missed) {
      const OpId missed = cycle_.back().to, seen = shown.empty() ? missed : shown.back().from;
      const std::string had = shown.empty() ? "it " + say_.wrote(missed, {.after = read, .past = true}) + words_.where(missed)
                                            : say_.finding(shown.back().to, seen, {.after = read, .past = shown.back().to != read});
      const std::string why = seen == missed ? "" : ". " + with_capital(append(seen)) + " came after " + append(missed);
      return make_story(of_model, say_.finding(read, missed) + ", although " + had + why, read, {});
    }
    if (orders.size() == 1) {
      const ListStep& order = orders.front();
      return make_story(of_model, edge_of(order).because + ", but " + append(order.from) + " came after " + append(order.to), order.read,
                        {});
    }
    if (orders.empty()) {
      const ListStep& first = shown.front();
      const std::string late = cycle_.size() == 2 ? " " + words_.before(first.to, first.from) + " " + append(first.from) + " began"
                                                  : ", but " + append(first.from) + " came after that read";
      return make_story(shown.size() == 1 ? Anomaly::future_read : Anomaly::circular_causality, edge_of(first).because + late, first.to,
                        {});
    }
    std::vector<std::string> claims;  // they contradict each other only all together
    for (std::size_t i = 0; i < orders.size(); ++i) {
      ListStep order = orders[i];
      while (i + 1 < orders.size() && orders[i + 1].read == order.read && orders[i + 1].from == order.to) order.to = orders[++i].to;
      claims.push_back(edge_of(order).because);
      const OpId next = orders[(i + 1) % orders.size()].from;
      if (next != order.to) claims.push_back(append(order.to) + " came before " + append(next));
    }
    const std::string all = claims.size() == 2 ? claims.front() + ", but " + claims.back()
                            : claims.size() <= kClaimsMax
                                ? listed(claims)
                                : claims.front() + ", but " + how_many(claims.size() - 1, "other constraint") + " imply the opposite order";
    return make_story(Anomaly::divergence,
                      all + ". No single order of the appends allows " + (claims.size() == 2 ? "both" : "all of these"),
                      std::max(orders.front().read, orders.back().read), {});
  }

  const History& history_;
  const Model& model_;
  Words words_;
  VersionWords say_;
  std::vector<ListStep> cycle_;
};

}  // namespace

std::optional<Story> story_of_plain_lists(const History& history, const Model& model, std::span<const OpId> operations,
                                          Budget& budget) try {
  const SubHistory part = bare_part(history, operations);
  ListFinding found = validate::judge_plain_lists(part.history, model, &budget);
  if (found.cycle.empty()) return std::nullopt;
  for (ListStep& step : found.cycle) {
    for (OpId* op : {&step.from, &step.to, &step.read}) *op = *op == kNoOp ? kNoOp : part.origin[index(*op)];
  }
  if (std::vector<ListStep> pair = opposite_orders(history, found.cycle, budget); !pair.empty()) found.cycle = std::move(pair);
  return PlainListTeller(history, model, operations, std::move(found.cycle)).tell(part.origin[index(found.read)]);
} catch (const LimitReached&) {
  return std::nullopt;
}

}  // namespace clio
